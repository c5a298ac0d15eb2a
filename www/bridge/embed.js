// Relays a host page's messages to an embedded page, and the responses back. See docs/guides/embed.md.

import { onData, send } from "./events.js";

const MAX_CHARACTERS = 20_000_000;

/**
 * The request as JSON, or "null", which the page rejects, if it is cyclic or oversized.
 * @param {unknown} request
 */
function serialize(request) {
  try {
    const text = JSON.stringify(request ?? null);
    return text.length > MAX_CHARACTERS ? "null" : text;
  } catch {
    return "null";
  }
}

export function connectHost() {
  if (parent === window) return;
  /** @type {Map<number, { origin: string, id: unknown }>} */
  const pending = new Map();
  let lastSerial = 0;
  addEventListener("message", ({ data, origin, source }) => {
    if (source !== parent || data?.raftwerk !== 1) return;
    lastSerial += 1;
    pending.set(lastSerial, { origin, id: data.id });
    send("host", [lastSerial, serialize(data.do)]);
  });
  onData("answer", ([serial, response]) => {
    const request = pending.get(serial);
    if (!request) return;
    pending.delete(serial);
    parent.postMessage({ raftwerk: 1, id: request.id, ...response }, request.origin === "null" ? "*" : request.origin);
  });
  parent.postMessage({ raftwerk: 1, ready: true }, "*");
}
