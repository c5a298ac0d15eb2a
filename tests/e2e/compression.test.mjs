// The page starts on any static host. Its wasm travels compressed, and only once.

import assert from "node:assert/strict";
import { cpSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { gzipSync } from "node:zlib";
import { button, open, ready, serve, site } from "./browser.mjs";
import { startSite } from "./setup.mjs";

const { browser } = await startSite({ isCold: true });
const folder = mkdtempSync(join(tmpdir(), "raftwerk-compression-"));
after(() => rmSync(folder, { recursive: true }));

// A quick build has no gzip copies, so this adds the program's as a release build does.
cpSync(site, folder, { recursive: true });
const wasm = readdirSync(folder).find((name) => /^raftwerk-page-.*\.wasm$/.test(name));
const packed = gzipSync(readFileSync(join(folder, wasm)), { level: 1 });
writeFileSync(join(folder, `${wasm}.gz`), packed);
const index = readFileSync(join(folder, "index.html"), "utf8").replace('" data-wasm=', '" data-has-gzip data-wasm=');
writeFileSync(join(folder, "index.html"), index);

const answerCopy = (status, headers, body) => (request, response) => request.url.endsWith(".wasm.gz") && response.writeHead(status, { ...headers, "cache-control": "max-age=600" }).end(body);
const HOSTS = {
  "compresses nothing": { downloads: [".wasm.gz"] },
  "compresses the plain file": { encodings: [["gzip", ".gz"]], downloads: [".wasm"] },
  "sends the copy with Content-Encoding": { answer: answerCopy(200, { "content-encoding": "gzip" }, packed), downloads: [".wasm.gz"] },
  "refuses HEAD": { answer: (request, response) => request.method === "HEAD" && response.writeHead(405).end(), downloads: [".wasm.gz"] },
  "refuses the copy": { answer: answerCopy(403, {}), downloads: [".wasm.gz", ".wasm"] },
  "has a truncated copy": { answer: answerCopy(200, {}, packed.subarray(0, packed.length >> 1)), downloads: [".wasm.gz", ".wasm"] },
  "refuses the plain file with a compressed error page": {
    answer: (request, response) => request.url.endsWith(".wasm") && response.writeHead(404, { "content-encoding": "gzip" }).end(gzipSync("Not found")),
    downloads: [".wasm.gz"],
  },
  "sends its front page instead of the copy": { answer: answerCopy(200, { "content-type": "text/html" }, index), downloads: [".wasm.gz", ".wasm"] },
};

for (const [host, { encodings = [], answer, downloads }] of Object.entries(HOSTS)) {
  test(`from a host that ${host}, the page starts with the smallest download, and then works offline`, async (t) => {
    const requested = [];
    const intercept = (request, response) => {
      if (request.method === "GET" && request.url.includes(wasm)) requested.push(request.url.slice(request.url.lastIndexOf(".wasm")));
      return answer?.(request, response);
    };
    const server = await serve(folder, { encodings, intercept });
    t.after(server.close);
    const experiment = `${server.address}?experiment=${encodeURIComponent('{"trials":3}')}`;
    // `before` keeps `open` from waiting for a stage, which this screen lacks.
    const { page, context, close } = await open(browser, experiment, { real: true, serviceWorkers: "allow", before: () => {} });
    t.after(close);
    await page.locator(".results .finding").waitFor();
    await page.evaluate(() => navigator.serviceWorker.ready);
    // The plain program is too large for the cache of a private window, so there the offline copy downloads it again.
    const isUncompressed = downloads.length > 1;
    assert.deepEqual(isUncompressed ? requested.slice(0, downloads.length) : requested, downloads);

    await context.setOffline(true);
    await server.close();
    await page.goto(`${server.address}?view=simple`);
    await ready(page);
  });
}

test("from a host that knows only the default extensions of IIS, Chinese and the recorder load, and work offline", async (t) => {
  const isKnown = ({ url }) => /(\/|\.(html|css|js|json|txt|wasm|gz|svg|png|woff2))(\?|$)/.test(url);
  const refused = [];
  const server = await serve(folder, { intercept: (request, response) => !isKnown(request) && refused.push(request.url) && response.writeHead(404).end() });
  t.after(server.close);
  const { page, context, close } = await open(browser, `${server.address}?lang=zh`, { real: true, serviceWorkers: "allow" });
  t.after(close);
  assert.match(await page.evaluate(async () => (await globalThis.fetchAsset("recorder.go")).text()), /package labrpc/);
  await page.evaluate(() => navigator.serviceWorker.ready);
  assert.deepEqual(refused, []);
  await button(page, "设置").waitFor();

  await context.setOffline(true);
  await page.goto(`${server.address}?lang=en`);
  await ready(page);
});

for (const [file, pattern] of [["program", /raftwerk-page-.*\.wasm/], ["script", /raftwerk-page-.*\.js/]]) {
  test(`a host's fallback page is never cached as the ${file}, so the page starts once the host is repaired`, async (t) => {
    let isBroken = true;
    const fallback = (response) => response.writeHead(200, { "content-type": "text/html", "cache-control": "max-age=600" }).end(index);
    const server = await serve(folder, { intercept: (request, response) => isBroken && pattern.test(request.url) && fallback(response) });
    t.after(server.close);
    const { page, context, close } = await open(browser, `${server.address}manifest.json`, { real: true, serviceWorkers: "allow", before: () => {} });
    t.after(close);
    const install = () => page.evaluate(async () => {
      const { installing } = await navigator.serviceWorker.register("offline.js");
      await new Promise((done) => { installing.onstatechange = done; });
      return installing.state !== "redundant";
    });
    assert.equal(await install(), false);
    isBroken = false;
    assert.equal(await install(), true);

    await page.evaluate(() => navigator.serviceWorker.ready);
    await context.setOffline(true);
    await page.goto(server.address);
    await ready(page);
  });
}
