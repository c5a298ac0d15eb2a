// Answers a practice problem on the stage.

import assert from "node:assert/strict";

/** @typedef {import("playwright-core").Locator} Locator */

/** In place of a term or a commitIndex: one that differs from the correct one. @param {number[]} correct */
export const wrong = ([value]) => [-1 - value];

/**
 * Edits the log of an AppendEntries problem until it has these terms.
 * @param {import("playwright-core").Page} page
 * @param {number[]} terms
 * @param {(control: Locator) => Promise<void>} select
 */
async function buildLog(page, terms, select) {
  const cells = (row) => page.locator(`.logs [data-row="${row + 1}"] [data-term]`);
  const entries = (row) => cells(row).evaluateAll((all) => all.map(({ dataset }) => [Number(dataset.offset), Number(dataset.term)]));
  const own = await entries(0);
  const kept = own.find(([offset, term]) => terms[offset] !== term)?.[0] ?? own.length;
  if (kept < own.length) await select(cells(0).nth(kept).getByRole("button"));
  for (const [place, [offset]] of (await entries(1)).entries()) {
    if (offset >= kept && offset < terms.length) await select(cells(1).nth(place).getByRole("button"));
  }
}

/**
 * Answers and confirms each field that the page asks for.
 * @param {import("playwright-core").Page} page
 * @param {string} kind
 * @param {number[][]} parts The values of each field. For any further field, the first option is selected.
 * @param {(control: Locator) => Promise<void>} select
 */
export async function submit(page, kind, parts, select = (control) => control.click()) {
  const [field, options] = [page.locator(".answer-field"), page.locator(".answer-field button")];
  await field.waitFor({ state: "attached" });
  for (let index = 0; await field.count() > 0; index += 1) {
    assert.ok(index < 4, "the answer is not accepted");
    const [values, texts] = [parts[index], await options.allTextContents()];
    const value = values?.[0];
    if (values === undefined) {
      if (texts.length > 0) await select(options.first());
    } else if (kind === "election") {
      // A phone has only the buttons.
      const hasRing = await page.locator(".exercise > .picture").isVisible();
      for (const id of values) await select(hasRing ? page.locator(`.node[data-node="${id}"]`) : options.nth(texts.indexOf(String(id))));
    } else if (kind === "bug") {
      await select(options.nth(value - 1));
    } else if (/^\d/.test(texts[0])) {
      await select(options.nth(texts.findIndex((text) => value < 0 ? Number(text) !== -1 - value : Number(text) === value)));
    } else if (texts.length > 0) {
      await select(options.nth(texts.length === 2 ? 1 - value : value));
    } else {
      await buildLog(page, values, select);
    }
    await select(page.locator(".answer .primary"));
  }
  await page.locator(".feedback").waitFor();
}
