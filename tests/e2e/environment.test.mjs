// Servers, policies, frames, languages, offline copies and updates.

import assert from "node:assert/strict";
import { cpSync, mkdtempSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { setTimeout } from "node:timers/promises";
import { act, button, go, node, ready, serve, setting, site, whatIf } from "./browser.mjs";
import { dropFile, setUp } from "./visitor.mjs";

const visit = setUp({ isCold: true });

/** Options for a visit in which responses to `pattern` get other headers. */
const withHeaders = (pattern, headers) => ({
  real: true,
  before: (page) => page.route(pattern, async (route) => route.fulfill({ body: await (await route.fetch()).body(), headers })),
});
const withPolicy = (policy) => withHeaders("**/raft/", { "content-type": "text/html", "content-security-policy": policy });

test("the page starts whatever media type the wasm file has", async (t) => {
  await ready(await visit(t, "", withHeaders("**/*.wasm", { "content-type": "application/octet-stream" })));
});

test("a missing script is reported", async (t) => {
  const page = await visit(t, "", { real: true, before: (it) => it.route("**/bridge/index.js*", (route) => route.abort()) });
  await page.getByText("Raftwerk did not load").waitFor();
});

test("a policy that blocks WebAssembly or the worker is named", async (t) => {
  await (await visit(t, "", withPolicy("script-src 'self'"))).getByText("must add 'wasm-unsafe-eval'").waitFor();
  for (const policy of ["worker-src 'none'", "require-trusted-types-for 'script'"]) {
    const page = await visit(t, "", withPolicy(policy));
    await ready(page);
    await whatIf(page, "Find a violation");
    await button(page, "Search").click();
    await page.locator(".notice", { hasText: policy.split(" ")[0] }).waitFor();
    await button(page, "Search").waitFor();
  }
});

test("a sandboxed embed shows its link and leaves the host's history alone", async (t) => {
  const body = `<iframe src="./?embed" width="640" height="460" sandbox="allow-scripts allow-same-origin"></iframe>`;
  const page = await visit(t, "host", { real: true, before: (it) => it.route("**/host", (route) => route.fulfill({ body, contentType: "text/html" })) });
  const frame = page.frameLocator("iframe");
  const link = frame.getByRole("link", { name: /open in Raftwerk/i });
  await link.click();
  assert.match(await frame.getByLabel("Copy the link").inputValue(), /raft\/#1\./);
  const length = await page.evaluate(() => history.length);
  await link.press("?");
  await frame.locator(".sectioned").waitFor();
  assert.equal(await page.evaluate(() => history.length), length);
});

test("an embed that has not started prints its URL", async (t) => {
  const page = await visit(t, "?embed", { real: true, before: (it) => it.route("**/*.wasm", () => {}) });
  await page.emulateMedia({ media: "print" });
  await page.getByText(`Open it at ${page.url()}`).waitFor();
});

test("language tags", async (t) => {
  const cases = [["zh-CN", ["en"], "zh"], ["constructor", ["fr"], "en"], ["", ["zh-TW", "en"], "en"], ["", ["zh-TW"], "zh"], ["EN-gb", ["zh"], "en"]];
  for (const [asked, preferred, expected] of cases) {
    const script = `Object.defineProperty(navigator, "languages", { value: ${JSON.stringify(preferred)} })`;
    const page = await visit(t, `?lang=${asked}`, { real: true, script, before: (it) => it.route("**/*.wasm", () => {}) });
    assert.equal(await page.locator("html").getAttribute("lang"), expected, `${asked} ${preferred}`);
  }
});

/** Serves copies of the site under a/ and b/, and opens a/. `publish` gives a copy a new version. */
async function visitCopies(t) {
  const root = mkdtempSync(join(tmpdir(), "raftwerk-copies-"));
  for (const name of ["a", "b"]) cpSync(site, join(root, name), { recursive: true, filter: (path) => !/\.(gz|br)$/.test(path) });
  const server = await serve(root);
  const page = await visit(t, `${server.address}a/`, { real: true, serviceWorkers: "allow" });
  t.after(async () => { await server.close(); rmSync(root, { recursive: true }); });
  const publish = (name) => {
    const path = join(root, name, "offline.js");
    writeFileSync(path, readFileSync(path, "utf8").replace(/version ?= ?"/, "$&1"));
  };
  await installed(page);
  return { page, publish, server, folder: join(root, "a") };
}

async function poll(page, condition) {
  for (let attempt = 0; !(await page.evaluate(condition)); attempt += 1) {
    assert.ok(attempt < 300, String(condition));
    await setTimeout(100);
  }
}
const installed = (page) => poll(page, async () => (await navigator.serviceWorker.getRegistration())?.active?.state === "activated");

/** Runs in the page. */
async function hasChinese() {
  const requests = await (await caches.open((await caches.keys()).at(-1))).keys();
  return requests.some(({ url }) => /(lessons|locales)\/zh/.test(url));
}

/** Changes a copy as a release with other Chinese text does: "设置" becomes "新设置", and the files get another hash. */
function reviseChinese(folder) {
  const edit = (name, change) => writeFileSync(join(folder, name), change(readFileSync(join(folder, name), "utf8")));
  const rehash = (text) => text.replace(/(\/zh(?:\/[\w.-]+)?)-[0-9a-f]{16}\./g, "$1-0123456789abcdef.");
  const names = ["lessons", "locales/zh", "bridge"].flatMap((parent) => readdirSync(join(folder, parent)).map((name) => `${parent}/${name}`));
  for (const name of ["offline.js", ...names.filter((it) => it.includes("."))]) {
    edit(name, (text) => rehash(text).replaceAll("= 设置\n", "= 新设置\n"));
    renameSync(join(folder, name), join(folder, rehash(name)));
  }
}

const languageNotice = (page) => page.locator("#update p", { hasText: /无法加载该语言.*The language could not be loaded/ });
const acceptUpdate = (page, name) => Promise.all([page.waitForEvent("load"), button(page, name).click()]);

/** A further tab, in which failed requests are expected. */
async function openTab(page, query = "") {
  const tab = await page.context().newPage();
  await tab.goto(new URL(`./${query}`, page.url()).href);
  return tab;
}

test("a deleted offline copy is restored, and another copy on the origin leaves it alone", async (t) => {
  const { page, publish } = await visitCopies(t);
  const first = page.url();
  await page.evaluate(async () => Promise.all((await caches.keys()).map((name) => caches.delete(name))));
  await page.reload();
  await poll(page, async () => Boolean(await caches.match(location.href)));
  publish("b");
  await page.goto(new URL("../b/", first).href);
  await installed(page);
  assert.equal((await page.evaluate(() => caches.keys())).length, 2);
  await page.context().setOffline(true);
  await page.goto(first);
  await ready(page);
});

test("Chinese is downloaded when it is first selected, and then works offline", async (t) => {
  const { page } = await visitCopies(t);
  assert.equal(await page.evaluate(hasChinese), false);
  await setting(page, "Language", "中文");
  await poll(page, hasChinese);
  await page.context().setOffline(true);
  await page.goto(new URL("?lesson=two-leaders", page.url()).href);
  await page.locator(".lesson").getByText("领导者").first().waitFor();
  await button(page, "设置").waitFor();
});

test("a language that cannot be downloaded is reported, and can be selected again", async (t) => {
  const page = await visit(t, "", { before: (it) => it.route("**/locales/zh/page.ftl-*", (route) => route.abort(), { times: 1 }), real: true });
  await button(page, "Settings").click();
  await button(page, "中文").click();
  await page.getByText("The language could not be downloaded.").waitFor();
  assert.equal(await page.locator("html").getAttribute("lang"), "en");
  await button(page, "中文").click();
  await button(page, "设置").waitFor();
  assert.equal(await page.locator("#update").textContent(), "");
});

test("an update reloads only the tab that asks, and is offered to the first tab too", async (t) => {
  const { page, publish } = await visitCopies(t);
  const [bystander, updater] = [await page.context().newPage(), await page.context().newPage()];
  for (const tab of [bystander, updater]) {
    await tab.goto(page.url());
    await ready(tab);
  }
  for (const tab of [page, bystander]) await tab.evaluate(() => { window.isOriginal = true; });
  publish("a");
  await updater.evaluate(async () => { await (await navigator.serviceWorker.ready).update(); });
  for (const tab of [updater, bystander, page]) {
    if (tab !== updater) assert.ok(await tab.evaluate(() => window.isOriginal));
    await Promise.all([tab.waitForEvent("load"), button(tab, "Reload").click()]);
    await ready(tab);
  }
});

test("a tab that cancels the reload of an update keeps its offline files", async (t) => {
  const { page, publish } = await visitCopies(t);
  await page.reload();
  await ready(page);
  const ownCaches = await page.evaluate(() => caches.keys());
  await page.evaluate(() => addEventListener("beforeunload", (event) => event.preventDefault()));
  publish("a");
  await page.evaluate(async () => { await (await navigator.serviceWorker.ready).update(); });
  const question = page.waitForEvent("dialog");
  await button(page, "Reload").click({ noWaitAfter: true });
  await (await question).dismiss();
  assert.ok((await page.evaluate(() => caches.keys())).includes(ownCaches[0]));
});

test("an offline copy that used files without a hash is replaced, although the host has deleted them", async (t) => {
  // The stand-in caches and answers as the service worker of version 1.3 did.
  const folder = mkdtempSync(join(tmpdir(), "raftwerk-unhashed-"));
  const oldFiles = {
    "index.html": '<!doctype html><title>old</title><link rel="icon" href="data:,"><script>navigator.serviceWorker.register("offline.js")</script>',
    "recorder.go": "old",
    "offline.js": `
      addEventListener("install", (event) => event.waitUntil(caches.open("raftwerk@" + registration.scope + " old").then((cache) => cache.addAll(["./", "recorder.go"]))));
      addEventListener("fetch", (event) => event.respondWith(caches.match(event.request).then((response) => response ?? fetch(event.request))));`,
  };
  for (const [name, text] of Object.entries(oldFiles)) writeFileSync(join(folder, name), text);
  const server = await serve(folder);
  const visitor = await visit(t, "", { real: true, serviceWorkers: "allow" });
  t.after(async () => { await server.close(); rmSync(folder, { recursive: true }); });
  const page = await visitor.context().newPage();
  await page.goto(server.address);
  await installed(page);

  rmSync(join(folder, "recorder.go"));
  cpSync(site, folder, { recursive: true, filter: (path) => !/\.(gz|br)$/.test(path) });
  assert.equal((await fetch(`${server.address}recorder.go`)).status, 404);
  await page.reload();
  assert.equal(await page.title(), "old");
  await page.evaluate(async () => { await (await navigator.serviceWorker.ready).update(); });
  await poll(page, async () => Boolean((await navigator.serviceWorker.ready).waiting));
  // This is what the old page sends when the user accepts the update.
  await page.evaluate(async () => (await navigator.serviceWorker.ready).waiting.postMessage("now"));
  await poll(page, async () => {
    const { waiting, active } = await navigator.serviceWorker.ready;
    return !waiting && active.state === "activated";
  });
  await page.reload();
  await poll(page, () => Boolean(globalThis.fetchAsset));
  assert.match(await page.evaluate(async () => (await globalThis.fetchAsset("recorder.go")).text()), /package labrpc/);
});

test("every screen offers an update, and the offer outlasts notices and a reload", async (t) => {
  const { page, publish } = await visitCopies(t);
  const [home, practice] = [new URL(".", page.url()).href, await page.context().newPage()];
  await practice.goto(`${home}?practice=vote&seed=1`);
  await practice.locator(".practice").waitFor();
  await go(page, "Lessons");
  publish("a");
  // Returning to a tab looks for a new version.
  await practice.evaluate(() => document.dispatchEvent(new Event("visibilitychange")));
  for (const tab of [practice, page]) await button(tab, "Reload").waitFor();
  await button(page, "Not now").click();
  await button(page, "Reload").waitFor({ state: "detached" });
  await practice.reload();
  await button(practice, "Reload").waitFor();
  await setting(practice, "Language", "中文");
  await button(practice, "暂不更新").waitFor();

  await page.goto(`${home}?lang=en&lesson=added-later`);
  await page.getByText("That lesson, chapter or variant does not exist").waitFor();
  await Promise.all([page.waitForEvent("load"), button(page, "Reload").click()]);
  assert.match(page.url(), /lesson=added-later/);
});

test("a link in a language that is unavailable opens in English with a notice, and stores no language", async (t) => {
  const { page, server } = await visitCopies(t);
  // A second visit caches the lessons.
  await page.reload();
  await poll(page, async () => (await (await caches.open((await caches.keys()).at(-1))).keys()).some(({ url }) => /lessons\/all/.test(url)));
  await server.close();
  const tab = await openTab(page, "?lang=zh&lesson=two-leaders");
  await button(tab, "Skip to the question").waitFor();
  await languageNotice(tab).getByRole("button", { name: "Close" }).click();
  await languageNotice(tab).waitFor({ state: "detached" });
  assert.equal(await tab.evaluate(() => localStorage.getItem("raftwerk.language")), null);
  await button(await openTab(page), "Settings").waitFor();
});

test("a host's fallback page is not accepted as a translation", async (t) => {
  const fallback = (route) => route.fulfill({ path: join(site, "index.html") });
  const page = await visit(t, "?lang=zh", { real: true, before: (it) => it.route("**/locales/zh/page*", fallback, { times: 1 }) });
  await languageNotice(page).waitFor();
  await setting(page, "Language", "中文");
  await languageNotice(page).waitFor({ state: "detached" });
});

test("a cached version never uses the translation of the next one, and the update opens the same link", async (t) => {
  const { page, publish, folder } = await visitCopies(t);
  reviseChinese(folder);
  publish("a");
  const tab = await openTab(page, "?lang=zh&lesson=two-leaders");
  await ready(tab);
  assert.equal(await button(tab, "新设置").count(), 0);
  await languageNotice(tab).waitFor();
  await acceptUpdate(tab, "Reload");
  await tab.locator(".lesson").getByText("领导者").first().waitFor();
  await button(await openTab(page), "新设置").waitFor();
});

test("an update downloads the languages in use under their new names", async (t) => {
  const { page, publish, server, folder } = await visitCopies(t);
  await setting(page, "Language", "中文");
  await poll(page, hasChinese);
  reviseChinese(folder);
  publish("a");
  const tab = await openTab(page, "?lang=en");
  await acceptUpdate(tab, "Reload");
  await server.close();
  await button(await openTab(page, "?lang=zh"), "新设置").waitFor();
});

test("the error screen offers an update if the cached version cannot start", async (t) => {
  const { page, publish } = await visitCopies(t);
  await page.evaluate(async () => {
    const cache = await caches.open((await caches.keys())[0]);
    const [script] = await cache.keys("bridge/index.js", { ignoreSearch: true });
    await cache.put(script, new Response("", { status: 404 }));
  });
  publish("a");
  const tab = await openTab(page);
  await tab.getByText("Raftwerk did not load").waitFor();
  await acceptUpdate(tab, "Update and start again");
  await ready(tab);
});

test("the error screen takes over the offer of an update after a crash, and keeps the run", async (t) => {
  const { page, publish } = await visitCopies(t);
  publish("a");
  const tab = await openTab(page);
  await button(tab, "Reload").waitFor();
  await act(tab, 2, /^Crash/);
  await tab.evaluate(() => document.dispatchEvent(new CustomEvent("raftwerk:test-panic")));
  await button(tab, "Reload").waitFor({ state: "detached" });
  await acceptUpdate(tab, "Update and start again");
  await ready(tab);
  assert.match(await node(tab, 2).getAttribute("aria-label"), /crashed|down/);
  assert.equal(await tab.evaluate(async () => Boolean((await navigator.serviceWorker.ready).waiting)), false);
});

test("an update keeps log import working offline if it was in use", async (t) => {
  const { page, publish, server } = await visitCopies(t);
  const importLog = async () => {
    await ready(page);
    await dropFile(page, "a became leader at term 2");
    await page.getByText("run.json:1").waitFor();
  };
  await page.reload();
  await importLog();
  publish("a");
  await page.evaluate(async () => { await (await navigator.serviceWorker.ready).update(); });
  page.on("dialog", (dialog) => dialog.accept());
  await acceptUpdate(page, "Reload");
  await poll(page, async () => (await caches.keys()).length === 1);
  await server.close();
  await importLog();
});

test("an assignment in a frame warns about storage and opens in its own tab", async (t) => {
  const body = `<iframe src="./?assignment" width="900" height="600"></iframe>`;
  const page = await visit(t, "host", { real: true, before: (it) => it.route("**/host", (route) => route.fulfill({ body, contentType: "text/html" })) });
  const [tab] = await Promise.all([page.context().waitForEvent("page"), page.frameLocator("iframe").locator(".frame-warning a").click()]);
  await tab.locator(".assignment").waitFor();
  assert.equal(await tab.locator(".frame-warning").count(), 0);
});
