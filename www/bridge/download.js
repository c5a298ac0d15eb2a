// Offers files for download.

import { assetUrl, singleFile } from "./assets.js";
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

/**
 * Offers a copy of the single HTML file that opens at a link. The Rust code calls this as a global function.
 * @param {string} name
 * @param {string} link
 * @param {string} title For viewers that run no script.
 * @param {boolean} isPublic Whether other devices can open the link, so that those viewers can offer it.
 */
async function saveSingleFile(name, link, title, isPublic) {
  const source = singleFile?.source ?? await (await fetch(assetUrl("raftwerk.html"))).text();
  const file = new DOMParser().parseFromString(source, "text/html");
  const start = file.getElementById("raftwerk-start");
  if (!start) throw new Error("raftwerk.html: not found");
  start.setAttribute("content", encodeURIComponent(link.replace(/^[^?#]*/, "")));
  for (const element of file.querySelectorAll("title, h1")) element.textContent = title;
  const online = file.getElementById("raftwerk-online");
  online?.setAttribute("href", isPublic ? link : "");
  online?.toggleAttribute("hidden", !isPublic);
  download(name, new Blob(["<!doctype html>\n", file.documentElement.outerHTML], { type: "text/html" }));
}

export function connectDownloads() {
  Object.assign(globalThis, { saveSingleFile });
  onData("save", ({ name, type, text }) => download(name, new Blob([text], { type })));
}
