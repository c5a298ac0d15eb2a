// Starts the worker that reads logs and mail, and sends it files.

import { assetUrl, singleFile } from "./assets.js";
import { forWorker, startWorker } from "./programs.js";

/** The site builder appends a content hash, so that a tab never loads the program of another version. */
const PROGRAM = "raftwerk-logs";

export const startReader = () => startWorker("log-worker.js", `${PROGRAM}.js`);

/** @param {File} file */
const readable = async (file) => singleFile ? { name: file.name, size: file.size, bytes: new Uint8Array(await file.arrayBuffer()) } : file;

/**
 * @param {Worker} worker
 * @param {{ files?: File[], patterns?: string, mail?: File }} request
 */
export async function askReader(worker, { files = [], patterns, mail }) {
  try {
    const inputs = await Promise.all(files.map(readable));
    const program = { js: assetUrl(`${PROGRAM}.js`), wasm: forWorker(`${PROGRAM}_bg.wasm`) };
    const transfer = inputs.flatMap((input) => input instanceof File ? [] : input.bytes.buffer);
    worker.postMessage({ files: inputs, patterns, mail: mail && await readable(mail), ...program }, transfer);
  } catch {
    // The worker gives the same answer if it cannot read a file.
    worker.dispatchEvent(new MessageEvent("message", { data: null }));
  }
}
