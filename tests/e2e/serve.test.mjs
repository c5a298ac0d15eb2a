// The server of `raftwerk serve`, on loopback with 1,024 file descriptors as both its soft and its hard limit.

import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync, readdirSync } from "node:fs";
import { Agent, request } from "node:http";
import { connect, createServer } from "node:net";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { buffer } from "node:stream/consumers";
import { after, test } from "node:test";
import { gunzipSync } from "node:zlib";
import { launch, open, site } from "./browser.mjs";

const DESCRIPTORS = 1_024;
const wasm = readdirSync(site).find((name) => /^raftwerk-page-.*\.wasm$/.test(name)) ?? "";

const command = [process.env.RAFTWERK_XTASK, "serve", "--dir", site, "--port", "0", "--no-open"];
const [program, ...args] = process.platform === "win32" ? command : ["sh", "-c", `ulimit -n ${DESCRIPTORS} && exec "$@"`, "sh", ...command];
const server = spawn(program, args, { stdio: ["ignore", "pipe", "inherit"] });
const { value } = await createInterface(server.stdout)[Symbol.asyncIterator]().next();
const port = Number(new URL(value.replace("ready: ", "")).port);
await get("");
after(() => server.kill());

/**
 * @param {string} name
 * @param {import("node:http").RequestOptions} [options]
 */
async function get(name, options = {}) {
  const sent = request({ host: "127.0.0.1", port, path: `/${name}`, agent: false, ...options }).end();
  const [response] = await once(sent, "response");
  const { socket } = response;
  return { status: response.statusCode, headers: response.headers, socket, body: await buffer(response) };
}

test("files are compressed for the clients that accept it", async () => {
  const [plain, small] = [await get(wasm), await get(wasm, { headers: { "accept-encoding": "gzip, br" } })];
  assert.ok(plain.body.equals(readFileSync(join(site, wasm))) && gunzipSync(small.body).equals(plain.body));
  assert.ok(small.body.length < plain.body.length / 2);
  const { "content-type": type, "content-encoding": encoding, vary, etag } = small.headers;
  assert.deepEqual([type, encoding, vary], ["application/wasm", "gzip", "accept-encoding"]);
  assert.notEqual(etag, plain.headers.etag);
  assert.equal((await get(wasm, { headers: { "accept-encoding": "gzip;q=0" } })).headers["content-encoding"], undefined);
});

test("hashed files and the log reader are immutable, and a 304 repeats the caching headers", async () => {
  const hashed = readdirSync(site).filter((name) => /^(page|icon|raftwerk-page|raftwerk-logs)-.*\.(css|svg|js|wasm)$/.test(name));
  assert.equal(hashed.length, 6);
  for (const name of [...hashed, "", "?lesson=two-leaders", "boot.js", "offline.js", "lessons/rules/raft.json", "besley-700.woff2"]) {
    const caching = hashed.includes(name) ? "public, max-age=31536000, immutable" : "no-cache";
    const { status, headers } = await get(name, { method: "HEAD" });
    assert.deepEqual([status, headers["cache-control"]], [200, caching], name);
    const again = await get(name, { headers: { "if-none-match": headers.etag } });
    assert.deepEqual([again.status, again.body.length, again.headers["cache-control"]], [304, 0, caching], name);
    assert.equal(again.headers.vary, "accept-encoding", name);
  }
  assert.equal((await get("boot.js", { headers: { "if-none-match": '"another build"' } })).status, 200);
});

test("errors are not cached", async () => {
  for (const name of ["page-0123456789abcdef.css", "lessons/", "missing"]) {
    const { status, headers } = await get(name);
    assert.deepEqual([status, headers["cache-control"]], [404, "no-cache"], name);
  }
  assert.equal((await get("", { method: "POST" })).status, 405);
});

// A client waits for a timeout only if the connections that the server keeps alive use up its descriptors.
test("200 clients with six keep-alive connections each leave descriptors free", async (t) => {
  const agents = Array.from({ length: 200 }, () => new Agent({ keepAlive: true, maxSockets: 6 }));
  t.after(() => agents.forEach((agent) => agent.destroy()));
  const names = readdirSync(site, { recursive: true }).filter((name) => name.endsWith(".js")).slice(0, 12);
  const start = performance.now();
  const responses = [];
  for (const agent of agents) responses.push(...await Promise.all(names.map((name) => get(name, { agent }))));
  assert.equal(responses.filter(({ status }) => status === 200).length, 2_400);
  const kept = [...new Map(responses.map((it) => [it.socket, it])).values()].filter(({ headers }) => headers.connection !== "close");
  t.diagnostic(`2,400 responses in ${Math.round(performance.now() - start)} ms; ${kept.length} connections were kept`);
  if (process.platform !== "win32") assert.ok(kept.length > 0 && kept.length <= DESCRIPTORS / 2, `${kept.length} were kept`);
});

test("connections that browsers open in advance make room before their 30 seconds are over", { timeout: 29_000 }, async (t) => {
  const unused = Array.from({ length: 1_200 }, () => connect(port, "127.0.0.1").resume());
  t.after(() => unused.forEach((socket) => socket.destroy()));
  await Promise.all(unused.map((socket) => once(socket, "connect")));
  assert.equal((await get("")).status, 200);
});

test("without a service worker, a second lesson transfers under 100 kB", async (t) => {
  // The relay counts every byte that the server sends, including headers.
  let bytes = 0;
  const relay = createServer((client) => {
    const upstream = connect(port, "127.0.0.1").on("data", (chunk) => { bytes += chunk.length; });
    for (const socket of [client, upstream]) socket.on("error", () => {});
    client.pipe(upstream).pipe(client);
  }).listen(0, "127.0.0.1");
  const browser = await launch();
  t.after(async () => { await browser.close(); relay.close(); });
  const { page, done } = await open(browser, `http://127.0.0.1:${relay.address().port}/?lesson=who-leads`, { real: true });
  await page.locator(".lesson").waitFor();
  const first = bytes;
  // A link within the page would not load it again, so the second lesson is opened by its address.
  await page.goto(new URL("?lesson=two-leaders", page.url()).href);
  await page.locator(".lesson").waitFor();
  await done();
  t.diagnostic(`the first lesson transferred ${first} bytes, and the second ${bytes - first}`);
  assert.ok(first > 500_000 && bytes > first && bytes - first < 100_000);
});
