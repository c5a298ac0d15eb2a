// Records what a released page stores and shares during the story, a lesson's answer, an election by hand, Play a node,
// four questions, a comparison with a note, a log's patterns, assignments and a lecture. Also records the markup that holds
// the link in its saved HTML files.
// See "Recorded results" in docs/maintaining/stored-data.md.

import { readFileSync } from "node:fs";
import { submit, wrong } from "../e2e/answer.mjs";
import { act, ask, button, forceTimeout, go, launch, menu, moment, node, open, serve, skipBeats, stepEvent } from "../e2e/browser.mjs";
import { grade } from "../e2e/grading.mjs";
import { SITE, START_TAG, golden, record, storageOf } from "../e2e/recordings.mjs";
import { download } from "../e2e/visitor.mjs";

/** @typedef {import("playwright-core").Page} Page */

const [directory, version] = process.argv.slice(2);
const [server, browser] = [await serve(directory), await launch()];
/** @type {Record<string, { link: string, markup: string }>} */
const files = {};

/**
 * Does some work in a new browser profile, and adds the history entry and the storage after a reload to its result.
 * @param {string} url
 * @param {(page: Page) => Promise<object | void>} work
 */
async function visit(url, work) {
  const { page, done } = await open(browser, new URL(url, server.address).href, { real: true, lessons: true });
  const result = await work(page);
  await page.reload();
  const entry = { url: page.url(), state: await page.evaluate(() => history.state), storage: await storageOf(page) };
  await done();
  return { ...result, ...entry };
}

/**
 * @param {Page} page
 * @param {string} name
 * @param {string} link
 */
async function saveFile(page, name, link) {
  files[name] = { link, markup: String((await download(page, "Download as HTML")).bytes).match(START_TAG)[0] };
}

/** @param {Page} page */
async function stopped(page) {
  // A lesson ignores input just after its controls change.
  await page.waitForTimeout(400);
  await button(page, "Pause").waitFor({ state: "hidden", timeout: 60_000 });
}

/** @param {Page} page */
async function shareRun(page) {
  for (let step = 0; step < 9; step += 1) await stepEvent(page);
  await act(page, 2, "See as this node");
  await button(page, "Share").click();
  await saveFile(page, "run", await page.locator("#link").inputValue());
}

/**
 * Chooses the correct repair in one chapter, and takes two of the three actions of the next chapter's attack.
 * @param {Page} page
 */
async function inventRaft(page) {
  const chapters = JSON.parse(readFileSync(new URL("../../lessons/story.json", import.meta.url), "utf8"));
  const choice = chapters.find(({ id }) => id === "takeover").activity.repair.trials.findIndex(({ flaw }) => !flaw);
  const select = async (selector) => {
    await page.locator(selector).first().click();
    await stopped(page);
  };
  await stopped(page);
  while (await page.locator(".choices").count() === 0) await select(".forward.primary");
  await select(`.choices > :nth-child(${choice + 1})`);
  while (await page.locator(".question h1").count() === 0) await select(".forward.primary");
  for (const selector of ['.node[data-node="1"]', ".action-menu > :nth-child(2)", '[data-client="1"] .target', ".action-menu > *"]) await select(selector);
  return { choice, moment: await moment(page) };
}

/**
 * Answers the first of three decisions wrongly.
 * @param {Page} page
 */
async function playNode(page) {
  const decisions = JSON.parse(readFileSync(golden("play-a-node.txt"), "utf8").match(/^1 \d+ (.*)/m)[1]);
  for (const [index, parts] of decisions.slice(0, 3).entries()) {
    await submit(page, "node", index === 0 ? parts.with(1, wrong(parts[1])) : parts);
    await page.locator(".feedback .primary").click();
  }
}

/**
 * Selects the first option of every field in a run of Play a node, and returns which decisions were correct.
 * @param {Page} page
 */
async function guessDecisions(page) {
  await page.locator(".answer .primary").waitFor();
  while (await page.locator(".answer .primary").count() > 0) {
    await submit(page, "node", []);
    await page.locator(".feedback .primary").click();
  }
  return (await page.locator(".decisions .event-strip button").allTextContents()).map((text) => text.startsWith("✓"));
}

