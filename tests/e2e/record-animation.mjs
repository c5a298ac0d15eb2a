// Records the README's animation: an election and a write, stepped by hand. Run by `cargo xtask fix pictures`.

import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { button, headline, launch, load, open, pass, serve } from "./browser.mjs";

const VIEWPORT = { width: 1280, height: 620 };
const FRAME_MS = 60;
const FRAMES_PER_STEP = 10;
const REST_MS = 800;

const { GIFEncoder, applyPalette, quantize } = load("gifenc");
const { PNG } = load("pngjs");
const server = await serve();
const browser = await launch();
const { page, done } = await open(browser, server.address, { viewport: VIEWPORT, colorScheme: "light", reducedMotion: "no-preference" });

/** @type {{ pixels: Uint8Array, delay: number }[]} */
const frames = [];
async function capture(delay) {
  frames.push({ pixels: new Uint8Array(PNG.sync.read(await page.screenshot({ animations: "disabled" })).data), delay });
}

/** Records the motion that follows an action, then rests on its result. */
async function step(action) {
  await action;
  for (let frame = 1; frame <= FRAMES_PER_STEP; frame += 1) {
    await pass(page, FRAME_MS);
    await capture(frame === FRAMES_PER_STEP ? REST_MS : FRAME_MS);
  }
}

/** Steps until the headline matches. */
async function stepUntil(pattern) {
  for (let steps = 0; !pattern.test(await headline(page)); steps += 1) {
    assert.ok(steps < 20, `the headline does not match ${pattern}`);
    await step(button(page, "Step").click());
  }
}

await capture(REST_MS);
await stepUntil(/is the leader/);
await step(button(page, "Write").click());
await stepUntil(/^x = 1 is committed/);
frames.at(-1).delay = 3 * REST_MS;
await done();
await Promise.all([browser.close(), server.close()]);

// Pixels that equal the previous frame's are transparent, which keeps the file small.
const palette = quantize(frames.at(-1).pixels, 127);
const transparentIndex = palette.length;
const gif = GIFEncoder();
let previous;
for (const { pixels, delay } of frames) {
  const indexes = applyPalette(pixels, palette);
  const changes = indexes.map((index, at) => (previous?.[at] === index ? transparentIndex : index));
  const options = previous ? { transparent: true, transparentIndex } : { palette: [...palette, [0, 0, 0]] };
  gif.writeFrame(changes, VIEWPORT.width, VIEWPORT.height, { delay, dispose: 1, ...options });
  previous = indexes;
}
gif.finish();
await writeFile(new URL("../../docs/stepping.gif", import.meta.url), gif.bytes());
