// The still figures of the reading pages: which ones exist, and how the page is brought to each.

import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { pass } from "./browser.mjs";

/**
 * @typedef {object} Figure
 * @property {string} name
 * @property {string} lesson
 * @property {number} chapter From 1.
 * @property {string} source A digest of the runs, the beats and the panels that it shows. No sentence is part of it.
 * @property {string} [result] The text that the page shows with it, unless it is the question of the chapter.
 * @property {string} [play] The value of the URL parameter that plays its run.
 * @property {boolean} [isWide] Whether it compares the executor modes, whose three lists need a wide screen.
 */

export const FOLDER = new URL("../../www/figures/", import.meta.url);
export const LANGUAGES = ["en", "zh"];
/** Narrow enough for the text of a figure to be legible on a phone. */
const NARROW = { width: 460, height: 1000 };
const WIDE = { width: 940, height: 950 };

/** @param {string} name */
const read = (name) => JSON.parse(readFileSync(new URL(`../../lessons/${name}.json`, import.meta.url), "utf8"));

const REFERENCES = read("../src/app/stage/run/model/references");

/** @type {(lesson: string, index: number, suffix: string, runs: unknown, result?: string) => Figure} */
const figure = (lesson, index, suffix, runs, result) => ({
  name: `${lesson}-${index + 1}${suffix}`, lesson, chapter: index + 1, result,
  source: createHash("sha256").update(JSON.stringify(runs)).digest("hex").slice(0, 12),
});

/**
 * Each figure of the story shows the deciding beat of a clip.
 * @param {string} lesson
 * @param {{ id: string, clip: any, activity: any }} chapter
 * @param {number} index
 * @param {{ says: string[], shows: string[], trials: { shows: string[] }[] }} text
 * @returns {Figure[]}
 */
function storyFigures(lesson, { clip, activity }, index, text) {
  /** @type {(suffix: string, shown: any, sentences: string[], play: string) => Figure} */
  const deciding = (suffix, shown, sentences, play) => ({ ...figure(lesson, index, suffix, shown, sentences[shown.deciding].replaceAll("*", "")), play });
  if (activity === "watch") return [deciding("-result", clip, text.says, "opening")];
  if (activity.attack) return [deciding("-result", activity.attack.solution, text.shows, "answer")];
  if (activity.compare) return [deciding("", clip, text.says, "opening")];
  return activity.repair?.trials.map((trial, choice) => deciding(`-${choice + 1}`, trial, text.trials[choice].shows, String(choice + 1))) ?? [];
}

/**
 * The sentence of the first decision at which the run waits, or else of the last beat.
 * @param {string} text
 * @param {{ stops?: boolean, is_decision?: boolean }[]} beats
 */
const decidingSentence = (text, beats) => text.split(/Rule:|规则：/)[0].trim().split("\n").at(beats.findIndex((beat) => beat.stops && beat.is_decision))?.trim();

/**
 * A chapter has a figure of its question and one of its answer, or one of its deciding beat. A note has none.
 * @param {{ name: string, variants: any[], beats?: any[][] }} lesson
 * @param {{ chapters: { says: string, shows?: string, then?: string }[], note_chapter?: number }} text
 * @returns {Figure[]}
 */
function lessonFigures({ name, variants: [runs], beats: [allBeats] = [[]] }, { chapters, note_chapter }) {
  return chapters.flatMap(({ says, shows, then }, index) => {
    if (index + 1 === note_chapter) return [];
    const { opening = [], answer = [] } = allBeats[index] ?? {};
    const [asked, answered] = runs.places[index];
    const isWide = REFERENCES[name][index].includes("modes");
    // The beat on display depends on which passages the chapter has, but not on their words.
    const source = [runs, opening, answer, REFERENCES[name][index], Boolean(shows), Boolean(then)];
    /** @type {(suffix: string, play: string, result?: string) => Figure} */
    const at = (suffix, play, result) => ({ ...figure(name, index, suffix, source, result), play, isWide });
    const first = at("", "opening", then || opening.length === 0 ? undefined : decidingSentence(says, opening));
    const hasResult = answered > asked || answer.length > 0;
    return hasResult ? [first, at("-result", "answer", shows ? decidingSentence(shows, answer) : then)] : [first];
  });
}

/**
 * @param {string} language
 * @returns {Figure[]}
 */
export function figures(language) {
  const [story, tour, lessons] = [read(`${language}-story`).chapters, read(`${language}-tour`).chapters, read(language)];
  return [
    ...read("story").flatMap((chapter, index) => storyFigures("invent-raft", chapter, index, story[chapter.id])),
    ...read("tour").flatMap((chapter, index) => storyFigures("tour", chapter, index, tour[chapter.id])),
    ...read("all").filter(({ chapters }) => chapters).flatMap((lesson) => lessonFigures(lesson, lessons[lesson.name])),
  ];
}

/**
 * @param {string} language
 * @param {Figure} target
 */
export const figureUrl = (language, { lesson, chapter, play }) => `?lesson=${lesson}&chapter=${chapter}&lang=${language}${play ? `&play=${play}` : ""}`;

/** @param {Figure} target */
export const screenOf = ({ isWide }) => ({ viewport: isWide ? WIDE : NARROW, reducedMotion: "reduce" });

/**
 * Brings a page that has opened the figure's URL to the figure's beat.
 * @param {import("playwright-core").Page} page
 * @param {Figure} target
 */
export async function showFigure(page, { name, result = "" }) {
  await page.locator(".lesson").waitFor();
  // A lesson ignores keys just after a change.
  await pass(page, 400);
  const skip = page.getByRole("button", { name: /^(Skip to the (question|result)|跳过，直接看(问题|结果))$/ });
  if (!result && await skip.isVisible()) {
    await skip.click();
    await pass(page, 400);
  }
  for (let presses = 0; !(await page.locator(".lesson").textContent()).includes(result.slice(-25)); presses += 1) {
    if (presses === 10) throw new Error(`${name} never shows: ${result}`);
    await page.keyboard.press("PageDown");
    await pass(page, 400);
  }
}

/** The nodes, the rows of the table, the states, the listed tasks and the answers to the clients, in words. */
export const describe = (page) => page.evaluate(() => {
  const all = (selector) => [...document.querySelectorAll(selector)].filter((it) => it.checkVisibility({ visibilityProperty: true }));
  const words = (node) => (node.children ? [...node.childNodes].map(words).join(" ") : node.textContent).replace(/\s+/g, " ").trim();
  const node = (it) => [it.ariaLabel, it.querySelector(".stored-value")?.textContent, it.querySelector(".fuse[d]") && it.ariaDescription].filter(Boolean).join(", ");
  const cell = (it) => it.matches(".value") ? `${it.closest("table").rows[0].cells[it.cellIndex].textContent} ${words(it)}` : words(it);
  const row = (it) => [...it.cells].map(cell).filter(Boolean).join(", ");
  const panels = [...all(".state-diagram .occupied").map((it) => it.ariaLabel), ...all(".executor :is(h2, .design-name, .past-tasks li:nth-last-child(-n + 3), .mock-clock, .queue-note, .waiting-tasks .task)").map(words)];
  return [...all(".stage .node").map(node), ...all(".node-table tbody tr").map(row), ...panels, ...all(".named-client").map((it) => it.ariaLabel), ...all(".quotation:not(:empty)").map(words)].join("; ");
});
