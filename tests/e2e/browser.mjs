// A static server for dist/ and a headless Chromium: what the end-to-end tests stand on. They use nothing but what is exported
// here, so that they can run in other browsers too.
//
// `open` gives a page that fails its test on a console error, an uncaught exception or a request to another host. Its time stands
// still until a test lets some of it pass, so no test waits for the pace of the page.

import { createHash } from "node:crypto";
import { createServer } from "node:http";
import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { delimiter, extname, join, normalize } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import assert from "node:assert/strict";
import { limitPainting } from "./painting.mjs";
import { newTab } from "./tabs.mjs";

/** How long any test waits for anything, in real time. It only ends a hang, so it is generous even for a busy machine. */
export const DEADLINE_MS = 120_000;

/** The directory of the build under test. */
export const site = process.env.RAFTWERK_SITE ?? fileURLToPath(new URL("../../dist/", import.meta.url));
export const quickSite = process.env.RAFTWERK_QUICK_SITE ?? fileURLToPath(new URL("../../target/site", import.meta.url));
const npm = process.env.RAFTWERK_NPM;
export const load = (name) => createRequire(`${npm}/`)(join(npm, name));
/** Imports a module by path. On Windows, `import` takes only URLs. */
export const importFile = (...parts) => import(pathToFileURL(join(...parts)).href);

const types = { ".html": "text/html", ".js": "text/javascript", ".css": "text/css", ".wasm": "application/wasm", ".json": "application/json", ".svg": "image/svg+xml", ".woff2": "font/woff2", ".txt": "text/plain", ".png": "image/png" };

const lastServed = new Map();

/** Comparing the page's wasm with its last copy is much faster than hashing it for every visit. */
function etagOf(file, content) {
  if (!lastServed.get(file)?.content.equals(content)) lastServed.set(file, { content, etag: `"${createHash("sha1").update(content).digest("hex")}"` });
  return lastServed.get(file).etag;
}

