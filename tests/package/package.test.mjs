// The npm package: its examples in Node and in a browser, its types under strict TypeScript, what it refuses, and that a run
// scripted by a third person opens in the page at its moment.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { fileURLToPath } from "node:url";
import { DEADLINE_MS, headline, importFile, leaders, names, open, position, seal, serve } from "../e2e/browser.mjs";
import { execute } from "../e2e/programs.mjs";
import { startSite } from "../e2e/setup.mjs";
import { differences } from "./recording.mjs";

const inside = (path) => fileURLToPath(new URL(`../../${path}`, import.meta.url));
const pkg = inside("pkg");

/** The examples of a text: what is run, and what it prints (if the text says so). */
function examples(path) {
  const text = readFileSync(inside(path), "utf8");
  return [...text.matchAll(/```js\n(.*?)```\n(?:\n```text\n(.*?)```\n)?/gs)].map(([, code, prints]) => ({ code, prints }));
}
const all = [...examples("docs/reference/api.md"), ...examples("package/README.md")];

const { server, browser } = await startSite();
const folder = mkdtempSync(join(tmpdir(), "raftwerk-"));
mkdirSync(join(folder, "node_modules"));
symlinkSync(pkg, join(folder, "node_modules/raftwerk"), "junction");
after(() => rmSync(folder, { recursive: true }));

function inNode(code) {
  const file = join(folder, "example.mjs");
  writeFileSync(file, code);
  return execFileSync(process.execPath, [file], { encoding: "utf8", stdio: ["ignore", "pipe", "inherit"] });
}

async function inBrowser(code) {
  const host = await serve(pkg);
  const context = await browser.newContext();
  const page = await context.newPage();
  page.setDefaultTimeout(DEADLINE_MS);
  const faults = [];
  page.on("pageerror", (error) => faults.push(String(error)));
  await page.addInitScript(() => {
    window.printed = "";
    const shown = (value) => (typeof value === "bigint" ? `${value}n` : String(value));
    console.log = (...values) => { window.printed += `${values.map(shown).join(" ")}\n`; };
  });
  const html = `<!doctype html><link rel="icon" href="data:,"><script type="importmap">{"imports":{"raftwerk":"./browser.js"}}</script><script type="module">${code.replaceAll("</script", "<\\/script")}\nwindow.isDone = true;</script>`;
  await page.route("**/example.html", (route) => route.fulfill({ contentType: "text/html", body: html }));
  await page.goto(`${host.address}example.html`);
  await page.waitForFunction(() => window.isDone || false).catch((problem) => faults.push(String(problem)));
  // Nothing but what was asked for is left in the page.
  const globals = await page.evaluate(() => Object.keys(globalThis).filter((name) => /raft|wasm|wbg|simulation/i.test(name)));
  const printed = await page.evaluate(() => window.printed);
  await context.close();
  await host.close();
  assert.deepEqual(faults, []);
  assert.deepEqual(globals, []);
  return printed;
}

test("the examples of docs/reference/api.md and of the package print what stands there, in Node and in a browser", async () => {
  assert.ok(all.length >= 5, `${all.length} examples`);
  for (const { code, prints } of all) {
    const printed = inNode(code);
    assert.ok(printed.length > 10, code);
    if (prints !== undefined) assert.equal(printed, prints, code);
    assert.equal(await inBrowser(code), printed, code);
  }
});

test("the types compile under strict TypeScript", () => {
  writeFileSync(join(folder, "strict.mts"), readFileSync(inside("tests/package/strict.ts")));
  const compilerOptions = {
    strict: true, noUncheckedIndexedAccess: true, exactOptionalPropertyTypes: true, noUnusedLocals: true, skipLibCheck: false,
    module: "nodenext", target: "esnext", lib: ["esnext", "dom"], types: [], noEmit: true,
  };
  writeFileSync(join(folder, "tsconfig.json"), JSON.stringify({ compilerOptions, files: ["strict.mts"] }));
  const tsc = join(process.env.RAFTWERK_NPM, "typescript/bin/tsc");
  execFileSync(process.execPath, [tsc, "-p", folder], { stdio: "inherit" });
});