/**
 * Reads a hint, fails once, watches the solution, and then solves the challenge of `timing`.
 * @param {Page} page
 */
async function solveWithHelp(page) {
  await button(page, /^Problem 2/).click();
  await page.getByRole("link", { name: "Start the challenge" }).click();
  for (const name of ["Hint", /^0\.2/, "Just show me", "Try again", "2–4 s"]) await button(page, name).click({ timeout: 60_000 });
  await page.getByText("You did it.").first().waitFor({ timeout: 60_000 });
  await page.getByRole("link", { name: "Back to the assignment" }).click();
}

/**
 * Sets, answers and grades an assignment with one run of Play a node.
 * @param {boolean} hasChallenge
 */
const setHomework = (hasChallenge) => visit("?assignment", async (page) => {
  await page.getByLabel("Title").fill("Q&A 作业");
  for (const field of await page.locator("fieldset input").all()) await field.fill("0");
  await page.getByLabel(/^Play a node/).fill("1");
  await page.getByText("Challenges (0)").click();
  await page.getByLabel("Elect a leader that lasts three seconds.").setChecked(hasChallenge);
  await button(page, "Create link").click();
  const link = await page.getByRole("textbox", { name: "Link for students" }).inputValue();
  if (hasChallenge) await saveFile(page, "homework", link);
  const student = await visit(link, async (own) => {
    await own.getByLabel("Student id").fill("Ada 007");
    await button(own, "Start").click();
    const verdicts = await guessDecisions(own);
    if (hasChallenge) await solveWithHelp(own);
    await button(own, "Your result").click();
    return { verdicts, result: await own.getByRole("textbox", { name: "Result text" }).inputValue() };
  });
  return { student, grades: await grade(page, [student.result]) };
});

/**
 * Writes a lecture of one chapter, a goal and a whole lesson.
 * @param {Page} page
 */
async function writeLecture(page) {
  await menu(page, "Walkthrough");
  await button(page, "Add lesson").click();
  await page.getByRole("combobox", { name: /^Lesson/ }).selectOption({ label: "How is a leader elected?" });
  await page.getByLabel("To chapter").selectOption({ index: 0 });
  await button(page, "Add step").click();
  await page.keyboard.insertText("No crashes 选举");
  await page.getByRole("combobox", { name: "Goal" }).selectOption({ label: "Make node 3 the leader." });
  await button(page, "Add lesson").click();
  await button(page, "Get link").click();
  await saveFile(page, "lecture", await page.locator("#link").inputValue());
}

/** @param {Page} page */
async function beginGoal(page) {
  await page.getByText("Make node 3 the leader.").first().waitFor();
  await forceTimeout(page, 3);
  await ask(page, "pause");
  return { moment: await moment(page) };
}

/**
 * Times out two nodes and delivers two of their requests.
 * @param {Page} page
 */
async function contestElection(page) {
  for (const id of [2, 4]) await node(page, id).click();
  for (let step = 0; step < 2; step += 1) await page.locator("footer .primary").click();
  await button(page, "Share").click();
  return { link: await page.locator("#link").inputValue(), moment: await moment(page) };
}

/** @param {Page} page */
async function beginAnswer(page) {
  await skipBeats(page);
  await button(page, "Just show me").click();
  await page.waitForFunction(() => sessionStorage.getItem("raftwerk.answer-beat.1"));
}

/**
 * Selects each target, which is the number of a node or the name of a button, and waits for its round to end.
 * @param {Page} page
 * @param {(number | string)[]} targets
 */
async function makeMoves(page, targets) {
  for (const target of targets) {
    await (typeof target === "number" ? node(page, target) : button(page, target)).click();
    await stopped(page);
  }
}

/**
 * @param {Page} page
 * @param {string} text A note or a question.
 */
async function shareWithText(page, text) {
  await button(page, "Share").click();
  await page.locator("#question").fill(text);
  return { link: await page.locator("#link").inputValue(), moment: await moment(page) };
}

/**
 * Writes on both sides of a partition, heals it, and asks what happens.
 * @param {Page} page
 */
