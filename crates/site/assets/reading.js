// Runs a figure of a reading page in place, and unfolds the answers. Without this script, a figure links to its chapter.

const closeButton = /** @type {HTMLTemplateElement} */ (document.getElementById("close-figure"));
const allAnswers = /** @type {HTMLInputElement} */ (document.getElementById("all-answers"));
const answers = [...document.querySelectorAll("details")];

function closeFigure() {
  for (const element of document.querySelectorAll("figure :is(iframe, button)")) element.remove();
  for (const element of document.querySelectorAll(".running")) element.classList.remove("running");
}

/**
 * Only one figure runs at a time, because each holds a copy of the simulator.
 * @param {HTMLElement} figure
 * @param {HTMLAnchorElement} link
 */
function runFigure(figure, link) {
  closeFigure();
  const frame = Object.assign(document.createElement("iframe"), { src: `${link.href}&embed`, title: document.title });
  figure.prepend(frame);
  for (const element of [figure, figure.closest(".scene")]) element?.classList.add("running");
  link.after(closeButton.content.cloneNode(true));
  figure.querySelector("button")?.addEventListener("click", () => {
    closeFigure();
    link.focus();
  });
  figure.scrollIntoView({ block: "nearest" });
  frame.focus({ preventScroll: true });
}

for (const figure of document.querySelectorAll("figure")) {
  const link = figure.querySelector("a");
  link?.addEventListener("click", (event) => {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    runFigure(figure, link);
  });
}

allAnswers.closest("label")?.removeAttribute("hidden");
allAnswers.addEventListener("change", () => {
  for (const answer of answers) answer.open = allAnswers.checked;
});
