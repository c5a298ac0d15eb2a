// Opens files and text that are picked, dropped or pasted. The Rust code validates the content.

import { onText, send } from "./events.js";
import { importLogs, offer } from "./logs.js";

/** A larger file cannot be a scenario or a link. */
const MAX_BYTES = 20_000_000;

/**
 * Decodes a file. PowerShell writes UTF-16 with a byte order mark.
 * @param {File} file
 */
async function readText(file) {
  const bytes = new Uint8Array(await file.arrayBuffer());
  const encoding = { "255,254": "utf-16le", "254,255": "utf-16be" }[bytes.subarray(0, 2).join()];
  return new TextDecoder(encoding).decode(bytes);
}

/**
 * A single text file may be a scenario, a link or a log. Everything else goes to the log importer.
 * @param {File[]} files
 */
async function openFiles(files) {
  const [file] = files;
  try {
    const text = files.length === 1 && file.size <= MAX_BYTES ? await readText(file) : "";
    if (text.trim() && !text.includes("\0")) offer(file, text);
    else importLogs(files);
  } catch {
    send("failed", { reason: "file-unreadable", detail: file.name });
  }
}

function pickFiles() {
  // No filter: rotated logs end in numbers and dates.
  const input = Object.assign(document.createElement("input"), { type: "file", multiple: true });
  input.addEventListener("change", () => {
    if (input.files?.length) openFiles([...input.files]);
  });
  input.click();
}

/** @param {DataTransfer | null} transfer */
function openTransfer(transfer) {
  if (!transfer) return;
  const text = transfer.getData("text/plain");
  const folder = [...transfer.items].map((item) => item.webkitGetAsEntry()).find((entry) => entry?.isDirectory);
  if (folder) send("failed", { reason: "folder", detail: folder.name });
  else if (transfer.files.length > 0) openFiles([...transfer.files]);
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
