// Checks a page's accessibility with axe.

import { finishAnimations, load } from "./browser.mjs";

/** Options for a page with a drawing, whose words are not in the order of its accessible name. */
export const WITH_DRAWING = { rules: { "label-content-name-mismatch": { enabled: false } } };

/**
 * Lists each violation as its rule and its element. The page's clock must be running, because axe waits for timers.
 * `within` is axe's context, such as a selector. The other options go to `axe.run`.
 */
export async function axeViolations(page, { within, ...options } = {}) {
  if (!await page.evaluate(() => "axe" in globalThis)) await page.evaluate(load("axe-core").source);
  // Text that is fading in has too little contrast.
  await finishAnimations(page);
  const { violations } = await page.evaluate(
    ({ within, options }) => globalThis.axe.run(within ?? document, { resultTypes: ["violations"], ...options }),
    { within, options },
  );
  return violations.flatMap(({ id, nodes }) => nodes.map(({ html }) => `${id}: ${html}`));
}

/**
 * The violations of a light page, and those that the dark theme adds. A theme changes only colours, so only axe's rules
 * about colour run twice.
 */
export async function axeViolationsInBothThemes(page, options) {
  const light = await axeViolations(page, options);
  await page.emulateMedia({ colorScheme: "dark" });
  const dark = await axeViolations(page, { ...options, runOnly: ["color-contrast", "link-in-text-block"] });
  await page.emulateMedia({ colorScheme: "light" });
  return [...light, ...dark.map((violation) => `dark, ${violation}`)];
}
