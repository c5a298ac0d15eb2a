// The server and the browser of a test file.

import { after } from "node:test";
import { launch, serve, site } from "./browser.mjs";
import { markUnwatched } from "./painting.mjs";
import { shareProgram } from "./tabs.mjs";

/**
 * Starts both, and stops them after the file's last test. A `before` hook would not do: if no test of the file is
 * selected, Node.js runs `after` without waiting for it, and the open browser then hangs the run.
 * @param {{ isCold?: boolean, isFull?: boolean }} options With `isCold`, every visit has a new browser context, and
 *   downloads and compiles the program itself. Use it where loading or storage is the subject. `isFull` selects the
 *   full browser, for comparing screenshots.
 */
export function startSite({ isCold = false, isFull = false } = {}) {
  const starting = (async () => {
    const browser = await launch({ isFull });
    const server = await serve(site, { isCacheable: !isCold });
    if (!isCold) shareProgram(browser, server.address);
    if (!isFull) markUnwatched(browser);
    return { server, browser };
  })();
  after(async () => {
    const { server, browser } = await starting;
    await browser.close();
    await server.close();
  });
  return starting;
}
