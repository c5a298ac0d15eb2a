// Keeps the page for visits without a network. All files of a version are kept together and given together, so that two versions never mix.
// `cargo xtask dist` writes the names and the version; without them, nothing is kept.

importScripts("./fetch-wasm.js");

const version = "VERSION";
const files = ["FILES"];
// Caches belong to the origin, which may host several copies of the site. Version 1.0 deletes every cache that starts with `legacy`.
const { scope } = registration;
const ours = `raftwerk@${scope} `;
const legacy = "raftwerk ";
// A name with a hash in it stands for one content only. Leading zeros of the hash may be missing.
const isHashed = (name) => /-[0-9a-f]{8,16}(_bg)?\.\w+$/.test(name);
const isProgram = (name) => name.endsWith(".wasm");

/**
 * The group with which a file is cached once it is in use: a language, the lessons, the log reader or the recorder. "en" is
 * the page itself.
 * @param {string} name
 */
const groupOf = (name) => name.match(/^(?:locales|lessons)\/(?!en)([a-z]{2})[-/]/)?.[1] ?? name.match(/^(lessons|raftwerk-logs|recorder)\b/)?.[1] ?? "en";

/** The groups that any version of this copy has cached. */
async function cachedGroups() {
  const names = (await caches.keys()).filter((name) => name.startsWith(ours));
  const requests = await Promise.all(names.map(async (name) => (await caches.open(name)).keys()));
  return requests.flat().map(({ url }) => groupOf(url.slice(scope.length)));
}

/**
 * Caches what is missing of the page and of the groups in use. Anything on the origin may have deleted the cache.
 * @param {string} [group] A group that is in use from now on.
 */
async function keep(group = "en") {
  if (files.length < 2) return;
  const cache = await caches.open(ours + version);
  // Only a first visit in English omits the lessons.
  const used = new Set(["en", group, ...group === "en" ? [] : ["lessons"], ...await cachedGroups()]);
  const kept = new Set((await cache.keys()).map(({ url }) => url));
  const missing = files.filter((name) => used.has(groupOf(name)) && !kept.has(new URL(name, scope).href));
  const responses = await Promise.all(missing.map(download));
  await Promise.all(missing.map((name, index) => cache.put(name, responses[index])));
}

/**
 * Reads a response to its end, and throws unless it is the file. Some hosts answer for a missing file with a page and
 * status 200, which would break every visit once it is cached.
 * @param {string} name
 * @param {Response} response
 */
async function verified(name, response) {
  if (!response.ok) throw new Error(`${name}: HTTP ${response.status}`);
  const content = await response.blob();
  const start = await content.slice(0, 100).text();
  const isFile = isProgram(name) ? start.startsWith("\0asm") : name === "./" || !/^\s*<(!doctype )?html/i.test(start);
  if (!isFile) throw new Error(`${name}: the host sent something else`);
  return new Response(content, response);
}

/**
 * Downloads a file for the cache; a program is unpacked. On a first visit, the browser's own cache still has it. That
 * copy or the host's gzip copy may be damaged, so a second attempt asks the host for the plain file.
 * @param {string} name
 */
async function download(name) {
  const cache = isHashed(name) || name.endsWith(".woff2") ? "force-cache" : "no-cache";
  try {
    return await verified(name, await (isProgram(name) ? fetchWasm : fetch)(name, { cache }));
  } catch {
    return verified(name, await fetch(name, { cache: "reload" }));
  }
}

async function isOurs(name) {
  if (!name.startsWith(legacy)) return name.startsWith(ours);
  const folders = (await (await caches.open(name)).keys()).filter(({ url }) => url.endsWith("/"));
  return folders.length === 1 && folders[0].url === scope;
}

/**
 * Deletes the other versions of this copy, unless another tab may still run one or a newer one is being installed.
 * Activation would be too early, because the user can still cancel the reload that follows it.
 * @param {string} tabId The tab that is loading this version.
 */
async function forgetOthers(tabId) {
  // In Chrome, this waits until that tab has left its previous page. Other browsers may still list that page, and then
  // keep the old version until a later visit.
  if (!await clients.get(tabId)) return;
  const tabs = (await clients.matchAll({ includeUncontrolled: true })).filter(({ url }) => url.startsWith(scope));
  const names = await caches.keys();
  if (tabs.some(({ id }) => id !== tabId) || registration.installing || registration.waiting) return;
  for (const name of names) {
    if (name !== ours + version && await isOurs(name)) await caches.delete(name);
  }
}

async function answer(request) {
  // The page is kept under its short address.
  const short = request.url.replace(/index\.html(?=[?#]|$)/, "");
  // A tab that runs an older version finds its hashed files in that version's cache.
  const where = isHashed(short) ? {} : { cacheName: ours + version };
  return (await caches.match(short, { ...where, ignoreSearch: true }).catch(() => undefined)) ?? fetchMissing(request);
}

// The log and mail readers and the recorder are not part of a first visit. They are cached when they are first used.
async function fetchMissing(request) {
  const isOnDemand = /\/(raftwerk-logs-\w+\.(js|wasm)|recorder\.go-\w+\.txt)$/.test(request.url);
  if (!isOnDemand && !isProgram(request.url)) return fetch(request);
  const response = await download(request.url);
  if (isOnDemand && files.length > 1) {
    await caches.open(ours + version).then((cache) => cache.put(request, response.clone())).catch(() => {});
  }
  return response;
}

addEventListener("install", (event) => event.waitUntil(keep()));
addEventListener("fetch", (event) => {
  if (event.request.method !== "GET") return;
  event.respondWith(answer(event.request));
  if (event.request.mode !== "navigate") return;
  // `keep` learns from the other versions which groups are in use. It fails without a network, and is retried on the next visit.
  event.waitUntil(keep("lessons").then(() => forgetOthers(event.resultingClientId)).catch(() => {}));
});
// The page reports its language or another group that it uses, or asks for the newer version.
addEventListener("message", (event) => {
  const group = event.data?.language ?? event.data?.group;
  event.waitUntil(group ? keep(group).catch(() => {}) : skipWaiting());
});
