// A lesson replaces its controls at every step. This module drops a repeated key that was meant for the previous controls.

import { isFromPointer } from "./pointer.js";

const SETTLE_MS = 300;

/**
 * Identifies the chapter and its current controls; empty outside a lesson.
 * @param {Element} root
 */
export function describeControls(root) {
  const lesson = root.querySelector(".lesson");
  if (!lesson) return "";
  const chapter = lesson.querySelector("progress")?.value;
  return [chapter, ...[...root.querySelectorAll(".lesson .do > :not(.play-pause), .playback > :is(.forward, .skip)")].map(({ className }) => className)].join();
}

/** @param {Event} event */
function drop(event) {
  event.preventDefault();
  event.stopImmediatePropagation();
}

/** @param {Element} root The element that Yew renders into. */
export function guardLessonInput(root) {
  let controls = describeControls(root);
  let changedAt = -Infinity;
  /** @type {EventTarget | null} The target of the last key press, unless a click followed it. */
  let lastKeyTarget = null;

  new MutationObserver(() => {
    const previous = controls;
    controls = describeControls(root);
    if (previous && previous !== controls) changedAt = performance.now();
  }).observe(root, { subtree: true, childList: true, attributeFilter: ["class", "value"] });

  addEventListener("click", (event) => {
    if (isFromPointer(event)) lastKeyTarget = null;
  }, true);

  addEventListener("keydown", (event) => {
    const { key, target } = event;
    // A control that the user has just moved to is pressed on purpose.
    const isAimed = target !== lastKeyTarget && target instanceof Element && target.matches("a, button, input, textarea, [role=button]");
    const isPresenting = document.documentElement.dataset.view === "projector";
    const turnsPage = key === "PageDown" || (isPresenting && !event.shiftKey && (key === "ArrowRight" || key === "ArrowDown"));
    const advances = turnsPage || ((key === "Enter" || key === " ") && !isAimed);
    if (advances && performance.now() - changedAt < SETTLE_MS) drop(event);
    // A held key pages through the sentences, and stops at the question.
    const isAsking = root.querySelector(".lesson .question h1") !== null;
    if (event.repeat && isAsking && (advances || (key === "ArrowRight" && root.querySelector(".with-lesson")))) drop(event);
    lastKeyTarget = target;
  }, true);
}
