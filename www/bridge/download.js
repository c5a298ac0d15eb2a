// Offers files for download.

import { assetUrl, singleFile } from "./assets.js";
import { onData } from "./events.js";

/** The place in the single file for the link at which it opens. */
const START = /(name="raftwerk-start" content=")[^"]*/;

/**
 * @param {string} name
 * @param {Blob} blob
 */
export function download(name, blob) {
  const link = Object.assign(document.createElement("a"), { href: URL.createObjectURL(blob), download: name });
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 10_000);
}

/**
 * Offers a copy of the single HTML file that opens at a link. The Rust code calls this as a global function.
 * @param {string} name
 * @param {string} link
 */
async function saveSingleFile(name, link) {
  const source = singleFile?.source ?? await (await fetch(assetUrl("raftwerk.html"))).text();
  if (!START.test(source)) throw new Error("raftwerk.html: not found");
  // This encodes every character that has a meaning in the attribute or in a replacement pattern.
  const start = encodeURIComponent(link.replace(/^[^?#]*/, ""));
  download(name, new Blob([source.replace(START, `$1${start}`)], { type: "text/html" }));
}

export function connectDownloads() {
  Object.assign(globalThis, { saveSingleFile });
  onData("save", ({ name, type, text }) => download(name, new Blob([text], { type })));
}