test("what npm packs can be installed, and used from Node, from a bundler and by a plain page", async () => {
  const fresh = mkdtempSync(join(tmpdir(), "raftwerk-fresh-"));
  const inFresh = (program, ...args) => execute(program, args, { cwd: fresh });
  const file = inFresh("npm", "pack", "--silent", pkg).trim();
  assert.match(file, /^raftwerk-\d+\.\d+\.\d+\.tgz$/);
  writeFileSync(join(fresh, "package.json"), '{ "private": true, "type": "module" }');
  inFresh("npm", "install", "--offline", "--no-audit", "--no-fund", `./${file}`);
  writeFileSync(join(fresh, "script.js"), `import { Simulation } from "raftwerk";
    const run = new Simulation({ format: 1, protocol: { classic: {} }, replicas: 3, seed: "7" });
    run.elect(2);
    globalThis.document?.body.append(run.state().leader);
    console.log(run.state().leader);`);
  assert.equal(inFresh(process.execPath, "script.js"), "2\n");
  // The bundler puts the wasm file beside its own.
  const esbuild = join(process.env.RAFTWERK_NPM, ".bin/esbuild");
  inFresh(esbuild, "script.js", "--bundle", "--format=esm", "--outfile=bundle/script.js", "--log-level=warning");
  cpSync(join(fresh, "node_modules/raftwerk/raftwerk_bg.wasm"), join(fresh, "bundle/raftwerk_bg.wasm"));
  writeFileSync(join(fresh, "bundled.html"), '<!doctype html><body><script type="module" src="bundle/script.js"></script>');
  writeFileSync(join(fresh, "plain.html"), `<!doctype html><body>
    <script type="importmap">{ "imports": { "raftwerk": "./node_modules/raftwerk/browser.js" } }</script>
    <script type="module" src="script.js"></script>`);
  const host = await serve(fresh);
  for (const name of ["bundled", "plain"]) {
    const page = await browser.newPage();
    page.setDefaultTimeout(DEADLINE_MS);
    await page.goto(`${host.address}${name}.html`);
    await page.waitForFunction(() => document.body.innerText.trim() === "2");
    await page.close();
  }
  await host.close();
  rmSync(fresh, { recursive: true });
});

