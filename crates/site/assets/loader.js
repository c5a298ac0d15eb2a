// Unpacks the site in the single HTML file, and shows one of its pages. `crates/site/src/single_file.rs` describes the archive.
// Each file gets a blob URL, and references between the files are rewritten to those URLs.

/** Relative references are resolved against this address, which is never contacted. */
const ROOT = "https://site.invalid/";
/** @type {Record<string, string>} */
const TYPES = { css: "text/css;charset=utf-8", gif: "image/gif", js: "text/javascript;charset=utf-8", json: "application/json", png: "image/png", svg: "image/svg+xml", wasm: "application/wasm" };
/** @type {Record<string, RegExp>} The text before a reference, and the reference. */
const REFERENCES = { css: /(url\("?)([^")]+)/g, js: /((?:from|import)\s*\(?")(\.[^"]+)/g };
/** With one of these parameters, a URL names its own content. */
const CONTENT_PARAMETERS = ["lesson", "practice", "assignment", "experiment", "screen"];
/** The fragment of a run or a document starts with its version. Other fragments come from viewers and course platforms. */
const LINK_FRAGMENT = /^#\d+(\.|%2E)/i;
/** Marks what this script adds to the head, because *Save page as* keeps it, although its blob URLs expire. */
const ADDED = "data-unpacked";
const ADDRESS = location.href.replace(/[?#].*/, "");
/** These URLs can change only their fragment, so the query follows a `#`. `Route` in the page has the same rule. */
const HAS_QUERY_IN_FRAGMENT = /^(about|blob|data):/.test(ADDRESS);

/** @type {Map<string, Uint8Array<ArrayBuffer>>} */
const files = new Map();
/** @type {Map<string, string | undefined>} */
const urls = new Map();
const decoder = new TextDecoder();

const currentUrl = () => new URL(HAS_QUERY_IN_FRAGMENT ? location.hash.replace(/^#\?/, "?") : location.href, ROOT);

/**
 * This file's URL with another query and fragment.
 * @param {string} search
 * @param {string} hash
 */
const ownUrl = (search, hash) => ADDRESS + (HAS_QUERY_IN_FRAGMENT ? `#${search || "?"}` : search) + hash;

/** The page of the site that the URL names, if any. */
function requestedPage() {
  const name = currentUrl().searchParams.get("page") ?? "";
  return name.endsWith(".html") && files.has(name) ? name : undefined;
}

/** @param {string} text */
function decodeBase85(text) {
  const digits = new TextEncoder().encode(text);
  const bytes = new DataView(new ArrayBuffer(digits.length));
  let [word, count] = [0, 0];
  for (let index = 0; index < digits.length; index += 1) {
    const digit = digits[index];
    if (digit < 40) continue;
    word = 85 * word + digit - (digit > 60 ? 41 : 40);
    count += 1;
    if (count % 5 === 0) {
      bytes.setUint32(4 * (count / 5 - 1), word);
      word = 0;
    }
  }
  return new Uint8Array(bytes.buffer, 4, bytes.getUint32(0));
}

/** @param {string} text */
async function unpack(text) {
  const stream = new Response(decodeBase85(text)).body?.pipeThrough(new DecompressionStream("gzip"));
  const archive = new Uint8Array(await new Response(stream).arrayBuffer());
  const start = archive.indexOf(0) + 1;
  for (const [, offset, length, name] of decoder.decode(archive.subarray(0, start)).matchAll(/(\d+) (\d+) (.+)\n/g)) {
    files.set(name, archive.subarray(start + Number(offset)).subarray(0, Number(length)));
  }
}

/**
 * @param {string} reference
 * @param {string} from The file that contains the reference.
 */
function resolve(reference, from) {
  const { href, pathname, search, hash } = new URL(reference, ROOT + from);
  // This file has the lessons themselves instead of their reading pages.
  const [, lesson] = href.startsWith(ROOT) && pathname.match(/^\/read\/\w+\/(.+)\.html$/) || [];
  if (lesson) return { name: "index.html", search: lesson === "index" ? "?screen=lessons" : `?lesson=${lesson}`, hash: "" };
  return { name: href.startsWith(ROOT) ? decodeURI(pathname).replace(/\/$/, "/index.html").slice(1) : "", search, hash };
}

/**
 * The URL of a file, if the site has it.
 * @param {string} name
 * @returns {string | undefined}
 */
function urlOf(name) {
  const bytes = files.get(name);
  if (bytes && !urls.has(name)) {
    // Type imports in comments may form a cycle.
    urls.set(name, undefined);
    const extension = name.replace(/.*\./, "");
    const content = extension in REFERENCES
      ? decoder.decode(bytes).replace(REFERENCES[extension], (_, before, path) => before + (urlOf(resolve(path, name).name) ?? path))
      : bytes;
    urls.set(name, URL.createObjectURL(new Blob([content], { type: TYPES[extension] ?? "text/plain;charset=utf-8" })));
  }
  return urls.get(name);
}

/**
 * A copy of a file's content, because sending a view to a worker would copy the whole archive.
 * @param {string} file Its name or its URL.
 */
const read = (file) => files.get([...urls].find(([, url]) => url === file)?.[0] ?? file)?.slice();

/**
 * Parses a page, and points its references into this file.
 * @param {string} path
 */
function parsePage(path) {
  const page = new DOMParser().parseFromString(decoder.decode(files.get(path)), "text/html");
  for (const element of page.querySelectorAll("meta[http-equiv], link[rel=manifest], link[rel$=preload], noscript")) element.remove();
  for (const attribute of ["href", "src", "data-js", "data-wasm"]) {
    for (const element of page.querySelectorAll(`[${attribute}]:not([href^="#"])`)) {
      const { name, search, hash } = resolve(element.getAttribute(attribute) ?? "", path);
      if (!files.has(name)) continue;
      if (name.endsWith(".html")) {
        element.setAttribute(attribute, ownUrl(name === "index.html" ? search : `?page=${name}`, hash));
      } else {
        element.setAttribute(attribute, urlOf(name) + hash);
        if (element.matches("a")) element.setAttribute("download", name.replace(/.*\//, ""));
      }
    }
  }
  return page;
}

/** @param {Element} element */
const loaded = (element) => new Promise((done, fail) => {
  element.addEventListener("load", done);
  element.addEventListener("error", () => fail(new Error(element.outerHTML)));
});

/** @param {Document} page */
async function show(page) {
  // Modules run after the other scripts, as they do when a browser parses the page.
  const scripts = [...page.querySelectorAll("script[src]:not([type=module])"), ...page.querySelectorAll("script[src][type=module]")];
  for (const element of [...scripts, ...document.querySelectorAll("title")]) element.remove();
  const styles = [...page.querySelectorAll("link[rel=stylesheet]")].map(loaded);
  document.documentElement.lang = page.documentElement.lang;
  for (const element of [...page.head.children, ...scripts]) element.toggleAttribute(ADDED);
  // The archive stays in the document, so that a copy from *Save page as* has it too.
  document.head.append(...page.head.children, ...document.querySelectorAll("#raftwerk-files"));
  await Promise.all(styles);
  document.body.replaceWith(page.body);
  [...document.querySelectorAll("[id]")].find(({ id }) => `#${encodeURI(id)}` === currentUrl().hash)?.scrollIntoView();
  for (const { attributes } of scripts) {
    // A parsed script does not run, but a copy does.
    const script = document.createElement("script");
    for (const { name, value } of attributes) script.setAttribute(name, value);
    await loaded(document.head.appendChild(script));
  }
}

/** Opens the link with which the file was saved, unless the URL names other content. */
function goToStart() {
  const start = decodeURIComponent(document.getElementById("raftwerk-start")?.getAttribute("content") ?? "");
  const { search, searchParams, hash } = currentUrl();
  const hasContent = LINK_FRAGMENT.test(hash) || requestedPage() || CONTENT_PARAMETERS.some((name) => searchParams.has(name));
  const [visit] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType("navigation"));
  // A reloaded tab keeps what the user has done since. A frame gets its first URL again when its host reloads.
  const isReturning = window === top && (visit?.type ?? "navigate") !== "navigate";
  if (hasContent || isReturning || !/^[?#]/.test(start)) return;
  const saved = new URL(start, ROOT);
  // Moodle adds embed=1 to any file that it frames. The page would take that as a request for a figure without storage.
  const others = search.slice(1).split("&").filter((parameter) => parameter !== "embed=1");
  const query = [saved.search.slice(1), ...others].filter(Boolean).join("&");
  const url = ownUrl(query && `?${query}`, saved.hash);
  try {
    history.replaceState(null, "", url);
  } catch {
    location.replace(url);
  }
}

addEventListener("DOMContentLoaded", async () => {
  try {
    for (const element of document.querySelectorAll(`[${ADDED}]`)) element.remove();
    const source = `<!doctype html>\n${document.documentElement.outerHTML}`;
    await unpack(document.getElementById("raftwerk-files")?.textContent ?? "");
    goToStart();
    Object.assign(globalThis, { singleFile: { source, search: currentUrl().search, urlOf, read } });
    const page = requestedPage();
    addEventListener("hashchange", () => {
      if (location.hash.startsWith("#?") && requestedPage() !== page) location.reload();
    });
    await show(parsePage(page ?? "index.html"));
  } catch (error) {
    const lines = [
      ["en", "Raftwerk could not start. This file is damaged, or this viewer cannot run it. Download it again and open it in Safari 16.4, Firefox 115, Chrome 109 or later."],
      ["zh", "Raftwerk 无法启动：文件已损坏，或当前查看器无法运行它。请重新下载，并用 Safari 16.4、Firefox 115、Chrome 109 或更新版本打开。"],
      ["en", String(error)],
    ];
    document.body.replaceChildren(...lines.map(([lang, textContent]) => Object.assign(document.createElement("p"), { lang, textContent })));
    for (const line of document.body.children) line.setAttribute("role", "alert");
  }
});
