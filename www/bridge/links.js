// Recognises a Raftwerk link in pasted, dropped or opened text. Its host is ignored and never contacted: the page opens
// the query and the fragment as it would from the address bar.

import { send } from "./events.js";

/** A link has one of these parameters, or a run or a document in its fragment. */
const ROUTE = /[?&]((lesson|practice|experiment|screen)=|assignment(=|&|$)|election=?(&|$))/;
const FRAGMENT = /^#\d+(\.|%2E)[\w%-]{14}/i;
/** These parameters describe the sender's page, not the content. */
const PERSONAL = ["lang", "projector", "embed"];
/** With more text around it, a link is only mentioned, for example in a log. */
const CONTEXT_MAX = 2_000;
const TEXT_MAX = 2_000_000;

/**
 * @param {string} word
 * @param {number} [redirects] How many more redirect addresses, which mail filters wrap around links, may be removed.
 * @returns {string | undefined} The query and the fragment.
 */
export function parseLink(word, redirects = 2) {
  const start = word.search(/[?#]/);
  if (start < 0) return undefined;
  const tail = word.slice(start).replaceAll("&amp;", "&");
  const outer = new URL(tail, "https://host.invalid");
  const wrapped = [...outer.searchParams].find(([name, value]) => name !== "title" && /^https?:/.test(value));
  const inner = wrapped && redirects > 0 ? parseLink(wrapped[1] + outer.hash, redirects - 1) : undefined;
  if (inner) return inner;
  const url = outer.hash ? outer : new URL(Reflect.get(globalThis, "repairQuery")(outer.search), outer);
  if (!ROUTE.test(url.search) && !FRAGMENT.test(url.hash)) return undefined;
  for (const name of PERSONAL) url.searchParams.delete(name);
  return url.search + url.hash;
}

/**
 * Opens the first link in a text. Returns false if there is none.
 * @param {string} text
 * @param {{ isAlone?: boolean }} [options] With `isAlone`, the text must consist of the link.
 */
export function openLink(text, { isAlone = false } = {}) {
  if (text.length > TEXT_MAX) return false;
  // Quotation marks end a link, except in a design that an address bar has unescaped.
  const separator = text.includes("experiment={") ? /[\s<>]+/ : /[\s<>"]+|\]\(/;
  const words = text.split(separator, CONTEXT_MAX).filter(Boolean);
  if (isAlone && words.length > 1) return false;
  for (const word of words.filter((it) => text.length - it.length <= CONTEXT_MAX)) {
    const link = parseLink(word);
    // A scenario or a walkthrough may contain links.
    if (link && !/\{\s*"/.test(text.replace(word, ""))) {
      send("link", link);
      return true;
    }
  }
  return false;
}
