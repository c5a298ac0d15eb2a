// Checks a page's accessibility with axe.

import { finishAnimations, load } from "./browser.mjs";

/** Options for a page with a drawing, whose words are not in the order of its accessible name. */
export const WITH_DRAWING = { rules: { "label-content-name-mismatch": { enabled: false } } };

/**
 * Lists each violation as its rule and its element. The page's clock must be running, because axe waits for timers.
 * `within` is axe's context, such as a selector. The other options go to `axe.run`.
 */
export async function axeViolations(page, { within, ...options } = {}) {
  await page.evaluate(load("axe-core").source);
  // Text that is fading in has too little contrast.
  await finishAnimations(page);
  const { violations } = await page.evaluate(
    ({ within, options }) => globalThis.axe.run(within ?? document, { resultTypes: ["violations"], ...options }),
    { within, options },
  );
  return violations.flatMap(({ id, nodes }) => nodes.map(({ html }) => `${id}: ${html}`));
}