/** All names that the package's types say, and the codes and arguments of all that happens in the runs that must open for ever. */
async function said() {
  const types = ["index.d.ts", "raftwerk.d.ts"].map((name) => readFileSync(join(pkg, name), "utf8")).join("\n");
  const plain = types.replace(/\/\*[^]*?\*\/|\/\/.*/g, "").replace(/export (interface InitOutput|type (SyncInitInput|InitInput))[^]*/, "");
  const names = new Set(plain.match(/"[\w ]+"|\b[a-zA-Z]\w*(?=\??:|\()|(?<=\b(?:interface|type) )\w+/g));
  const { Simulation } = await importFile(pkg, "node.js");
  for (const line of readFileSync(inside("tests/golden/links.txt"), "utf8").split("\n")) {
    if (!line || line.startsWith("#")) continue;
    const run = Simulation.fromLink(line.split(" ")[1]);
    for (const { code, args } of run.trace(1, run.position()).flatMap(({ notes }) => notes)) {
      for (const name of [code, ...Object.keys(args).map((arg) => `${code}.${arg}`)]) names.add(name);
    }
  }
  return names;
}

test("an experiment gives the numbers that the command gave, and opens its trials", async () => {
  const { experiment } = await importFile(pkg, "node.js");
  const { output } = JSON.parse(readFileSync(inside("tests/golden/cli-experiment.jsonl"), "utf8"));
  const report = await experiment({ trials: 20, settings: [{}, { protocol: "kraft" }] });
  assert.deepEqual(differences(output, report), []);
  assert.equal(report.csv().trim().split("\n").length, 41);
  assert.ok(report.open(1, 19).position() > 0n);
  assert.throws(() => report.open(2, 0), /no such trial/);
  await assert.rejects(experiment({ trials: 10_001 }), { code: "range", path: "trials" });
  await assert.rejects(experiment({ signal: AbortSignal.abort() }), { name: "AbortError" });
});

test("no text of a run with separate quorum sizes speaks of a majority or of an expired timeout that was forced", async () => {
  const { Simulation } = await importFile(pkg, "node.js");
  const run = new Simulation({ format: 1, protocol: { classic: { quorum: { election: 2, commit: 2 } } }, replicas: 5 });
  run.elect(1);
  const write = run.apply({ append: { replica: 1, key: 0, value: "1", count: 1 } });
  const questions = ["why_nobody_elected", { why_not_elected: { node: 2 } }, { why_not_committed: { offset: 1 } }];
  const answers = questions.map((question) => run.ask(question));
  run.settle();
  const trace = run.trace(1, run.position());
  const results = [write, answers, trace, trace.map((_, index) => run.explain(index + 1)), run.state(), run.pending(),
    run.outcomes(5), run.needs(), run.violations(), run.mermaid(1, run.position())];
  assert.ok(trace.some(({ notes }) => notes.some(({ text }) => text.includes("an election quorum"))));
  assert.doesNotMatch(JSON.stringify(results), / majority|timeout expired/);
});

test("names that others use stay for ever", async () => {
  const path = inside("tests/golden/names.txt");
  const now = await said();
  const known = existsSync(path) ? readFileSync(path, "utf8").split("\n").filter(Boolean) : [];
  assert.deepEqual(known.filter((name) => !now.has(name)), [], "names that are gone");
  if (process.env.RAFTWERK_WRITE) writeFileSync(path, `${[...now].sort().join("\n")}\n`);
  else assert.equal(known.length, now.size, "RAFTWERK_WRITE=1 adds new names");
});

test("a script of 15 lines builds a partition, runs to two leaders and prints a link, which opens the page at that moment", async () => {
  const [{ code }] = examples("docs/reference/api.md");
  assert.ok(code.trimEnd().split("\n").length <= 15);
  const link = inNode(code).match(/https:\/\/raftwerk\.example\/(#\S+)/)[1];
  const it = await open(browser, server.address + link);
  const { page } = it;
  assert.equal((await leaders(page)).length, 2, (await names(page)).join());
  const terms = new Set((await leaders(page)).map((name) => name.match(/term (\d+)/)[1]));
  assert.equal(terms.size, 2, "in different terms");
  assert.ok(await position(page) > 20);
  assert.equal(await page.title(), "Two leaders · Raftwerk");
  assert.match(await headline(page), / are leaders at the same time/);
  await it.done();
});

test("what is wrong is refused with its code and its field, and nothing has changed", async () => {
  const { Simulation } = await importFile(pkg, "node.js");
  const run = new Simulation({ format: 1, protocol: { classic: {} }, replicas: 3, seed: "7" });
  run.run({ condition: { role: { role: "leader" } } });
  const before = [run.digest().run, run.length(), run.link()];
  const circle = {};
  circle.circle = circle;
  const deep = JSON.parse("[".repeat(1000) + "]".repeat(1000));
  const bad = [
    [() => new Simulation({ format: 1 }), "shape", "scenario"],
    [() => new Simulation({ format: 1, protocol: { classic: {} }, sed: "3" }), "shape", "sed"],
    [() => new Simulation({ format: 1, protocol: { classic: {} }, seed: 7 }), "shape", "seed"],
    [() => new Simulation({ format: 1, protocol: { classic: {} }, seed: "18446744073709551616" }), "shape", "seed"],
    [() => new Simulation({ format: 2, protocol: { classic: {} } }), "version", "format"],
    [() => new Simulation({ format: 1, protocol: { classic: {} }, replicas: 26 }), "range", "replicas"],
    [() => new Simulation(circle), "shape", "scenario"],
    [() => new Simulation(deep), "shape", "[0]"],
    [() => new Simulation(() => 1), "shape", "scenario"],
    [() => Simulation.fromLink(""), "empty", ""],
    [() => Simulation.fromLink("#"), "empty", ""],
    [() => Simulation.fromLink("https://raftwerk.example/"), "empty", ""],
    [() => Simulation.fromLink(`${before[2]}A`), "damaged", ""],
    [() => Simulation.fromLink(seal("9.AAAA")), "version", ""],
    [() => run.apply({ crash: { replica: 4 } }), "no_such", "command.replica"],
    [() => run.apply({ crash: { replica: 1, twice: true } }), "shape", "crash.twice"],
    [() => run.apply("heal"), "cannot_be_done", ""],
    [() => run.apply(), "shape", "command"],
    [() => run.step("timer 9"), "no_such", "name"],
    [() => run.seek(-1), "shape", "position"],
    [() => run.seek(1.5), "shape", "position"],
    [() => run.seek(2 ** 60), "shape", "position"],
    [() => run.seek(2n ** 64n), "shape", "position"],
    [() => run.run({ until: NaN }), "shape", "options"],
    [() => new Simulation({ format: 1, protocol: { classic: {} }, commands: [{ step: "0", at_us: "0", command: { crash: { replica: 9 } } }] }), "no_such", "commands[0].command.replica"],
    [() => new Simulation({ format: 1, protocol: { classic: {} }, ["\u202e".repeat(10_000)]: 1 }), "shape", ""],
    [() => run.run({ until: "soon" }), "shape", "until"],
    [() => run.run({ condition: { role: { node: 7, role: "leader" } } }), "no_such", "condition"],
    [() => run.trace(0, 100_000), "too_much", "to"],
    [() => run.explain(1_000_000), "range", "position"],
    [() => run.ask({ why_not_elected: { node: 0 } }), "no_such", "node"],
  ];
  for (const [attempt, code, path] of bad) {
    assert.throws(attempt, (error) => {
      assert.ok(error instanceof Error && error.name === "RaftwerkError", `${attempt}: ${error}`);
      assert.deepEqual([error.code, error.path], [code, path], `${attempt}: ${error.message}`);
      assert.ok(error.message.length > 10 && error.message.length < 400, error.message);
      return true;
    }, String(attempt));
  }
  assert.deepEqual([run.digest().run, run.length(), run.link()], before);
});

test("time stands where a run stops, and never goes back by running", async () => {
  const { Simulation } = await importFile(pkg, "node.js");
  const run = new Simulation();
  assert.deepEqual(run.run({ until: 3_000_000 }).reason, "time");
  const seen = [run.now(), run.position(), run.digest().run];
  assert.equal(seen[0], 3_000_000n);
  assert.deepEqual(run.run({ until: "3" }), { reason: "time", events: "0" });
  assert.deepEqual(run.run({ maxEvents: 0 }), { reason: "events", events: "0" });
  assert.deepEqual([run.now(), run.position(), run.digest().run], seen);
  assert.deepEqual(run.run({ until: 9_000_000n, maxEvents: 2, condition: { leaders: 2 } }), { reason: "events", events: "2" });
  run.stepBack();
  assert.equal(run.position(), seen[1] + 1n);
  assert.equal(run.length(), seen[1] + 2n);
  run.seek(10n ** 9n);
  assert.equal(run.position(), run.length());
});

test("acting in the past as often as one likes: there is one future", async () => {
  const { Simulation } = await importFile(pkg, "node.js");
  const run = new Simulation();
  run.run({ maxEvents: 40 });
  for (let turn = 0; turn < 120; turn += 1) {
    run.seek(20);
    run.apply({ set_cut: { from: 1, to: 2, is_cut: true } });
    run.run({ maxEvents: 10 });
  }
  assert.equal(run.scenario().commands.length, 1);
});

test("64-bit seeds, hostile names and a run of a million events", async () => {
  const { Simulation } = await importFile(pkg, "node.js");
  const seeds = ["0", "9007199254740991", "9007199254740992", "9007199254740993", "18446744073709551615"];
  const runs = seeds.map((seed) => {
    const run = new Simulation({ format: 1, protocol: { classic: {} }, replicas: 3, seed });
    run.run({ maxEvents: 50 });
    const again = Simulation.fromLink(run.link());
    assert.equal(again.scenario().seed, seed);
    assert.equal(again.difference(), null);
    return run.digest().run;
  });
  assert.equal(new Set(runs).size, seeds.length);
  const odd = ["__proto__", "constructor", "toString", "NaN", ""];
  const run = new Simulation({ format: 1, protocol: { classic: {} }, replicas: 5, names: odd });
  assert.deepEqual(Simulation.fromLink(run.link()).scenario().names, odd);
  assert.equal({}.polluted, undefined);
  assert.deepEqual(run.run({ maxEvents: 1_000_000 }), { reason: "events", events: "1000000" });
  assert.deepEqual(run.violations(), []);
});

test("large values, snapshots and offsets as text are handled, and calls that throw are rolled back", async () => {
  const { Simulation } = await importFile(pkg, "node.js");
  const run = new Simulation({ format: 1, protocol: { classic: {} }, replicas: 1 });
  const append = (value, count) => run.apply({ append: { replica: 1, key: 0, value, count } });
  run.elect(1);
  append("1", 4);
  run.apply({ take_snapshot: { replica: 1 } });
  append("9007199254740990", 4);
  const [node] = run.state().nodes;
  assert.deepEqual([node.log, node.log_start, node.state_machine], [[[1, 4]], "5", { 0: "9007199254740993" }]);
  for (const { notes } of [run.apply({ read: { replica: 1, key: 0 } }), run.explain(run.position()), ...run.trace(-1, run.position())]) {
    assert.match(JSON.stringify(notes.map(({ args }) => args)), /"9007199254740993"/);
  }
  for (const offset of [node.committed, 2n, 2]) assert.equal(run.run({ condition: { committed: { offset } } }).reason, "condition");

  const kraft = new Simulation({ format: 1, protocol: { kraft: { voters_from: "log" } }, replicas: 3 });
  const rollsBack = (call, code) => {
    const before = [kraft.link(), kraft.length()];
    assert.throws(call, { name: "RaftwerkError", code });
    assert.deepEqual([kraft.link(), kraft.length()], before);
  };
  kraft.run({ until: 5_000_000 });
  rollsBack(() => kraft.elect(1), "cannot_be_done");
});

test("settle returns while KRaft's followers keep fetching from a leader that has resigned", async () => {
  const { Simulation } = await importFile(pkg, "node.js");
  const run = new Simulation({ format: 1, protocol: { kraft: {} }, replicas: 5 });
  run.elect(1);
  run.settle();
  run.apply({ resign: { replica: 1 } });
  assert.ok(run.settle() >= 8);
  assert.ok(run.state().messages.length > 0);
  assert.equal(run.run({ condition: { role: { role: "leader" } } }).reason, "condition");
});

test("settle throws if an exchange is endless, and leaves the run as it was", async () => {
  const { Simulation } = await importFile(pkg, "node.js");
  // Under behaviour 1, a leader never goes back before matchIndex, so a follower that has lost its disk rejects every retry.
  const run = new Simulation({ format: 1, behaviour: 1, protocol: { classic: {} }, replicas: 3 });
  const write = (value) => run.apply({ append: { replica: 1, key: 0, value, count: 1 } });
  run.elect(1);
  write("1");
  run.settle();
  run.apply({ crash: { replica: 2 } });
  write("2");
  run.settle();
  run.apply({ restart: { replica: 2, is_wiped: true } });
  write("3");
  const link = run.link();
  assert.throws(() => run.settle(), { code: "too_much" });
  assert.equal(run.link(), link);
  for (let wave = 0; wave < 5_000; wave += 1) assert.ok(run.deliverAll() > 0);
  assert.deepEqual(run.entries(2), []);
});

test("the scenarios and client numbers of the preview release are accepted", async () => {
  const { Simulation } = await importFile(pkg, "node.js");
  const play = (client) => {
    const run = new Simulation({ format: 1, protocol: { classic: {} }, view: { selection: null, panel: null } });
    run.run({ condition: { role: { node: null, role: "leader" } } });
    run.apply({ add_client: { timeout_ms: 500, backoff_ms: 100, attempts: 50 } });
    run.apply({ client_request: { client, key: 0, value: "1" } });
    run.apply({ partition: { groups: [[run.state().leader]] } });
    assert.equal(run.run({ condition: { leaders: 2 } }).reason, "condition");
    return run.link();
  };
  assert.equal(play(1), play(101));
});

test("the error for an unknown condition lists the valid ones", async () => {
  const { Simulation } = await importFile(pkg, "node.js");
  const run = new Simulation({ format: 1, protocol: { classic: {} } });
  for (const condition of ["two_leaders", { two_leaders: true }]) {
    assert.throws(() => run.run({ condition }), { code: "shape", path: /^condition/, message: /`two_leaders`.*`role`, `leaders`.*`next`, `idle`$/ });
  }
  assert.throws(() => run.run({ condition: { next: "delivery" } }), { message: /`election`.*`message`/ });
  assert.equal(run.position(), 0n);
});

test("judgeTrace reads a log that is not valid text, and says so in a note", async () => {
  const { judgeTrace } = await importFile(pkg, "node.js");
  const log = '{"node":"ELEIÇÃO","role":"leader","term":1}';
  const { nodes, sections } = judgeTrace(Buffer.from(log, "latin1"));
  assert.deepEqual(nodes, ["ELEI%C7%C3O"]);
  assert.match(sections[0].notes[0], /^One line has unreadable characters.*as UTF-8/);
  assert.deepEqual(judgeTrace(Buffer.from(`\ufeff${log}`, "utf16le")).nodes, ["ELEIÇÃO"]);
  assert.throws(() => judgeTrace(Buffer.from(log, "utf16le")), { code: "empty", message: /save it as UTF-8/ });
});

test("judgeTrace reads named files and bytes, and lists their elections", async () => {
  const { judgeTrace } = await importFile(pkg, "node.js");
  const data = (name) => readFileSync(new URL(`../trace/data/${name}`, import.meta.url));
  const files = ["n1.log", "n2.log", "n3.log", "n4.log"].map((name) => ({ name, data: data(`etcd-json/${name}`) }));
  const { elections, faults, rejected } = judgeTrace(files);
  assert.deepEqual([faults, rejected, elections[0].at, elections[0].leaderless_ms], [[], 0, { file: "n2.log", line: 69 }, null]);
  assert.deepEqual([elections[4].leader, elections[4].cause, elections[4].since_detection_ms], ["n1", "no_quorum", 11_321]);
  assert.deepEqual(judgeTrace(data("cases/L20-two-leaders.log.gz")).faults[0].evidence.map(({ line }) => line), [1, 2]);
  for (const [name, expected] of Object.entries(JSON.parse(data("cases/expected.json")))) {
    const result = judgeTrace(String(data(`cases/${name}`)), expected.patterns && String(data(`cases/${expected.patterns}`)));
    assert.deepEqual(result.faults.map(({ line }) => line), expected.faults, name);
  }
  const [campaign] = judgeTrace(data("endings/kafka-voter.log")).sections[0].ending[2].events;
  assert.deepEqual([campaign.code, campaign.term, campaign.rejected, campaign.leader], ["campaigned", 15, ["1"], null]);
  assert.throws(() => judgeTrace([null]), { path: "text[0]" });
  assert.throws(() => judgeTrace(7), { path: "text" });
});
