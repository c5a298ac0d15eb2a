// Opens files and text that are picked, dropped or pasted. The Rust code validates the content.

import { onText, send } from "./events.js";
import { openLink } from "./links.js";
import { importLogs, offer } from "./logs.js";
import { collectFiles, collectTransfer, isCollecting } from "./results.js";
import { isSavedFile, isSavedHtml, openSavedFile } from "./saved-file.js";
import { isValidText, readText } from "./text.js";

/** A larger file cannot be a scenario or a link. */
const MAX_BYTES = 20_000_000;

/**
 * A single text file may be a saved HTML file, a scenario, a link or a log. Everything else goes to the log importer.
 * @param {File[]} files
 */
async function openFiles(files) {
  const [file] = files;
  try {
    if ((await Promise.all(files.map(isSavedFile))).includes(true)) {
      if (files.length === 1) await openSavedFile(file);
      else send("failed", { reason: "saved-file-not-alone" });
      return;
    }
    const mayBeDocument = files.length === 1 && file.size <= MAX_BYTES;
    const text = mayBeDocument ? await readText(file) : "";
    if (openLink(text)) return;
    // Only the importer can read gzip, which contains NULs.
    const isBinary = text.includes("\0") && !text.startsWith("{");
    if (isBinary || !text.trim()) importLogs(files);
    else offer(file, text, await isValidText(file, text) ? "open" : "open-undecodable");
  } catch {
    send("failed", { reason: "file-unreadable", detail: file.name });
  }
}

function pickFiles() {
  // No filter: rotated logs end in numbers and dates.
  const input = Object.assign(document.createElement("input"), { type: "file", multiple: true });
  input.addEventListener("change", () => {
    if (input.files?.length) (isCollecting() ? collectFiles : openFiles)([...input.files]);
  });
  input.click();
}

/** @param {DataTransfer | null} transfer */
function openTransfer(transfer) {
  if (!transfer) return;
  if (isCollecting()) {
    collectTransfer(transfer);
    return;
  }
  const text = transfer.getData("text/plain");
  const folder = [...transfer.items].map((item) => item.webkitGetAsEntry()).find((entry) => entry?.isDirectory);
  // Spreadsheets and slides put a picture of the selection beside its text.
  const isPictureOfText = text.trim() !== "" && [...transfer.files].every((file) => file.type.startsWith("image/"));
  if (folder) send("failed", { reason: "folder", detail: folder.name });
  else if (transfer.files.length > 0 && !isPictureOfText) openFiles([...transfer.files]);
  else if (isSavedHtml(text)) openSavedFile(new Blob([text]));
  else if (text.trim() && !openLink(text)) offer(new File([text], ""), text);
}

/** @param {Event} event */
const isInField = ({ target }) => target instanceof Element && target.closest("input, textarea, select") !== null;

/**
 * A field keeps dropped text, but has no use for a file.
 * @param {DragEvent} event
 */
const acceptsDrop = (event) => !isInField(event) || event.dataTransfer?.types.includes("Files");

/**
 * The fields for logs and for results open a link. So does a search field, because a phone can paste only into a field.
 * In any other field, a link is text.
 * @param {Event} event
 * @param {DataTransfer | null} transfer
 */
function openLinkInField(event, transfer) {
  const { target } = event;
  const takesLinks = target instanceof Element && target.matches(":is(.setting-up, .collect) textarea:read-write, .search input");
  if (takesLinks && openLink(transfer?.getData("text/plain") ?? "", { isAlone: true })) event.preventDefault();
}

export function connectFiles() {
  onText("choose", pickFiles);
  document.addEventListener("dragover", (event) => {
    if (acceptsDrop(event)) event.preventDefault();
  });
  document.addEventListener("drop", (event) => {
    if (!acceptsDrop(event)) {
      openLinkInField(event, event.dataTransfer);
      return;
    }
    event.preventDefault();
    openTransfer(event.dataTransfer);
  });
  document.addEventListener("paste", (event) => {
    if (isInField(event)) openLinkInField(event, event.clipboardData);
    else openTransfer(event.clipboardData);
  });
}
