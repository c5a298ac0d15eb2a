// Installs Raftwerk in each supported way, deletes the sources, and uses the result. Run by `cargo xtask test install`.
// The Git installs use the current commit; the others use release/.

import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { homedir, tmpdir } from "node:os";
import { basename, join } from "node:path";
import { createInterface } from "node:readline";
import { after, test } from "node:test";
import { pathToFileURL } from "node:url";
import { gunzipSync } from "node:zlib";
import { button, elect, go, launch, open, serve } from "../e2e/browser.mjs";
import { execute, stop } from "../e2e/programs.mjs";
import { differences, readRecording } from "../package/recording.mjs";
import { assertElectsLeader } from "../e2e/smoke.mjs";
import { download } from "../e2e/visitor.mjs";

const root = join(import.meta.dirname, "../..");
const version = process.env.RAFTWERK_VERSION;
const libraries = ["raftwerk", "raftwerk-core", "raftwerk-engine", "raftwerk-site", "raftwerk-trace"];
const released = (name) => join(root, "release", name);
// A nested Cargo cannot use the directory that the outer one has locked.
const wasmTargetDir = join(process.env.CARGO_TARGET_DIR, "nested");

const scratch = mkdtempSync(join(tmpdir(), "raftwerk-install-"));
const newDirectory = () => mkdtempSync(join(scratch, "raftwerk-test-"));
const remove = (path) => rmSync(path, { recursive: true, force: true });
after(() => remove(scratch));

/** Unpacks an archive. The files get the current time, so that Cargo does not reuse an earlier build of them. */
function unpack(name, directory = newDirectory()) {
  // GNU tar would take the drive letter of a Windows path for a host.
  execute("tar", ["-xzmf", name, "-C", directory], { cwd: released(".") });
  return directory;
}

/** Calls `install` with the URL of a clone, then deletes the clone and Cargo's copies of it. */
function withClone(install) {
  const clone = newDirectory();
  execute("git", ["clone", "--quiet", root, clone]);
  try {
    return install(pathToFileURL(clone).href);
  } finally {
    remove(clone);
    const cargoHome = process.env.CARGO_HOME ?? join(homedir(), ".cargo");
    for (const cache of ["db", "checkouts"].map((name) => join(cargoHome, "git", name)).filter(existsSync)) {
      for (const name of readdirSync(cache)) if (name.startsWith(`${basename(clone)}-`)) remove(join(cache, name));
    }
  }
}

/** Cargo takes the files of a Git checkout to be unchanged, so it would reuse the build of an earlier commit. */
function removeEarlierBuilds() {
  const packages = [...libraries, "raftwerk-cli"].flatMap((name) => ["--package", name]);
  const wasm = ["--profile", "web", "--target", "wasm32-unknown-unknown", "--target-dir", wasmTargetDir];
  for (const build of [["--release"], wasm]) execute("cargo", ["clean", "--quiet", ...packages, ...build], { cwd: root });
}

function cargoInstall(args, env = {}) {
  const prefix = newDirectory();
  execute("cargo", ["install", "--root", prefix, ...args], { cwd: scratch, env: { ...process.env, ...env } });
  return join(prefix, "bin/raftwerk");
}

async function assertPageWorks(address) {
  const browser = await launch();
  await assertElectsLeader(browser, address).finally(() => browser.close());
}

async function assertSiteWorks(directory) {
  const server = await serve(directory);
  await assertPageWorks(server.address).finally(server.close);
}

function assertMatchesRecording(subcommand, json) {
  const { output } = readRecording("cli-1.1.jsonl").find(({ args }) => args[0] === subcommand);
  assert.deepEqual(differences(output, JSON.parse(json)), []);
}

async function assertCommandWorks(binary) {
  const cwd = newDirectory();
  const raftwerk = (...args) => execute(binary, args, { cwd });
  assert.equal(raftwerk("--version"), `raftwerk ${version}\n`);

  const server = spawn(binary, ["serve", "--port", "0", "--no-open", "--json"], { cwd, stdio: ["ignore", "pipe", "inherit"] });
  try {
    const { value } = await createInterface(server.stdout)[Symbol.asyncIterator]().next();
    assertMatchesRecording("serve", value);
    const { url } = JSON.parse(value);
    assert.equal(new URL(url).hostname, "127.0.0.1");
    assert.equal((await fetch(`${url}missing`)).status, 404);
    assert.equal((await fetch(url, { method: "POST" })).status, 405);
    for (const path of ["manual/", "read/zh/", "read/en/figures/who-leads-1.svg", "raftwerk.html"]) assert.equal((await fetch(url + path, { method: "HEAD" })).status, 200);
    assert.equal((await (await fetch(url)).text()).match(/rel="stylesheet"/g).length, 1);
    await assertPageWorks(url);
  } finally {
    await stop(server);
  }

  writeFileSync(join(cwd, "index.html"), "a course page");
  assert.throws(() => raftwerk("site", "."), /--force/);
  assert.deepEqual(readdirSync(cwd), ["index.html"]);
  assertMatchesRecording("site", raftwerk("site", ".", "--force", "--base-url", "https://example.org/raft", "--json"));
  assert.ok(gunzipSync(readFileSync(join(cwd, "index.html.gz"))).includes('"https://example.org/raft/picture.png"'));
  for (const path of ["manual/hosting.html", "read/zh/invent-raft.html"]) {
    assert.ok(readFileSync(join(cwd, "sitemap.xml")).includes(`https://example.org/raft/${path}`) && existsSync(join(cwd, path)));
  }
  await assertSiteWorks(cwd);

  assert.throws(() => raftwerk("site", "--single-file", "index.html"), /--force/);
  const file = join(newDirectory(), "handout.html");
  const { output } = readRecording("cli-1.4.jsonl").find(({ args }) => args.includes("--single-file"));
  assert.deepEqual(differences(output, JSON.parse(raftwerk("site", "--single-file", file, "--json"))), []);
  await assertPageWorks(pathToFileURL(file).href);
}

