// Gives each visit a new tab with empty storage, and spares it the compilation of the page's wasm where possible.
//
// A compiled module cannot leave its process, and each browser context has its own. Contexts are therefore used again.
// Each has a holder: a tab that keeps the module, and opens the visits' tabs so that they can reach it. A context serves
// one visit at a time, so two open visits never share their storage or their clock.

/** @typedef {import("playwright-core").Browser} Browser */
/** @typedef {import("playwright-core").BrowserContext} BrowserContext */
/** @typedef {import("playwright-core").BrowserContextOptions} ContextOptions */
/** @typedef {import("playwright-core").Page} Page */
/** @typedef {{ page: Page, close: () => Promise<unknown> }} Tab `close` also closes the visit's other tabs. */
/** @typedef {{ key: string, holder: Page, visitCount: number, isOpening: boolean }} SharedContext */

/** Every use of a context's clock leaves a script that all later tabs run, so a context slows down with age. */
const VISITS_PER_CONTEXT = 25;

/** @type {WeakMap<Browser, { address: string, contexts: SharedContext[] }>} */
const pools = new WeakMap();

/**
 * Lets this browser's visits to a site share its program.
 * @param {Browser} browser
 * @param {string} address
 */
export const shareProgram = (browser, address) => { pools.set(browser, { address, contexts: [] }); };

/** Runs in a visit's tab. The first tab compiles the program as usual, and leaves it with the holder. */
function useHoldersProgram() {
  const holder = window.opener;
  if (!holder) return;
  const { fetch } = window;
  const { compileStreaming } = WebAssembly;
  window.fetch = async (resource, options) => {
    const isHeld = holder.program && /\/raftwerk-page[^/]*\.wasm$/.test(resource);
    return isHeld ? new Response("", { headers: { "content-type": "application/wasm", "content-encoding": "br" } }) : fetch(resource, options);
  };
  WebAssembly.compileStreaming = async (response) => holder.program ??= await compileStreaming(response);
}

/** @param {SharedContext} shared */
const visitorsTabs = ({ holder }) => holder.context().pages().filter((page) => page !== holder);

/** @param {SharedContext} shared */
const isIdle = (shared) => !shared.isOpening && !shared.holder.isClosed() && visitorsTabs(shared).length === 0;

/**
 * An idle context with this key, emptied, or else a new one.
 * @param {{ address: string, contexts: SharedContext[] }} pool
 * @param {string} key
 * @param {() => Promise<BrowserContext>} newContext
 * @returns {Promise<SharedContext>}
 */
async function claimContext({ address, contexts }, key, newContext) {
  const idle = contexts.find((shared) => shared.key === key && isIdle(shared));
  if (idle) {
    idle.isOpening = true;
    idle.visitCount += 1;
    const context = idle.holder.context();
    if (idle.visitCount <= VISITS_PER_CONTEXT) {
      await Promise.all([idle.holder.evaluate(() => localStorage.clear()), context.unrouteAll()]);
      return idle;
    }
    await context.close();
  }
  const holder = await (await newContext()).newPage();
  // Any document of the site's origin will do.
  await holder.goto(`${address}icon.svg`);
  const shared = { key, holder, visitCount: 1, isOpening: true };
  contexts.push(shared);
  return shared;
}

/**
 * A blank tab for a visit to `address`.
 * @param {Browser} browser
 * @param {string} address
 * @param {object} needs
 * @param {ContextOptions} needs.options
 * @param {boolean} needs.isCold Whether the visit must load the program itself, in a new context.
 * @param {boolean} needs.hasRealClock A context cannot get its real clock back.
 * @param {(context: BrowserContext) => void} needs.prepare Called once for each context.
 * @returns {Promise<Tab>}
 */
export async function newTab(browser, address, { options, isCold, hasRealClock, prepare }) {
  const newContext = async (contextOptions) => {
    const context = await browser.newContext(contextOptions);
    prepare(context);
    return context;
  };
  const pool = pools.get(browser);
  if (isCold || !pool || !address.startsWith(pool.address)) {
    const context = await newContext(options);
    return { page: await context.newPage(), close: () => context.close() };
  }

  // These three can be set for a single tab, so they need no context of their own.
  const { viewport, colorScheme, reducedMotion, ...contextOptions } = options;
  const shared = await claimContext(pool, JSON.stringify([hasRealClock, contextOptions]), () => newContext(contextOptions));
  const { holder, visitCount } = shared;
  const [page] = await Promise.all([holder.waitForEvent("popup"), holder.evaluate(() => { window.open(); })]);
  shared.isOpening = false;
  await Promise.all([page.setViewportSize(viewport), page.emulateMedia({ colorScheme, reducedMotion }), page.addInitScript(useHoldersProgram)]);
  const close = async () => {
    // If the test has closed its tabs itself, the context may already serve another visit.
    if (shared.visitCount === visitCount) await Promise.all(visitorsTabs(shared).map((tab) => tab.close()));
  };
  return { page, close };
}
