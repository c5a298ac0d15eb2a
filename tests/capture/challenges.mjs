// Records how a released page grades challenges, what it stores during attempts, and its links with goals.
// Reads the output of crates/course/examples/solutions.rs. See "Recorded results" in docs/maintaining/stored-data.md.

import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { text } from "node:stream/consumers";
import { act, button, launch, menu, moment, node, open, serve, skipBeats } from "../e2e/browser.mjs";
import { checksum, grade } from "../e2e/grading.mjs";
import { SITE, record, storageOf } from "../e2e/recordings.mjs";

/** @typedef {import("playwright-core").Page} Page */

const CHALLENGES_MAX = 10;
const [directory, version] = process.argv.slice(2);
const runs = (await text(process.stdin)).trim().split("\n").map((line) => {
  const [id, link] = line.split(" ");
  return { id, link, lesson: id.split("/")[0] };
});
const wordsFile = readdirSync(`${directory}/lessons`).find((name) => /^en(-[0-9a-f]{16})?\.json$/.test(name));
const words = JSON.parse(readFileSync(`${directory}/lessons/${wordsFile}`, "utf8"));
const [server, browser] = [await serve(directory), await launch()];

/** @param {string} value */
const hex = (value) => Buffer.from(value).toString("hex").toUpperCase();

/**
 * Does some work in a new browser profile.
 * @template T
 * @param {string} url
 * @param {(page: Page) => Promise<T>} work
 */
async function visit(url, work) {
  const { page, done } = await open(browser, new URL(url, server.address).href, { real: true });
  const result = await work(page);
  await done();
  return result;
}

/**
 * @param {Page} page
 * @param {string} lesson
 */
const checkbox = (page, lesson) => page.getByRole("checkbox", { name: words[lesson].title, includeHidden: true });

/**
 * The lessons whose challenges a new assignment can include.
 * @param {Page} page
 */
async function offeredLessons(page) {
  const all = page.getByRole("checkbox", { includeHidden: true });
  await all.first().waitFor({ state: "attached" });
  const offered = [];
  for (const lesson of new Set(runs.map((run) => run.lesson))) {
    if (await checkbox(page, lesson).count() > 0) offered.push(lesson);
  }
  assert.equal(offered.length, await all.count());
  return offered;
}

/**
 * Returns the link for students.
 * @param {Page} page
 * @param {string[]} names
 */
async function createAssignment(page, names) {
  await page.getByLabel("Title").fill("Challenges 挑战");
  await page.getByText("Challenges (0)").click();
  for (const name of names) await checkbox(page, name).check();
  await button(page, "Create link").click();
  return page.getByRole("textbox", { name: "Link for students" }).inputValue();
}

/**
 * Hands in each run under its own id, with the ten problems unanswered.
 * @param {string[]} names
 */
const gradeRuns = (names) => visit("?assignment", async (page) => {
  const link = await createAssignment(page, names);
  const digits = new URL(link).searchParams.get("assignment").split("-").slice(1, 3).join("");
  const results = runs.filter(({ lesson }) => names.includes(lesson)).map((run) => {
    const body = [hex(run.id), digits, "B".repeat(9), ...names.map((name) => (name === run.lesson ? hex(run.link) : "")), ...names.map(() => "0A0A0")].join("X");
    return `RWRESULT5-${body}-${checksum(`5${body}`)}-RWCLOSE`;
  });
  const grades = await grade(page, results);
  for (const [id, correct] of Object.entries(grades)) assert.equal(correct, id.endsWith("/untouched") ? 0 : 1, id);
  return { link, results, grades };
});

/**
 * Takes two of the three actions that solve the challenge of `who-leads`, and returns what a reload then finds.
 * @param {Page} page
 */
async function beginAttempt(page) {
  const target = Number((await page.locator(".question").textContent()).match(/\d/)[0]);
  const running = Number(await page.locator(".node[aria-label*=follower]").getAttribute("data-node"));
  for (const id of [target, [1, 2, 3].find((other) => other !== target && other !== running)]) await act(page, id, /^Restart/);
  await page.getByText("1 action and").waitFor();
  await button(page, "Play").waitFor({ timeout: 60_000 });
  await page.reload();
  await page.getByText("1 action and").waitFor();
  return { url: page.url(), target, moment: await moment(page), storage: await storageOf(page) };
}

/** @param {Page} page */
async function solveTiming(page) {
  await button(page, "2–4 s").click();
  await page.getByText("You did it.").first().waitFor({ timeout: 60_000 });
}

/** @param {Page} page */
async function studyAlone(page) {
  await skipBeats(page);
  await page.getByText("Select that node.").waitFor();
  await node(page, 2).click();
  await skipBeats(page);
  await page.getByText("You said node 2.").first().waitFor();
  await page.goto(`${server.address}?lesson=timing&chapter=6`);
  await solveTiming(page);
  await page.goto(`${server.address}?lesson=who-leads&chapter=6`);
  return beginAttempt(page);
}

/** @param {Page} page */
async function doHomework(page) {
  const link = page.url();
  await page.locator("main input").fill("Ada 007");
  await page.keyboard.press("Enter");
  await button(page, "Your result").click();
  await page.getByRole("link", { name: words["timing"].challenge.asks }).click();
  await solveTiming(page);
  await page.getByRole("link", { name: "Back to the assignment" }).click();
  await button(page, "Your result").click();
  const result = await page.getByRole("textbox", { name: "Result text" }).inputValue();
  await page.getByRole("link", { name: "Make node N the leader." }).click();
  await page.getByText("3 actions and").waitFor();
  return { link, result, ...await beginAttempt(page) };
}

/** @param {Page} page */
async function shareGoals(page) {
  await menu(page, "Walkthrough");
  await button(page, "Add step").click();
  const links = {};
  const goals = ["commit", "two-leaders", "no-majority", "lost-write", "violation", "elect-1", "elect-2", "elect-3"];
  for (const [index, goal] of goals.entries()) {
    await page.getByRole("combobox", { name: "Goal" }).selectOption({ index: index + 1 });
    await button(page, "Get link").click();
    links[goal] = await page.getByLabel("Link to this walkthrough").inputValue();
    await button(page, /^Edit walkthrough/).click();
  }
  return links;
}

try {
  const goals = await visit("", shareGoals);
  const learner = await visit("?lesson=who-leads", studyAlone);
  const homework = await visit("?assignment", async (page) => {
    const student = await visit(await createAssignment(page, ["who-leads", "timing"]), doHomework);
    await grade(page, [student.result]);
    return { student, lecturer: { url: page.url(), storage: await storageOf(page) } };
  });
  const lessons = await visit("?assignment", offeredLessons);
  const assignments = [];
  for (let first = 0; first < lessons.length; first += CHALLENGES_MAX) assignments.push(await gradeRuns(lessons.slice(first, first + CHALLENGES_MAX)));
  for (const [name, value] of [["challenges", { goals, learner, ...homework }], ["grades", assignments]]) {
    record(`${name}-${version}`, JSON.parse(JSON.stringify(value).replaceAll(server.address, SITE)));
  }
} finally {
  await browser.close();
  await server.close();
}
