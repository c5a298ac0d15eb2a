// Adjusts the events of forms and fields before the page handles them.

/**
 * Replaces the browser's submission, which sends no event in a frame whose sandbox lacks allow-forms.
 * Enter in a field also clicks the form's submit button.
 * @param {MouseEvent} event
 */
function submitOnClick(event) {
  const submitter = event.target instanceof Element ? event.target.closest("button") : null;
  if (event.defaultPrevented || submitter?.type !== "submit" || !submitter.form) return;
  event.preventDefault();
  const { form } = submitter;
  if (!form.reportValidity()) return;
  const isUnhandled = form.dispatchEvent(new SubmitEvent("submit", { bubbles: true, cancelable: true, submitter }));
  if (isUnhandled && form.method === "dialog") form.closest("dialog")?.close();
}

/**
 * Converts a field to NFC. Text from a PDF or a macOS file name may have its accents as separate characters, and would
 * not equal the same name when typed. Logs are not converted, so neither are the fields that match their lines.
 * @param {Event} event
 */
function composeAccents(event) {
  const field = event.target;
  if (!(field instanceof HTMLInputElement || field instanceof HTMLTextAreaElement)) return;
  if (event instanceof InputEvent && event.isComposing || field.closest(".log-heading ~ *")) return;
  const { value, selectionEnd } = field;
  if (selectionEnd === null || value === value.normalize()) return;
  const caret = value.slice(0, selectionEnd).normalize().length;
  field.value = value.normalize();
  field.setSelectionRange(caret, caret);
}

export function connectForms() {
  addEventListener("input", composeAccents, { capture: true });
  addEventListener("click", submitOnClick);
}
