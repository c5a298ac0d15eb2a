// A click can close a card, replace a toolbar or turn a lesson's page. The second half of a double click therefore counts
// only if it hits the same control as the first.

import { describeControls } from "./lesson-input.js";

/** Not every touch browser counts taps, so two taps this close in time count as a double tap. */
const DOUBLE_TAP_MS = 300;
/** The limit for two taps that the browser has counted. */
const COUNTED_TAP_MS = 500;
/** The two halves of a double click or tap are closer than this. */
const SAME_SPOT_PX = 24;

const CONTROL = "a, button, input, select, textarea, label, summary, [role=button], [role=slider]";
/** These stay the same control when their text changes. */
const RELABELLED = ".undo, .play, .play-pause, [role=slider]";
/** A double click on one of these is a single press. In an election by hand, a second one would start another term. */
const UNREPEATED = ".by-hand .node";

/** @typedef {{ control: Element | null, meaning: string }} Aim */

/**
 * Yew reuses an element for another control. This tells them apart by their label and by what they act on: a lesson's
 * question, or a row.
 * @param {Element | null} control
 * @param {Element} root
 */
function meaningOf(control, root) {
  if (!control || control.matches(RELABELLED)) return "";
  const subject = control.closest(".stage, .choices") ? describeControls(root) : control.closest("tr, li")?.textContent;
  return `${control.getAttribute("aria-label") ?? control.textContent} ${subject}`;
}

/**
 * @param {MouseEvent} event
 * @param {Element} root
 * @returns {Aim}
 */
function aimOf({ target }, root) {
  const element = target instanceof Element ? target.closest(CONTROL) : null;
  // A click on a label is passed on to its field.
  const control = element instanceof HTMLLabelElement ? element.control : element;
  return { control, meaning: meaningOf(control, root) };
}

/** @param {Element} root The element that Yew renders into. */
export function guardDoubleClicks(root) {
  /** @type {Aim & { atMs: number, x: number, y: number, isTap: boolean } | undefined} The last click that was let through. */
  let previous;
  // Safari reports every click as a mouse's, so the kind of pointer is read when it goes down.
  let isTap = false;
  // When the input occurred. Its handler runs later if the page is still answering the previous one.
  let downAtMs = 0;
  addEventListener("pointerdown", ({ pointerType, timeStamp }) => {
    isTap = pointerType === "touch";
    downAtMs = timeStamp;
  }, true);

  /** @param {MouseEvent} event */
  const isStraySecondHalf = (event) => {
    // Android also counts two taps on neighbouring controls as a double tap.
    if (!previous || Math.hypot(event.x - previous.x, event.y - previous.y) >= SAME_SPOT_PX) return false;
    // The system counts a mouse's clicks, by the speed that its user has set.
    const { control, meaning } = aimOf(event, root);
    const isUnrepeated = Boolean(control?.matches(UNREPEATED));
    const isCounted = isUnrepeated ? event.detail >= 2 : event.detail === 2;
    const isSecondHalf = isTap ? previous.isTap && downAtMs - previous.atMs < (isCounted ? COUNTED_TAP_MS : DOUBLE_TAP_MS) : isCounted;
    return isSecondHalf && (control !== previous.control || meaning !== previous.meaning || isUnrepeated);
  };

  /** @param {MouseEvent} event */
  const guard = (event) => {
    // The keyboard and scripts click with a count of 0.
    if (event.detail === 0) return;
    if (isStraySecondHalf(event)) {
      event.preventDefault();
      event.stopImmediatePropagation();
    } else if (event.type === "click") {
      previous = { ...aimOf(event, root), atMs: downAtMs, x: event.x, y: event.y, isTap };
    }
  };
  // A list of options opens, and a field takes the focus, as soon as the button goes down.
  addEventListener("mousedown", guard, true);
  addEventListener("click", guard, true);
}