/** Serves dist/, or another folder, under a sub-path, so that nothing relies on standing at the root. `sent` says how many bytes of files it has sent. `prelude` is code that runs before the page's first script. With `isCacheable`, a browser context requests each file only once. `deliver` sends a response's body. `intercept` sees each request first, and returns true if it has answered it. */
export async function serve(root = site, { prelude, isCacheable = false, encodings = [["br", ".br"], ["gzip", ".gz"]], deliver = (response, body) => response.end(body), intercept } = {}) {
  let sent = 0;
  const server = createServer(async (request, response) => {
    const { pathname } = new URL(request.url, "http://x");
    // As static hosts do with a folder.
    if (pathname === "/course/raft") { response.writeHead(301, { location: "/course/raft/" }).end(); return; }
    const inside = pathname.replace(/^\/course\/raft\//, "");
    if (inside === pathname) { response.writeHead(404).end(); return; }
    if (intercept?.(request, response)) return;
    try {
      const file = join(root, normalize(`/${inside}`).replace(/[/\\]$/, "/index.html"));
      const type = { "content-type": types[extname(file)] ?? "application/octet-stream" };
      if (prelude && inside === "early.js") { response.writeHead(200, type).end(`${prelude};\n${await readFile(file)}`); return; }
      const [encoding, suffix] = encodings.find(([name, suffix]) => request.headers["accept-encoding"]?.includes(name) && existsSync(file + suffix)) ?? [];
      const small = encoding && await readFile(file + suffix);
      const whole = small ?? await readFile(file);
      if (isCacheable) response.setHeader("cache-control", "max-age=3600");
      // What a browser has already is not sent again, as by any host.
      const etag = etagOf(file, whole);
      if (request.headers["if-none-match"] === etag) { deliver(response.writeHead(304, { etag })); return; }
      const headers = small ? { ...type, etag, "content-encoding": encoding } : { ...type, etag };
      if (request.method === "HEAD") { deliver(response.writeHead(200, headers)); return; }
      sent += whole.length;
      deliver(response.writeHead(200, headers), whole);
    } catch { response.writeHead(404).end(); }
  });
  await new Promise((done) => server.listen(0, "127.0.0.1", done));
  return { address: `http://127.0.0.1:${server.address().port}/course/raft/`, sent: () => sent, close: () => new Promise((done) => { server.close(done); server.closeAllConnections(); }) };
}

/** Browser sandboxes do not work as root. Other environments without them, such as some containers, set RAFTWERK_NO_SANDBOX=1. */
export const isSandboxed = process.getuid?.() !== 0 && process.env.RAFTWERK_NO_SANDBOX !== "1";

/** The launch options of Chromium, for every driver. `cargo xtask` sets CHROME_PATH. */
export const chrome = () => ({
  executablePath: process.env.CHROME_PATH ?? process.env.PATH.split(delimiter).map((folder) => join(folder, "chromium")).find(existsSync),
  // The page would otherwise follow the system's language.
  args: [...(isSandboxed ? [] : ["--no-sandbox"]), "--accept-lang=en-US", "--disable-gpu", "--disable-quic", "--no-first-run", "--disable-background-networking", "--disable-component-update", "--disable-sync"],
});

/** The browser resolves this name to the tests' own server. It treats that like a classroom's, and not like localhost. */
export const CLASS_HOST = "class.test";
const CLASS_HOST_OPTIONS = [`--host-resolver-rules=MAP ${CLASS_HOST} 127.0.0.1`, "--no-proxy-server"];

/** The headless shell starts faster, but draws text slightly differently from the full browser. */
export const launch = ({ isFull = false } = {}) => load("playwright-core").chromium.launch({
  ...chrome(),
  executablePath: (!isFull && process.env.HEADLESS_SHELL_PATH) || chrome().executablePath,
  // The headless shell would otherwise round the width of each letter, unlike the full browser.
  args: [...chrome().args, ...CLASS_HOST_OPTIONS, ...(isFull ? [] : ["--font-render-hinting=none"])],
  chromiumSandbox: isSandboxed,
});

/** Runs in the page, after the fake clock is installed. That clock's ids exceed 32 bits, so the page could not cancel a frame. */
function useFrameRate(perSecond) {
  const request = perSecond ? (callback) => setTimeout(() => callback(performance.now()), 1_000 / perSecond) : window.requestAnimationFrame;
  const pending = new Set();
  let last = 0;
  window.requestAnimationFrame = (callback) => {
    const id = last += 1;
    pending.add(id);
    request((now) => { if (pending.delete(id)) callback(now); });
    return id;
  };
  window.cancelAnimationFrame = (id) => { pending.delete(id); };
}

/** Runs in the page, which takes the seeds of new clusters, searches and problems from this sequence. */
function useFixedSeeds() {
  const modulus = 2 ** 31 - 1;
  let state = 20_140_619;
  Math.random = () => {
    state = state * 48_271 % modulus;
    return state / modulus;
  };
}

/** Makes `getByText` find a sentence on the screen, and not its copy for screen readers. */
function ignoreAnnouncements(page) {
  const getByText = page.getByText.bind(page);
  page.getByText = (...query) => getByText(...query).and(page.locator(":not(#announcer *)"));
}

/** @param {import("playwright-core").BrowserContext} context */
function prepare(context) {
  context.setDefaultTimeout(DEADLINE_MS);
  context.on("page", ignoreAnnouncements);
}

/** The pages that have the real clock. `pass` would replace it with a fake one, whose time starts again at zero. */
const pagesInRealTime = new WeakSet();

/**
 * Opens a page with storage of its own. `faults` collects what must not happen, and `done` checks that and closes the page.
 * With `real`, its clock is the real one. `before` runs before the page is requested.
 */
export async function open(browser, address, { script, before, real = false, lessons = false, ...options } = {}) {
  const { page, close } = await newTab(browser, address, {
    // Tests see what the server sends, unless they are about visits without one.
    options: { viewport: { width: 1280, height: 720 }, reducedMotion: "reduce", serviceWorkers: "block", ...options },
    // A test that intercepts requests or uses the offline cache is about loading.
    isCold: Boolean(before) || options.serviceWorkers === "allow",
    hasRealClock: real,
    prepare,
  });
  // A mobile browser scrolls and zooms by the size of its window.
  if (!options.isMobile) await limitPainting(page);
  if (real) {
    pagesInRealTime.add(page);
  } else {
    await page.clock.install({ time: 0 });
    // An earlier visit may have left the context's clock paused.
    await page.clock.resume();
  }
  // Without motion, nothing depends on the frame rate, and a lower one saves most of the drawing.
  if (!real) await page.addInitScript(useFrameRate, options.reducedMotion === "no-preference" ? 0 : 15);
  // A first visit shows the first screen. Most tests are of a returning user.
  if (!lessons) await page.addInitScript(() => { try { if (window === top && !location.search.includes("embed")) localStorage.setItem("raftwerk.lessons.1", localStorage.getItem("raftwerk.lessons.1") ?? ""); } catch { /* It keeps nothing. */ } });
  await page.addInitScript(useFixedSeeds);
  if (script) await page.addInitScript(script);
  const faults = [];
  // A few seconds after a reload, Chromium reports the fonts as unused preloads.
  page.on("console", (message) => { if (["error", "warning"].includes(message.type()) && !/^Service Worker registration blocked|\.woff2 was preloaded/.test(message.text())) faults.push(message.text()); });
  page.on("pageerror", (error) => faults.push(String(error)));
  page.on("request", (request) => {
    // What the page itself has made is no request to anybody.
    if (!request.url().startsWith("blob:") && new URL(request.url()).host !== new URL(address).host) faults.push(`request to ${request.url()}`);
  });
  // What is arranged before the page is asked for decides itself when it is there.
  if (before) await before(page);
  await page.goto(address);
  if (!before) await ready(page);
  if (!real) await page.clock.pauseAt(60_000);
  return {
    page, context: page.context(), faults, close,
    done: async () => { assert.deepEqual(faults, []); await close(); },
  };
}

/** Waits until the page itself is there, after its first picture. */
export const ready = (page) => page.locator("main:not(.first)").waitFor();

/** Lets time pass for the page, in milliseconds. */
export const pass = (page, ms) => page.clock.runFor(ms);

/** Makes playback five times as fast in a page or a frame that has the real clock, until it loads again. */
export const hurry = (page) => page.locator("body").evaluate(() => {
  const request = window.requestAnimationFrame.bind(window);
  window.requestAnimationFrame = (draw) => request((now) => draw(5 * now));
});

/** Skips to the end of all CSS animations and transitions. They run in real time, so `pass` does not advance them. */
export const finishAnimations = (page) => page.evaluate(() => document.getAnimations().forEach((animation) => animation.finish()));

/** The longest time between two frames that the page plays in full. */
const FRAME_MAX_MS = 250;

/** @param {(page: import("playwright-core").Page, ms: number) => Promise<void>} advance */
const waitBy = (advance) => async (page, what, isSo, seconds = 60) => {
  const startMs = Date.now();
  for (let passed = 0; !(await isSo()); passed += FRAME_MAX_MS) {
    assert.ok(passed < seconds * 1_000, `${what}: not within ${seconds} s on the page's clock, which took ${Date.now() - startMs} ms of real time`);
    await advance(page, FRAME_MAX_MS);
  }
};

/** Lets time pass until something is so. The page draws only the frames that are examined, and may skip a brief state. */
export const until = waitBy((page, ms) => page.clock.fastForward(ms));

/** The same with every frame drawn, for a test of what the user sees on the way. */
export const watchUntil = waitBy(pass);

/** Asks the page what a host page may ask (`docs/guides/embed.md`), and gives the answer. */
export const ask = (page, request) => page.evaluate((it) => new Promise((done) => {
  document.addEventListener("raftwerk:answer", (event) => done(JSON.parse(event.detail)[1]), { once: true });
  document.dispatchEvent(new CustomEvent("raftwerk:host", { detail: JSON.stringify([1, JSON.stringify(it)]) }));
}), request);

/** How many events have happened. */
export const position = async (page) => Number((await ask(page, "state")).position);
/** The moment as a link: two moments are the same if their links are. */
export const moment = async (page) => (await ask(page, "state")).link;

export const button = (page, name) => page.getByRole("button", { name, exact: true });
export const node = (page, id) => page.getByRole("button", { name: new RegExp(`^Node ${id},`) });
/**
 * Goes past the beats on display, to the question or to the result.
 * @param {import("playwright-core").Page} page
 */
export async function skipBeats(page) {
  await page.getByRole("button", { name: /^(Skip to the|跳过，直接看)/ }).click();
  // A lesson ignores input just after its controls change.
  await (pagesInRealTime.has(page) ? page.waitForTimeout(350) : pass(page, 350));
}
/** Presses *Deliver all*, and waits for its last wave. */
export async function deliverAll(page) {
  await button(page, "Deliver all").click();
  await until(page, "the round ends", () => button(page, "Play").isVisible());
}
/** What the page says of the moment: its headline. */
export const headline = (page) => page.locator(".headline").first().textContent();

/**
 * The headline, and the sentence below it.
 * @param {import("playwright-core").Page} page
 * @returns {Promise<string>}
 */
export const statement = async (page) => `${await headline(page)} ${await page.locator(".narration > .says").first().textContent()}`.trim();
/** The accessible names of the nodes, by their numbers. */
export async function names(page) {
  // Tests poll this, and a locator would take several round trips.
  const all = await page.evaluate(() => [...document.querySelectorAll(".nodes .node")].map((it) => [Number(it.dataset.node), it.getAttribute("aria-label")]));
  if (all.length === 0) {
    await page.locator(".nodes .node").first().waitFor();
    return names(page);
  }
  return all.sort(([a], [b]) => a - b).map(([, name]) => name);
}
export const leaders = async (page) => (await names(page)).filter((name) => name.includes(", leader,"));

/** Lets time pass until one node leads. */
export async function elect(page) {
  await ask(page, "play");
  await until(page, "a leader", async () => (await leaders(page)).length > 0);
  await ask(page, "pause");
  return Number((await leaders(page))[0].match(/\d+/)[0]);
}

/** One event, as with Shift and the right arrow. */
export const stepEvent = (page) => ask(page, "step");

/** Selects an entry of the header, which a narrow screen first has to unfold. */
export async function go(page, name) {
  const toggle = page.locator(".places-toggle");
  await toggle.waitFor({ state: "attached" });
  if (await toggle.isVisible()) await toggle.click();
  await button(page.locator(".places"), name).click();
}

/** Selects a value in *Settings*, and closes the panel unless the value has hidden it. */
export async function setting(page, group, value) {
  await go(page, /^(Settings|设置)$/);
  await button(page.locator(".header").getByRole("group", { name: group }), value).click();
  // A language is downloaded first.
  if (group === "Language") await page.locator(".languages [aria-pressed=true]", { hasText: value }).waitFor();
  if (await page.locator(".header .drawer").count() > 0) await page.locator(".header .close").click();
}

/** Selects an entry of the toolbar's *Set up* list. */
async function setUp(page, name) {
  // Some panels take the place of the toolbar.
  if (!await page.locator(".set-up > button").isVisible() && await page.locator(".drawer .close").isVisible()) await page.locator(".drawer .close").click();
  await page.locator(".set-up > button").click();
  await page.getByRole("menuitem", { name }).click();
}

/** Opens the list of lessons. During a lesson, the header first leads back to that lesson. */
export async function lessonList(page) {
  await go(page, "Lessons");
  if (await page.locator(".lessons-heading").count() === 0) await go(page, "Lessons");
}

/** Selects a tab of the protocol view. A narrow toolbar has the switch for that view in its menu. */
export async function tab(page, name) {
  if (await page.locator(".drawer .close").isVisible()) await page.locator(".drawer .close").click();
  if (await page.locator(".panel-tabs").count() === 0) {
    if (!await button(page, "Protocol").isVisible()) await page.locator(".set-up > button").click();
    await page.locator(".toolbar :is(button, [role^=menuitem]):visible", { hasText: /^Protocol/ }).click();
  }
  await button(page.locator(".panel-tabs"), name).click();
}

/** Opens a panel of the run by the start of its name, from wherever the page offers it. */
export async function menu(page, name) {
  const is = (label) => typeof name === "string" ? label.startsWith(name) : name.test(label);
  if (is("Walkthrough")) {
    await lessonList(page);
    await button(page, /^Create a walkthrough/).click();
  } else if (is("Saved runs")) {
    await lessonList(page);
  } else if (is("Compare with KRaft")) {
    await setUp(page, name);
  } else if (is("Branches")) {
    if (await page.locator("footer .branches").getAttribute("aria-expanded") === "false") await page.locator("footer .branches").click();
  } else if (is("Custom initial state")) {
    await setUp(page, "New cluster");
    await button(page, "Custom initial state").click();
  } else if (is("Safety") || is("Statistics")) {
    await tab(page, "Analysis");
    await button(page, is("Safety") ? "Safety" : "Statistics").click();
  } else {
    await setUp(page, name);
  }
}

/** Opens *What if?* and selects one of its buttons. */
export async function whatIf(page, name) {
  await go(page, "What if?");
  await button(page, name).click();
  // The default experiment runs when its tab first opens.
  if (name === "Experiment") await button(page, "Run the experiment").waitFor();
}

/** Selects a card of *Change a rule*, which may be folded away. */
export async function chooseChange(page, name) {
  const card = page.locator(".changes").getByRole("button", { name, exact: true, includeHidden: true });
  await card.waitFor({ state: "attached" });
  if (!await card.isVisible()) await card.locator("xpath=../summary").click();
  await card.click();
}

/** The inspector, while something is selected. */
export const inspector = (page) => page.locator(".inspector.selected");
/** A button of the inspector. */
export const action = (page, name) => inspector(page).getByRole("button", { name }).first();

/** Selects a node, and one of its actions. */
export async function act(page, id, name) {
  await node(page, id).click();
  await action(page, name).click();
}

/** A row of the protocol view's next events. */
export const nextEvent = (page, name) => page.getByRole("option").filter({ has: page.locator(".spoken", { hasText: name }) }).first();

/** Runs one of those events from its row. */
export async function runEvent(page, name) {
  await nextEvent(page, name).hover();
  await nextEvent(page, name).locator(".run").click();
  await page.mouse.move(0, 0);
}

export async function forceTimeout(page, id) {
  await page.locator("[data-action=timeout]").click();
  await page.locator(`.page > .stage [data-node="${id}"]`).click();
}

/** The point on the screen at a part of an arrow. */
export const onArrow = (page, from, to, part = 0.7) => page.locator(`.message[aria-label$="from node ${from} to node ${to}"] .trail`).last().evaluate((path, part) => {
  const { x, y } = path.getPointAtLength(part * path.getTotalLength()).matrixTransform(path.getScreenCTM());
  return [x, y];
}, part);

/** A fragment with its checksum: CRC-32, which not every Node brings. */
export function seal(text) {
  let sum = 0xffffffff;
  for (const byte of Buffer.from(text)) {
    sum ^= byte;
    for (let bit = 0; bit < 8; bit += 1) sum = (sum >>> 1) ^ (sum & 1 ? 0xedb88320 : 0);
  }
  const bytes = Buffer.alloc(4);
  bytes.writeUInt32BE((sum ^ 0xffffffff) >>> 0);
  return text + bytes.toString("base64url");
}

/** The size of text that somebody has chosen in the browser, in pixels; 16 is usual. */
export async function letters(page, size) {
  const cdp = await page.context().newCDPSession(page);
  await cdp.send("Page.setFontSizes", { fontSizes: { standard: size, fixed: size } });
}
