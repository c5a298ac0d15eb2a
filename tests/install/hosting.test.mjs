// Serves the site from nginx, Caddy and Apache on loopback: with their default settings, and with each configuration block
// of docs/guides/hosting.md. Run by `cargo xtask test hosting`.
// Needs nginx with its Brotli module, caddy and apache2 on PATH; NGINX_MODULES, APACHE and APACHE_MODULES override Debian's names.

import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { chmodSync, cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { extname, join } from "node:path";
import { after, before, test } from "node:test";
import { site } from "../e2e/browser.mjs";
import { closeBrowsers, engines, has, wait, withPage } from "../e2e/engines.mjs";
import { freePort, stop } from "../e2e/programs.mjs";
import { startSite } from "../e2e/setup.mjs";
import { assertElectsLeader } from "../e2e/smoke.mjs";

const manual = readFileSync(new URL("../../docs/guides/hosting.md", import.meta.url), "utf8");
const scratch = mkdtempSync(join(tmpdir(), "raftwerk-hosting-"));
const served = join(scratch, "site");
const config = join(scratch, "config");
// Trunk drops the leading zeros of a hash.
const SHORT_HASH = "short-123456789abcdef.css";
const TYPES = { ".html": /^text\/html/, ".css": /^text\/css/, ".js": /\/javascript/, ".wasm": /^application\/wasm$/ };

const loadModule = (name) => `LoadModule ${name}_module ${process.env.APACHE_MODULES ?? "/usr/lib/apache2/modules"}/mod_${name}.so`;

/** By the language of the block: the server's command line, a minimal configuration around a block, and the block that only names the folder. */
const servers = {
  nginx: {
    command: ["nginx", "-p", scratch, "-c", config],
    wrap: (block, port) => `load_module ${process.env.NGINX_MODULES ?? "/usr/lib/nginx/modules"}/ngx_http_brotli_static_module.so;
      daemon off; pid nginx.pid; error_log stderr; events {}
      http { access_log off; server { listen 127.0.0.1:${port}; ${block} } }`,
    plain: `include /etc/nginx/mime.types; default_type application/octet-stream; location /raft/ { alias ${served}/; }`,
  },
  caddyfile: {
    command: ["caddy", "run", "--adapter", "caddyfile", "--config", config],
    wrap: (block, port) => `{\nadmin off\nauto_https off\n}\nhttp://127.0.0.1:${port} {\nbind 127.0.0.1\n${block}}\n`,
    plain: `handle_path /raft/* {\nroot * ${served}\nfile_server\n}\n`,
  },
  apache: {
    command: [process.env.APACHE ?? "apache2", "-X", "-d", scratch, "-f", config],
    wrap: (block, port) => [
      ...["mpm_event", "authz_core", "alias", "dir", "headers", "mime", "rewrite"].map(loadModule),
      "ServerName 127.0.0.1", `Listen 127.0.0.1:${port}`, "PidFile apache.pid", "ErrorLog apache.log", "TypesConfig /etc/mime.types",
      "User #65534", "Group #65534", "<VirtualHost *>", block, "</VirtualHost>",
    ].join("\n"),
    plain: `Alias /raft ${served}`,
  },
};

const { browser } = await startSite({ isCold: true });
before(() => {
  // Servers that start as root read files as another user.
  chmodSync(scratch, 0o755);
  cpSync(site, served, { recursive: true });
  for (const suffix of ["", ".gz", ".br"]) cpSync(join(served, `boot.js${suffix}`), join(served, SHORT_HASH + suffix));
});
after(async () => {
  await closeBrowsers();
  rmSync(scratch, { recursive: true });
});

async function assertServes(address, path, cacheControl) {
  const file = path || "index.html";
  for (const encoding of ["br", "gzip", "identity"]) {
    const response = await fetch(address + path, { headers: { "accept-encoding": encoding } });
    const header = (name) => response.headers.get(name);
    assert.ok(readFileSync(join(served, file)).equals(Buffer.from(await response.arrayBuffer())), `${file}: ${response.status}`);
    assert.deepEqual(
      [file, header("content-encoding") ?? "identity", header("cache-control"), header("x-content-type-options"), header("referrer-policy")],
      [file, encoding, cacheControl, "nosniff", "no-referrer"],
    );
    assert.match(header("content-type"), TYPES[extname(file)]);
    if (encoding !== "identity") assert.match(header("vary"), /accept-encoding/i);
  }
}

/** Starts a server with a block of settings, and returns its process and the site's address. */
async function start(context, { command: [program, ...args], wrap }, block) {
  const port = await freePort();
  writeFileSync(config, wrap(block, port));
  const server = spawn(program, args, { stdio: ["ignore", "ignore", "inherit"], env: { ...process.env, XDG_CONFIG_HOME: scratch, XDG_DATA_HOME: scratch } });
  await once(server, "spawn");
  context.after(() => stop(server));
  const address = `http://127.0.0.1:${port}/raft/`;
  await wait(program, () => fetch(address, { method: "HEAD" }).catch(() => undefined));
  return { server, address };
}

const showsCluster = (page) => wait("the cluster", () => page.run("() => !!document.querySelector('main:not(.first) .stage .node')"));

for (const [language, settings] of Object.entries(servers)) {
  for (const [name, launch] of Object.entries(engines)) {
    const skip = !has[name] && `${name} is not installed`;
    test(`${settings.command[0]} without settings: ${name} unpacks the program, and then works offline`, { skip }, (context) => withPage(context, launch, async (page) => {
      const { server, address } = await start(context, settings, settings.plain);
      await page.go(`${address}?view=simple`);
      await showsCluster(page);
      assert.ok(await page.run("() => performance.getEntriesByType('resource').some(({ name }) => name.endsWith('.wasm.gz'))"));
      await page.run("() => navigator.serviceWorker.ready.then(() => true)");
      await stop(server);
      await page.go(`${address}?view=protocol`);
      await showsCluster(page);
    }));
  }

  test(`the ${language} block`, async (context) => {
    const block = manual.split(`\`\`\`${language}\n`)[1].split("```")[0];
    const { address } = await start(context, settings, block.replaceAll("/srv/raftwerk", served));
    const redirected = await fetch(`${address.slice(0, -1)}?lang=zh`, { method: "HEAD" });
    assert.equal(redirected.url, `${address}?lang=zh`);
    for (const path of ["", "boot.js", "offline.js"]) await assertServes(address, path, "no-cache");
    const wasm = readdirSync(served).find((name) => /^raftwerk-page-.*\.wasm$/.test(name));
    for (const path of [wasm, SHORT_HASH]) await assertServes(address, path, "public, max-age=31536000, immutable");
    await assertElectsLeader(browser, address);
  });
}
