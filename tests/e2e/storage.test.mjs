// Saved work, the URL and the history in a real browser. src/app/shell/model/tests/storage covers the rules in depth.

import assert from "node:assert/strict";
import { test } from "node:test";
import { act, ask, button, go, moment, ready, skipBeats, until } from "./browser.mjs";
import { download, dropFile, openScenario, scenario, setUp } from "./visitor.mjs";

const visit = setUp({ isCold: true });
const reload = async (page) => { await page.reload(); await ready(page); };

test("each tab reloads its own run; saved runs are listed by title and can be deleted and restored", async (t) => {
  const page = await visit(t);
  await openScenario(page, { title: "Left" });
  const other = await page.context().newPage();
  await other.goto(page.url());
  await ready(other);
  await openScenario(other, { title: "Right" });
  for (const tab of [page, other]) await act(tab, 2, /^Crash/);
  const before = await moment(page);
  await reload(page);
  assert.equal(await moment(page), before);
  await go(page, "Lessons");
  assert.equal(await page.locator(".saved-runs li").count(), 1);
  const backup = await download(page, "Download: Right");
  await button(page, "Delete: Right").click();
  await button(page, "Delete permanently: Right").click();
  assert.equal(await page.locator(".saved-runs li").count(), 0);
  await dropFile(page, String(backup.bytes));
  await page.waitForFunction(() => document.title.startsWith("Right"));
});

test("full storage stays unchanged, and the run is offered as a file", async (t) => {
  const page = await visit(t);
  await openScenario(page, { title: "Saved" });
  await page.evaluate(() => {
    for (let size = 1 << 23; size > 0; size >>= 1) {
      try { localStorage.neighbor = (localStorage.neighbor ?? "") + "x".repeat(size); } catch { /* Try half as much. */ }
    }
  });
  const stored = () => page.evaluate(() => ({ ...localStorage, neighbor: "" }));
  const before = await stored();
  await openScenario(page, { title: "Too much" });
  await page.getByText("Your run could not be saved").waitFor();
  assert.equal(JSON.parse((await download(page, "Download")).bytes).title, "Too much");
  assert.deepEqual(await stored(), before);
});

test("an embed stays an embed", async (t) => {
  const page = await visit(t, "?embed&other=1");
  await ask(page, { scenario: scenario() });
  const entries = await page.evaluate(() => localStorage.length + sessionStorage.length);
  assert.deepEqual([new URL(page.url()).search, entries], ["?embed&other=1", 0]);
});

test("the answer of a first visit survives a reload", async (t) => {
  const page = await visit(t, "?lesson=who-leads", { lessons: true });
  await page.getByRole("button", { name: "Skip to the question" }).click();
  await page.locator("[data-node='2']").click();
  await skipBeats(page);
  const answer = page.getByText("You said node 2.");
  await until(page, "the answer", () => answer.count());
  await reload(page);
  await answer.waitFor();
});

test("an escaped # and appended punctuation are repaired", async (t) => {
  const page = await visit(t);
  const { link } = await ask(page, "step");
  assert.equal(await moment(await visit(t, `?projector%23${link}。`)), link);
  await (await visit(t, "?lesson=two-leaders，然后")).locator(".lesson").waitFor();
});

test("a closed overlay leaves no history entry and does not bring back an old link", async (t) => {
  const page = await visit(t);
  const shared = await moment(page);
  await openScenario(page, { title: "Mine" });
  await page.goto(new URL(`#${shared}`, page.url()).href);
  const start = await page.evaluate(() => window.navigation.currentEntry.index);
  for (const close of [() => page.keyboard.press("Escape"), () => page.goBack()]) {
    await go(page, "Lessons");
    await close();
    await page.waitForFunction((index) => window.navigation.currentEntry.index === index, start);
  }
  await go(page, "Lessons");
  await page.getByRole("button", { name: /^Mine/ }).click();
  await button(page, "Settings").click();
  assert.equal(await page.title(), "Mine · Raftwerk");
  assert.notEqual(new URL(page.url()).hash, `#${shared}`);
  await page.goBack();
  await page.waitForFunction(() => !document.title.includes("Mine"));
  assert.equal(await moment(page), shared);
});
