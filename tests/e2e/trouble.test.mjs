// What is pressed too early, what does not come, and what is missing in a browser.

import { test } from "node:test";
import assert from "node:assert/strict";
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { button, go, open, position, ready, serve, site as built, whatIf } from "./browser.mjs";
import { startSite } from "./setup.mjs";

const { server, browser } = await startSite({ isCold: true });

const wasm = "**/*.wasm";

test("a press on the first screen takes effect once the page has loaded", async () => {
  let come;
  const wanted = new Promise((done) => { come = done; });
  const it = await open(browser, server.address, { real: true, lessons: true, before: (page) => page.route(wasm, async (route) => { await wanted; await route.continue(); }) });
  const { page } = it;
  await page.locator("main.first").getByText("Open the sandbox").click();
  come();
  await ready(page);
  await page.locator(".toolbar .tools").waitFor();
  await it.done();
});

test("keys that belong to an input method do nothing", async () => {
  const it = await open(browser, server.address);
  const { page } = it;
  const press = (isComposing) => page.evaluate((composes) => {
    document.dispatchEvent(new KeyboardEvent("keydown", { key: "ArrowRight", shiftKey: true, isComposing: composes, bubbles: true, cancelable: true }));
  }, isComposing);
  await press(true);
  await page.clock.runFor(4_000);
  assert.equal(await position(page), 0);
  await press(false);
  await page.clock.runFor(4_000);
  assert.equal(await position(page), 1);
  await it.done();
});

// How the wasm file can fail to come.
const troubles = {
  "is missing": (route) => route.fulfill({ status: 404, body: "" }),
  "is cut": async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, body: (await response.body()).subarray(0, 50_000) });
  },
  "answers 503": (route) => route.fulfill({ status: 503, body: "" }),
};
for (const [trouble, answer] of Object.entries(troubles)) {
  test(`the wasm file ${trouble}: the page says so, and trying again works`, async () => {
    const it = await open(browser, server.address, { real: true, before: (page) => page.route("**/*.wasm{,.gz}", answer) });
    const { page } = it;
    await page.getByRole("heading", { name: "Raftwerk did not load" }).waitFor();
    await page.unrouteAll();
    await button(page, "Try again").click();
    await ready(page);
    it.faults.length = 0;
    await it.done();
  });
}

test("a browser without WebAssembly is told so", async () => {
  const it = await open(browser, server.address, { real: true, before: (page) => page.addInitScript(() => { delete globalThis.WebAssembly; }) });
  await it.page.getByRole("heading", { name: "This browser cannot run Raftwerk" }).waitFor();
  await it.done();
});

test("a browser that is too old is sent to the articles, in both languages", async () => {
  const it = await open(browser, server.address, { real: true, before: (page) => page.addInitScript(() => { delete globalThis.DecompressionStream; }) });
  await it.page.getByText("It needs Safari 16.4, Firefox 115, Chrome 109").waitFor();
  const links = await it.page.getByRole("link").evaluateAll((all) => all.map((link) => link.getAttribute("href")));
  assert.deepEqual(links, ["read/en/index.html", "read/zh/index.html"]);
  assert.equal(await it.page.getByRole("button").count(), 0);
  await it.done();
});

test("without JavaScript the page says what it is, with its picture", async () => {
  const it = await open(browser, server.address, { real: true, javaScriptEnabled: false, before: () => {} });
  await it.page.getByText(/lets you watch a Raft cluster elect a leader.*Enable JavaScript/).waitFor();
  assert.equal(await it.page.locator(".stage:visible .node").count(), 5);
  await it.done();
});

test("after the first visit the page works without a network, lessons and hunts too, and offers a newer version", async () => {
  // A site of its own, which changes later.
  const site = mkdtempSync(join(tmpdir(), "raftwerk-site-"));
  cpSync(built, site, { recursive: true });
  const own = await serve(site);
  const it = await open(browser, own.address, { serviceWorkers: "allow", real: true });
  const { page, context } = it;
  await page.evaluate(() => navigator.serviceWorker.ready);
  const hasLessons = () => page.evaluate(async () => (await (await caches.open((await caches.keys())[0])).keys()).some(({ url }) => url.includes("/lessons/all")));
  assert.equal(await hasLessons(), false);
  await go(page, "Lessons");
  for (let attempt = 0; !(await hasLessons()); attempt += 1) {
    assert.ok(attempt < 100, "the lessons are cached once they are in use");
    await setTimeout(100);
  }
  await context.setOffline(true);
  await page.reload();
  await ready(page);
  await page.goto(`${own.address}?lesson=two-leaders`);
  await page.locator(".lesson").waitFor();
  await page.goto(own.address);
  await ready(page);
  await whatIf(page, "Find a violation");
  await button(page, "Search").click();
  await page.getByText(/^No match yet after [1-9]/).waitFor();
  await context.setOffline(false);
  const keeper = join(site, "offline.js");
  for (const suffix of [".gz", ".br"]) rmSync(keeper + suffix, { force: true });
  writeFileSync(keeper, readFileSync(keeper, "utf8").replace(/version ?= ?"/, "$&1"));
  await page.reload();
  await Promise.all([page.waitForEvent("load"), button(page, "Reload").click()]);
  await ready(page);
  for (let attempt = 0; (await page.evaluate(() => caches.keys())).length > 1; attempt += 1) {
    assert.ok(attempt < 100, "the old version is deleted");
    await setTimeout(100);
  }
  await it.done();
  await own.close();
  rmSync(site, { recursive: true });
});