/** The major versions of npm that the package is installed with. */
const NPM_VERSIONS = [11, 12];

function npmInstall(npmVersion, ...args) {
  const cwd = newDirectory();
  writeFileSync(join(cwd, "package.json"), '{ "private": true }');
  const env = { ...process.env, CARGO_TARGET_DIR: wasmTargetDir };
  execute("npx", ["--yes", "--package", `npm@${npmVersion}`, "--", "npm", "install", "--no-audit", "--no-fund", ...args], { cwd, env });
  return cwd;
}

function assertPackageWorks(cwd) {
  const manifest = JSON.parse(readFileSync(join(cwd, "node_modules/raftwerk/package.json"), "utf8"));
  assert.equal(manifest.version, version);
  assert.ok(existsSync(join(cwd, "node_modules/raftwerk", manifest.types)));
  writeFileSync(join(cwd, "elect.mjs"), `import { Simulation } from "raftwerk";
    const run = new Simulation();
    run.elect(2);
    process.stdout.write(String(run.state().leader));`);
  assert.equal(execute(process.execPath, ["elect.mjs"], { cwd }), "2");
}

test("the page archive", () => assertSiteWorks(unpack(`raftwerk-page-${version}.tar.gz`)));

test("the page from `trunk build`, with its manual, its articles and Download as HTML", async (t) => {
  const server = await serve(process.env.RAFTWERK_TRUNK_SITE);
  t.after(server.close);
  const browser = await launch();
  t.after(() => browser.close());
  await assertElectsLeader(browser, server.address);

  const { page, context, done } = await open(browser, server.address, { real: true });
  await button(page, "Share").click();
  const file = join(newDirectory(), "run.html");
  writeFileSync(file, (await download(page, "Download as HTML")).bytes);

  await go(page, "Lessons");
  for (const [path, heading] of [["manual/teaching.html", /Teach/], ["read/en/index.html", /Learn Raft/]]) {
    const [tab] = await Promise.all([context.waitForEvent("page"), page.locator(`a[href="${path}"]`).click()]);
    assert.match(await tab.locator("h1").textContent(), heading);
    await tab.close();
  }
  await done();

  const saved = await open(browser, pathToFileURL(file).href, { offline: true });
  await elect(saved.page);
  await saved.done();

  // An experiment runs in a worker, which needs its own copy of the translations.
  const experimentUrl = `${pathToFileURL(file)}?lang=zh&experiment={"trials":2}`;
  const experiment = await open(browser, experimentUrl, { real: true, offline: true });
  await experiment.page.locator(".results .finding").waitFor();
  await experiment.done();
});

test("the single file", () => assertPageWorks(pathToFileURL(released(`raftwerk-${version}.html`)).href));

test("the binary archive", () => {
  const name = `raftwerk-${version}-${execute("rustc", ["--print", "host-tuple"]).trim()}`;
  return assertCommandWorks(join(unpack(`${name}.tar.gz`), name, "raftwerk"));
});

test("cargo install from the crates", () => {
  const sources = newDirectory();
  const crate = (name) => join(unpack(`${name}-${version}.crate`, sources), `${name}-${version}`);
  // Patches stand in for the registry, which does not have this version yet.
  const patches = libraries.flatMap((name) => ["--config", `patch.crates-io.${name}.path=${JSON.stringify(crate(name))}`]);
  const cli = crate("raftwerk-cli");
  execute("cargo", ["fetch", ...patches], { cwd: cli });
  const binary = cargoInstall(["--path", cli, "--debug", ...patches], { CARGO_PROFILE_DEV_DEBUG: "false" });
  remove(sources);
  return assertCommandWorks(binary);
});

test("cargo install from Git, which names a missing wasm target", () => assertCommandWorks(withClone((url) => {
  const args = ["--git", url, "raftwerk-cli"];
  removeEarlierBuilds();
  if (process.platform !== "win32") {
    // A compiler that finds no standard library for wasm.
    const rustc = join(newDirectory(), "rustc");
    writeFileSync(rustc, '#!/bin/sh\ncase "$*" in *"--target wasm32"*) set -- --sysroot "${0%/*}" "$@";; esac\nexec rustc "$@"\n', { mode: 0o755 });
    assert.throws(() => cargoInstall(args, { RUSTC: rustc }), /run `rustup target add wasm32-unknown-unknown`/);
  }
  return cargoInstall(args, { RAFTWERK_WASM_TARGET_DIR: wasmTargetDir });
})));

for (const npmVersion of NPM_VERSIONS) {
  test(`npm ${npmVersion} installs the package from the tarball`, () => assertPackageWorks(npmInstall(npmVersion, released(`raftwerk-${version}.tgz`))));
  test(`npm ${npmVersion} installs the package from Git`, () => assertPackageWorks(withClone((url) => npmInstall(npmVersion, "--allow-git=root", `git+${url}`))));
}
