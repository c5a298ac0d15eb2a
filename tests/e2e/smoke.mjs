// The smoke test for any build of the page on any server.

import assert from "node:assert/strict";
import { elect, leaders, open } from "./browser.mjs";

/** Runs an election and opens a lesson, with motion on. A console error or a missing file fails the test. */
export async function assertElectsLeader(browser, address) {
  const { page, done } = await open(browser, address, { reducedMotion: "no-preference" });
  await elect(page);
  assert.equal((await leaders(page)).length, 1);
  assert.match(await page.evaluate(() => getComputedStyle(document.body).fontFamily), /Label/);
  await done();

  const lesson = await open(browser, `${address}?lesson=two-leaders`, { real: true });
  await lesson.page.locator(".lesson").waitFor();
  await lesson.done();
}
