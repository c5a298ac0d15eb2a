// Times a visit from the start of navigation, with an empty cache, or one press during it.

import { open } from "../e2e/browser.mjs";

/** Runs in the page. Content counts from the first frame that has it, and a header alone is no content. */
function watch() {
  const drawn = (selector) => new Promise((resolve) => {
    const check = () => {
      if (document.querySelector(selector)?.checkVisibility({ visibilityProperty: true })) setTimeout(() => resolve(performance.now()));
      else requestAnimationFrame(check);
    };
    requestAnimationFrame(check);
  });
  const program = "main:not(.first) .stage .node";
  window.moments = {
    content: drawn(`html:not(.again) .first h1, .opening-screen h1, ${program}`),
    still: drawn(`html:not(.again) .first h1, .opening-screen img, ${program}`),
    usable: drawn(program),
  };
}

const timesOf = (page) => page.evaluate(async () => {
  const { content, still, usable } = window.moments;
  return { content: await content, still: await still, usable: await usable };
});

/** `size` is in kB, and includes the offline copy. With `returns`, `again` is the time until a second visit is usable. */
export async function visit(browser, server, entrance, { returns = false } = {}) {
  const sentBefore = server.sent();
  const { page, done } = await open(browser, server.address + entrance, {
    real: true, lessons: true, reducedMotion: "no-preference", serviceWorkers: "allow", script: watch,
    // Otherwise `open` would poll the page until it is ready.
    before: () => {},
  });
  const times = await timesOf(page);
  await page.evaluate(() => navigator.serviceWorker.ready);
  const size = (server.sent() - sentBefore) / 1_000;
  if (returns) {
    await page.goto("about:blank");
    await page.goto(`${server.address}?view=simple`);
    times.again = (await timesOf(page)).usable;
  }
  await done();
  return { ...times, size };
}

export const median = (visits, key) => Math.round(visits.map((it) => it[key]).sort((a, b) => a - b)[visits.length >> 1]);

/** Presses a button from inside the page, and returns the milliseconds until the frame in which the result is there. */
export const timePress = (target, resultSelector) => target.evaluate(async (element, selector) => {
  const start = performance.now();
  element.click();
  do {
    await new Promise(requestAnimationFrame);
    if (performance.now() - start > 60_000) throw new Error(`${selector} did not appear within a minute`);
  } while (!document.querySelector(selector));
  return performance.now() - start;
}, resultSelector);
