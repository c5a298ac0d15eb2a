// Starts the worker that reads logs and mail.

import { assetUrl } from "./assets.js";

/** The site builder appends a content hash, so that a tab never loads the program of another version. */
export const PROGRAM = "raftwerk-logs";

export const startReader = () => new Worker(assetUrl("log-worker.js"), { type: "module" });
