// Passes the focus on when its element is removed, hidden or disabled. Otherwise it would fall to the body, and users of a
// keyboard or a screen reader would lose their place. Deliberate moves are in `src/app/shell/ui/root/focus.rs`.

import { isFromPointer } from "./pointer.js";

const FOCUSABLE = ":is(a[href], button, input, select, textarea, summary, [tabindex]):not(:disabled)";
const CONTROL = "a, button, input, select, summary, [role=button]";
/**
 * Each row is a region that has lost the focus, followed by its successors in order of preference. None of them undoes
 * anything or reveals an answer, because Enter may well be pressed once more.
 */
const SUCCESSORS = [
  [".story", ".story .question h1", ".story .forward.primary"],
  [".lesson", ".forward.primary"],
  [".stage", ".stage .message.answer[tabindex='0']", ".stage .message[tabindex='0']", ".stage .node"],
  [".past-steps", ".past-steps [tabindex='0']"],
  [".toolbar", ".toolbar button"],
  [".playback", ".lesson .question h1", ".forward.primary", ".playback .play", ".playback .forward"],
];

/** @type {Element[]} The focused element and its ancestors, which it no longer knows once it is removed. */
let path = [];
let wasRemoved = false;
let usesKeyboard = false;
let hadFeedback = false;
let wasTurnOfCard = false;

/**
 * The content of a folded `details` can have a box, although it is not drawn.
 * @param {Element} element
 */
export const isShown = (element) => element.getClientRects().length > 0
  && getComputedStyle(element).visibility === "visible"
  && !element.closest("details:not([open]) > :not(summary)");

/**
 * Focuses the first element that can take the focus. After a click, that is never a control, so Space still starts playback.
 * @param {Element[]} candidates
 */
function focusFirst(candidates) {
  for (const candidate of candidates.filter((it) => it.matches(FOCUSABLE) && (usesKeyboard || !it.matches(CONTROL)))) {
    /** @type {HTMLElement} */ (candidate).focus({ preventScroll: true });
    if (document.activeElement === candidate) return;
  }
}

/** @param {Element} root The element that Yew renders into. */
export function recoverFocus(root) {
  const all = (/** @type {string} */ selector) => [...root.querySelectorAll(selector)];
  const [focused, ...ancestors] = path;
  // When an attempt in the story ends, the focus leaves the picture for the way forward.
  const hasFeedback = root.querySelector(".story .feedback") !== null;
  const hasAttemptEnded = usesKeyboard && hasFeedback && !hadFeedback && focused?.closest(".stage");
  hadFeedback = hasFeedback;
  // When the way forward passes from the bottom bar to the chapter's card, the focus goes to the card's heading.
  const isTurnOfCard = !root.querySelector(".forward.primary") && root.querySelector(".lesson :is(.question h1, .do > .primary)") !== null;
  const hasTurnPassed = isTurnOfCard && !wasTurnOfCard;
  wasTurnOfCard = isTurnOfCard;
  // A frame never takes the focus from its host.
  if (!focused || (window !== top && !document.hasFocus())) return;
  if (hasTurnPassed && focused.matches(".forward:focus")) {
    focusFirst([...all(".lesson .question h1"), ...all(".lesson h1"), ...all(".lesson")]);
    return;
  }
  // Browsers also give the focus to a scrolling element that has no `tabindex`.
  const isUsable = focused.matches(`${FOCUSABLE}, :focus:not(:disabled)`) && isShown(focused);
  if (isUsable && !hasAttemptEnded) {
    if (document.activeElement === focused) return;
    // Yew reorders elements by inserting them again, which takes their focus. A click beside them takes it on purpose.
    if (wasRemoved) focusFirst([focused]);
    else path = [];
    return;
  }
  const selectors = SUCCESSORS.flatMap(([region, ...successors]) => ancestors.some((it) => it.matches(region)) ? successors : []);
  // A delivered request passes the focus to its response, which is the newest message in the other direction.
  const returnLink = focused.getAttribute("data-link")?.split("→").reverse().join("→");
  focusFirst([
    ...hasFeedback ? all(".lesson .primary, .forward.primary") : [],
    ...returnLink ? all(`.stage .message.answer[data-link="${returnLink}"][tabindex="0"]`).reverse() : [],
    ...selectors.flatMap(all),
    ...ancestors.flatMap((it) => [it, ...it.querySelectorAll("h1, h2")]),
    ...all(FOCUSABLE),
  ]);
}

/**
 * @param {Element} root
 * @param {() => void} onChange Called when the content, the focus or the window's size has changed.
 */
export function watchPage(root, onChange) {
  new MutationObserver((records) => {
    // The clock changes in every frame, and affects neither the focus nor any announcement.
    if (records.every(({ target }) => target.parentElement?.matches(".clock"))) return;
    wasRemoved ||= document.activeElement !== path[0] && records.some((it) => [...it.removedNodes].some((node) => node.contains(path[0] ?? null)));
    onChange();
  }).observe(root, { subtree: true, childList: true, characterData: true, attributeFilter: ["class", "disabled", "tabindex", "data-focus-pending"] });
  const remember = () => {
    path = [];
    wasRemoved = false;
    for (let it = document.activeElement; it && it !== document.body; it = it.parentElement) path.push(it);
    if (path.length > 0) path.push(root);
    onChange();
  };
  addEventListener("focusin", remember);
  for (const type of ["focusout", "resize"]) addEventListener(type, onChange);
  addEventListener("keydown", () => { usesKeyboard = true; }, true);
  addEventListener("pointerdown", () => { usesKeyboard = false; }, true);
  // Assistive technology presses without a key, but its user follows the focus just the same.
  addEventListener("click", (event) => {
    if (event.target instanceof Element && event.target.closest("button, [role=button]")) usesKeyboard = !isFromPointer(event);
  }, true);
  remember();
}

/**
 * In a presentation, a clicked button gives the focus back to the text. Space and Enter would otherwise press it again,
 * instead of going on with the lecture. A button keeps the focus inside a panel, and while its own menu is open.
 * @param {Element} root
 */
export function leaveKeysToPresentation(root) {
  addEventListener("click", (event) => {
    const button = event.target instanceof Element ? event.target.closest("button") : null;
    if (!isFromPointer(event) || !button || document.documentElement.dataset.view !== "projector") return;
    // The page handles the click first.
    setTimeout(() => {
      if (document.activeElement !== button || button.matches("[aria-expanded=true], :is(dialog, .drawer, .inspector) *")) return;
      button.blur();
      focusFirst([...root.querySelectorAll(".narration h1")]);
    });
  }, true);
}
