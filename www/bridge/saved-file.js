// Opens the link in a file from "Download as HTML", or in a browser's snapshot of the page. Only its `meta` tags are parsed, so none of its scripts run.

import { send } from "./events.js";
import { parseLink } from "./links.js";
import { readText } from "./text.js";

/** `failure-saved-file-too-large` in the locales states this limit. */
const MAX_BYTES = 20_000_000;
/** The tags of `crates/site/assets/single-file.html` that identify the file, and how far into it they may be. */
const SIGNATURE = /<meta\s[^<>]{0,200}\braftwerk-(site|start)\b/i;
const HEAD_BYTES = 65_536;
/** The header in which a browser notes the address of a page that it saves as MHTML. It may be folded. */
const SNAPSHOT = /^(?:.+\r?\n){0,9}?Snapshot-Content-Location:(.*(?:\r?\n[ \t].*)*)/i;

/**
 * Whether a text is the start of a saved file. A log or a scenario that quotes one is not.
 * @param {string} text
 */
export const isSavedHtml = (text) => {
  const head = text.slice(0, HEAD_BYTES);
  return SNAPSHOT.test(head) || /^\s*</.test(head) && SIGNATURE.test(head);
};

/** @param {File} file */
export const isSavedFile = async (file) => isSavedHtml(await readText(file.slice(0, HEAD_BYTES)));

/** @param {string} content The link as `saveSingleFile` has encoded it. */
function decodeLink(content) {
  try {
    return parseLink(decodeURIComponent(content.replace(/\s/g, "")));
  } catch {
    return undefined;
  }
}

/** @param {Blob} file */
export async function openSavedFile(file) {
  if (file.size > MAX_BYTES) return send("failed", { reason: "saved-file-too-large" });
  const html = await readText(file);
  const [, address] = html.match(SNAPSHOT) ?? [];
  if (address !== undefined) {
    const link = parseLink(address.replace(/\s/g, ""));
    return link ? send("link", link) : send("failed", { reason: "saved-file-snapshot" });
  }
  if (!/<\/html\s*>/i.test(html)) return send("failed", { reason: "saved-file-incomplete" });
  const tags = html.match(/<meta\s[^<>]*>/gi)?.join("") ?? "";
  const content = new DOMParser().parseFromString(tags, "text/html").getElementById("raftwerk-start")?.getAttribute("content");
  if (content === "") return send("failed", { reason: "saved-file-empty" });
  const link = decodeLink(content ?? "");
  return link ? send("link", link) : send("failed", { reason: "saved-file-damaged" });
}
