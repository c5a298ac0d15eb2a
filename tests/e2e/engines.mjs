// Chromium, Firefox and WebKit behind the same few functions: a page can be opened, asked something, pressed, and typed into.
// Everything else the tests work out from these, so that each engine needs only a few lines here.

import { spawn } from "node:child_process";
import { readFileSync, readdirSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import assert from "node:assert/strict";
import { DEADLINE_MS, chrome, isSandboxed, load } from "./browser.mjs";
import { freePort } from "./programs.mjs";

const { FIREFOX_PATH, HEADLESS_SHELL_PATH, MINI_BROWSER, WEBKIT_DRIVER, XVFB_PATH } = process.env;

/** A prelude for `serve`. Classic WebDriver reports no page errors, so the page records them in storage that survives navigation. */
export const recordErrors = `for (const type of ["error", "unhandledrejection"]) addEventListener(type, (event) => {
  sessionStorage.testErrors = JSON.stringify([...JSON.parse(sessionStorage.testErrors ?? "[]"), String(event.message ?? event.reason)]);
})`;

/** Browsers start slowly, so each is started once and every test gets a context with its own storage. */
const running = {};
export const closeBrowsers = () => Promise.all(Object.values(running).map((engine) => engine.close()));

/** Chromium and Firefox speak WebDriver BiDi, for which there is a library. */
async function bidi(browser, options) {
  running[browser] ??= await load("puppeteer-core").launch({ browser, headless: true, ...options, timeout: DEADLINE_MS, protocol: "webDriverBiDi", defaultViewport: { width: 1280, height: 720 } });
  const context = await running[browser].createBrowserContext();
  const page = await context.newPage();
  page.setDefaultTimeout(DEADLINE_MS);
  const faults = [];
  page.on("pageerror", (error) => faults.push(String(error)));
  return {
    faults: () => faults,
    go: (address) => page.goto(address),
    run: (script, ...given) => page.evaluate(`(${script})(...${JSON.stringify(given)})`),
    press: (x, y) => page.mouse.click(x, y),
    type: (key) => page.keyboard.press(key),
    close: () => context.close(),
  };
}

let launched = 0;

/** What WebKit's driver answers once the process of its page has died. */
const DEAD_PAGE = /Could not parse script result|page crash or hang/i;

class DeadPageError extends Error {}

function descendantsOf(pid) {
  const children = readdirSync(`/proc/${pid}/task`).flatMap((thread) => readFileSync(`/proc/${pid}/task/${thread}/children`, "utf8").split(" "));
  return children.filter(Boolean).map(Number).flatMap((child) => [child, ...descendantsOf(child)]);
}

const isWebProcess = (pid) => readFileSync(`/proc/${pid}/comm`, "utf8").startsWith("WebKitWebProces");

/** The details on the page's crash screen, if it shows one: the message of a panic, or else the trap's `RuntimeError`. */
const crashDetails = (page) => text(page, "#panic pre").catch(() => "");

/**
 * Runs a test's body with a new page, and once more if WebKit's interpreter has crashed. On x86-64, it reloads two
 * registers from below the stack pointer after a call, where a signal can overwrite them. Then either the page's process
 * dies, or the wasm traps without a panic.
 * @param {import("node:test").TestContext} context
 */
export async function withPage(context, launch, body) {
  for (let attempt = 1; ; attempt += 1) {
    const page = await launch();
    try {
      return await body(page);
    } catch (error) {
      const hasDied = error instanceof DeadPageError;
      const details = hasDied ? error.message : await crashDetails(page);
      if (details) context.diagnostic(`The page crashed: ${details}`);
      const hasInterpreterCrashed = hasDied || (page.isWebKit && details.startsWith("RuntimeError"));
      if (!hasInterpreterCrashed || attempt > 1) throw error;
      context.diagnostic("The test was repeated.");
    } finally {
      await page.close();
    }
  }
}

/** WebKit speaks the older WebDriver, and needs a screen. `environment` has further variables for its processes. */
async function webkit(environment = {}) {
  launched += 1;
  const display = `:${100 * (1 + process.pid % 500) + launched}`;
  const port = await freePort();
  const screen = spawn(XVFB_PATH, [display, "-screen", "0", "1400x1000x24", "-nolisten", "tcp"], { stdio: "ignore" });
  // Without a GPU, compositing halves the frame rate.
  const graphics = { DISPLAY: display, LIBGL_ALWAYS_SOFTWARE: "1", WEBKIT_DISABLE_COMPOSITING_MODE: "1" };
  const driver = spawn(WEBKIT_DRIVER, [`--port=${port}`], { stdio: "ignore", env: { ...process.env, ...graphics, ...environment, ...(!isSandboxed && { WEBKIT_DISABLE_SANDBOX_THIS_IS_DANGEROUS: "1" }) } });
  let session;
  const request = async (method, path, body) => {
    const answer = await fetch(`http://127.0.0.1:${port}${path}`, { method, body: body && JSON.stringify(body), signal: AbortSignal.timeout(DEADLINE_MS) });
    return (await answer.json()).value;
  };
  // A command during which the page dies can fail without a message. Only the next one then reveals the cause.
  const hasDied = async (failure) => DEAD_PAGE.test(failure.message) || Boolean((await request("GET", `/session/${session.sessionId}/url`))?.error);
  const call = async (method, path, body) => {
    const value = await request(method, path, body);
    if (value?.error && session && await hasDied(value)) throw new DeadPageError(`${path}: ${value.error} ${value.message}`);
    assert.ok(!value?.error, `${path}: ${value?.message}`);
    return value;
  };
  // By default the driver starts the browser that was installed with it.
  const options = MINI_BROWSER ? { "webkitgtk:browserOptions": { binary: MINI_BROWSER, args: ["--automation"] } } : {};
  for (let tries = 0; !session; tries += 1) {
    try { session = await call("POST", "/session", { capabilities: { alwaysMatch: options } }); }
    catch (error) { if (tries === 20) { driver.kill(); screen.kill(); throw error; } await sleep(250); }
  }
  const path = `/session/${session.sessionId}`;
  await call("POST", `${path}/window/rect`, { width: 1300, height: 900 });
  const keys = { Enter: "\uE007", Escape: "\uE00C", ArrowLeft: "\uE012", ArrowRight: "\uE014" };
  const actions = (id, type, all, more) => call("POST", `${path}/actions`, { actions: [{ type, id, ...more, actions: all }] });
  return {
    isWebKit: true,
    faults: () => call("POST", `${path}/execute/sync`, { script: "return JSON.parse(sessionStorage.testErrors ?? '[]');", args: [] }),
    go: (url) => call("POST", `${path}/url`, { url }),
    run: (script, ...args) => call("POST", `${path}/execute/async`, { script: `const done = arguments[arguments.length - 1]; Promise.resolve((${script})(...Array.from(arguments).slice(0, -1))).then(done);`, args }),
    press: (x, y) => actions("mouse", "pointer", [{ type: "pointerMove", duration: 0, x: Math.round(x), y: Math.round(y) }, { type: "pointerDown", button: 0 }, { type: "pointerUp", button: 0 }]),
    type: (key) => actions("keys", "key", ["keyDown", "keyUp"].map((type) => ({ type, value: keys[key] ?? key }))),
    killProcess: () => descendantsOf(driver.pid).filter(isWebProcess).forEach((pid) => process.kill(pid, "SIGKILL")),
    close: async () => { await call("DELETE", path).catch(() => {}); driver.kill(); screen.kill(); },
  };
}

export const engines = {
  Chromium: () => bidi("chrome", { ...chrome(), ...(HEADLESS_SHELL_PATH && { executablePath: HEADLESS_SHELL_PATH, headless: "shell" }) }),
  Firefox: () => bidi("firefox", { executablePath: FIREFOX_PATH, extraPrefsFirefox: { "intl.accept_languages": "en-US" } }),
  WebKit: webkit,
};

/** The engines that `cargo xtask test` found. In CI it fails unless it finds all of them. */
export const has = { Chromium: true, Firefox: Boolean(FIREFOX_PATH), WebKit: Boolean(WEBKIT_DRIVER && XVFB_PATH) };

/** Polls until the result is truthy. Playback needs a minimum number of frames, and a busy machine draws only a few per second. */
export async function wait(what, ask) {
  const end = Date.now() + DEADLINE_MS;
  for (;;) {
    const answer = await ask();
    if (answer) return answer;
    assert.ok(Date.now() < end, `${what}: not within ${DEADLINE_MS} ms`);
    await sleep(50);
  }
}

/** Clicks the first visible element with this selector and text, once two frames have not moved it. */
export async function press(page, selector, text = "") {
  const find = () => page.run(`(selector, text) => {
    const says = (it) => it.getAttribute("aria-label") ?? it.textContent;
    const it = [...document.querySelectorAll(selector)].find((it) => it.getClientRects().length > 0 && says(it).includes(text));
    if (!it) return null;
    it.scrollIntoView({ block: "nearest" });
    const { x, y, width, height } = (it.querySelector(".body") ?? it).getBoundingClientRect();
    return [x + width / 2, y + height / 2];
  }`, selector, text);
  const place = await wait(`${selector} ${text}`, async () => {
    const before = await find();
    await page.run("() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(() => done(true))))");
    const now = await find();
    return before && now && before.join() === now.join() && now;
  });
  await page.press(...place);
}

/** The text of the first thing that fits. */
export const text = (page, selector) => page.run("(selector) => document.querySelector(selector)?.textContent ?? ''", selector);

/** Asks the page what a host page may ask (`docs/guides/embed.md`), and gives the answer. */
export const ask = (page, request) => page.run(`(request) => new Promise((done) => {
  document.addEventListener("raftwerk:answer", (event) => done(JSON.parse(event.detail)[1]), { once: true });
  document.dispatchEvent(new CustomEvent("raftwerk:host", { detail: JSON.stringify([1, JSON.stringify(request)]) }));
})`, request);
