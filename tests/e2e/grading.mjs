// Grades results on the lecturer's page.

import { button, open, seal } from "./browser.mjs";

const DIGITS = "0202020202482913";
/** Grading generates every answered problem, whether the answer is correct or not. */
const ANSWERS = "1A3B0A4B1A3A1123A2B0A4A112A1B135B24B3B2B1A2B3A4";

/** @param {string} text */
export const checksum = (text) => Buffer.from(seal(text).slice(text.length), "base64url").toString("hex").toUpperCase();

/** @param {number} students */
const results = (students) => Array.from({ length: students }, (_, number) => {
  const body = `1${Buffer.from(String(20_260_000 + number)).toString("hex")}X${DIGITS}X${ANSWERS}`;
  return `RWRESULT${body}${checksum(body)}RWCLOSE`;
});

/** Runs in the page. Resolves when the tables have been drawn. */
async function measure() {
  const start = performance.now();
  const pauses = [];
  const shown = new Set();
  for (let last = start, frames = 2; frames > 0; frames -= document.querySelector("table") ? 1 : 0) {
    await new Promise(requestAnimationFrame);
    pauses.push(performance.now() - last);
    last = performance.now();
    shown.add(document.querySelector("progress")?.value);
  }
  pauses.sort((a, b) => a - b);
  return { seconds: (performance.now() - start) / 1_000, median: pauses[pauses.length >> 1], longest: pauses.at(-1), updates: shown.size };
}

/**
 * Each student answers ten problems. Pauses are the milliseconds between frames.
 * @param {import("playwright-core").Browser} browser
 * @param {string} address
 * @param {number} students
 */
export async function gradeClass(browser, address, students) {
  const { page, done } = await open(browser, `${address}?assignment=1${DIGITS}${checksum(`1${DIGITS}`)}&collect`, { real: true });
  await page.getByLabel("Paste results").fill(results(students).join("\n"));
  const [figures] = await Promise.all([page.evaluate(measure), button(page, "Add results").click()]);
  await page.getByText(`By student (${students})`).waitFor();
  await done();
  return figures;
}

/**
 * The number of correct answers by student id, once the lecturer's table is complete.
 * @param {import("playwright-core").Page} page
 * @param {number} students
 * @returns {Promise<Record<string, number>>}
 */
export async function grades(page, students) {
  await page.getByText(`By student (${students})`).waitFor();
  const rows = page.getByRole("region", { name: "By student" }).locator("tbody tr");
  return Object.fromEntries(await rows.evaluateAll((all) => all.map(({ cells }) => [cells[0].textContent, Number(cells[1].textContent)])));
}

/**
 * Adds one result per student on the lecturer's page, and returns the grades.
 * @param {import("playwright-core").Page} page
 * @param {string[]} texts
 */
export async function grade(page, texts) {
  await page.getByLabel("Paste results").fill(texts.join("\n"));
  await button(page, "Add results").click();
  return grades(page, texts.length);
}
