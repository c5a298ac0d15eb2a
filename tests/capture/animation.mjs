// Records the README's animation: an election by hand. Run by `cargo xtask fix pictures`.

import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { headline, launch, load, node, open, pass, serve } from "../e2e/browser.mjs";
import { arrowPoint, centreOf } from "../e2e/pointer.mjs";

const VIEWPORT = { width: 1280, height: 620 };
const FRAME_MS = 80;
/** How long the pointer moves, how long the page then moves, and how long the result stays for reading. */
const AIM_MS = 400;
const MOTION_MS = 880;
const REST_MS = 1_400;
const CANDIDATES = [2, 4];
/** The sender and the receiver of each delivered message. */
const DELIVERIES = [[2, 1], [1, 2], [4, 1], [2, 3], [3, 2]];

const { GIFEncoder, applyPalette, quantize } = load("gifenc");
const { PNG } = load("pngjs");
const server = await serve();
const browser = await launch();
const { page, done } = await open(browser, `${server.address}?election`, { viewport: VIEWPORT, colorScheme: "light", reducedMotion: "no-preference" });

/** @type {{ pixels: Uint8Array, delay: number }[]} */
const frames = [];
/** Adds a frame, or extends the last one if nothing has changed. */
async function capture() {
  const pixels = new Uint8Array(PNG.sync.read(await page.screenshot({ animations: "disabled" })).data);
  const last = frames.at(-1);
  if (last && Buffer.compare(last.pixels, pixels) === 0) last.delay += FRAME_MS;
  else frames.push({ pixels, delay: FRAME_MS });
}

// A screenshot omits the mouse pointer, so the page gets a drawn one.
const drawnPointer = await page.evaluateHandle(() => {
  const element = document.body.appendChild(document.createElement("div"));
  element.innerHTML = '<svg width="22" height="30"><path d="M1 1v23l6-5 4 10 5-2-4-10h8z" fill="white" stroke="black" stroke-width="2"/></svg>';
  element.style.cssText = "position: fixed; top: 100%; z-index: 99; pointer-events: none";
  return element;
});
let pointerAt = [VIEWPORT.width * 0.6, VIEWPORT.height * 0.6];

/** Records a click, from the pointer's approach to the result. @param {[number, number]} target */
async function recordClick(target) {
  for (let ms = FRAME_MS; ms <= AIM_MS; ms += FRAME_MS) {
    const [left, top] = pointerAt.map((start, axis) => `${start + (target[axis] - start) * ms / AIM_MS}px`);
    await drawnPointer.evaluate((element, place) => { Object.assign(element.style, place); }, { left, top });
    await capture();
  }
  pointerAt = target;
  await page.mouse.click(...target);
  await page.mouse.move(1, 1);
  for (let ms = 0; ms < MOTION_MS; ms += FRAME_MS) {
    await pass(page, FRAME_MS);
    await capture();
  }
  frames.at(-1).delay += REST_MS;
}

await pass(page, MOTION_MS);
await capture();
frames.at(-1).delay += REST_MS;
for (const id of CANDIDATES) await recordClick(await centreOf(node(page, id)));
for (const [from, to] of DELIVERIES) await recordClick(await arrowPoint(page, `from node ${from} to node ${to}`));
assert.equal(await headline(page), "Node 2 is the leader.");
frames.at(-1).delay += REST_MS;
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
await writeFile(new URL("../../docs/election.gif", import.meta.url), gif.bytes());
