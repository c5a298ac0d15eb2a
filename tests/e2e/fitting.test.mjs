// What has to be whole on the sandbox's screen: the rows of the steps, the table and its legend.

import assert from "node:assert/strict";
import { test } from "node:test";
import { button, deliverAll, forceTimeout, pass } from "./browser.mjs";
import { findFaults } from "./layout.mjs";
import { setUp } from "./visitor.mjs";

const visit = setUp();
const LAPTOP = { width: 1366, height: 650 };

/** @param {{ width: number, height: number }} viewport */
const still = (viewport) => ({ viewport, reducedMotion: "reduce" });

test("a presentation has the entries and the timeline of a laptop, and lists only the current step", async (t) => {
  const sights = [];
  for (const [url, viewport] of [["", LAPTOP], ["?projector", { width: 1920, height: 1080 }]]) {
    const page = await visit(t, url, still(viewport));
    await forceTimeout(page, 1);
    await deliverAll(page);
    for (let count = 0; count < 6; count += 1) await button(page, "Write").click();
    await deliverAll(page);
    await pass(page, 300);
    assert.deepEqual(await findFaults(page, { minSize: url ? 16 : 12, inView: [".dock .entry"] }), []);
    sights.push({
      entries: await page.locator(".dock [data-entry]").count(),
      timeline: (await page.locator(".time").boundingBox()).width,
      steps: await page.locator(".past-steps li > button:visible").count(),
    });
    await page.close();
  }
  const [laptop, projector] = sights;
  assert.ok(projector.entries >= laptop.entries && projector.timeline >= laptop.timeline, JSON.stringify(sights));
  assert.equal(projector.steps, 1);
});
