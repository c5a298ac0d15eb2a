// In an embed, a finger scrolls the host page, unless it starts where `drag.rs` lets it drag a message.
// Chromium ignores `touch-action` on the elements inside an SVG image, so a style cannot make this exception.

const HANDLES = ".stage :is(.message, .message-mark, .message-label, .client)";

export function allowTouchDrags() {
  document.addEventListener("touchmove", (event) => {
    const { target, touches, cancelable } = event;
    if (cancelable && touches.length === 1 && target instanceof Element && target.closest(HANDLES)) event.preventDefault();
  }, { passive: false });
}
