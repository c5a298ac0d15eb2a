// Finds the files that load on demand. Their names have a content hash, so a tab receives only those of its own version.

/** The site builder writes this list. */
const hashed = ["HASHED_FILES"];

/** The hashed name of each file, by its plain name. */
export const assets = new Map(hashed.map((name) => [name.replace(/-[0-9a-f]{16}(?=\.\w+$)/, ""), name]));

/**
 * Set by crates/site/assets/loader.js. `read` takes a file's name or its URL. `search` is the query at startup.
 * @type {{ source: string, search: string, urlOf(name: string): string | undefined, read(name: string): Uint8Array | undefined } | undefined}
 */
export const singleFile = Reflect.get(globalThis, "singleFile");

/** @param {string} name */
export const assetUrl = (name) => singleFile?.urlOf(name) ?? new URL(assets.get(name) ?? name, document.baseURI).href;

/**
 * Downloads a text file. The Rust code calls this as a global function.
 * @param {string} name
 */
export async function fetchAsset(name) {
  const response = await fetch(assetUrl(name));
  // Some hosts answer a request for a missing file with index.html.
  if (/^<!doctype html>/i.test(await response.clone().text())) throw new Error(`${response.url}: not found`);
  return response;
}
