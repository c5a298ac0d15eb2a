// Records the README's animation: an election with two candidates, stepped in the picture. Run by `cargo xtask fix pictures`.

import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { action, forceTimeout, headline, launch, load, node, onArrow, open, pass, serve } from "./browser.mjs";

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
async function step(gesture) {
  await gesture;
  for (let frame = 1; frame <= FRAMES_PER_STEP; frame += 1) {
    await pass(page, FRAME_MS);
    await capture(frame === FRAMES_PER_STEP ? REST_MS : FRAME_MS);
  }
}

/** Selects a message, leaves time to read the inspector, and delivers it. */
async function deliver(from, to) {
  await page.mouse.click(...await onArrow(page, from, to, 0.4));
  await capture(3 * REST_MS);
  await step(action(page, "Deliver").click());
}

async function drag(from, to) {
  const [x, y] = await onArrow(page, from, to, 0.4);
  const [endX, endY] = await node(page, to).evaluate((it) => [it.getScreenCTM().e, it.getScreenCTM().f]);
  await page.mouse.move(x, y);
  await page.mouse.down();
  for (let frame = 1; frame <= FRAMES_PER_STEP; frame += 1) {
    await page.mouse.move(x + (endX - x) * frame / FRAMES_PER_STEP, y + (endY - y) * frame / FRAMES_PER_STEP);
    await capture(FRAME_MS);
  }
  await step(page.mouse.up());
}

await capture(REST_MS);
for (const id of [1, 2]) await step(forceTimeout(page, id));
await deliver(1, 3);
await deliver(2, 3);
for (const [from, to] of [[3, 1], [1, 4], [4, 1]]) await drag(from, to);
assert.match(await headline(page), /^Node 1 is the leader/);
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
