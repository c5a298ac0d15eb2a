// The header: the same on every screen, loses nothing, and works with Back and reload.

import assert from "node:assert/strict";
import { test } from "node:test";
import { WITH_DRAWING, axeViolations } from "./axe.mjs";
import { act, button, chooseChange, elect, go, menu, moment, setting, skipBeats, until } from "./browser.mjs";
import { LINKS, openShare, setUp } from "./visitor.mjs";

const visit = setUp();

/** Each entry of the header, with an element that only its screen has. */
const PLACES = { "Lessons": ".lessons", "Practice": ".exercise", "What if?": ".changes", "Check logs": ".log-start", "Help": ".glossary", "Sandbox": ".page .toolbar.with-tools" };
const current = (page) => page.locator(".places [aria-current]").textContent();

async function expectPlace(page, name) {
  await page.locator(PLACES[name]).waitFor();
  assert.equal(await current(page), name);
}

test("every screen has the same header in the same position", async (t) => {
  const page = await visit(t, "?lesson=two-leaders", { real: true });
  const header = () => page.locator(".header button:visible").evaluateAll((all) => all.map((it) => {
    const { x, y, height } = it.getBoundingClientRect();
    return [it.textContent, Math.round(x), Math.round(y), Math.round(height)];
  }));
  await page.locator(".lesson").waitFor();
  await page.evaluate(() => document.fonts.ready);
  const first = await header();
  assert.deepEqual(first.map(([name]) => name), ["Lessons", "Sandbox", "Practice", "What if?", "Check logs", "Help", "Settings", "Share"]);
  for (const name of Object.keys(PLACES)) {
    await go(page, name);
    await expectPlace(page, name);
    assert.deepEqual(await header(), first, name);
  }
  await go(page, "Check logs");
  for (const [name, selector] of [["Show an example", ".log-report"], ["Replay from the start", ".log-replay"]]) {
    await button(page, name).click();
    await page.locator(selector).waitFor();
    assert.deepEqual(await header(), first, selector);
  }
});

for (const viewport of [{ width: 1366, height: 650 }, { width: 390, height: 760 }]) {
  test(`axe finds nothing on the screens and in the header's panels at ${viewport.width} px`, async (t) => {
    const page = await visit(t, "", { real: true, reducedMotion: "reduce", viewport, colorScheme: viewport.width < 800 ? "dark" : "light" });
    for (const name of ["Practice", "What if?", "Check logs"]) {
      await go(page, name);
      await expectPlace(page, name);
      assert.deepEqual(await axeViolations(page, WITH_DRAWING), [], name);
    }
    await go(page, "Settings");
    assert.deepEqual(await axeViolations(page, WITH_DRAWING), []);
    await button(page, "Share").click();
    assert.deepEqual(await axeViolations(page, WITH_DRAWING), []);
  });
}

test("switching keeps the run, the lesson, the log, the verdict and the practice draft", async (t) => {
  const page = await visit(t, "", { reducedMotion: "reduce" });
  await elect(page);
  await act(page, 2, /^Crash/);
  const run = await moment(page);
  await go(page, "What if?");
  await chooseChange(page, "Voters compare logs only by length");
  await button(page, "Find out").click();
  await page.locator(".counterexample").waitFor();
  await go(page, "Check logs");
  await button(page, "Show an example").click();
  await page.locator(".log-report").waitFor();
  await go(page, "Practice");
  await button(page, "Start").click();
  await button(page, "Reject").click();
  await go(page, "Lessons");
  await page.locator(".elective:has(.by-section) summary").click();
  await page.getByRole("link", { name: /Can there be two leaders/ }).click();
  await button(page, "Skip to the question").click();
  await button(page, "two").click();
  await skipBeats(page);
  await until(page, "the answer", () => page.locator(".feedback.correct").isVisible());

  await go(page, "Sandbox");
  assert.equal(await moment(page), run);
  await button(page, "Undo the crash").waitFor();
  await go(page, "What if?");
  assert.equal(await page.locator(".verdict").textContent(), "Unsafe");
  await go(page, "Check logs");
  await page.getByRole("heading", { name: "1 violation" }).waitFor();
  await go(page, "Practice");
  assert.equal(await button(page, "Reject").getAttribute("aria-pressed"), "true");
  await go(page, "Lessons");
  await page.locator(".feedback.correct").waitFor();
});

