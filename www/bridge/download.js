// Offers files for download.

import { onData } from "./events.js";

/**
 * @param {string} name
 * @param {Blob} blob
 */
export function download(name, blob) {
  const link = Object.assign(document.createElement("a"), { href: URL.createObjectURL(blob), download: name });
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 10_000);
}

export function connectDownloads() {
  onData("save", ({ name, type, text }) => download(name, new Blob([text], { type })));
}
