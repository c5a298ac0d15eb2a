// The events that the scripts and the Rust code exchange on `document`, each prefixed with "raftwerk:".
// `src/app/common/ui/bridge.rs` has the same list. Strings and bytes are sent as they are; any other payload is sent as JSON.

/** An operation that failed. See `src/text/failure.rs`. */
export interface Failure {
  reason: "folder" | "file-unreadable" | "picture" | "video" | "video-unsupported" | "worker-blocked"
    | `saved-file-${"incomplete" | "damaged" | "snapshot" | "empty" | "too-large" | "not-alone"}`;
  /** The file names, the policy directive, or the browser's error text. */
  detail?: string;
}

/** See `Content` in `src/app/places/assignments/model/collection.rs`. */
export type Content = { text: string } | { utf16: [text: string, asUtf8: string] } | { mail: MailItem[] } | { retried: MailItem[] } | { undecoded: string } | "unreadable";
export type MailItem = [origin: string, line: number, symbols: string];

/** Events that the scripts send. */
export interface ToPage {
  /** A link, scenario or log to open. */
  "open": string;
  /** The same for a file that is not valid text. Its invalid bytes have been replaced. */
  "open-undecodable": string;
  /** The query and the fragment of a Raftwerk link. */
  "link": string;
  "failed": Failure;
  /** The names of the downloads for which *Try again* is offered, separated by spaces. */
  "failed-downloads": string;
  /** Progress of the search worker; empty if it crashed. */
  "hunted": string;
  /** The percentage of the logs that has been read; empty if the reader could not be downloaded. */
  "logs-progress": number | "";
  /** The log worker's result for new files, or for new patterns; empty if it failed. */
  "logs-imported": Uint8Array;
  "logs-reread": Uint8Array;
  /** Sources of assignment results; empty while mail is being read. Pasted text has no name. */
  "results": [name: string, content: Content][] | "";
  "filmed": "";
  /** A new version is ready. */
  "newer": "";
  /** The argument of `Page::serve`. */
  "host": [serial: number, request: string];
  "test-panic": "";
}

/** Events with a string payload that the Rust code sends. */
export interface TextFromPage {
  /** Repeat the failed download with this name, or remove the offer to do so. */
  "accept-retry": string;
  "withdraw-retry": string;
  /** Show the file picker. */
  "choose": "";
  /** Text in which to find assignment results. */
  "collect": string;
  "film-end": "";
  /** A task for the search worker; empty to stop it. */
  "hunt": string;
  /** Load the new version. */
  "renew": "";
  /** The link fragment of the current run, for the crash screen. */
  "record": string;
  "panic": string;
  /** The code of the language that the user has selected. */
  "language": string;
}

/** Events with a JSON payload that the Rust code sends. */
export interface DataFromPage {
  /** See `LogRequest` in `src/app/common/model/log_import.rs`. */
  "logs": { action: "read"; text: string } | { action: "reread"; patterns: string } | { action: "retain" | "cancel" };
  "save": { name: string; type: string; text: string };
  "picture": { name: string; format: "svg" | "png"; title: string };
  "film": { name: string; title: string };
  /** The result of `Page::serve`. */
  "answer": [serial: number, response: object];
}
