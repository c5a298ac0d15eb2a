// The attempts and goal links that tests/capture/challenges.mjs recorded. A test of the model compares its grades.

import assert from "node:assert/strict";
import { test } from "node:test";
import { act, button, moment } from "./browser.mjs";
import { grades } from "./grading.mjs";
import { recorded, relative, restoring } from "./recordings.mjs";
import { setUp } from "./visitor.mjs";

/** @typedef {import("playwright-core").Page} Page */

const open = setUp({ isCold: true });
const { goals, learner, student, lecturer } = recorded("challenges-1.3");

/**
 * @param {import("node:test").TestContext} t
 * @param {string} link
 * @param {Record<string, Record<string, string>>} storage
 */
const visit = (t, link, storage = {}) => open(t, relative(link), { real: true, reducedMotion: "reduce", lessons: true, script: restoring(storage) });

/**
 * @param {Page} page
 * @param {string} text
 */
const sees = (page, text) => page.getByText(text).first().waitFor();

/**
 * Checks that the recorded attempt is open, and takes its last action.
 * @param {Page} page
 * @param {{ moment: string }} attempt
 */
async function finish(page, attempt) {
  await sees(page, "1 action and");
  assert.equal(await moment(page), attempt.moment);
  await act(page, 4, /^Force timeout/);
  await sees(page, "You did it.");
}

/** @param {Page} page */
async function assertBothChallengesCount(page) {
  await page.locator("a.primary", { hasText: "Back to the assignment" }).click();
  await button(page, "Your result").click();
  await sees(page, "Answered: 2 of 12. Correct: 2.");
}

test("the results with challenges that 1.3 collected are graded again", async (t) => {
  assert.deepEqual(await grades(await visit(t, lecturer.url, lecturer.storage), 1), { "Ada 007": 1 });
});

test("the lesson record of 1.3 keeps its solved challenge and its missed question", async (t) => {
  const page = await visit(t, "?screen=lessons", { localStorage: learner.storage.localStorage });
  await page.locator(".elective summary").getByText("Handling faults").click();
  await page.getByRole("link", { name: /How random must election timeouts be\?.* solved/ }).waitFor();
  await page.getByRole("region", { name: "Questions to review" }).getByRole("link", { name: /time out first/ }).waitFor();
});

test("an attempt of 1.3 continues after a reload", async (t) => {
  await finish(await visit(t, learner.url, learner.storage), learner);
});

test("an attempt of 1.3 continues when its lesson opens in a new tab", async (t) => {
  await finish(await visit(t, "?lesson=who-leads", { localStorage: learner.storage.localStorage }), learner);
});

test("an assigned attempt of 1.3 continues after a reload, and counts for its student", async (t) => {
  const page = await visit(t, student.url, student.storage);
  await finish(page, student);
  await assertBothChallengesCount(page);
});

test("a student of 1.3 finds their result and their attempt from the assignment's link", async (t) => {
  const page = await visit(t, student.link, { localStorage: student.storage.localStorage });
  await page.locator("main input").fill("Ada 007");
  await page.keyboard.press("Enter");
  await button(page, "Your result").click();
  assert.equal(await page.getByRole("textbox", { name: "Result text" }).inputValue(), student.result);
  await page.getByRole("link", { name: "Make node 4 the leader." }).click();
  await finish(page, student);
  await assertBothChallengesCount(page);
});

test("the goal links of 1.3 open their run with their task", async (t) => {
  const tasks = { commit: /commit/i, "two-leaders": /two .*leader/i, "no-majority": /majority/, "lost-write": /write/, violation: /safety/, "elect-3": /node 3/ };
  for (const [goal, task] of Object.entries(tasks)) {
    const page = await visit(t, goals[goal]);
    assert.match(await page.locator(".question").textContent(), task);
    assert.equal(await moment(page), new URL(goals[goal]).hash.slice(1));
  }
});
