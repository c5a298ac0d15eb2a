// The recipient of a run that was made by hand watches it, and finds its moves on the timeline.

import assert from "node:assert/strict";
import { test } from "node:test";
import { WITH_DRAWING, axeViolationsInBothThemes } from "./axe.mjs";
import { button, pass, position, until } from "./browser.mjs";
import { DEVICES, centreOf, pointerOf } from "./pointer.mjs";
import { FIGURE_8, logs, setUp } from "./visitor.mjs";

const visit = setUp();

const timeline = (page) => page.getByRole("slider", { name: "Timeline" });

for (const [name, device] of Object.entries(DEVICES)) {
  test(`selecting a mark names its move and goes there, on a ${name}`, async (t) => {
    const page = await visit(t, FIGURE_8, device);
    const { select } = await pointerOf(page, device);
    await centreOf(timeline(page));
    const { x, y, width, height } = await page.locator(".move-crash").nth(1).boundingBox();
    await select([x + width / 2, y + height]);
    assert.equal(await page.locator(".move-name").textContent(), "Node 5 crashed");
    assert.deepEqual(await logs(page), ["1 1", "1 1", "1", "1", "1 2"]);
    assert.equal(await page.locator(".clock").textContent(), "0.000 s");
    const playhead = await page.locator(".time .now").boundingBox();
    assert.ok(Math.abs(playhead.x + playhead.width / 2 - x - width / 2) < 1);
  });
}

test("the keyboard goes from move to move", async (t) => {
  const page = await visit(t, FIGURE_8, DEVICES.laptop);
  const names = [];
  for (const key of ["ArrowLeft", "Home", "ArrowRight", "ArrowRight"]) {
    await timeline(page).press(key);
    names.push(await timeline(page).getAttribute("aria-valuetext"));
  }
  assert.deepEqual(names, ["Node 5 timed out", "Start of the run", "Node 1 timed out", "Node 1 won term 1"]);
  await page.clock.resume();
  assert.deepEqual(await axeViolationsInBothThemes(page, WITH_DRAWING), []);
});

test("a recorded wave travels, and watching ends at the shared moment", async (t) => {
  const page = await visit(t, FIGURE_8, DEVICES.laptop);
  const { select } = await pointerOf(page, DEVICES.laptop);
  const shared = await position(page);
  await select(button(page, "Watch from the start"));
  await until(page, "the first timeout", async () => await position(page) === 1);
  const lengths = [];
  for (; await position(page) === 1; await pass(page, 150)) {
    lengths.push(await page.locator(".message .trail").first().evaluate((path) => path.getTotalLength()));
  }
  const resting = lengths[lengths.length >> 1];
  assert.ok(lengths.at(-1) > resting * 1.2, `${lengths}`);
  await until(page, "the shared moment", () => button(page, "Watch from the start").isVisible(), 90);
  assert.equal(await position(page), shared);
});

test("the waves travel in a video too", async (t) => {
  const page = await visit(t, FIGURE_8, DEVICES.laptop);
  await button(page, "Share").click();
  await page.getByText("Image or video").click();
  await button(page, "Video").click();
  await until(page, "the first timeout", async () => await position(page) === 1);
  const trails = new Set();
  while (await position(page) === 1) {
    trails.add(await page.locator("#slide").evaluate(({ content }) => content.querySelector(".message .trail").getAttribute("d")));
    await page.clock.fastForward(100);
  }
  assert.ok(trails.size > 3, `${trails.size} positions of the arrow`);
});
