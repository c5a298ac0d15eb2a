// Reads and writes the page's recordings in tests/golden. See "Recorded results" in docs/maintaining/stored-data.md.

import { readFileSync, writeFileSync } from "node:fs";

/** Replaces the address of the site in recorded links. */
export const SITE = "https://example.org/raft/";

/** The element of a saved HTML file that holds its link. */
export const START_TAG = /<meta id="raftwerk-start"[^>]*>/;

/** @param {string} name */
export const golden = (name) => new URL(`../golden/${name}`, import.meta.url);

/** @param {string} name */
export const recorded = (name) => JSON.parse(readFileSync(golden(`${name}.json`), "utf8"));

/**
 * Fails if the recording exists.
 * @param {string} name
 * @param {unknown} value
 */
export const record = (name, value) => writeFileSync(golden(`${name}.json`), `${JSON.stringify(value, null, 2)}\n`, { flag: "wx" });

/** @param {string} link */
export const relative = (link) => link.replace(SITE, "");

/** @param {import("playwright-core").Page} page */
export const storageOf = (page) => page.evaluate(() => {
  const sorted = (/** @type {Storage} */ area) => Object.fromEntries(Object.entries(area).sort());
  return { localStorage: sorted(localStorage), sessionStorage: sorted(sessionStorage) };
});

/**
 * A script that fills an empty browser with recorded storage.
 * @param {Record<string, Record<string, string>>} storage
 */
export const restoring = (storage) => `if (!localStorage.length) {
  const text = ${JSON.stringify(JSON.stringify(storage))}.replaceAll("${SITE}", location.origin + location.pathname);
  for (const [area, items] of Object.entries(JSON.parse(text))) Object.assign(window[area], items);
}`;
