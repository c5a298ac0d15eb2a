// Starts the worker that reads logs and mail.

import { WORKER_OPTIONS, assetUrl } from "./assets.js";

/** The site builder appends a content hash, so that a tab never loads the program of another version. */
const PROGRAM = "raftwerk-logs";

export const programUrls = () => ({ js: assetUrl(`${PROGRAM}.js`), wasm: assetUrl(`${PROGRAM}_bg.wasm`) });

export const startReader = () => new Worker(assetUrl("log-worker.js"), WORKER_OPTIONS);
