// Downloads the page's program compressed, even from a host that compresses nothing. The page imports this file as a
// module, and the service worker as a classic script, so it exports nothing and sets a global instead.

const GZIP_FIRST_BYTE = 0x1f;
const WASM_FIRST_BYTE = 0;

/**
 * The program from its gzip copy, if the host has that and sends it.
 * @param {string} url
 * @param {RequestInit} [options]
 */
async function fetchGzipCopy(url, options) {
  const response = await fetch(`${url}.gz`, options);
  if (!response.ok || !response.body) return undefined;
  // The browser has already unpacked the file if it came with Content-Encoding, and some hosts answer every URL with a page.
  const [probe, body] = response.body.tee();
  const reader = probe.getReader();
  const firstByte = (await reader.read()).value?.[0];
  reader.cancel().catch(() => {});
  if (firstByte !== GZIP_FIRST_BYTE && firstByte !== WASM_FIRST_BYTE) return undefined;
  const program = firstByte === GZIP_FIRST_BYTE ? body.pipeThrough(new DecompressionStream("gzip")) : body;
  return new Response(program, { headers: { "content-type": "application/wasm" } });
}

/**
 * A host that compresses the plain file may use Brotli, which is smaller than the gzip copy. Damage to the copy
 * shows only while the body is read, so the caller then tries the plain file.
 * @param {string} url
 * @param {RequestInit} [options]
 * @returns {Promise<Response>}
 */
async function fetchWasm(url, options) {
  const head = await fetch(url, { method: "HEAD", cache: "no-store" }).catch(() => undefined);
  const isCompressed = head?.ok && head.headers.has("content-encoding");
  const copy = isCompressed ? undefined : await fetchGzipCopy(url, options).catch(() => undefined);
  return copy ?? fetch(url, options);
}

Object.assign(globalThis, { fetchWasm });
