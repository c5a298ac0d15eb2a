// The practice page, with motion on. The expected answers come from the golden file, which native tests also check.

import { test } from "node:test";
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { setTimeout as delay } from "node:timers/promises";
import { submit, wrong } from "./answer.mjs";
import { WITH_DRAWING, axeViolations } from "./axe.mjs";
import { button, go, open, setting, until } from "./browser.mjs";
import { BETWEEN_PRESSES_MS } from "./pointer.mjs";
import { startSite } from "./setup.mjs";

const { server, browser } = await startSite();

const KINDS = ["vote", "append", "election", "commit", "bug"];
const PHONE = { viewport: { width: 320, height: 640 }, isMobile: true, hasTouch: true };
const golden = readFileSync(new URL("../golden/practice.txt", import.meta.url), "utf8");
const answer = (kind, seed) => JSON.parse(golden.match(new RegExp(`^${kind} ${seed} \\S+ (\\[.*\\])`, "m"))[1]);
const start = (query, options) => open(browser, server.address + query, { real: true, reducedMotion: "no-preference", ...options });
const sees = (page, text) => page.getByText(text).first().waitFor();
const link = (page, name) => page.getByRole("link", { name });

for (const kind of KINDS) {
  test(`${kind}: the answer is hidden, given on the stage, and graded`, async () => {
    const seed = "18446744073709551615";
    const { page, done } = await start(`?practice=${kind}&seed=${seed}&view=protocol`, { real: false, lessons: true });
    await sees(page, `Problem ${seed}`);
    assert.equal(await page.locator(".deciding, .solution, .reason, .reveal button, a[href*='#']:not([href*='manual/'])").count(), 0);
    await submit(page, kind, answer(kind, seed));
    await sees(page, "Your answer is correct.");
    if (kind === "election") {
      await until(page, "the end of the replay", () => button(page, "Replay").isVisible());
    } else {
      assert.equal(await page.locator(".node.remote").count(), 4);
      await button(page, "The whole cluster").click();
      assert.equal(await page.locator(".node.remote").count(), 0);
    }
    assert.deepEqual(await page.evaluate(() => Object.keys(localStorage).map((key) => key.split(".")[1])), ["practice"]);
    await done();
  });
}

test("a problem can be solved by keyboard, and the back button returns to it", async () => {
  const { page, done } = await start("?practice=vote&seed=1");
  const press = async (...keys) => { for (const key of keys) await page.keyboard.press(key); };
  await button(page, "Next").press("Enter");
  await sees(page, "Select an option.");
  await page.locator(".invalid button:focus").waitFor();
  await press(...answer("vote", 1)[0][0] ? ["Tab"] : [], "Enter");
  await button(page, "Next").press("Enter");
  await page.locator("h1:focus", { hasText: "What is your currentTerm afterwards?" }).waitFor();
  await page.locator(".answer-field button").first().press("Enter");
  await button(page, "Check answer").press("Enter");
  await page.locator("h2:focus", { hasText: "not correct" }).waitFor();
  await sees(page, /Your answer: (Grant|Reject)/);
  await press("Tab", "Tab", "Enter");
  await page.locator("h1:focus").waitFor();
  await page.waitForURL(/seed=(?!1$)\d+$/);
  await page.goBack();
  await sees(page, /^Problem 1$/);
  await done();
});

test("the Lessons page offers practice and shows the progress of all tabs", async () => {
  const { page, context, done } = await start("");
  await go(page, "Lessons");
  await page.locator(".path").waitFor();
  await page.getByRole("searchbox").fill("practice commit");
  await link(page, "How far can this leader commit?").click();
  await page.waitForURL(/\?practice=commit&seed=\d+$/);
  await page.goto(`${server.address}?practice=commit&seed=1`);
  const other = await context.newPage();
  await other.goto(`${server.address}?practice=commit&seed=20261234567`);
  await submit(other, "commit", answer("commit", 20261234567));
  await submit(page, "commit", answer("commit", 1).map(wrong));
  await page.getByText("Your progress: 1 of 2 correct").click();
  await sees(page, "This rule will come up more often.");
  const [simulator] = await Promise.all([context.waitForEvent("page"), link(page, "Open this run").click()]);
  await simulator.locator(".node-table").waitFor();
  await go(page, "Lessons");
  await page.getByRole("searchbox").clear();
  await sees(page, "Commitment · 1 of 2 correct");
  await done();
});

test("practice continues without storage, and a change of language keeps the draft", async () => {
  const script = () => { Storage.prototype.setItem = () => { throw new DOMException("full", "QuotaExceededError"); }; };
  const { page, done } = await start("?practice=commit&seed=1", { script });
  await submit(page, "commit", answer("commit", 1).map(wrong));
  await sees(page, "could not be saved");
  await button(page, "Next problem").click();
  await page.locator(".logs button.entry").last().click();
  const draft = await page.locator(".answer [aria-pressed=true]").textContent();
  await setting(page, "Language", "中文");
  assert.equal(await page.locator(".answer [aria-pressed=true]").textContent(), draft);
  await button(page, "检查答案").click();
  await sees(page, "你的进度：共 2 题");
  await done();
});

