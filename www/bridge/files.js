// Opens files and text that are picked, dropped or pasted. The Rust code validates the content.

import { onText, send } from "./events.js";

const MAX_BYTES = 20_000_000;

/**
 * Decodes a file. PowerShell writes UTF-16 with a byte order mark.
 * @param {File} file
 */
async function readText(file) {
  const bytes = new Uint8Array(await file.arrayBuffer());
  return new TextDecoder(bytes[0] === 0xff && bytes[1] === 0xfe ? "utf-16le" : "utf-8").decode(bytes);
}

/**
 * Opens files as one text, because each node of a cluster writes its own log.
 * @param {File[]} files
 */
async function openFiles(files) {
  const detail = files.map((file) => file.name).join(", ");
  if (files.reduce((sum, file) => sum + file.size, 0) > MAX_BYTES) {
    send("failed", { reason: "file-too-large", detail });
    return;
  }
  try {
    send("open", (await Promise.all(files.map(readText))).join("\n"));
  } catch {
    send("failed", { reason: "file-unreadable", detail });
  }
}

function pickFiles() {
  const accept = ".json,.jsonl,.ndjson,.log,.txt,application/json,text/plain";
  const input = Object.assign(document.createElement("input"), { type: "file", multiple: true, accept });
  input.addEventListener("change", () => {
    if (input.files?.length) openFiles([...input.files]);
  });
  input.click();
}

/** @param {DataTransfer | null} transfer */
function openTransfer(transfer) {
  if (!transfer) return;
  const text = transfer.getData("text/plain");
  if (transfer.files.length > 0) openFiles([...transfer.files]);
  else if (text.trim()) send("open", text);
}

/** @param {Event} event */
const isInField = ({ target }) => target instanceof Element && target.closest("input, textarea, select") !== null;

/**
 * A field keeps dropped text, but has no use for a file.
 * @param {DragEvent} event
 */
const acceptsDrop = (event) => !isInField(event) || event.dataTransfer?.types.includes("Files");

export function connectFiles() {
  onText("choose", pickFiles);
  document.addEventListener("dragover", (event) => {
    if (acceptsDrop(event)) event.preventDefault();
  });
  document.addEventListener("drop", (event) => {
    if (!acceptsDrop(event)) return;
    event.preventDefault();
    openTransfer(event.dataTransfer);
  });
  document.addEventListener("paste", (event) => {
    if (!isInField(event)) openTransfer(event.clipboardData);
  });
}
