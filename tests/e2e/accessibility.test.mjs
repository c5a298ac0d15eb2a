// A basic axe check of the main screens. The test files of the features check their other states.

import assert from "node:assert/strict";
import { test } from "node:test";
import { button, load } from "./browser.mjs";
import { LINKS, setUp } from "./visitor.mjs";

const visit = setUp();

test("axe finds nothing in a lesson and in both views [quick]", async (t) => {
  const check = async (page, selector) => {
    await page.locator(selector).waitFor();
    await page.evaluate(load("axe-core").source);
    // A drawing's words are not in the order of its accessible name.
    const { violations } = await page.evaluate(() => globalThis.axe.run({ resultTypes: ["violations"], rules: { "label-content-name-mismatch": { enabled: false } } }));
    assert.deepEqual(violations.map((it) => `${it.id}: ${it.nodes[0].html}`), [], selector);
  };
  const options = { real: true, reducedMotion: "reduce" };
  await check(await visit(t, "?lesson=who-leads", options), ".lesson");
  const page = await visit(t, LINKS.write, options);
  await check(page, ".node-table");
  await button(page, "Protocol").click();
  await check(page, ".workspace");
});
