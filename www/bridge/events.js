// Typed access to the events in protocol.d.ts.

/** @import { DataFromPage, TextFromPage, ToPage } from "./protocol.js" */

/**
 * @template {keyof ToPage} Name
 * @param {Name} name
 * @param {ToPage[Name]} payload
 */
export function send(name, payload) {
  const detail = typeof payload === "string" || payload instanceof Uint8Array ? payload : JSON.stringify(payload);
  document.dispatchEvent(new CustomEvent(`raftwerk:${name}`, { detail }));
}

/**
 * @param {keyof TextFromPage} name
 * @param {(text: string) => void} handler
 */
export function onText(name, handler) {
  document.addEventListener(`raftwerk:${name}`, (event) => handler(/** @type {CustomEvent} */ (event).detail));
}

/**
 * @template {keyof DataFromPage} Name
 * @param {Name} name
 * @param {(data: DataFromPage[Name]) => void} handler
 */
export function onData(name, handler) {
  document.addEventListener(`raftwerk:${name}`, (event) => handler(JSON.parse(/** @type {CustomEvent} */ (event).detail)));
}
