// Answers a practice problem on the stage.

/** @typedef {import("playwright-core").Locator} Locator */

/** In place of a term or a commitIndex: one that differs from the correct one. @param {number[]} correct */
export const wrong = ([value]) => [-1 - value];

/**
 * @param {import("playwright-core").Page} page
 * @param {string} kind
 * @param {number[][]} parts The values of each field.
 * @param {(control: Locator) => Promise<void>} select
 */
export async function submit(page, kind, parts, select = (control) => control.click()) {
  const cells = (row) => page.locator(`.logs [data-row="${row + 1}"] [data-term]`);
  const entries = (row) => cells(row).evaluateAll((all) => all.map(({ dataset }) => [Number(dataset.offset), Number(dataset.term)]));
  for (const [index, values] of parts.entries()) {
    const [field, [value]] = [page.locator(".answer-field").nth(index), values];
    await field.waitFor({ state: "attached" });
    const options = field.getByRole("button");
    const texts = await options.allTextContents();
    if (kind === "election") {
      for (const id of values) await select(page.locator(`.node[data-node="${id}"]`));
    } else if (kind === "bug") {
      await select(options.nth(value - 1));
    } else if (/^\d/.test(texts[0])) {
      await select(options.nth(texts.findIndex((text) => value < 0 ? Number(text) !== -1 - value : Number(text) === value)));
    } else if (texts.length > 0) {
      await select(options.nth(texts.length === 2 ? 1 - value : value));
    } else if (index === 2) {
      const own = await entries(0);
      const kept = own.find(([offset, term]) => values[offset] !== term)?.[0] ?? own.length;
      if (kept < own.length) await select(cells(0).nth(kept).getByRole("button"));
      for (const [place, [offset]] of (await entries(1)).entries()) {
        if (offset >= kept && offset < values.length) await select(cells(1).nth(place).getByRole("button"));
      }
    } else {
      const commit = value < 0 ? 1 + Number(value === -2) : value;
      if (Number(await field.locator("output").textContent()) !== commit) await select(cells(index === 0 ? 0 : 2).nth(commit - 1).getByRole("button"));
    }
  }
  await select(page.locator(".answer .primary"));
  await page.locator(".feedback").waitFor();
}
