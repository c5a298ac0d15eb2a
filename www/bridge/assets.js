// Finds the files that load on demand. Their names have a content hash, so a tab receives only those of its own version.

/** The site builder writes this list. */
const hashed = ["HASHED_FILES"];

/** The hashed name of each file, by its plain name. A file with an uncommon extension has `-HASH.txt` appended. */
export const assets = new Map(hashed.map((name) => [name.replace(/-[0-9a-f]{16}(\.txt$|(?=\.\w+$))/, ""), name]));

/**
 * Set by crates/site/assets/loader.js. `read` takes a file's name or its URL. `search` is the query at startup.
 * @type {{ source: string, search: string, urlOf(name: string): string | undefined, read(name: string): Uint8Array | undefined } | undefined}
 */
export const singleFile = Reflect.get(globalThis, "singleFile");

/**
 * The name under which the site has a file.
 * @param {string} name
 */
export const siteName = (name) => assets.get(name) ?? name;

/** @param {string} name */
export const assetUrl = (name) => singleFile?.urlOf(siteName(name)) ?? new URL(siteName(name), document.baseURI).href;

/** @type {Map<string, Promise<Response>>} The downloads that began before the program asked for them. */
const prefetched = new Map();

/**
 * Starts to download the wording of a language beside the program.
 * @param {string} code
 */
export function prefetchLanguage(code) {
  for (const name of [...assets.keys()].filter((path) => path.startsWith(`locales/${code}/`))) {
    const download = fetch(assetUrl(name));
    // `fetchAsset` reports the failure.
    download.catch(() => {});
    prefetched.set(name, download);
  }
}

/**
 * Downloads a text file. The Rust code calls this as a global function.
 * @param {string} name
 */
export async function fetchAsset(name) {
  const download = prefetched.get(name) ?? fetch(assetUrl(name));
  prefetched.delete(name);
  const response = await download;
  // Some hosts answer a request for a missing file with index.html.
  if (/^<!doctype html>/i.test(await response.clone().text())) throw new Error(`${response.url}: not found`);
  return response;
}
