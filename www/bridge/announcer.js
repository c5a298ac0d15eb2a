// Gives a screen reader each new sentence once, whole and in reading order. Components mark a sentence, a paragraph or a
// heading, or a group of paragraphs and headings, with `data-announce="true"`.
//
// `aria-live` on those elements would not do: a live region that appears together with its text is silent, Yew changes only
// the words that differ, and a heading that also receives the focus is read twice.

import { isShown } from "./focus.js";

const SENTENCES = ":is(h1, h2, p, span, b, a)[data-announce], [data-announce] :is(h1, p)";

/**
 * Returns the function that announces what is new since its last call.
 * @param {Element} root The element that Yew renders into.
 */
export function createAnnouncer(root) {
  const region = document.createElement("div");
  region.setAttribute("aria-live", "polite");
  // Scripts that search the page for a sentence should not find its copy.
  document.getElementById("announcer")?.attachShadow({ mode: "closed" }).append(region);
  const textOf = (/** @type {Element} */ element) => element.textContent?.trim() ?? "";
  const sentences = () => [...root.querySelectorAll(SENTENCES)];
  // A frame does not interrupt its host when it loads.
  let known = new Set(window === top ? [] : sentences().map(textOf));
  /** @type {Element | null} */
  let previousFocus = null;

  return () => {
    const [current, focused] = [sentences(), document.activeElement];
    const focusLabel = document.getElementById(focused?.getAttribute("aria-labelledby") ?? "") ?? focused;
    if (focusLabel && focused !== previousFocus) known.add(textOf(focusLabel));
    const added = current.filter((it) => !known.has(textOf(it)) && it.closest("[data-announce=true]") && isShown(it));
    const texts = [...new Set(added.map(textOf))].filter(Boolean);
    if (texts.length > 0) region.replaceChildren(...texts.map((textContent) => Object.assign(document.createElement("p"), { textContent })));
    known = new Set(current.map(textOf));
    previousFocus = focused;
  };
}
