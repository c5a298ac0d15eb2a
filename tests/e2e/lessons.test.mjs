// Lessons in the built page.

import { test } from "node:test";
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { act, action, button, go, headline, inspector, menu, node, open, pass, position, skipBeats, until } from "./browser.mjs";
import { startSite } from "./setup.mjs";
import { selectArrow } from "./tutorials.mjs";

const { server, browser } = await startSite();

const words = JSON.parse(readFileSync(new URL("../../lessons/en.json", import.meta.url), "utf8"));
const chinese = JSON.parse(readFileSync(new URL("../../lessons/zh.json", import.meta.url), "utf8"));
const solid = (page) => page.locator(".forward.primary, .lesson .primary");
/** Lets time pass until the lesson waits for its reader. */
const waits = (page) => until(page, "the lesson waits", async () => await solid(page).count() + await button(page, "Just show me").count() > 0 && await button(page, "Play").count() > 0);

test("a newcomer guesses wrong, crashes the leader, and finds out who leads next [quick]", async () => {
  const it = await open(browser, `${server.address}?lesson=who-leads`, { lessons: true });
  const { page } = it;
  await page.locator(".lesson").waitFor();
  await skipBeats(page);
  assert.equal(await headline(page), "Which node will time out first?");
  await button(page, "election timeout").click();
  await page.getByText("How long a node waits to hear from a leader").waitFor();
  await node(page, 2).click();
  await skipBeats(page);
  await page.getByRole("heading", { name: "The answer is node 1." }).waitFor();
  await page.getByText("You said node 2. The timer on node 2 is still running.").waitFor();
  await button(page, "Continue").click();
  await skipBeats(page);
  await solid(page).click();
  await page.getByText("Make node 2 the leader.").waitFor();
  await selectArrow(page, 2, 3);
  await action(page, /^Release/).click();
  await until(page, "the exercise is solved", async () => await page.getByText("You did it.").count() > 0);
  await pass(page, 350);
  await button(page, "Continue").click();
  await skipBeats(page);
  for (const name of ["Continue", "So that a better candidate gets its turn", "Continue"]) {
    await button(page, name).click();
    await pass(page, 350);
  }
  await skipBeats(page);
  await node(page, 2).focus();
  await page.keyboard.press("Enter");
  await skipBeats(page);
  assert.equal(await headline(page), "You said node 2. Correct!");
  await solid(page).click();
  await pass(page, 350);
  await button(page, "So that one node usually asks first").click();
  assert.equal(await headline(page), "Correct!");
  await pass(page, 350);
  await solid(page).click();
  await page.getByText("Make it impossible to elect a leader.").waitFor();
  for (const number of [2, 3]) {
    await act(page, number, /^Crash/);
  }
  await until(page, "the task is done", async () => await page.getByText("You did it.").count() > 0);
  assert.equal(await headline(page), "You did it.");
  assert.match(await page.locator(".card.rule").textContent(), /^Rule: a candidate becomes the leader/);
  await button(page, "Start the challenge").click();
  await page.getByText("Make node 4 the leader.").waitFor();
  assert.deepEqual(await page.locator(".tools button").allTextContents(), ["Restart", "Force timeout"]);
  await act(page, 4, /^Restart/);
  await act(page, 5, /^Restart/);
  await page.getByText("1 action and").waitFor();
  await act(page, 4, /^Force timeout/);
  await until(page, "the challenge is solved", async () => await page.getByText("You did it.").count() > 0);
  await button(page, "Explore this run").click();
  await page.getByText("Lesson complete.").waitFor();
  await button(page, "Another lesson").click();
  await page.getByRole("link", { name: /How is a leader elected\? 5 min · solved/ }).waitFor();
  assert.match(await page.locator(".open-lesson").textContent(), /How does a leader repair a follower’s log\?1 of 8/);
  await page.getByRole("region", { name: "Questions to review" }).getByRole("link", { name: /time out first/ }).click();
  await skipBeats(page);
  await page.getByText("Select that node.").waitFor();
  await it.done();
});

// src/app/shell/model/tests/course.rs does this for every lesson.
test("the main button alone leads through every chapter to the challenge", async () => {
  const name = "log-repair";
  const it = await open(browser, `${server.address}?lesson=${name}`);
  const { page } = it;
  await page.getByText(words[name].title).first().waitFor();
  assert.equal(await page.title(), `${words[name].title} · Raftwerk`);
  let presses = 0;
  // Native tests play the challenges.
  while (await page.locator(".lesson .limits").count() === 0) {
    await waits(page);
    const show = button(page, "Just show me");
    await (await show.count() > 0 ? show : solid(page)).click();
    presses += 1;
    assert.ok(presses < 50);
  }
  assert.equal(await page.locator(".question").textContent(), words[name].challenge.asks.replace(/\{(\d)\}/g, "$1"));
  await it.done();
});

