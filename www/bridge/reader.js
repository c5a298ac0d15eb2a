// Starts the worker that reads logs and mail.

/** The site builder appends a content hash, so that a tab never loads the program of another version. */
export const PROGRAM = "raftwerk-logs";

export const startReader = () => new Worker(new URL("log-worker.js", document.baseURI), { type: "module" });
