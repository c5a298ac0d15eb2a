// After each render, recovers a lost focus, and then announces the text that a screen reader has not read with the focus.

import { createAnnouncer } from "./announcer.js";
import { recoverFocus, watchPage } from "./focus.js";

/** @param {Element} root The element that Yew renders into. */
export function connectAccessibility(root) {
  const announce = createAnnouncer();
  const update = () => {
    if (root.hasAttribute("data-focus-pending")) return;
    recoverFocus(root);
    announce();
  };
  // Yew may render in several microtasks, and moves the focus in the last. A message arrives after all of them.
  const { port1, port2 } = new MessageChannel();
  let isRequested = false;
  port1.onmessage = () => {
    isRequested = false;
    update();
  };
  // A quick key press can overtake that message.
  addEventListener("keydown", update, true);
  new MutationObserver(update).observe(/** @type {Element} */ (document.getElementById("update")), { subtree: true, childList: true });
  watchPage(root, () => {
    if (!isRequested) port2.postMessage("");
    isRequested = true;
  });
}
