// What the recipient of a link sees: before the program arrives, and from a question to its answer.

import assert from "node:assert/strict";
import { test } from "node:test";
import { button, forceTimeout, headline, leaders, moment, open, pass, ready, until } from "./browser.mjs";
import { startSite } from "./setup.mjs";
import { LINKS } from "./visitor.mjs";

const { server, browser } = await startSite({ isCold: true });

/** Opens a link in a new browser, which gets the program only when `release` is called. */
async function openHeld(t, link, options = {}) {
  const requests = [];
  let release;
  const released = new Promise((done) => { release = done; });
  const hold = async (page) => {
    page.on("request", (request) => requests.push(request.url()));
    await page.route("**/raftwerk-page-*.wasm", async (route) => (await released ? route.continue() : route.abort()));
  };
  const visit = await open(browser, server.address + link, { real: true, lessons: true, before: hold, ...options });
  t.after(() => visit.context.close());
  return { ...visit, requests, release, screen: visit.page.locator(".opening-screen") };
}

test("every kind of link says what it opens before the program arrives", async (t) => {
  for (const [link, text] of [
    [LINKS.write, "Opening a shared run"],
    [`?lang=zh${LINKS.write}`, "正在打开分享的模拟"],
    ["?projector#1.VwFtijEOgCAQ", "Opening a lecture"],
    ["?title=%3Cb%3EWeek+3&assignment=1", "<b>Week 3"],
    ["?practice=vote", "Opening a practice problem"],
    ["?lesson=constructor", "Opening a lesson"],
    [`?embed${LINKS.write}`, "Opening an interactive figure"],
  ]) {
    const { page, screen, faults } = await openHeld(t, link);
    await screen.getByRole("heading", { name: text }).waitFor();
    assert.equal(await page.locator(".header").isVisible(), !/embed|projector/.test(link), link);
    assert.deepEqual(faults, []);
    await page.close();
  }
});

test("a lesson's link shows its chapter at once, reports true progress and downloads no other lesson", async (t) => {
  const { page, screen, requests, release, faults } = await openHeld(t, "?lesson=two-leaders&chapter=2");
  await screen.getByRole("heading", { name: "Can there be two leaders?" }).waitFor();
  assert.match(await screen.getByRole("img").getAttribute("src"), /two-leaders-2\.svg$/);
  const sentence = await screen.locator(".sentence").textContent();
  const bar = await screen.getByRole("progressbar").elementHandle();
  assert.equal(await bar.evaluate((it) => it.position), -1);
  release(true);
  await page.locator(".lesson").getByText(sentence).waitFor();
  assert.equal(await bar.evaluate((it) => it.position), 1);
  assert.equal(requests.filter((url) => url.includes("/lessons/")).length, 1);
  assert.deepEqual(faults, []);
});

test("a failed download says what to do, and offers the lesson as an article", async (t) => {
  const { page, screen, release } = await openHeld(t, "?lesson=two-leaders&chapter=2");
  await screen.getByRole("link").waitFor();
  release(false);
  await page.getByRole("alert").getByText("Check your connection").waitFor();
  await page.getByRole("link", { name: "Read it as an article" }).click();
  await page.locator("#chapter-2:target").waitFor();

  await page.route("**/opening.js*", (route) => route.abort());
  await page.goto(server.address + LINKS.write);
  await page.getByRole("alert").getByText("Check your connection").waitFor();
});

test("a cached visit delays the opening screen", async (t) => {
  const script = () => new MutationObserver(() => {
    const screen = document.querySelector(".opening-screen");
    if (screen) window.wasVisible ??= screen.checkVisibility({ visibilityProperty: true });
  }).observe(document, { childList: true, subtree: true });
  const { page, context } = await open(browser, server.address + LINKS.write, { real: true, serviceWorkers: "allow", script });
  t.after(() => context.close());
  assert.equal(await page.evaluate(() => window.wasVisible), true);
  await page.evaluate(() => navigator.serviceWorker.ready);
  await page.reload();
  await ready(page);
  assert.equal(await page.evaluate(() => window.wasVisible), false);
});

test("an election goes from the sandbox, through a question, to its answer in another browser and in an embed", async () => {
  const sender = await open(browser, server.address, { permissions: ["clipboard-read", "clipboard-write"] });
  await forceTimeout(sender.page, 4);
  const asked = await moment(sender.page);
  assert.equal(sender.page.url(), `${server.address}#${asked}`);
  await button(sender.page, "Share").click();
  await sender.page.getByLabel("Note or question").fill("Who wins?");
  assert.match(await sender.page.getByLabel("Where the answer ends").locator("option:checked").textContent(), /Node 4 won term/);
  await button(sender.page, "Copy link").click();
  const link = await sender.page.evaluate(() => navigator.clipboard.readText());

  const { page, done } = await open(browser, link, { lessons: true });
  assert.deepEqual([await headline(page), await page.title()], ["Who wins?", "Who wins? · Raftwerk"]);
  await button(page, "See what happens").click();
  await until(page, "the answer", () => button(page, "Open in sandbox").isVisible());
  const answer = await moment(page);
  await pass(page, 5_000);
  assert.deepEqual([await headline(page), await moment(page), new URL(page.url()).hash], ["Node 4 won term 1.", answer, `#${answer}`]);
  await button(page, "Back to the question").click();
  assert.deepEqual([await headline(page), await leaders(page)], ["Who wins?", []]);
  await page.goBack();
  assert.equal(page.url(), "about:blank");
  await done();

  const sizes = [];
  for (const fragment of [`#${asked}`, new URL(link).hash]) {
    const embed = await open(browser, `${server.address}?embed${fragment}`, { viewport: { width: 640, height: 460 } });
    sizes.push(await embed.page.locator(".page > .stage").boundingBox());
    await embed.done();
  }
  assert.ok(sizes[1].width === sizes[0].width && sizes[1].height >= sizes[0].height, "a question takes no room from the cluster");
  await sender.done();
});