test("on a phone, the keyboard fails an outage's challenge, reads a hint and then applies the fix", async () => {
  const it = await open(browser, `${server.address}?lang=zh&lesson=partial-partition&chapter=5`, { viewport: { width: 390, height: 760 } });
  const { page } = it;
  const shows = (text) => until(page, text, async () => await page.locator(".lesson").getByText(text).count() > 0);
  await button(page, "加快心跳").press("Enter");
  await shows(chinese["partial-partition"].challenge.wrong_settings[1]);
  await button(page, "再试一次").press("Enter");
  // A second Enter just after the controls change is dropped.
  await pass(page, 350);
  await button(page, "提示").press("Enter");
  await shows(chinese["partial-partition"].challenge.hints[0]);
  await button(page, "PreVote").press("Enter");
  await shows("你做到了。");
  await it.done();
});

test("the path is above the fold, and the other lessons are folded", async () => {
  const { page, done } = await open(browser, `${server.address}?screen=lessons`, { viewport: { width: 1366, height: 650 } });
  const steps = page.locator(".path a");
  const last = await steps.nth(9).boundingBox();
  assert.ok(last.y + last.height <= 650);
  assert.match(await steps.last().textContent(), /^10Why not go from three nodes to five/);
  assert.equal(await page.locator(".elective a:visible").count(), 0);
  assert.match((await page.locator(".elective summary").allTextContents()).join(), /Clients.*Kafka/);
  await page.locator(".elective summary").getByText("Clients").click();
  await page.getByRole("link", { name: words["redirects-and-leases"].title }).waitFor();
  await done();
});

test("a link from the sandbox carries a goal", async () => {
  const it = await open(browser, server.address);
  const { page } = it;
  await menu(page, "Walkthrough");
  await button(page, "Add step").click();
  await page.getByRole("combobox", { name: "Goal" }).selectOption({ label: "Make node 3 the leader." });
  await button(page, "Get link").click();
  const reader = await open(browser, await page.getByLabel("Link to this walkthrough").inputValue());
  assert.equal(await reader.page.locator(".question").textContent(), "Make node 3 the leader.");
  await act(reader.page, 3, /^Force timeout/);
  await button(reader.page, "Play").click();
  await until(reader.page, "the goal is met", async () => await reader.page.getByText("You did it.").count() > 0);
  await reader.done();
  await it.done();
});

test("the history does not answer a question about the current commits", async () => {
  const { page, done } = await open(browser, `${server.address}?lesson=write-done&chapter=3&view=protocol`);
  await skipBeats(page);
  await page.locator(".question h1").waitFor();
  await button(page, "History").click();
  assert.doesNotMatch(await page.locator(".tab-panel").textContent(), /commit/);
  await button(page, "Just show me").click();
  await skipBeats(page);
  assert.match(await page.locator(".tab-panel").textContent(), /commit/);
  await done();
});

test("an answer moves neither the choices nor the primary button", async () => {
  const it = await open(browser, `${server.address}?lesson=log-repair`);
  const { page } = it;
  const columns = () => page.locator(".choices button").evaluateAll((all) => all.map((it) => [it.offsetLeft, it.offsetWidth, it.offsetHeight]));
  const first = await solid(page).boundingBox();
  await button(page, "Skip to the question").click();
  await button(page, "yes").waitFor();
  assert.equal(await page.locator(":is(.lesson .do, footer) :focus").count(), 0);
  const before = await columns();
  await button(page, "yes").click();
  await button(page, "Skip to the result").click();
  await until(page, "the answer", async () => await solid(page).count() > 0);
  assert.deepEqual(await columns(), before);
  assert.match(await page.locator(".feedback.incorrect .mistake").textContent(), /You said “yes”/);
  assert.match(await page.locator(".choices .so").textContent(), /^no/);
  const next = await solid(page).boundingBox();
  assert.deepEqual([next.x, next.y], [first.x, first.y]);
  await it.done();
});

