// Imports logs in a worker. Cancelling terminates the worker.

import { onData, send } from "./events.js";
import { askReader, startReader } from "./reader.js";
import { offerRetry, withdrawRetry } from "./retry.js";

/** Patterns are applied once typing has paused for this long. */
const TYPING_MS = 250;

/** @type {Worker | undefined} */
let worker;
let typing = 0;
/** @type {File[]} The files of the last import. */
let latest = [];
/** @type {File[]} The files that the page is showing. */
let retained = [];
/** @type {{ file: File, text: string } | undefined} */
let offered;

function cancel() {
  clearTimeout(typing);
  worker?.terminate();
  worker = undefined;
}

/**
 * @param {File[]} files
 * @param {string} patterns
 * @param {"logs-imported" | "logs-reread"} event
 */
function start(files, patterns, event) {
  cancel();
  withdrawRetry("log-reader");
  /** @param {Uint8Array | null} result */
  const finish = (result) => {
    cancel();
    send(event, result ?? new Uint8Array());
  };
  const reportUnavailable = async () => {
    cancel();
    send("logs-progress", "");
    if (await offerRetry("log-reader")) start(files, patterns, event);
  };
  try {
    worker = startReader();
  } catch {
    finish(null);
    return;
  }
  worker.addEventListener("message", ({ data, target }) => {
    if (target !== worker) return;
    if (typeof data === "number") send("logs-progress", data);
    else if (data === "unavailable") void reportUnavailable();
    else finish(data);
  });
  worker.addEventListener("error", reportUnavailable);
  void askReader(worker, { files, patterns });
  send("logs-progress", 0);
}

/** @param {File[]} files */
export function importLogs(files) {
  latest = files;
  start(files, "", "logs-imported");
}

/**
 * Lets the page decide what a file is. If the page asks to import its text, the file is imported under its name.
 * @param {File} file
 * @param {string} text
 * @param {"open" | "open-undecodable"} event
 */
export function offer(file, text, event = "open") {
  // Names are compared in NFC; see forms.js.
  offered = { file, text: text.normalize() };
  send(event, offered.text);
}

export function connectLogs() {
  onData("logs", (request) => {
    if (request.action === "read") {
      importLogs([offered?.text === request.text ? offered.file : new File([request.text], "")]);
      offered = undefined;
    } else if (request.action === "retain") {
      retained = latest;
    } else {
      cancel();
      if (request.action === "reread") {
        typing = setTimeout(() => start(retained, request.patterns, "logs-reread"), TYPING_MS);
      }
    }
  });
}
