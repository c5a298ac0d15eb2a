// Spares the browser the pixels that nobody looks at. Drawing them in software is a third of the cost of a click.
//
// Only the window shrinks. The page keeps its viewport, so its layout, its frames and what the mouse hits stay the same.

/** @typedef {import("playwright-core").Browser} Browser */

const CORNER = { width: 8, height: 8 };

/** @type {WeakSet<Browser>} */
const unwatchedBrowsers = new WeakSet();

/**
 * Benchmarks and pictures need every pixel, so a browser has to opt in.
 * @param {Browser} browser
 */
export const markUnwatched = (browser) => { unwatchedBrowsers.add(browser); };

/**
 * In an unwatched browser, draws only a corner of the page, except for a screenshot.
 * @param {import("playwright-core").Page} page
 */
export async function limitPainting(page) {
  if (!unwatchedBrowsers.has(page.context().browser())) return;
  const devtools = await page.context().newCDPSession(page);
  // The command is deprecated. A browser without it draws everything, which is only slower.
  const resizeWindow = (size) => devtools.send("Emulation.setVisibleSize", size).catch(() => {});
  const setViewportSize = page.setViewportSize.bind(page);
  const screenshot = page.screenshot.bind(page);
  page.setViewportSize = async (size) => {
    await setViewportSize(size);
    await resizeWindow(CORNER);
  };
  page.screenshot = async (options) => {
    await resizeWindow(page.viewportSize());
    return screenshot(options);
  };
  await resizeWindow(CORNER);
}
