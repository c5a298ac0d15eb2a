// Follows the tutorials as a new user. Links, quotations, the timetable and the examples come from their Markdown.

import assert from "node:assert/strict";
import { existsSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { submit } from "./answer.mjs";
import { action, button, forceTimeout, leaders, names, node, pass, position, ready, site, until } from "./browser.mjs";
import { grade } from "./grading.mjs";
import { DEVICES, clickerOf } from "./pointer.mjs";
import { answerHomework, chooseLog, manualPage } from "./tutorials.mjs";
import { download, dropFile, setUp } from "./visitor.mjs";

/** @typedef {import("playwright-core").Page} Page */

const visit = setUp();
const NEW_USER = { lessons: true, reducedMotion: "reduce" };
const ON_LAPTOP = { ...DEVICES.laptop, lessons: true };
const REAL_TIME = { ...NEW_USER, real: true };
const [election, lab] = ["election", "lab"].map((name) => manualPage(`tutorials/${name}.md`));
const [teaching, homework, embedding] = ["teaching", "homework", "embed"].map((name) => manualPage(`guides/${name}.md`));
const [runFrame, clusterFrame, hostScript] = embedding.blocks("html");

/** Opens a page with this HTML in the site's root, so that the examples' address can become "./". */
function visitHost(t, html) {
  const body = html.replace("https://raftwerk.example/", "./");
  return visit(t, "host", { ...REAL_TIME, before: (it) => it.route("**/host", (route) => route.fulfill({ body, contentType: "text/html" })) });
}

/** Presses a key until the lecture ends, and returns each card. @param {Page} page */
async function present(page, key = "PageDown") {
  const cards = [];
  await page.locator(".lesson").getByRole("heading", { name: "One server", exact: true }).waitFor();
  for (;;) {
    const text = (await page.locator(".lesson").textContent()).replace(/\s+/g, " ");
    if (text === cards.at(-1)?.text) return cards;
    const isCut = await page.locator(".lesson .explanation").evaluateAll((all) => all.some((it) => it.scrollHeight > it.clientHeight + 2));
    const answers = await page.locator(".lesson :is(.choices .so, .recap)").evaluateAll((all) => all.map((it) => {
      const { height, bottom } = it.getBoundingClientRect();
      return height > 0 && bottom <= document.querySelector(".lesson .do:not(:empty), footer").getBoundingClientRect().top;
    }));
    cards.push({ text, isCut: isCut || answers.includes(false), answerCount: answers.length, step: Number(text.match(/· (\d+) of/)[1]), isQuestion: text.includes("Just show me") });
    do {
      await pass(page, 320);
      await page.keyboard.press(key);
    } while (await button(page, "Skip animation").isVisible());
  }
}

test("an election is contested, finished, shared and split [quick]", async (t) => {
  const page = await visit(t, election.link("the election"), { ...ON_LAPTOP, permissions: ["clipboard-read", "clipboard-write"] });
  const click = await clickerOf(page);
  await election.shows(page, "There is no leader");
  await click(2, 4);
  await election.shows(page, "Nodes 2 and 4");
  await click([2, 1]);
  await election.shows(page, "Node 2 gets");
  await click([1, 2], [4, 1]);
  await election.shows(page, "Each node can vote");
  await click([2, 3], [3, 2]);
  await election.shows(page, "Node 2 is the leader");
  await click("Share", "Copy link");

  const reader = await visit(t, await page.evaluate(() => navigator.clipboard.readText()), NEW_USER);
  assert.deepEqual([await position(reader), await names(reader)], [await position(page), await names(page)]);
  await button(reader, "Back").click();
  assert.deepEqual(await leaders(reader), []);

  await click("Close", "See what a leader does");
  await election.shows(page, "Node 4 gave up");
  await click("Start again", 2, 4, [2, 1], [1, 2], [4, 1], "Try without this rule", [1, 4], [2, 3], [4, 3], [3, 2], [3, 4]);
  assert.equal((await leaders(page)).length, 2);
  await click("Back to the original run");
  await election.shows(page, "Each node can vote");
  await click("Start again", 1, 2, 3, [1, 4], [2, 5]);
  await election.shows(page, "The vote is split");
});

// The second half of this tutorial, Figure 8, is in sandbox.test.mjs.
test("a write on the minority's side is lost, and the tutorial's next link starts afresh [quick]", async (t) => {
  const lostWrite = manualPage("tutorials/lost-write.md");
  const page = await visit(t, lostWrite.link("a new cluster"), ON_LAPTOP);
  const click = await clickerOf(page);
  await click("Force timeout", 1, "Deliver all");
  await lostWrite.shows(page, "Node 1 is the leader");
  await click("Partition", 1, 2, "Split", "Write", "Deliver all");
  await lostWrite.shows(page, "x = 1 has reached");
  await click("Force timeout", 4, "Deliver all", "Write", 4, "Deliver all");
  await lostWrite.shows(page, "x = 1 will be lost");
  await click("Heal");
  const loss = page.getByRole("heading", { name: "x = 1 was lost." });
  for (let steps = 0; steps < 10 && !(await loss.isVisible()); steps++) await click("Step");
  await lostWrite.shows(page, "x = 1 was lost");

  await page.goto(new URL(lostWrite.link("another new cluster"), page.url()).href);
  await page.getByRole("heading", { name: "There is no leader." }).waitFor();
  assert.equal(await position(page), 0);
});

test("a node's tasks elect it, in the run that the tutorial's Rust code opens", async (t) => {
  const tasks = manualPage("tutorials/tasks.md");
  const link = tasks.link("three KRaft nodes");
  assert.ok(tasks.text.includes(`from_link("${link.split("#")[1]}")`));
  const page = await visit(t, link, ON_LAPTOP);
  const click = await clickerOf(page);
  await click("Force timeout", 1);
  await tasks.shows(page, "Node 1’s tasks");
  for (const [presses, quotation] of [[1, "Mock clock: 0.1"], [1, "Became a candidate"], [1, "Sent 2"], [6, "Became the leader"]]) {
    await click(...Array(presses).fill("Run node 1’s next task"));
    await tasks.shows(page, quotation);
  }
  await tasks.shows(page, "Mock clock: 0.2");
});

test("the lecture is played to its end with the right arrow, and fits a laptop's window that is not in full screen", async (t) => {
  const page = await visit(t, teaching.link("the lecture"), { ...NEW_USER, viewport: { width: 1366, height: 650 } });
  const cards = await present(page, "ArrowRight");
  assert.match(cards.at(-1).text, /What to remember/);
  assert.deepEqual(cards.filter((card) => card.isCut), []);
  await page.keyboard.press("ArrowUp");
  assert.doesNotMatch(await page.locator(".lesson").textContent(), /What to remember/);
});

test("every answer of the lecture is in view at 1280 × 800", async (t) => {
  const cards = await present(await visit(t, teaching.link("the lecture"), { ...NEW_USER, viewport: { width: 1280, height: 800 } }));
  assert.deepEqual(cards.filter((card) => card.isCut), []);
  for (const step of [6, 9, 32]) assert.equal(cards.findLast((card) => card.step === step).answerCount, 1, `step ${step}`);
});

test("the lecture starts as quoted, goes on by Enter in full screen, and leaves full screen with Exit", async (t) => {
  const page = await visit(t, teaching.link("the lecture"), NEW_USER);
  const isFullScreen = () => page.evaluate(() => document.fullscreenElement !== null);
  const card = () => page.locator(".lesson").textContent();
  await teaching.shows(page, "Raft in three minutes · 1 of 33");
  await button(page, "Full screen").click();
  await until(page, "full screen", isFullScreen);
  await pass(page, 320);
  const before = await card();
  await page.keyboard.press("Enter");
  await until(page, "the next sentence", async () => await card() !== before);
  assert.ok(await isFullScreen());
  await button(page, "Exit").click();
  await until(page, "the window", async () => !await isFullScreen());
});

test("the lecture fits a projector, follows its timetable, and plays offline from a saved file", async (t) => {
  const page = await visit(t, teaching.link("the lecture"), NEW_USER);
  const cards = await present(page);
  const questions = cards.filter((card) => card.isQuestion);
  assert.deepEqual(cards.filter((card) => card.isCut), []);
  assert.ok(teaching.text.includes(`all ${questions.length} questions`));
  let [minute, step] = [0, 0];
  for (const row of teaching.text.matchAll(/^\| (\d+)–(\d+) \| (\d+)–(\d+) \| .+? \| (.+?) \|/gm)) {
    const [start, end, first, last] = row.slice(1, 5).map(Number);
    assert.deepEqual([start, first], [minute, step + 1]);
    assert.ok(questions.some((card) => card.step >= first && card.step <= last && card.text.includes(row[5])), row[5]);
    [minute, step] = [end, last];
  }
  assert.deepEqual([minute, step], [50, cards.at(-1).step]);

  await button(page, "Agenda").click();
  await button(page, /^Can there be two leaders/).click();
  await page.getByText("The network has split into two sides").first().waitFor();
  await page.keyboard.press("Escape");
  await button(page, "Share").click();
  await button(page, "Walkthrough").click();
  assert.equal(await page.locator(".local-link:visible").count(), 1);
  const folder = mkdtempSync(join(tmpdir(), "raftwerk-lecture-"));
  t.after(() => rmSync(folder, { recursive: true }));
  const file = join(folder, "lecture.html");
  writeFileSync(file, (await download(page, "Download as HTML")).bytes);
  const offline = await visit(t, pathToFileURL(file).href, { ...NEW_USER, offline: true });
  await button(offline, "Hide text").waitFor();
  const texts = (all) => all.map((card) => card.text);
  assert.deepEqual(texts(await present(offline)), texts(cards));

  // The link is the lecture's only source, so the editor must reproduce it.
  await button(page, `Edit walkthrough (${step} steps)`).click();
  assert.equal(await page.locator(".steps b").last().textContent(), String(step));
  assert.ok(await page.locator(".dock .node-table").isVisible());
  await button(page, "Get link").click();
  assert.equal((await page.locator("#link").inputValue()).split("?")[1], teaching.link("the lecture").split("?")[1]);
});

test("every lesson that the teaching guide names exists [quick]", () => {
  const lists = teaching.text.split("## Choose lessons")[1].split("## In class")[0];
  const practiceKinds = homework.text.match(/(?<=\| `)\w+(?=` \|$)/gm);
  const ids = [...lists.matchAll(/`([a-z-]+)`/g)].map(([, id]) => id).filter((id) => !practiceKinds.includes(id));
  assert.ok(ids.length > 30);
  assert.deepEqual(ids.filter((id) => !existsSync(join(site, `read/en/${id}.html`))), []);
});

test("the teaching guide's link for a class presents its lesson", async (t) => {
  const page = await visit(t, teaching.link("`?lesson=two-leaders&projector&answers=off`"), REAL_TIME);
  await page.locator(".lesson").waitFor();
  await button(page, "Exit").waitFor();
});

test("the example of a walkthrough file plays", async (t) => {
  const [file] = manualPage("guides/walkthroughs.md").blocks("json");
  const [first, task, question] = JSON.parse(file).steps;
  const page = await visit(t);
  const shows = (text) => until(page, text, () => page.getByText(text).first().isVisible());
  await dropFile(page, file);
  await shows(first.note);
  assert.equal(await page.getByText("This walkthrough includes").count(), 0);
  for (const { note } of [task, question]) {
    await pass(page, 400);
    await page.keyboard.press("PageDown");
    await shows(note);
  }
  await page.keyboard.press("2");
  await shows(question.explanation);
  assert.match(await page.locator(".choices .so").textContent(), /^Node 4/);
});

test("the example of a practice problem has the answer that the guide gives", async (t) => {
  const page = await visit(t, homework.link("RequestVote problem 7"), REAL_TIME);
  await submit(page, "vote", [[1], [4]]);
  await homework.shows(page, "Your answer");
});

test("the homework is answered, handed in and graded", async (t) => {
  const student = await visit(t, homework.link("the homework"), REAL_TIME);
  const result = await answerHomework(student);
  const page = await student.context().newPage();
  await page.goto(new URL("?assignment", student.url()).href);
  await page.getByLabel("Paste its link for students").fill(new URL(homework.link("the homework"), student.url()).href);
  await button(page, "Collect results").click();
  assert.equal((await page.getByLabel("Link for students").inputValue()).split("?")[1], homework.link("the homework").split("?")[1]);
  assert.deepEqual(await grade(page, [result]), { demo: 8 });
  await page.getByRole("region", { name: "By rule" }).waitFor();
  assert.match(String((await download(page, "Download CSV: By student")).bytes), /demo"+,8,9,1,2,2,2,1,/);
  await button(page, "Remove").click();
  await page.getByText("By student (1)").waitFor({ state: "detached" });
});

test("nothing covers the homework's instructions in a low window", async (t) => {
  const page = await visit(t, homework.link("the homework"), { ...REAL_TIME, viewport: { width: 1000, height: 560 } });
  await page.getByLabel("Student id").fill("demo");
  await button(page, "Start").click();
  await button(page, /^Problem 7/).click();
  await page.getByRole("navigation", { name: "Manual" }).evaluate((links) => links.scrollIntoView());
  assert.ok(await page.getByText("rows do not include this response").evaluate((note) => {
    const { x, y, height } = note.getBoundingClientRect();
    return Array.from({ length: height - 2 }).every((_, row) => note.contains(document.elementFromPoint(x + 1, y + 1 + row)));
  }));
});

test("the embedded run has two leaders, and the example script steps it", async (t) => {
  const page = await visitHost(t, runFrame + hostScript);
  await embedding.shows(page, "Event 37");
  assert.equal(await page.frameLocator("iframe").locator(".node[aria-label*=', leader,']").count(), 2);
});

test("the iframe has RaftScope's size and actions", async (t) => {
  const page = await visitHost(t, clusterFrame);
  const frame = page.frameLocator("iframe");
  await ready(frame);
  await button(frame, "Play").click();
  await embedding.shows(frame, "Node 1 is the leader");
  await button(frame, "Write").click();
  await frame.locator(".slot > .committed").nth(4).waitFor();
  await button(frame, "Pause").click();
  assert.deepEqual(await frame.locator("html").evaluate((it) => [it.scrollWidth, it.scrollHeight]), [800, 580]);
  await button(frame, "Crash").click();
  await node(frame, 2).click();
  await frame.locator(".node.down").waitFor();
  await button(frame, "More").click();
  await frame.getByRole("menuitem", { name: "Restart" }).click();
  await node(frame, 2).click();
  await frame.locator(".node.down").waitFor({ state: "detached" });
  await forceTimeout(frame, 3);
  assert.match(await node(frame, 3).getAttribute("aria-label"), /candidate/);
  const request = button(frame, /from node 3 to node 5$/);
  await request.dispatchEvent("click");
  await action(frame, "Drop").click();
  await request.waitFor({ state: "detached" });
});

test("the sample lab's bug is found, and its fix is confirmed", async (t) => {
  const page = await visit(t, lab.link("Check logs"), REAL_TIME);
  await lab.shows(page, "Supported");
  await page.getByText("Record the MIT 6.5840 (6.824) Raft lab").click();
  assert.equal((await download(page, "Download recorder.go")).name, "recorder.go");
  assert.deepEqual(await page.locator(".lab-recorder dd").allInnerTexts(), lab.text.match(/(?<=\| `)[^`]+/g));
  const [broken, fixed] = lab.text.match(/(?<=\]\()\w+\.log/g);
  await chooseLog(page, "Choose files", broken);
  for (const start of ["1 violation", "Node 1 votes", "The RequestVote"]) await lab.shows(page, start);
  await button(page, "Show in the replay").click();
  await page.locator(".node").first().waitFor();
  await lab.shows(page, "run.log:");
  await button(page, "Back to the report").click();
  const [tab] = await Promise.all([page.context().waitForEvent("page"), page.getByRole("link", { name: "Simulate a counterexample" }).click()]);
  await tab.locator(".node.leader").nth(1).waitFor();
  await tab.close();
  await chooseLog(page, "Check other logs", fixed);
  await lab.shows(page, "No violations");
});

test("the guide's example chain is the one that the page gives", async (t) => {
  const why = manualPage("guides/why.md");
  const page = await visit(t, why.link("this run"), REAL_TIME);
  await why.shows(page, "Why can");
  for (const sentence of why.text.match(/(?<=^\d\. |\*\*)[^*\n]+/gm)) await page.getByText(sentence).first().waitFor();
});
