// A click can close a card, replace a toolbar or turn a lesson's page. This module drops the second half of a double click
// if another control has meanwhile appeared beneath the pointer. Repeated clicks on an unchanged control all count.

import { describeControls } from "./lesson-input.js";

/** The usual limit of operating systems for a double click. */
const DOUBLE_CLICK_MS = 500;
/** Not every touch browser counts taps, so two taps this close in time count as a double tap. */
const DOUBLE_TAP_MS = 300;
/** The two halves of a double click or tap are closer than this. */
const SAME_SPOT_PX = 24;

const CONTROL = "a, button, input, select, textarea, label, summary, [role=button], [role=slider]";
/** These stay the same control when their text changes. */
const RELABELLED = ".undo, [role=slider]";

/** @typedef {{ control: Element | null, label: string }} Aim */

/**
 * What a click would act on. Yew reuses an element for another control, so its label counts too.
 * @param {MouseEvent} event
 * @param {Element} root
 * @returns {Aim}
 */
function aimOf({ target }, root) {
  const element = target instanceof Element ? target.closest(CONTROL) : null;
  // A click on a label is passed on to its field.
  const control = element instanceof HTMLLabelElement ? element.control : element;
  const text = control?.matches(RELABELLED) ? "" : control?.getAttribute("aria-label") ?? control?.textContent;
  return { control, label: `${text} ${describeControls(root)}` };
}

/** @param {Element} root The element that Yew renders into. */
export function guardDoubleClicks(root) {
  /** @type {Aim & { atMs: number, x: number, y: number, isTap: boolean } | undefined} The last click that was let through. */
  let previous;
  // Safari reports every click as a mouse's, so the kind of pointer is read when it goes down.
  let isTap = false;
  addEventListener("pointerdown", ({ pointerType }) => {
    isTap = pointerType === "touch";
  }, true);

  /** @param {MouseEvent} event */
  const hitsNewControl = (event) => {
    // Keyboards and assistive technology click with a count of 0.
    if (!previous || event.detail === 0) return false;
    // Android also counts two taps on neighbouring controls as a double tap.
    if (Math.hypot(event.x - previous.x, event.y - previous.y) >= SAME_SPOT_PX) return false;
    const elapsedMs = performance.now() - previous.atMs;
    const isDoubleTap = isTap && previous.isTap && elapsedMs < DOUBLE_TAP_MS;
    if (!isDoubleTap && !(event.detail > 1 && elapsedMs < DOUBLE_CLICK_MS)) return false;
    const { control, label } = aimOf(event, root);
    return control !== previous.control || label !== previous.label;
  };

  /** @param {MouseEvent} event */
  const guard = (event) => {
    if (hitsNewControl(event)) {
      event.preventDefault();
      event.stopImmediatePropagation();
    } else if (event.type === "click" && event.detail > 0) {
      previous = { ...aimOf(event, root), atMs: performance.now(), x: event.x, y: event.y, isTap };
    }
  };
  // A list of options opens, and a field takes the focus, as soon as the button goes down.
  addEventListener("mousedown", guard, true);
  addEventListener("click", guard, true);
}
