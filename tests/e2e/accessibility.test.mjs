// A basic axe check of the main screens. The test files of the features check their other states.

import assert from "node:assert/strict";
import { test } from "node:test";
import { WITH_DRAWING, axeViolations } from "./axe.mjs";
import { button } from "./browser.mjs";
import { LINKS, setUp } from "./visitor.mjs";

const visit = setUp();

test("axe finds nothing in a lesson and in both views [quick]", async (t) => {
  const check = async (page, selector) => {
    await page.locator(selector).waitFor();
    assert.deepEqual(await axeViolations(page, WITH_DRAWING), [], selector);
  };
  const options = { real: true, reducedMotion: "reduce" };
  await check(await visit(t, "?lesson=who-leads", options), ".lesson");
  const page = await visit(t, LINKS.write, options);
  await check(page, ".node-table");
  await button(page, "Protocol").click();
  await check(page, ".workspace");
});
