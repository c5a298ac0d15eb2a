// Fills in the answer form of a practice problem.

/**
 * @param {import("playwright-core").Page} page
 * @param {string} kind
 * @param {number[][]} parts The values of each field.
 */
export async function submit(page, kind, parts) {
  for (const [index, values] of parts.entries()) {
    const field = page.locator(".response form > div").nth(index);
    if (kind === "election") for (const id of values) await field.getByLabel(String(id)).check();
    else if (kind === "bug") await field.getByRole("radio").nth(values[0] - 1).check();
    else if (kind !== "commit" && index === 0) await field.getByRole("radio").nth(1 - values[0]).check();
    else await field.getByRole("textbox").fill(values.join(" "));
  }
  await page.locator("[type=submit]").click();
  await page.locator(".feedback").waitFor();
}
