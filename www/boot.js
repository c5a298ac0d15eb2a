// Starts the page, remembers what is pressed before it is there, and shows what happened if it breaks down.
//
// After each act the page hands over its run as a link fragment. A trap leaves the wasm instance unusable, so nothing here asks it
// anything: the link comes from what was handed over, and starting again loads the page anew.

import "./fetch-wasm.js";
import { Opening, isControlled } from "./opening.js";

/** What can go wrong before the catalogue has come, a language each. */
const SAYS = {
  en: {
    again: "Start again",
    retry: "Try again",
    figure: "This is an interactive Raftwerk figure. Open it at",
    link: "Link to this run",
    newer: "A newer version of this page is available.",
    update: "Update and start again",
    untranslated: "The language could not be loaded. Check your connection, then reload or update the page.",
    unsaved: "This browser does not let this file store data. Your work will be lost when you close or reload the page, unless you save it with Share.",
    close: "Close",
    broken: ["Raftwerk stopped because of an internal error", "Your run is saved up to your last action."],
    missing: ["Raftwerk did not load", "A file failed to load. Check your connection and reload the page."],
    policy: ["This site blocks Raftwerk", "Its Content Security Policy forbids WebAssembly. The site’s administrator must add 'wasm-unsafe-eval' to script-src."],
  },
  zh: {
    again: "重新开始",
    retry: "重试",
    figure: "这是 Raftwerk 交互图，可在此打开：",
    link: "这次模拟的链接",
    newer: "本页面有新版本可用。",
    update: "更新并重新开始",
    untranslated: "无法加载该语言。请检查网络，然后刷新或更新页面。",
    unsaved: "此浏览器不允许该文件使用存储。除非通过“分享”保存，否则关闭或刷新页面后进度将丢失。",
    close: "关闭",
    broken: ["Raftwerk 因内部错误而停止", "模拟已保存到你的最后一次操作。"],
    missing: ["Raftwerk 没有加载成功", "文件加载失败。请检查网络后刷新页面。"],
    policy: ["本站禁止运行 Raftwerk", "本站的内容安全策略（CSP）禁止了 WebAssembly。网站管理员需要在 script-src 中加入 'wasm-unsafe-eval'。"],
  },
};

/** The supported language for a tag such as `zh-CN`, if there is one. */
const supported = (tag) => Object.keys(SAYS).find((code) => code === tag?.toLowerCase().split(/[-_]/)[0]);
const isTraditionalChinese = (tag) => /^zh-(hant|tw|hk|mo)\b/i.test(tag);
const parameters = new URLSearchParams(globalThis.singleFile?.search ?? location.search);
const asked = supported(parameters.get("lang"));

/** Selects the language by the rule in docs/maintaining/translating.md. */
function language() {
  let kept;
  try { kept = localStorage.getItem("raftwerk.language"); } catch { /* Storage is unavailable. */ }
  const preferred = navigator.languages.filter((tag) => !isTraditionalChinese(tag));
  return [asked, kept, ...preferred, ...navigator.languages].map(supported).find(Boolean) ?? "en";
}

/** The page's language. A translator overwrites `<html lang>`, so that attribute is never read. */
let currentLanguage = language();
document.documentElement.lang = currentLanguage;
document.addEventListener("raftwerk:language", (event) => { currentLanguage = event.detail; });
const says = () => SAYS[currentLanguage];

// The English first screen is in the page itself, and the others are templates.
const first = document.querySelector(`template[lang=${currentLanguage}]`);
if (first) document.getElementById("page").replaceChildren(first.content);

// A host page that is printed loads its lazy frames, but does not wait for them to start.
if (parameters.has("embed")) {
  document.getElementById("page").prepend(Object.assign(make("p", `${says().figure} ${location.href}`), { className: "print-fallback" }));
}

const opening = new Opening(parameters, Boolean(globalThis.singleFile), currentLanguage);

const tag = document.querySelector("script[data-wasm]");
const here = (name) => new URL(tag.dataset[name], document.baseURI).href;

let fragment = "";
let message = "";
let isConnected = false;

const updateReady = new Promise((done) => document.addEventListener("raftwerk:newer", done));

document.addEventListener("raftwerk:record", (event) => { fragment = event.detail; });
document.addEventListener("raftwerk:panic", (event) => { message = event.detail; });