test("invalid links are explained, and trailing punctuation is ignored", async () => {
  const { page, done } = await start("?practice=<b>x</b>");
  await sees(page, "“<b>x</b>” is not a problem type.");
  await link(page, "Elections").click();
  await sees(page, "Which nodes can become leader?");
  for (const [seed, text] of [["1.5", "“1.5” is not a valid"], ["7).", /^Problem 7$/], ["8。", /^Problem 8$/], ["1&worksheet=999", "from 1 to 30"]]) {
    await page.goto(`${server.address}?practice=vote&seed=${seed}`);
    await sees(page, text);
  }
  await done();
});

test("a worksheet prints without answers, and its key has the native answers", async () => {
  const { page, done } = await start("?practice=append");
  await link(page, "Create a worksheet").click();
  await page.getByLabel("First problem number").fill("0");
  await page.getByLabel("Number of problems").fill("31");
  await button(page, "Update").click();
  await sees(page, "from 1 to 30");
  await page.getByLabel("Number of problems").fill("30");
  await button(page, "Update").click();
  await sees(page, /^Problem 29$/);
  assert.equal(await page.locator(".solution, .reason").count(), 0);
  await link(page, "Answer key").click();
  await page.waitForURL(/seed=0&worksheet=30&key$/);
  await page.reload();
  await page.locator(".solution").nth(29).waitFor();
  const expected = Array.from({ length: 30 }, (_, seed) => answer("append", seed))
    .flatMap(([[accepts], ...rest]) => [accepts ? "Accept" : "Reject", ...rest.map((values) => values.join(" "))]);
  assert.deepEqual(await page.locator(".solution dd").allTextContents(), expected);
  await page.emulateMedia({ media: "print" });
  await button(page, "Print").waitFor({ state: "hidden" });
  await done();
});

const runs = readFileSync(new URL("../golden/play-a-node.txt", import.meta.url), "utf8").split("\n");

/** Reaches a control with the Tab and arrow keys alone, and presses it. */
async function byKeyboard(control) {
  for (let presses = 0; ; presses += 1) {
    assert.ok(presses < 80, `${control} cannot be reached`);
    const key = await control.evaluate((target) => {
      const [focused, row] = [document.activeElement, target.closest("tr")];
      const isAhead = focused.compareDocumentPosition(target) & Node.DOCUMENT_POSITION_FOLLOWING;
      if (focused === target) return "Enter";
      return (row?.contains(focused) ? ["ArrowLeft", "ArrowRight"] : ["Shift+Tab", "Tab"])[isAhead ? 1 : 0];
    });
    await control.page().keyboard.press(key);
    if (key === "Enter") return;
  }
}

async function byTouch(control) {
  await control.tap();
  await delay(BETWEEN_PRESSES_MS);
}

for (const [seed, how, lang, options, select] of [[1, "by keyboard", "en", {}, byKeyboard], [2, "on a phone", "zh", PHONE, byTouch]]) {
  test(`a node is played to the end of its run across a reload, in ${lang}, ${how}`, async () => {
    const { page, done } = await start(`?practice=node&seed=${seed}&lang=${lang}`, options);
    const decisions = JSON.parse(runs[seed].match(/\[.*/)[0]);
    for (const [index, parts] of decisions.entries()) {
      if (index === 3) await page.reload();
      const check = await page.locator(".answer .primary").boundingBox();
      assert.ok(check.y + check.height <= page.viewportSize().height, `decision ${index + 1} needs scrolling`);
      await submit(page, "node", index === 0 ? parts.with(1, wrong(parts[1])) : parts, select);
      await select(page.locator(".feedback .primary"));
    }
    const marks = (await page.locator(".decisions .event-strip button").allTextContents()).map((text) => text[0]);
    assert.deepEqual(marks, decisions.map((_, index) => index === 0 ? "✗" : "✓"));
    assert.equal(await page.locator(".node:not(.remote)").count(), 5);
    await page.locator(".decisions [aria-current]").waitFor();
    const reviewed = await page.evaluate(() => Object.keys(localStorage).filter((key) => /"missed":1/.test(localStorage[key])));
    assert.deepEqual(reviewed.map((key) => key.split(".").at(-1)), ["raft-higher-term"]);
    await done();
  });
}

for (const [name, lang, options] of [["light desktop", "zh", {}], ["dark phone", "en", { ...PHONE, colorScheme: "dark" }]]) {
  test(`axe finds nothing and nothing overflows: ${name}, ${lang}`, async () => {
    const { page, done } = await start(`?practice=none&lang=${lang}`, options);
    const check = async (selector) => {
      await page.locator(selector).first().waitFor();
      assert.deepEqual(await axeViolations(page, WITH_DRAWING), [], page.url());
      assert.ok(await page.evaluate(() => document.documentElement.scrollWidth) <= page.viewportSize().width, page.url());
    };
    await check("main [role=alert]");
    for (const kind of KINDS) {
      await page.goto(`${server.address}?practice=${kind}&seed=2`);
      // The first event of “Find the bug” is selected from the start.
      if (kind !== "bug") await page.locator(".answer .primary").click();
      await check(kind === "bug" ? ".picture .node" : ".invalid");
      await submit(page, kind, answer(kind, 2), (control) => control.press("Enter"));
      await check(".feedback");
    }
    for (const query of ["election&worksheet=10", "bug&worksheet=2&key"]) {
      await page.goto(`${server.address}?seed=1&practice=${query}`);
      await check("article");
    }
    await done();
  });
}
