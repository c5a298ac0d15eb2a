// Connects the running page to the browser features that are driven from JavaScript.

import { connectAccessibility } from "./accessibility.js";
import { singleFile } from "./assets.js";
import { connectClipboard } from "./clipboard.js";
import { connectDownloads } from "./download.js";
import { guardDoubleClicks } from "./double-click.js";
import { connectHost } from "./embed.js";
import { connectFiles } from "./files.js";
import { leaveKeysToPresentation } from "./focus.js";
import { connectForms } from "./forms.js";
import { guardLessonInput } from "./lesson-input.js";
import { connectLogs } from "./logs.js";
import { connectPictures } from "./pictures.js";
import { connectResults } from "./results.js";
import { allowTouchDrags } from "./touch.js";
import { tolerateTranslation } from "./translation.js";
import { connectUpdates } from "./updates.js";
import { connectWorker } from "./worker.js";

export { fetchAsset, prefetchLanguage } from "./assets.js";

/**
 * @param {import("./worker.js").Program} program
 * @param {string} language
 */
export function connect(program, language) {
  const root = /** @type {Element} */ (document.getElementById("page"));
  tolerateTranslation(root);
  guardDoubleClicks(root);
  guardLessonInput(root);
  leaveKeysToPresentation(root);
  connectAccessibility(root);
  connectClipboard();
  connectDownloads();
  connectForms();
  connectLogs();
  connectPictures();
  connectResults();
  connectWorker(program);
  if (new URLSearchParams(singleFile?.search ?? location.search).has("embed")) {
    connectHost();
    allowTouchDrags();
  } else {
    connectFiles();
    if (!singleFile) connectUpdates(language);
  }
}
