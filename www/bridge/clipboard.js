// Copies text, also where the Clipboard API is unavailable: over plain HTTP, and in most frames of other sites.

/**
 * Copies through the browser's *Copy* command, which needs a selection. Returns whether that worked.
 * @param {string} text
 */
function copySelection(text) {
  const focused = document.activeElement;
  const field = Object.assign(document.createElement("textarea"), { value: text, readOnly: true, className: "copy-source" });
  document.body.append(field);
  field.focus({ preventScroll: true });
  field.setSelectionRange(0, text.length);
  const isCopied = document.activeElement === field && document.execCommand("copy");
  if (focused instanceof HTMLElement) focused.focus({ preventScroll: true });
  field.remove();
  return isCopied;
}

/**
 * Fails if the browser allows neither way of copying. The Rust code calls this as a global function.
 * @param {string} text
 */
async function copyText(text) {
  try {
    await navigator.clipboard.writeText(text);
  } catch (error) {
    if (!copySelection(text)) throw error;
  }
}

export function connectClipboard() {
  Object.assign(globalThis, { copyText });
}
