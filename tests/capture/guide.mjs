// Draws the pictures of the manual. Run by `cargo xtask fix pictures`.

import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { crc32, deflateSync } from "node:zlib";
import { ask, button, chooseChange, elect, go, launch, load, menu, open, pass, serve, until } from "../e2e/browser.mjs";
import { grade } from "../e2e/grading.mjs";
import { clickerOf } from "../e2e/pointer.mjs";
import { answerHomework, chooseLog, manualPage } from "../e2e/tutorials.mjs";

const folder = join(import.meta.dirname, "../../docs/pictures");

/** @param {number} value */
const uint32 = (value) => [24, 16, 8, 0].map((shift) => value >>> shift & 255);

/** @param {string} type @param {number[] | Buffer} data */
function pngChunk(type, data) {
  const body = [...Buffer.from(type), ...data];
  return Buffer.from([...uint32(data.length), ...body, ...uint32(crc32(Buffer.from(body)))]);
}

/**
 * Reduces a screenshot to a palette, because the single HTML file includes these pictures. pngjs cannot write one.
 * @param {Buffer} screenshot
 */
function withFewColours(screenshot) {
  const [{ PNG }, { applyPalette, quantize }] = [load("pngjs"), load("gifenc")];
  const { width, height, data } = PNG.sync.read(screenshot);
  const pixels = new Uint8Array(data);
  const palette = quantize(pixels, 64);
  const indexes = applyPalette(pixels, palette);
  const [bitDepth, indexedColour, noFilter] = [8, 3, 0];
  const rows = Array.from({ length: height }, (_, y) => Buffer.of(noFilter, ...indexes.subarray(y * width, (y + 1) * width)));
  return Buffer.concat([
    screenshot.subarray(0, 8),
    pngChunk("IHDR", [...uint32(width), ...uint32(height), bitDepth, indexedColour, 0, 0, 0]),
    pngChunk("PLTE", palette.flat()),
    pngChunk("IDAT", deflateSync(Buffer.concat(rows), { level: 9 })),
    pngChunk("IEND", []),
  ]);
}

/** The steps of a picture that only needs these clicks. */
const clicking = (...targets) => async (page) => (await clickerOf(page))(...targets);

const [teaching, homework] = ["teaching", "homework"].map((name) => manualPage(`guides/${name}.md`));

/** The URL, the steps, and options: the size if it is not that of a laptop, and a `clip` or an `element` to crop to. */
const PICTURES = {
  "sandbox": [manualPage("tutorials/lost-write.md").link("a new cluster"), clicking(
    "Force timeout", 1, "Deliver all", "Partition", 1, 2, "Split", "Write", "Deliver all",
    "Force timeout", 4, "Deliver all", "Write", 4, "Deliver all",
  )],
  "repair": ["?lesson=log-repair&chapter=2", async (page) => {
    await button(page, "Skip to the question").click();
    await button(page, "no").click();
    await until(page, "the rejection", () => page.locator(".callout", { hasText: "✗" }).isVisible());
  }, { element: ".dock" }],
  "paste": ["", async (page) => {
    await menu(page, "Custom initial state");
    await page.getByLabel("Paste logs").fill("Leader log: [1:x=3] [1:y=7] [3:z=1]\nFollower 1: [1:x=3] [1:y=7] [2:x=4]\nFollower 2: [1:x=3]");
    await page.getByLabel("Confirm table").waitFor();
  }],
  "what-if": ["", async (page) => {
    await go(page, "What if?");
    await chooseChange(page, "Voters compare logs only by length");
    await button(page, "Find out").click();
    await page.locator(".node-table").waitFor({ timeout: 120_000 });
  }, { height: 800, clip: { x: 384, y: 66, width: 970, height: 620 } }],
  "why": [manualPage("guides/why.md").link("this run"), (page) => until(page, "the cause", () => button(page, /^Replay without/).isVisible()), {
    height: 520, clip: { x: 484, y: 110, width: 856, height: 334 },
  }],
  "election": ["?election", clicking(2, 4, [2, 1], [1, 2], [4, 1]), { clip: { x: 500, y: 100, width: 810, height: 490 } }],
  "tasks": [manualPage("tutorials/tasks.md").link("three KRaft nodes"), clicking("Force timeout", 1), {
    clip: { x: 346, y: 100, width: 1010, height: 494 },
  }],
  "lecture": [teaching.link("the lecture").replace("#", "&step=16#"), (page) => button(page, "Skip to the question").click(), { height: 720 }],
  "grades": [homework.link("the homework"), async (page) => {
    const result = await answerHomework(page);
    await page.goto(`${page.url()}&collect`);
    await grade(page, [result]);
  }, { element: "[role=region][aria-label^='By student']", real: true }],
  "embed": ["?embed", async (page) => {
    await elect(page);
    await button(page, "Write").click();
    await ask(page, "pause");
    while (await page.locator(".slot > .committed").count() === 0) await ask(page, "step");
  }, { width: 800, height: 580 }],
  "lab": ["?screen=logs", async (page) => {
    await chooseLog(page, "Choose files", "run.log");
    await page.getByText("Where to look").waitFor();
  }, { width: 1100, clip: { x: 0, y: 56, width: 1100, height: 420 } }],
};

await mkdir(folder, { recursive: true });
const server = await serve();
const browser = await launch();
for (const [name, [query, arrange, options = {}]] of Object.entries(PICTURES)) {
  const { width = 1366, height = 650, clip, element, real } = options;
  const { page, done } = await open(browser, server.address + query, { real, viewport: { width, height }, colorScheme: "light", reducedMotion: "no-preference" });
  await arrange(page);
  if (!real) await pass(page, 1_000);
  await page.mouse.move(1, 1);
  const subject = element ? page.locator(element) : page;
  await writeFile(join(folder, `${name}.png`), withFewColours(await subject.screenshot({ animations: "disabled", clip })));
  await done();
}
await Promise.all([browser.close(), server.close()]);