test("on a phone held either way, what moves a lesson on is whole and free", async () => {
  for (const [width, height] of [[844, 390], [667, 375], [390, 844]]) {
    const it = await open(browser, `${server.address}?lesson=two-leaders`, { lessons: true, viewport: { width, height } });
    const { page } = it;
    await skipBeats(page);
    await button(page, "Just show me").click({ trial: true });
    await button(page, "two").click();
    await skipBeats(page);
    await until(page, "the answer", async () => await solid(page).count() > 0);
    const free = await solid(page).evaluate((it) => {
      const { left, right, top, bottom } = it.getBoundingClientRect();
      return [[left + 8, top + 4], [right - 8, bottom - 4]].every(([x, y]) => it.contains(document.elementFromPoint(x, y)));
    });
    assert.ok(free, `${width}x${height}: nothing covers the button`);
    await it.done();
  }
});

test("on a phone, the inspector is whole in a lesson without a table, and the cluster holds still", async () => {
  for (const chapter of [1, 3]) {
    const { page, done } = await open(browser, `${server.address}?lesson=pre-vote&chapter=${chapter}`, { viewport: { width: 390, height: 650 }, hasTouch: true });
    await waits(page);
    const before = await page.locator(".stage").boundingBox();
    await node(page, 2).tap();
    const [visible, whole] = await inspector(page).evaluate((it) => [it.clientHeight, it.scrollHeight]);
    assert.equal(visible, whole);
    assert.deepEqual(await page.locator(".stage").boundingBox(), before);
    await done();
  }
});

test("who comes again, or for a lesson, never sees the picture of the first one", async () => {
  for (const [address, lessons] of [["?lesson=two-leaders", true], ["", false]]) {
    const seen = () => {
      window.seen = new Set();
      const look = () => {
        for (const it of document.querySelectorAll("#page .headline, #page .title")) if (it.checkVisibility({ visibilityProperty: true })) window.seen.add(it.textContent);
        requestAnimationFrame(look);
      };
      requestAnimationFrame(look);
    };
    const it = await open(browser, server.address + address, { lessons, real: true, script: seen });
    await it.page.waitForFunction(() => window.seen.size > 0);
    const all = await it.page.evaluate(() => [...window.seen]);
    assert.ok(all.every((text) => !/Whose runs out first|How is a leader elected/.test(text)), String(all));
    await it.done();
  }
});

test("a link leads to a chapter and a variant; one that is damaged says so and offers all lessons", async () => {
  const it = await open(browser, `${server.address}?lesson=two-leaders&chapter=2&variant=4`);
  await skipBeats(it.page);
  await it.page.getByText("Which write will be committed?").waitFor();
  assert.ok(await position(it.page) > 0);
  await it.done();
  const bad = await open(browser, `${server.address}?lesson=../index.html`);
  await bad.page.getByText("That lesson, chapter or variant does not exist").waitFor();
  await button(bad.page, "All lessons").click();
  await bad.page.getByRole("link", { name: /How is a leader elected/ }).waitFor();
  bad.faults.splice(0, bad.faults.length, ...bad.faults.filter((it) => !it.includes("404")));
  await bad.done();
});

test("lessons are found by the words of what one sees, and what is done by hand leaves a lesson that can be gone back to", async () => {
  const it = await open(browser, server.address);
  const { page } = it;
  await go(page, "Lessons");
  await page.locator(".path").waitFor();
  await page.getByRole("searchbox", { name: "What do you want to know?" }).fill("split brain");
  await page.getByRole("region", { name: "Results" }).getByRole("link").first().click();
  await skipBeats(page);
  await page.locator(".lesson").getByText("That failure is known as split brain.").waitFor();
  await page.locator(".choices button").first().click();
  await waits(page);
  await node(page, 5).click();
  await action(page, /^Crash/).click();
  await button(page, "Back to the lesson").click();
  await page.locator(".lesson").waitFor();
  await pass(page, 500);
  await it.done();
});

test("the browser's way back leaves the list of lessons, not the page", async () => {
  const it = await open(browser, `${server.address}?lesson=who-leads`, { lessons: true });
  const { page } = it;
  const list = page.getByRole("searchbox", { name: "What do you want to know?" });
  await page.locator(".lesson").waitFor();
  await go(page, "Lessons");
  await list.waitFor();
  await page.goBack();
  await page.locator(".lesson").waitFor();
  await go(page, "Lessons");
  await list.waitFor();
  await button(page, "Continue the lesson").click();
  await page.locator(".lesson").waitFor();
  await it.done();
});

