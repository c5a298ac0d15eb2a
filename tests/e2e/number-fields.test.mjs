// Every panel's numeric fields submit on Enter, and refuse a wrong value beside the field and in its unit.

import assert from "node:assert/strict";
import { test } from "node:test";
import { menu, moment } from "./browser.mjs";
import { LINKS, setUp } from "./visitor.mjs";

const visit = setUp();

/** For each panel: a field, a wrong value, and the allowed values. */
const CASES = {
  "New cluster": [["1 to 25", "26", "1 to 25."]],
  "Network and clients": [
    ["Max latency", "700000", "0.1 to 600000 ms."],
    ["Loss", "101", "0 to 100 %."],
    ["Max attempts", "300", "1 to 100."],
    ["Stagger", "700000", "0 to 600000 ms."],
    ["Schedule", "0", " to 4294.967295 s."],
  ],
  "Disks": [["Apply time per entry", "3600001", "0 to 3600000 ms."], ["Stall", "3601", "0 to 3600 s."]],
};

for (const [panel, cases] of Object.entries(CASES)) {
  test(`${panel} refuses a wrong number, and the run stays as it is`, async (t) => {
    const page = await visit(t, LINKS.election, { reducedMotion: "reduce" });
    await menu(page, panel);
    const before = await moment(page);
    for (const [label, text, allowed] of cases) {
      const field = page.getByRole("textbox", { name: label });
      const valid = await field.inputValue();
      await field.fill(text);
      await field.press("Enter");
      const reason = await page.locator("form", { has: field }).getByRole("alert").textContent();
      assert.ok(reason.endsWith(allowed), `${label}: ${reason}`);
      await field.fill(valid);
    }
    assert.equal(await moment(page), before);
  });
}

test("a wrong latency in an experiment is refused in milliseconds", async (t) => {
  const design = { trials: 3, settings: [{ latency_ms: [1, 700_000] }] };
  const page = await visit(t, `?experiment=${encodeURIComponent(JSON.stringify(design))}`, { real: true, before: () => {} });
  assert.match(await page.getByRole("alert").filter({ hasText: "Setting 1" }).textContent(), /from 0\.1 to 600000 ms/);
});
