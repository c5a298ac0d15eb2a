// Makes forms work in a frame whose sandbox lacks allow-forms, where the browser sends no submit event.

/**
 * Replaces the browser's submission. Enter in a field also clicks the form's submit button.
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

export function connectForms() {
  addEventListener("click", submitOnClick);
}