// What is pressed on the first picture is done as soon as the page is there.
const nameOf = (thing) => thing.getAttribute("aria-label") ?? thing.textContent;
let early;
const remember = (event) => {
  const thing = event.target.closest?.("button, [role=button]");
  if (event.type === "click" && thing) early = { name: nameOf(thing) };
  if (event.type === "keydown" && !event.ctrlKey && !event.metaKey && event.key !== "Tab") early = { key: event.key, shiftKey: event.shiftKey };
};
const kinds = ["click", "keydown"];

/** Presses the thing of a name. The stage has to be measured before its things are there, so they come some frames later. */
function press(name, frames = 60) {
  const thing = [...document.querySelectorAll("#page button, #page [role=button]")].find((it) => nameOf(it) === name);
  if (thing) thing.dispatchEvent(new MouseEvent("click", { bubbles: true, cancelable: true }));
  else if (frames > 0) requestAnimationFrame(() => press(name, frames - 1));
}

function catchUp() {
  for (const kind of kinds) removeEventListener(kind, remember, true);
  if (early?.key) document.dispatchEvent(new KeyboardEvent("keydown", { ...early, bubbles: true, cancelable: true }));
  else if (early) press(early.name);
}

/** Done when the browser has painted the first picture. It may never do that for a page that nobody sees, so this does not wait for long. */
const painted = new Promise((done) => {
  new PerformanceObserver(done).observe({ type: "paint", buffered: true });
  setTimeout(done, 500);
});

/** Lets the browser answer the visitor before the next long piece of work. A timer would do the same, but waits for up to a second in a hidden tab. */
const pause = () => new Promise((done) => {
  const { port1, port2 } = new MessageChannel();
  port1.onmessage = done;
  port2.postMessage("");
});

/** The single file has the program, and so does the service worker. A development build has no gzip copy. */
function download() {
  const isLocal = globalThis.singleFile || isControlled();
  return "hasGzip" in tag.dataset && !isLocal ? globalThis.fetchWasm(here("wasm")) : fetch(here("wasm"));
}

/** Streaming compilation needs the exact media type, which not every server sends. */
async function compile(response) {
  if (!response.ok) throw new Error(`${response.url}: HTTP ${response.status}`);
  const canStream = WebAssembly.compileStreaming && response.headers.get("content-type") === "application/wasm";
  return canStream ? WebAssembly.compileStreaming(response) : WebAssembly.compile(await response.arrayBuffer());
}

/**
 * The gzip copy may be damaged, or the browser may have cached a host's fallback page, so this tries the plain file once.
 * @param {Error} error Why the first download did not compile.
 */
async function compilePlainFile(error) {
  if (isForbidden()) throw error;
  return compile(await fetch(here("wasm"), { cache: "reload" }));
}

/** Whether a policy forbids WebAssembly: then even the empty module does not compile. */
function isForbidden() {
  try {
    return !new WebAssembly.Instance(new WebAssembly.Module(Uint8Array.of(0, 0x61, 0x73, 0x6d, 1, 0, 0, 0)));
  } catch { return true; }
}

/**
 * Loads a language, and only then stores it if the URL has asked for it. Selects English if the download fails.
 * @param {{ loadLanguage(code: string): Promise<void> }} glue
 * @param {string} code
 */
async function loadLanguage(glue, code) {
  try {
    await glue.loadLanguage(code);
  } catch (error) {
    if (isTrap(error)) throw error;
    currentLanguage = "en";
    document.documentElement.lang = currentLanguage;
    return;
  }
  try {
    if (asked && window === top && !parameters.has("embed")) localStorage.setItem("raftwerk.language", code);
  } catch { /* Storage is unavailable. */ }
}

/**
 * Says, in that language and in English, that a language did not load.
 * @param {string} lang
 */
function reportMissingLanguage(lang) {
  const notice = make("p", "");
  const close = () => notice.remove();
  const button = makeButton(`${SAYS[lang].close} / ${SAYS.en.close}`, close);
  const retry = makeButton(`${SAYS[lang].retry} / ${SAYS.en.retry}`, () => location.reload());
  notice.append(Object.assign(make("span", SAYS[lang].untranslated), { lang }), make("span", SAYS.en.untranslated), retry, button);
  document.getElementById("update").append(notice);
  document.addEventListener("raftwerk:language", close);
}

/** Some browsers and viewers give a file no storage. */
function checkStorage() {
  try {
    localStorage.getItem("raftwerk.language");
  } catch {
    const notice = make("p", says().unsaved);
    notice.append(makeButton(says().close, () => notice.remove()));
    document.getElementById("update").append(notice);
  }
}

