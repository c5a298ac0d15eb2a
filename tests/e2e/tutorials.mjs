// The manual's Markdown and the tutorials' steps, for their test and their pictures.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { submit } from "./answer.mjs";
import { act, button, forceTimeout, onArrow, pass } from "./browser.mjs";

/** @typedef {import("playwright-core").Page} Page */

const docs = new URL("../../docs/", import.meta.url);

/** @param {string} name A path in docs/. */
export function manualPage(name) {
  const text = readFileSync(new URL(name, docs), "utf8");
  const prose = text.replace(/\s+/g, " ");
  return {
    text,
    /** The contents of the code blocks in this language. @param {string} language */
    blocks: (language) => text.split(`\`\`\`${language}\n`).slice(1).map((rest) => rest.split("```")[0]),
    /** The target of a link to the application, relative to the site. @param {string} label */
    link: (label) => prose.split(`[${label}](`)[1].split(")")[0].replace(/^(\.\.\/)+/, ""),
    /**
     * Waits until the page shows the whole quotation that starts with these words.
     * @param {Page | import("playwright-core").FrameLocator} page
     * @param {string} start
     */
    async shows(page, start) {
      const quotation = prose.match(/(?<=“)[^”]+/g).find((it) => it.startsWith(start));
      assert.ok(quotation, `${name} does not quote "${start}"`);
      // A headline and its reason are two elements.
      for (const sentence of quotation.split(/(?<=\.) /)) await page.getByText(sentence).locator("visible=true").first().waitFor();
    },
  };
}

/** @param {Page} page @param {number} from @param {number} to */
export async function selectArrow(page, from, to) {
  await pass(page, 600);
  await page.mouse.click(...await onArrow(page, from, to));
}

/** @param {Page} page @param {string} label The button. @param {string} name A file beside the tutorials. */
export async function chooseLog(page, label, name) {
  const chooser = page.waitForEvent("filechooser");
  // Playwright starts to intercept the dialog asynchronously, and a click could overtake that.
  await button(page, label).hover();
  await button(page, label).click();
  await (await chooser).setFiles(fileURLToPath(new URL(`tutorials/${name}`, docs)));
}

/** The answers for the id `demo`. The second is wrong on purpose: it grants a vote that must be rejected. */
const ANSWERS = [
  ["vote", [[1], [4]]],
  ["vote", [[1], [4]]],
  ["append", [[1], [8], [2, 2, 5, 5], [4]]],
  ["append", [[0], [7]]],
  ["election", [[2, 3]]],
  ["election", [[2]]],
  ["commit", [[0]]],
  ["commit", [[5]]],
];

/** Twice isolates the newest leader and elects another node. @param {Page} page */
async function electThreeLeaders(page) {
  const ids = (role) => page.locator(`.node[aria-label*=", ${role}"]`).evaluateAll((all) => all.map((it) => Number(it.dataset.node)));
  await page.locator('.node[aria-label*=", leader"]').waitFor();
  let [leader] = await ids("leader");
  for (const next of (await ids("follower")).slice(0, 2)) {
    await act(page, leader, /^Isolate/);
    await forceTimeout(page, next);
    await page.locator(`.node[data-node="${next}"][aria-label*=", leader"]`).waitFor();
    leader = next;
  }
}

/** Returns the result text. @param {Page} page The homework's first screen, with a real clock. */
export async function answerHomework(page) {
  await page.getByLabel("Student id").fill("demo");
  await button(page, "Start").click();
  await manualPage("guides/homework.md").shows(page, "Problem 1");
  for (const [kind, answer] of ANSWERS) {
    await submit(page, kind, answer);
    await button(page, "Next problem").click();
  }
  await page.getByRole("link", { name: "Start the challenge" }).click();
  await electThreeLeaders(page);
  await page.locator("a.primary", { hasText: "Back to the assignment" }).click();
  await button(page, "Your result").click();
  return page.getByRole("textbox", { name: "Result text" }).inputValue();
}
