// Gives a screen reader each new sentence once, whole and in reading order. Components mark a sentence, a paragraph or a
// heading, or a group of such elements, with `data-announce="true"`. A group with `aria-busy` waits until it is complete.
//
// `aria-live` on those elements would not do: a live region that appears together with its text is silent, Yew changes only
// the words that differ, and a heading that also receives the focus is read twice.

import { isShown } from "./focus.js";

const SENTENCES = `:is(h1, h2, p, span, b, a, output)[data-announce], section[data-announce] > b,
  [data-announce] :is(h1, h2, h3, p, .chain li, tbody tr)`;

/**
 * The text to read. A value is read with its label, and a row's cells are read apart.
 * @param {Element} element
 */
function textOf(element) {
  if (element instanceof HTMLOutputElement) return `${element.getAttribute("aria-label")}: ${element.value}`;
  if (element.matches("li, tr")) return [...element.children].map((child) => child.textContent).join(" ");
  return element.textContent?.trim() ?? "";
}

/**
 * The innermost mark decides, so a group can leave out a line, such as a counter.
 * @param {Element} element
 */
const isAnnounced = (element) => element.closest("[data-announce]")?.getAttribute("data-announce") === "true";

/** Returns the function that announces what is new since its last call. */
export function createAnnouncer() {
  const region = /** @type {Element} */ (document.getElementById("announcer"));
  const sentences = () => [...document.querySelectorAll(SENTENCES)].filter((it) => !it.closest("[aria-busy=true]"));
  // A frame does not interrupt its host when it loads.
  let known = new Set(window === top ? [] : sentences().map(textOf));
  /** @type {Element | null} */
  let previousFocus = null;

  return () => {
    const [current, focused] = [sentences(), document.activeElement];
    const focusLabel = document.getElementById(focused?.getAttribute("aria-labelledby") ?? "") ?? focused;
    if (focusLabel && focused !== previousFocus) known.add(textOf(focusLabel));
    const added = current.filter((it) => !known.has(textOf(it)) && isAnnounced(it) && isShown(it));
    const texts = [...new Set(added.map(textOf))].filter(Boolean);
    if (texts.length > 0) region.replaceChildren(...texts.map((textContent) => Object.assign(document.createElement("p"), { textContent })));
    known = new Set(current.map(textOf));
    previousFocus = focused;
  };
}