async function askAboutLostWrite(page) {
  await makeMoves(page, ["Force timeout", 1, "Deliver all", "Partition", 1, 2, "Split", "Write", "Deliver all"]);
  await makeMoves(page, ["Force timeout", 4, "Deliver all", "Write", 4, "Deliver all", "Heal"]);
  return shareWithText(page, "Which write survives?");
}

/**
 * Reads at the newer of two leaders, repeats the run with no-op entries, and asks what happens.
 * @param {Page} page
 */
async function askAboutRepeatedRead(page) {
  await makeMoves(page, ["Force timeout", 2, "Deliver all", "Write", "Deliver all", "Partition", 2, "Split", "Write"]);
  await makeMoves(page, ["Force timeout", 3, "Deliver all", "Read", 3, "Set up"]);
  await page.getByRole("menuitemcheckbox", { name: "no-op" }).click();
  await button(page, "Back to the original run").waitFor();
  return shareWithText(page, "Which value does the read return?");
}

/**
 * Crashes a leader that has replicated a write to one follower, asks who can become leader, and then moves on.
 * @param {Page} page
 */
async function askAboutNextLeader(page) {
  await makeMoves(page, ["Force timeout", 1, "Deliver all", "Partition", 1, 2, "Split", "Write", "Deliver all", "Crash", 1, "Heal"]);
  await shareWithText(page, "Which servers can become leader?");
  await page.locator(".ending select").selectOption({ label: "Who can become leader?" });
  const link = await page.locator("#link").inputValue();
  await page.locator(".drawer .close").click();
  await makeMoves(page, ["Force timeout", 3, "Deliver all"]);
  return { link, moment: await moment(page) };
}

/**
 * Asks about an election, writes the answer, and ends that answer at the win.
 * @param {Page} page
 */
async function writeAnswer(page) {
  await makeMoves(page, ["Force timeout", 3]);
  await shareWithText(page, "Who wins?");
  await page.getByLabel("Answer", { exact: true }).fill("Node 3.\n选举");
  await page.locator(".drawer .close").click();
  await makeMoves(page, ["Deliver all", "Share", "End the answer here"]);
  return { link: await page.locator("#link").inputValue(), moment: await moment(page) };
}

/**
 * Replaces a leader that has crashed, compares that with KRaft, and adds a note.
 * @param {Page} page
 */
async function compareFailover(page) {
  await makeMoves(page, ["Force timeout", 1, "Deliver all", "Write", "Deliver all", "Crash", 1, "Force timeout", 2, "Deliver all"]);
  await menu(page, "Compare with KRaft");
  await page.locator(".difference").waitFor();
  return shareWithText(page, "KRaft waits for a timer.");
}

/**
 * Pastes a line in no known format, and writes a pattern that reads it.
 * @param {Page} page
 */
async function writePattern(page) {
  await go(page, "Check logs");
  await page.getByRole("textbox", { name: "Paste log lines" }).fill("S4 votes for S1 at T1");
  await button(page, "Check these lines").click();
  await page.getByRole("textbox", { name: "Patterns" }).fill("S{node} votes for S{to} at T{term} => grants");
  await page.getByRole("heading", { name: "No violations found" }).waitFor();
}

try {
  await visit("?view=simple", shareRun);
  const visits = {
    story: await visit("?lesson=invent-raft&chapter=8", inventRaft),
    node: await visit("?practice=node&seed=1", playNode),
    assignments: [await setHomework(false), await setHomework(true)],
    author: await visit("?view=simple", writeLecture),
    lecture: await visit(files.lecture.link.replace("#", "?step=2#"), beginGoal),
    election: await visit("?election", contestElection),
    answer: await visit("?lesson=joint-consensus&chapter=4", beginAnswer),
    question: await visit("?view=simple", askAboutLostWrite),
    read: await visit("?view=simple", askAboutRepeatedRead),
    nextLeader: await visit("?view=simple", askAboutNextLeader),
    writtenAnswer: await visit("?view=simple", writeAnswer),
    comparison: await visit("?view=simple", compareFailover),
    patterns: await visit("?view=simple", writePattern),
    files,
  };
  record(`visits-${version}`, JSON.parse(JSON.stringify(visits).replaceAll(server.address, SITE)));
} finally {
  await browser.close();
  await server.close();
}