test("Back, Forward and a reload return to the same place", async (t) => {
  const page = await visit(t, "", { real: true, lessons: true });
  const path = ["Sandbox", "What if?", "Practice", "Check logs", "Help"];
  for (const name of path) {
    await go(page, name);
    await expectPlace(page, name);
  }
  for (const name of path.toReversed()) {
    await expectPlace(page, name);
    await page.goBack();
  }
  await page.getByText("See how Raft works").waitFor();
  for (const name of path) {
    await page.goForward();
    await expectPlace(page, name);
    await page.reload();
    await expectPlace(page, name);
  }
});

test("Share on a screen links to that screen, and settings apply in every place", async (t) => {
  const page = await visit(t, "?practice=vote&seed=1", { real: true });
  await setting(page, "Theme", "Dark");
  await go(page, "What if?");
  await expectPlace(page, "What if?");
  assert.equal(await page.locator("html").getAttribute("data-theme"), "dark");
  await button(page, "Share").click();
  const link = await page.getByLabel("Link to this page").inputValue();
  await page.keyboard.press("Escape");
  await page.locator(".share:focus").waitFor();
  await expectPlace(await visit(t, link, { real: true, lessons: true }), "What if?");
});

test("a long screen keeps its scroll position when a button of the header gets the focus", async (t) => {
  const page = await visit(t, "", { real: true, reducedMotion: "reduce" });
  await go(page, "Help");
  await expectPlace(page, "Help");
  await page.evaluate(() => scrollTo(0, 400));
  for (const name of ["Settings", "Share"]) {
    await button(page, name).focus();
    assert.equal(await page.evaluate(() => scrollY), 400, name);
  }
});

test("the fields on screen keep their text during a visit to another place", async (t) => {
  const page = await visit(t, LINKS.write, { real: true });
  const forms = [
    ["Sandbox", () => menu(page, "Network and clients")],
    ["Sandbox", () => menu(page, "Disks")],
    ["Sandbox", () => openShare(page)],
    ["Sandbox", async () => { await menu(page, "New cluster"); await button(page, "All settings").click(); }],
    ["Practice", async () => { await go(page, "Lessons"); await page.getByRole("link", { name: /^Create an assignment/ }).click(); }],
    ["Lessons", () => go(page, "Lessons")],
  ];
  const fields = page.locator("input:is([type=text], [type=search]):visible");
  const values = () => page.locator("input:not([readonly])").evaluateAll((all) => all.map((it) => it.value));
  for (const [place, show] of forms) {
    await show();
    await fields.first().waitFor();
    for (const field of await fields.all()) await field.fill("17");
    const typed = await values();
    assert.ok(typed.includes("17"));
    for (const comeBack of [() => page.goBack(), () => go(page, place)]) {
      await go(page, "Help");
      await comeBack();
      await page.locator(".glossary").waitFor({ state: "detached" });
      assert.deepEqual(await values(), typed);
    }
    await go(page, "Sandbox");
  }
});

test("Page Down in What if? is left to the browser", async (t) => {
  const page = await visit(t, "?lesson=two-leaders&screen=what-if", { real: true });
  await expectPlace(page, "What if?");
  assert.ok(await page.evaluate(() => document.dispatchEvent(new KeyboardEvent("keydown", { key: "PageDown", cancelable: true }))));
  await expectPlace(page, "What if?");
});

test("an assignment with an unknown challenge asks for an update", async (t) => {
  const page = await visit(t, "?assignment=2-0000000000-0000078769100001-ED5EB1E7", { real: true });
  await page.getByRole("alert").filter({ hasText: "does not have one of the assignment’s challenges" }).waitFor();
});