test("a class votes first, and the answers are printed on a page of their own", async () => {
  const it = await open(browser, `${server.address}?lesson=two-leaders&answers=off`, { permissions: ["clipboard-read", "clipboard-write"] });
  const { page } = it;
  await skipBeats(page);
  await button(page, "one").click();
  await button(page, "two").click();
  await pass(page, 5_000);
  assert.equal(await headline(page), "How many nodes will act as leader?", "time stands until somebody asks");
  await button(page, "Show the answer").click();
  await skipBeats(page);
  await until(page, "the answer", async () => await page.getByText("Two. Node 3 is the leader in term 2").count() > 0);
  await button(page, "Share").click();
  await page.getByText("For a class").click();
  await button(page, "Copy my result").click();
  await page.getByText("Copied").waitFor();
  assert.match(await page.evaluate(() => navigator.clipboard.readText()), /^Can there be two leaders\? Variant 1\. chapter 1: two\. http.*#1\./);
  await page.evaluate(() => window.dispatchEvent(new Event("beforeprint")));
  await page.emulateMedia({ media: "print" });
  const sheet = page.locator(".sheet");
  await sheet.getByText("Answers for variant 1").waitFor();
  assert.equal(await sheet.getByRole("listitem").count(), 10);
  assert.ok(await sheet.locator("li .node").first().isVisible());
  await it.done();
});

test("a task is done by hand, undone, or shown, and nothing of the lesson happens by itself meanwhile", async () => {
  const it = await open(browser, `${server.address}?lesson=how-many-may-fail&chapter=3`);
  const { page } = it;
  await page.getByText("Get the pending write committed.").waitFor();
  await button(page, "Play").click();
  await pass(page, 20_000);
  assert.equal(await page.getByText("Get the pending write committed.").count(), 1);
  await act(page, 4, /^Restart(?! with)/);
  await until(page, "the task is done", async () => await page.getByText("You did it.").count() > 0);
  assert.equal(await headline(page), "You did it.");
  await button(page, "Back").click();
  await button(page, "Just show me").click();
  await until(page, "the lesson's own way", async () => await page.getByText("Restarting one node restored").count() > 0);
  assert.equal(await page.getByText("You did it.").count(), 0);
  await it.done();
});

test("a lesson shows the panel that it refers to, and the next lesson shows its own", async () => {
  const options = { viewport: { width: 390, height: 844 }, reducedMotion: "no-preference" };
  const it = await open(browser, `${server.address}?lesson=log-repair`, options);
  const { page } = it;
  await page.locator(".node-table thead").getByText("nextIndex").waitFor();
  await it.done();

  const last = await open(browser, `${server.address}?lesson=graceful-shutdown&chapter=3`, options);
  await last.page.locator(".executor .scheduled").getByText("shutdown timeout").waitFor();
  for (const label of ["Continue", "Continue", "Start the challenge", "Just show me"]) {
    await until(last.page, label, async () => await button(last.page, label).count() > 0);
    await button(last.page, label).click();
  }
  const next = last.page.locator(".lesson a.primary");
  await until(last.page, "the link to the next lesson", async () => await next.count() > 0);
  await next.click();
  await last.page.locator(".page:not(:has(.executor)) .lesson").getByText(words.restart.title).waitFor();
  await last.done();
});

test("a lesson can be embedded, and opens in full at the same chapter", async () => {
  const it = await open(browser, `${server.address}?embed&lesson=redirects-and-leases&chapter=6&beat=last`, { viewport: { width: 640, height: 460 } });
  const { page } = it;
  await page.getByText("What will node 2 return?").waitFor();
  assert.equal(await page.locator(".clock-rate").textContent(), "clock 50 %");
  assert.match(await page.getByRole("link", { name: "Open in Raftwerk" }).getAttribute("href"), /\/\?lesson=redirects-and-leases&chapter=6$/);
  await page.locator(".choices button").first().click();
  await skipBeats(page);
  await until(page, "the value that was read", async () => await page.locator(".receipt", { hasText: "x = 1 (stale)" }).count() > 0);
  assert.equal(await page.evaluate(() => localStorage.length), 0);
  await it.done();
});

test("a question with several correct nodes does not call one of them the answer", async (t) => {
  const { page, done } = await open(browser, `${server.address}?lesson=longest-log&chapter=2`);
  t.after(done);
  await page.locator(".lesson .says").waitFor();
  await node(page, 5).click();
  await skipBeats(page);
  await page.getByText("One answer is node 2.").first().waitFor();
});
