// How long a practice problem takes to appear: from a change of the URL until the next frame has been drawn.
// Usage: tests/benchmarks/practice.mjs [SEEDS]

import { launch, open, serve } from "../e2e/browser.mjs";
import { sized } from "./size.mjs";

const SEEDS = Number(process.argv[2] ?? sized(1_000, 1));
/** Chromium ignores a page that changes its URL more than 200 times in 10 seconds. */
const SEEDS_PER_PAGE = 100;

/** Runs in the page. Resolves with the time at which a selector's text is on screen. */
function watch() {
  window.shown = async (selector, text = "") => {
    const start = performance.now();
    do {
      await new Promise(requestAnimationFrame);
      if (performance.now() - start > 60_000) throw new Error(`${selector} did not appear within a minute`);
    } while (!document.querySelector(selector)?.textContent.endsWith(text));
    await new Promise((resolve) => { setTimeout(resolve); });
    return performance.now();
  };
  window.firstShown = window.shown("main:not(.first) .stage .node");
}

const server = await serve();
const browser = await launch();
const visit = (query) => open(browser, server.address + query, { real: true, reducedMotion: "no-preference", script: watch });

/** The median time of five page loads with an empty cache. */
async function loadMs(query) {
  const times = [];
  while (times.length < sized(5, 1)) {
    const { page, done } = await visit(query);
    times.push(await page.evaluate(() => window.firstShown));
    await done();
  }
  return times.sort((a, b) => a - b)[times.length >> 1];
}

console.log(`Time until a problem appears, for ${SEEDS} seeds of each kind; target 200 ms:`);
for (const kind of sized(["node", "vote", "append", "election", "commit", "bug"], ["vote"])) {
  const times = [];
  while (times.length < SEEDS) {
    const { page, done } = await visit(`?practice=${kind}&seed=${SEEDS}`);
    do {
      const seed = times.length;
      const ms = await page.evaluate(async (it) => {
        const start = performance.now();
        history.replaceState(null, "", `?practice=${it.kind}&seed=${it.seed}`);
        dispatchEvent(new PopStateEvent("popstate"));
        return await window.shown(".statement .note span", ` ${it.seed}`) - start;
      }, { kind, seed });
      times.push({ seed, ms: Math.round(ms) });
    } while (times.length < SEEDS && times.length % SEEDS_PER_PAGE > 0);
    await done();
  }
  const worst = times.sort((a, b) => a.ms - b.ms).at(-1);
  const ratio = await loadMs(`?practice=${kind}&seed=${worst.seed}`) / await loadMs("");
  console.log(`  ${kind}: median ${times[SEEDS >> 1].ms} ms, worst ${worst.ms} ms (seed ${worst.seed}); its link loads in ${ratio.toFixed(2)} times the simulator's time`);
}
await browser.close();
await server.close();
