// Records the README's animation: a failure in the story, and the rule that stops it. Run by `cargo xtask fix pictures`.

import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { launch, load, open, pass, serve } from "../e2e/browser.mjs";
import { figures } from "../e2e/figures.mjs";

const VIEWPORT = { width: 1280, height: 620 };
const FRAME_MS = 120;
/** The longest time for which the animation shows one picture. */
const REST_MS = 2_000;
const FRAMES_MAX = 400;
/** The names of the figures at which the two scenes end. */
const SCENES = ["invent-raft-20-result", "invent-raft-21-2"];

const { GIFEncoder, applyPalette, quantize } = load("gifenc");
const { PNG } = load("pngjs");
const server = await serve();
const browser = await launch();
const { page, done } = await open(browser, server.address, { viewport: VIEWPORT, colorScheme: "light", reducedMotion: "no-preference" });

/** @type {{ pixels: Uint8Array, delay: number }[]} */
const frames = [];
/** Adds a frame, or extends the last one if nothing has changed. */
async function capture() {
  const pixels = new Uint8Array(PNG.sync.read(await page.screenshot({ animations: "disabled" })).data);
  const last = frames.at(-1);
  if (last && Buffer.compare(last.pixels, pixels) === 0) last.delay = Math.min(last.delay + FRAME_MS, REST_MS);
  else frames.push({ pixels, delay: FRAME_MS });
}

for (const { chapter, play, result } of SCENES.map((name) => figures("en").find((figure) => figure.name === name))) {
  await page.goto(`${server.address}?lesson=invent-raft&chapter=${chapter}&play=${play}`);
  await page.locator(".lesson .says").first().waitFor();
  const isDecided = async () => (await page.locator(".lesson").textContent()).includes(result) && await page.locator(".play-pause").count() === 0;
  for (let count = 0; !(await isDecided()); count += 1) {
    assert.ok(count < FRAMES_MAX, `the run never stops at: ${result}`);
    await pass(page, FRAME_MS);
    await capture();
  }
  await pass(page, 1_000);
  await capture();
  frames.at(-1).delay = 2 * REST_MS;
}
await done();
await Promise.all([browser.close(), server.close()]);

// Pixels that equal the previous frame's are transparent, which keeps the file small.
const rests = frames.filter(({ delay }) => delay > REST_MS);
const palette = quantize(new Uint8Array(Buffer.concat(rests.map(({ pixels }) => pixels))), 127);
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
await writeFile(new URL("../../docs/failure.gif", import.meta.url), gif.bytes());