async function start() {
  for (const kind of kinds) addEventListener(kind, remember, true);
  const styled = CSS.supports("selector(:has(a))") || import("./bridge/has-fallback.js").then(({ emulateHas }) => emulateHas());
  // The download starts at once. Compiling waits, because on a small machine it delays the first picture by 40 to 250 ms.
  const [response] = await Promise.all([download(), painted, styled]);
  const wanted = currentLanguage;
  const loadBridge = async () => {
    const bridge = await import("./bridge/index.js");
    bridge.prefetchLanguage(wanted);
    return bridge;
  };
  // Compiling reports a download that fails.
  if (response.ok) opening.follow(response, Number(tag.dataset.bytes)).catch(() => {});
  const [program, glue, bridge] = await Promise.all([compile(response).catch(compilePlainFile), import(here("js")), loadBridge()]);
  await pause();
  await glue.default({ module_or_path: program });
  globalThis.fetchAsset = bridge.fetchAsset;
  const [lesson] = await Promise.all([opening.lesson, pause(), loadLanguage(glue, wanted)]);
  glue.begin(currentLanguage, currentLanguage === wanted ? lesson : undefined);
  await pause();
  glue.show();
  // It is drawn at the end of this task, before what comes next.
  await null;
  // The page looks like the first picture that it replaces, so nothing on it fades in.
  for (const animation of document.getAnimations()) animation.finish();
  bridge.connect({ js: here("js"), wasm: here("wasm"), module: program }, currentLanguage);
  isConnected = true;
  if (currentLanguage !== wanted) reportMissingLanguage(wanted);
  if (globalThis.singleFile && !parameters.has("embed")) checkStorage();
  catchUp();
}

function make(name, text) {
  return Object.assign(document.createElement(name), { textContent: text });
}

/**
 * @param {string} text
 * @param {() => void} onclick
 */
function makeButton(text, onclick) {
  return Object.assign(make("button", text), { type: "button", className: "button", onclick });
}

/** Replaces the page with the error screen. */
function show(heading, text, detail) {
  const box = document.getElementById("panic");
  if (!box.hidden) return;
  document.getElementById("page").replaceChildren();
  document.getElementById("update").remove();
  const button = makeButton(isConnected ? says().again : says().retry, () => {
    preserveRun();
    location.reload();
  });
  box.replaceChildren(make("h1", heading), make("p", text));
  if (fragment) {
    const link = Object.assign(make("a", says().link), { href: `#${fragment}` });
    const line = make("p", "");
    line.append(link);
    box.append(line);
  }
  if (opening.article && !isConnected) box.appendChild(make("p", "")).append(opening.article);
  box.append(button, make("pre", detail));
  box.hidden = false;
  button.focus();
  // This fails if the script is missing too, or if a sandbox forbids service workers.
  offerUpdate(button).catch(() => {});
}

/**
 * Offers a new version on the error screen, because a reload alone opens the cached version again.
 * @param {Element} previous The element that precedes the offer.
 */
async function offerUpdate(previous) {
  if (!isConnected && navigator.serviceWorker?.controller) await (await import("./bridge/updates.js")).connectUpdates(currentLanguage);
  await updateReady;
  previous.after(make("p", says().newer), makeButton(says().update, () => {
    preserveRun();
    document.dispatchEvent(new CustomEvent("raftwerk:renew"));
  }));
}

/** Puts the run into the URL before a reload, unless it is stored. */
function preserveRun() {
  let savedLink = "";
  try {
    // The entry that this tab reopens. Its current branch comes first.
    const entry = localStorage.getItem(`raftwerk.run.2.${sessionStorage.getItem("raftwerk.run")}`);
    savedLink = JSON.parse(entry ?? "").run.raftwerk_branches[0].link;
  } catch { /* Nothing is stored. */ }
  if (fragment && savedLink !== fragment) history.replaceState(null, "", new URL(`#${fragment}`, location.href));
}

const isTrap = (error) => error instanceof WebAssembly.RuntimeError;
const broken = (error) => show(...says().broken, message || String(error));
addEventListener("error", (event) => { if (isTrap(event.error)) { event.preventDefault(); broken(event.error); } });
addEventListener("unhandledrejection", (event) => { if (isTrap(event.reason)) { event.preventDefault(); broken(event.reason); } });

// early.js shows the notice for other browsers.
if (!globalThis.isUnsupported) {
  start().catch((error) => {
    if (isTrap(error)) broken(error);
    else show(...(isForbidden() ? says().policy : says().missing), String(error));
  });
}
