// Links, files, sharing and embedding, as people use and misuse them.
//
// Links are made with the package (`pkg/`), as a third person would. src/app/shell/model/tests/links.rs tries more
// kinds of damage without a browser.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import { after, test } from "node:test";
import { DEADLINE_MS, act, ask, button, elect, headline, leaders, menu, moment, names, node, open, pass, position, ready, seal, stepEvent, until } from "./browser.mjs";
import { startSite } from "./setup.mjs";
import { openShare } from "./visitor.mjs";
import { Simulation } from "../../pkg/node.js";

const { server, browser } = await startSite();

const classic = (more = {}) => ({ format: 1, protocol: { classic: {} }, ...more });
const fragment = (scenario, events = 0) => {
  const run = new Simulation(scenario);
  if (events > 0) run.run({ maxEvents: events });
  return run.link("").slice(1);
};
const says = (page) => page.getByRole("alert").getByRole("heading").textContent();
const goTo = (page, hash) => page.evaluate((it) => { location.hash = it; }, hash);
const at = (page, events) => until(page, `event ${events}`, async () => { const { position: here } = await ask(page, "state"); return Number(here) === events; });
const notice = (page, text) => page.getByText(text).first().waitFor();
const field = (page) => page.getByLabel("Link to this moment");
const count = (page, nodes) => page.waitForFunction((n) => document.querySelectorAll(".nodes .node").length === n, nodes);

/** Gives the page text, as pasting anywhere does. */
const paste = (page, text) => page.evaluate((it) => {
  const clipboardData = new DataTransfer();
  clipboardData.setData("text/plain", it);
  document.body.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
}, text);
const drop = (page, name, text) => page.evaluate(([called, it]) => {
  const dataTransfer = new DataTransfer();
  dataTransfer.items.add(new File([it], called, { type: "application/json" }));
  document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
}, [name, text]);
async function download(page, press) {
  const [file] = await Promise.all([page.waitForEvent("download"), press()]);
  return { name: file.suggestedFilename(), text: readFileSync(await file.path(), "utf8"), path: await file.path() };
}
test("if a link is cut off, nothing but the error is shown, and the next good link works", async () => {
  const good = fragment(classic({ title: "Good", commands: [] }), 30);
  const it = await open(browser, `${server.address}#${good}`);
  const { page } = it;
  assert.equal((await names(page)).length, 5);
  const bad = good.slice(0, -5);
  await goTo(page, bad);
  await page.getByRole("alert").waitFor();
  assert.equal(await says(page), "This link is incomplete or damaged", bad);
  assert.equal(await page.locator(".nodes .node").count(), 0, "no run is shown");
  assert.ok(page.url().endsWith(`#${bad}`), "the damaged text stays");
  await goTo(page, good);
  await at(page, 30);
  await goTo(page, seal("9.AAAA"));
  assert.equal(await says(page), "This link uses an unknown format version");
  await it.done();
});

test("names of any kind come back exactly, whatever a relay does to the link", async () => {
  const odd = ["50% & up", "a+b=c?#/", "节点 ①", "👩‍👩‍👧‍👦"];
  const link = fragment(classic({ replicas: 4, names: odd, seed: "3" }));
  const escaped = link.replace(/[^A-Za-z0-9]/g, (letter) => `%${letter.charCodeAt(0).toString(16).toUpperCase().padStart(2, "0")}`);
  const it = await open(browser, `${server.address}#${escaped}`);
  const shown = await names(it.page);
  odd.forEach((name, i) => assert.ok(shown[i].startsWith(`${name},`), `${shown[i]} is ${name}`));
  assert.equal(await moment(it.page), link);
  await it.done();
});

test("what a mail or a chat adds behind a link does no harm; anything else does not pass", async () => {
  const link = fragment(classic({ seed: "5" }), 12);
  const it = await open(browser, server.address);
  const { page } = it;
  await goTo(page, `${link}，然后看第三课`);
  await at(page, 12);
  await goTo(page, `${link}x`);
  await page.getByRole("alert").waitFor();
  assert.equal(await page.locator(".nodes .node").count(), 0);
  await it.done();
});

test("a link opens with a slash, a file's name or neither before the #", async () => {
  const link = fragment(classic({ seed: "5" }), 12);
  for (const path of ["", "index.html", "?utm_source=mail"]) {
    const other = await open(browser, `${server.address}${path}#${link}`);
    assert.equal(await moment(other.page), link, path);
    await other.done();
  }
  const bare = await open(browser, `${server.address.slice(0, -1)}#${link}`);
  assert.equal(await moment(bare.page), link);
  await bare.done();
});

test("keys such as __proto__ are refused as unknown fields; nodes of such names are nodes like any other", async () => {
  const it = await open(browser, server.address);
  const { page } = it;
  const here = await moment(page);
  const bad = [
    `{"format":1,"protocol":{"classic":{}},"__proto__":{"polluted":1}}`,
    `{"format":1,"protocol":{"classic":{"__proto__":{"polluted":1}}}}`,
    `{"format":1,"protocol":{"classic":{}},"links":{"constructor":{"prototype":{"polluted":1}}}}`,
    `{"format":1,"protocol":{"classic":{}},"view":{"__proto__":{"polluted":1}}}`,
  ];
  for (const text of bad) {
    await paste(page, text);
    await notice(page, /The input cannot be opened: .*unknown field/);
    assert.equal(await moment(page), here);
    assert.deepEqual(await page.evaluate(() => [{}.polluted, Object.keys(Object.prototype), [].polluted]), [undefined, [], undefined]);
  }
  const honest = ["__proto__", "constructor", "toString", "hasOwnProperty", "NaN", ""];
  await paste(page, JSON.stringify(classic({ replicas: 6, names: honest, seed: "2" })));
  await count(page, 6);
  const shown = await names(page);
  ["__proto__", "constructor", "toString", "hasOwnProperty", "NaN", "Node 6"].forEach((name, i) => assert.ok(shown[i].startsWith(`${name},`), shown[i]));
  await it.done();
});

const hostile = [
  "<img src=x onerror=\"window.hit=1\">",
  "</script><script>window.hit=1</script>",
  "javascript:window.hit=1",
  "<svg onload=window.hit=1><animate onbegin=window.hit=1></svg>",
  "\u202Egnorw\u202E\u2066 %%{init: {}}%% ;-->`|#quot;",
  "L".repeat(100_000),
];

test("hostile text is text: on the page, in its title, in errors and in everything that is saved", async () => {
  for (const text of hostile) {
    const scenario = classic({ title: text, replicas: 3, seed: "4", names: [text, `${text}2`, "ok"], chapters: [{ position: "0", text }, { position: "5", text }] });
    const it = await open(browser, `${server.address}#${fragment(scenario, 8)}`);
    const { page } = it;
    page.on("dialog", () => it.faults.push("a dialog"));
    assert.equal((await names(page)).length, 3);
    await button(page, "Protocol").click();
    await page.locator(".nodes .node").first().click();
    await page.keyboard.press("a");
    const fits = () => page.evaluate(() => document.documentElement.scrollWidth <= innerWidth);
    assert.ok(await fits(), "the layout holds");
    const seen = await page.evaluate(() => document.body.innerText + document.title + [...document.querySelectorAll("*")].flatMap((it) => [...it.attributes].map(({ value }) => value)).join(""));
    assert.doesNotMatch(seen, /[\u202A-\u202E\u2066\u2067]/);
    assert.ok((await page.title()).length < 120);
    assert.equal(await page.locator("img, script:not([src])").count(), 0);
    await openShare(page);
    const take = (name) => download(page, () => button(page, name).click());
    const svg = await take("Image (SVG)");
    assert.match(svg.name, /^[a-z0-9-]{1,60}\.svg$/);
    const viewer = await it.context.newPage();
    const parsed = await viewer.evaluate((it) => {
      const drawn = new DOMParser().parseFromString(it, "image/svg+xml");
      const all = [...drawn.querySelectorAll("*")];
      return { names: [...new Set(all.map(({ localName }) => localName))], on: all.flatMap((node) => [...node.attributes].map(({ name }) => name)).filter((name) => name.startsWith("on") || name.includes("href")) };
    }, svg.text);
    await viewer.close();
    assert.deepEqual(parsed.on, []);
    for (const name of ["parsererror", "script", "img", "animate", "foreignObject"]) assert.ok(!parsed.names.includes(name), name);
    const mermaid = await take("Events as a sequence diagram");
    assert.match(mermaid.text, /^sequenceDiagram\n/);
    for (const line of mermaid.text.split("\n")) assert.doesNotMatch(line.replace(/#\d+;/g, "").replace(/^ {2}\w+--?[>x)]+\w+: /, ""), /[<>;%`|"{}]|javascript:w/, line);
    const file = await take("Scenario");
    assert.deepEqual(JSON.parse(file.text).names, [text, `${text}2`, "ok"], "the file has it as it was");
    // In an error too.
    await page.keyboard.press("Escape");
    await paste(page, JSON.stringify({ format: 1, protocol: { classic: {} }, [text]: 1 }));
    await page.locator("body", { hasText: "cannot be opened" }).waitFor();
    assert.doesNotMatch(await page.evaluate(() => document.body.innerText), /[\u202A-\u202E\u2066\u2067]|L{2000}/);
    assert.ok(await fits(), "the layout holds");
    assert.equal(await page.evaluate(() => window.hit), undefined);
    await it.done();
  }
});

test("addresses that do not decode are an error, not a crash; a bare # is the start page", async () => {
  const good = fragment(classic({ seed: "8" }), 9);
  for (const [hash, isStart] of [["#", true], ["#%E0%A4%A", false]]) {
    const it = await open(browser, `${server.address}?x=%${hash}`);
    if (isStart) assert.equal((await names(it.page)).length, 5);
    else assert.equal(await says(it.page), "This link is incomplete or damaged", hash);
    await goTo(it.page, good);
    await at(it.page, 9);
    await it.done();
  }
});

test("sharing twice gives the same link; what is shown is what is copied; it opens there", async () => {
  const it = await open(browser, server.address);
  const { page } = it;
  await elect(page);
  await button(page, "Share").click();
  const first = await field(page).inputValue();
  assert.equal(new URL(first).hash.slice(1), await moment(page));
  await stepEvent(page);
  const next = await field(page).inputValue();
  assert.equal(new URL(next).hash.slice(1), await moment(page), "the link follows the run");
  const other = await open(browser, next);
  assert.equal(await moment(other.page), await moment(page));
  await other.done();
  // From the start it opens there, with the same future.
  await button(page, "the start").click();
  const begun = await open(browser, await field(page).inputValue());
  assert.equal(await position(begun.page), 0);
  await begun.done();
  await it.done();
});

test("a run adds no entries to the history, and Back and Forward move between links", async () => {
  const script = () => {
    window.calls = [];
    for (const name of ["pushState", "replaceState"]) {
      const real = history[name].bind(history);
      history[name] = (...all) => { window.calls.push(name); return real(...all); };
    }
  };
  const it = await open(browser, server.address, { script });
  const { page } = it;
  await elect(page);
  const line = await page.locator(".time").boundingBox();
  await page.mouse.move(line.x + 20, line.y + 40);
  await page.mouse.down();
  for (let i = 0; i < 100; i += 1) await page.mouse.move(line.x + 20 + ((i * 7) % 300), line.y + 40);
  await page.mouse.up();
  const calls = await page.evaluate(() => window.calls);
  assert.ok(calls.length <= 3 && !calls.includes("pushState"), calls.join());
  const [one, two] = [3, 6].map((events) => fragment(classic({ seed: "21" }), events));
  await goTo(page, one);
  await at(page, 3);
  await goTo(page, two);
  await at(page, 6);
  await page.goBack();
  await at(page, 3);
  await page.goForward();
  await at(page, 6);
  await it.done();
});

test("“Copied” is shown only if the link was copied, and otherwise the whole link is selected", async () => {
  const good = await open(browser, server.address, { permissions: ["clipboard-read", "clipboard-write"] });
  await button(good.page, "Share").click();
  await button(good.page, "Copy link").click();
  await button(good.page, "Copied").waitFor();
  assert.equal(await good.page.evaluate(() => navigator.clipboard.readText()), await field(good.page).inputValue());
  await stepEvent(good.page);
  await button(good.page, "Copy link").waitFor();
  await good.done();
  const without = {
    "no clipboard, as on plain http": () => Object.defineProperty(Navigator.prototype, "clipboard", { get: () => undefined }),
    "no permission": () => { Clipboard.prototype.writeText = () => Promise.reject(new DOMException("Write permission denied.", "NotAllowedError")); },
  };
  for (const [why, script] of Object.entries(without)) {
    const it = await open(browser, server.address, { script });
    const { page } = it;
    await page.evaluate(() => { document.execCommand = () => false; });
    await button(page, "Share").click();
    await button(page, "Copy link").click();
    await page.waitForFunction(() => {
      const it = document.activeElement;
      return it.readOnly && it.value.length > 20 && it.selectionStart === 0 && it.selectionEnd === it.value.length;
    }).catch(() => assert.fail(why));
    assert.equal(await button(page, "Copied").count(), 0, why);
    await it.done();
  }
});

test("seeds of 64 bits are shown, shared and reopened digit for digit; bad ones are refused with a reason", async () => {
  const it = await open(browser, server.address);
  const { page } = it;
  const settings = async () => {
    if (await page.getByRole("heading", { name: "New cluster" }).count() === 0) await menu(page, "New cluster");
    if (await button(page, "All settings").count() > 0) await button(page, "All settings").click();
    return page.getByRole("form", { name: "All settings" });
  };
  const seed = "18446744073709551615";
  const form = await settings();
  await form.getByLabel("Seed").fill(seed);
  await form.getByRole("button", { name: "Start" }).click();
  await at(page, 0);
  for (let i = 0; i < 12; i += 1) await stepEvent(page);
  assert.equal(String(Simulation.fromLink(await moment(page)).scenario().seed), seed);
  const own = new Simulation({ ...new Simulation().scenario(), title: "", seed });
  own.run({ maxEvents: 12 });
  assert.equal(Simulation.fromLink(await moment(page)).digest().run, own.digest().run, "as the package's");
  const here = await moment(page);
  await settings();
  await form.getByLabel("Seed").fill("18446744073709551616");
  await form.getByRole("button", { name: "Start" }).click();
  assert.match(await form.getByRole("alert").first().textContent(), /integer/);
  assert.equal(await moment(page), here);
  await it.done();
});

test("opening a link never destroys one's own run, and a bad one does not either", async () => {
  const it = await open(browser, server.address);
  const { page } = it;
  await elect(page);
  const own = await moment(page);
  await goTo(page, fragment(classic({ seed: "31", replicas: 3 }), 7));
  await count(page, 3);
  await stepEvent(page);
  await page.reload();
  await ready(page);
  await count(page, 3);
  // What is done in it is kept; one's own run is among the earlier ones.
  await act(page, 2, /^Crash/);
  await menu(page, "Saved runs");
  await page.locator(".rows").getByRole("button", { name: /^Raft/ }).first().click();
  await count(page, 5);
  assert.equal(await moment(page), own);
  await goTo(page, "1.AAAA");
  await page.getByRole("alert").waitFor();
  await button(page, "Back to your run").click();
  await until(page, "one's own run", async () => await moment(page) === own);
  await it.done();
});

test("another tab's work is not lost", async () => {
  const it = await open(browser, server.address);
  const { page } = it;
  await elect(page);
  const tab = await it.context.newPage();
  await tab.goto(server.address);
  await ready(tab);
  await act(tab, 2, /^Crash/);
  await stepEvent(page);
  await page.evaluate(() => dispatchEvent(new Event("pagehide")));
  await page.reload();
  await ready(page);
  await menu(page, "Saved runs");
  await page.locator(".rows").getByRole("button", { name: /^Raft/ }).first().click();
  await page.getByRole("button", { name: /^Node 2, crashed/ }).waitFor();
  await it.done();
});

test("where a bad link is shown, files and links can still be given, and errors are seen", async () => {
  const it = await open(browser, `${server.address}#1.AAAA`);
  const { page } = it;
  await page.getByRole("alert").waitFor();
  await paste(page, "{");
  await notice(page, "The input cannot be opened");
  await paste(page, fragment(classic({ seed: "4" }), 11));
  await at(page, 11);
  await it.done();
});

test("a long replay asks first, can be refused, and goes on when asked to", async () => {
  const run = new Simulation(classic({ replicas: 3, seed: "1" }));
  for (let turn = 0; turn < 5; turn += 1) run.run({ maxEvents: 450_000 });
  const link = run.link("").slice(1);
  const it = await open(browser, server.address, { real: true });
  const { page } = it;
  const own = await moment(page);
  await goTo(page, link);
  await page.getByText("This run is long").waitFor();
  await button(page, "Cancel").click();
  await notice(page, "The run was not opened. No changes were made.");
  assert.equal(await moment(page), own);
  await goTo(page, link);
  await button(page, "Continue").click();
  await page.getByRole("progressbar").waitFor();
  await page.locator(".clock").waitFor();
  await page.getByRole("progressbar").waitFor({ state: "detached" });
  assert.equal(await moment(page), link);
  await it.done();
});

test("a replay that differs from what was shared says between which commands, and is shown as another run", async () => {
  const run = new Simulation(classic({ replicas: 3, seed: "9" }));
  run.run({ condition: { role: { role: "leader" } } });
  run.apply({ crash: { replica: run.state().leader } });
  run.run({ maxEvents: 5 });
  run.apply({ set_cut: { from: 1, to: 2, is_cut: true } });
  run.run({ maxEvents: 20 });
  const scenario = run.scenario();
  const change = (index) => ({ ...scenario, commands: scenario.commands.map((placed, i) => (i === index ? { ...placed, check: placed.check ^ 1 } : placed)) });
  const it = await open(browser, server.address);
  const { page } = it;
  await paste(page, JSON.stringify(scenario));
  await at(page, Number(run.position()));
  assert.equal(await page.getByText("This is not the run that was shared").count(), 0);
  await paste(page, JSON.stringify(change(1)));
  await notice(page, /This is not the run that was shared\. The replay diverges between command 1 and command 2/);
  await paste(page, JSON.stringify(change(0)));
  await notice(page, /diverges between the start and command 1/);
  await paste(page, JSON.stringify({ ...scenario, view: { ...scenario.view, digest: scenario.view.digest === 0 ? 1 : scenario.view.digest - 1 } }));
  await notice(page, /diverges between command 2 and the shared moment/);
  await it.done();
});

test("files: saved, chosen, dropped and pasted; a bad one says what is wrong and changes nothing", async () => {
  const it = await open(browser, server.address);
  const { page } = it;
  await elect(page);
  const seen = await moment(page);
  await openShare(page);
  const file = await download(page, () => button(page, "Scenario").click());
  assert.equal(file.name, "raftwerk.json");
  assert.equal(new Simulation(JSON.parse(file.text)).link("").slice(1), seen);
  await page.keyboard.press("Escape");
  const bad = [["{", "invalid JSON"], ["{\"format\":1}", "protocol"], [JSON.stringify(classic({ replicas: 99 })), "replicas"], [JSON.stringify(classic({ seed: 3 })), "seed"], ["hello", "damaged"]];
  await stepEvent(page);
  const here = await moment(page);
  for (const [text, word] of bad) {
    for (const give of [() => paste(page, text), () => drop(page, "scenario.json", text)]) {
      await give();
      await notice(page, new RegExp(`The input cannot be opened: .*${word}.*No changes were made`));
      assert.equal(await moment(page), here);
    }
  }
  const choose = async (buffer) => {
    await openShare(page);
    const [chooser] = await Promise.all([page.waitForEvent("filechooser"), button(page, "Open a file").click()]);
    await chooser.setFiles({ name: "scenario.json", mimeType: "application/json", buffer });
  };
  // Some editors and shells on Windows write a mark in front, or all of it in UTF-16.
  const [marked, wide] = ["utf8", "utf16le"].map((code) => Buffer.from(`\ufeff${file.text}`, code));
  for (const give of [() => paste(page, file.text), () => drop(page, "scenario.json", file.text), () => choose(Buffer.from(file.text)), () => choose(marked), () => choose(wide)]) {
    await stepEvent(page);
    await give();
    await until(page, "the file's run", async () => await moment(page) === seen);
  }
  // Undo stays in this run, and offers the way back.
  await page.keyboard.press("Control+z");
  await button(page, "Back to the previous run").click();
  await until(page, "the run before", async () => await moment(page) !== seen);
  await it.done();
});

test("exports: events as text, JSON lines and Mermaid; the stage as SVG and PNG", async () => {
  const it = await open(browser, server.address, { real: true });
  const { page } = it;
  for (let i = 0; i < 60; i += 1) await stepEvent(page);
  const said = await page.locator(".headline").textContent();
  await openShare(page);
  const [first, last] = [1, 60];
  await page.getByLabel("Start time").last().fill("0");
  const take = (name) => download(page, () => button(page, name).click());
  const own = new Simulation();
  own.run({ maxEvents: last });
  const trace = own.trace(first, last);
  const lines = (await take("Events as JSON lines")).text.trim().split("\n").map((line) => JSON.parse(line));
  assert.deepEqual(lines.map(({ text }) => text), trace.map(({ text }) => text));
  const text = (await take("Events as text")).text;
  for (const line of trace) assert.ok(text.includes(line.text), line.text);
  assert.equal((await take("Events as a sequence diagram")).text, own.mermaid(first, last));
  const svg = await take("Image (SVG)");
  assert.equal(svg.name, "raftwerk.svg");
  for (let id = 1; id <= 5; id += 1) assert.ok(svg.text.includes(`>${id}<`), `node ${id}`);
  assert.ok(svg.text.split("</style>")[1].replace(/(<[^>]*>|\s)+/g, " ").includes(said.replace(/\s/g, " ")), "the slide has the headline");
  assert.doesNotMatch(svg.text, /Write x/, "there are no buttons on it");
  assert.doesNotMatch(svg.text, /https?:\/\/(?!www\.w3\.org)/);
  const png = readFileSync((await take("Image (PNG)")).path);
  assert.equal(png.toString("latin1", 1, 4), "PNG");
  const longerSide = Math.max(png.readUInt32BE(16), png.readUInt32BE(20));
  assert.ok(longerSide >= 1_900, `${longerSide} pixels`);
  assert.ok(png.length > 20_000, `${png.length} bytes`);
  await it.done();
});

test("a span of time becomes a video, which begins and ends by itself", async () => {
  const it = await open(browser, server.address, { real: true });
  const { page } = it;
  await button(page, "Share").click();
  await page.getByText("Image or video").click();
  await page.getByLabel("Start time").first().fill("1.607");
  await page.getByLabel("End time").first().fill("1.95");
  const film = readFileSync((await download(page, () => button(page, "Video").click())).path);
  const hasH264 = await page.evaluate(() => MediaRecorder.isTypeSupported("video/mp4;codecs=avc1"));
  assert.match(film.toString("latin1", 0, 1_000), hasH264 ? /ftyp.*avc1/s : /webm/);
  await until(page, "where one was before", async () => await page.locator(".clock").textContent() === "0.000 s");
  const viewer = await it.context.newPage();
  const width = await viewer.evaluate((film) => new Promise((done) => {
    const video = Object.assign(document.createElement("video"), { src: `data:video/webm;base64,${film}` });
    video.addEventListener("loadeddata", () => done(video.videoWidth));
    video.addEventListener("error", () => done(String(video.error?.message)));
  }), film.toString("base64"));
  assert.equal(width, 1_920);
  await viewer.close();
  await it.done();
});

test("a link that some programs cut says so; one that the page would not open is not offered", async () => {
  const it = await open(browser, server.address);
  const { page } = it;
  const letters = Array.from({ length: 25 }, (_, i) => Array.from({ length: 120 }, (_, k) => String.fromCodePoint(0x4e00 + ((i * 7919 + k * 104_729) % 20_000))).join(""));
  await paste(page, JSON.stringify(classic({ replicas: 25, names: letters })));
  await count(page, 25);
  await button(page, "Share").click();
  await notice(page, /This link is \d+ characters long/);
  await it.done();
});

test("chapters lead through a run, by button and by key; without chapters the keys step", async () => {
  const chapters = [{ position: "0", text: "Look at the fuses." }, { position: "6", text: "Look at node 2." }, { position: "40", text: "The end." }];
  const it = await open(browser, `${server.address}#${fragment(classic({ title: "A lesson", chapters }))}`);
  const { page } = it;
  await notice(page, "Look at the fuses.");
  await button(page, "Continue").click();
  await until(page, "the second chapter", async () => await page.getByText("Look at node 2.").count() === 1);
  assert.ok(await position(page) >= 6);
  // The page ignores a key that follows a change of chapter too closely.
  await pass(page, 400);
  await page.keyboard.press("PageDown");
  await until(page, "the third chapter", async () => await page.getByText("The end.").count() === 1);
  await pass(page, 400);
  await page.keyboard.press("PageUp");
  await notice(page, "Look at node 2.");
  await it.done();
  const plain = await open(browser, server.address);
  await plain.page.keyboard.press("PageDown");
  await until(plain.page, "a moment", async () => await position(plain.page) > 0);
  await plain.done();
});

test("embedded it takes no storage, no focus and no time, and opens in full", async () => {
  const link = fragment(classic({ title: "Figure", seed: "12" }), 20);
  for (const [width, height] of [[320, 360], [480, 360], [640, 460], [1280, 720]]) {
    const it = await open(browser, `${server.address}?embed#${link}`, { viewport: { width, height }, reducedMotion: "no-preference" });
    const { page } = it;
    assert.equal(await position(page), 20);
    for (const part of [page.locator(".stage"), page.locator(".headline"), button(page, "Step"), button(page, "Play")]) {
      const box = await part.boundingBox();
      assert.ok(box && box.x >= 0 && box.y >= 0 && box.x + box.width <= width + 1 && box.y + box.height <= height + 1, `${width}x${height}: ${JSON.stringify(box)}`);
    }
    assert.equal(await page.evaluate(() => document.activeElement === document.body), true, "no focus");
    await pass(page, 3_000);
    assert.equal(await position(page), 20);
    await stepEvent(page);
    assert.deepEqual(await page.evaluate(() => [localStorage.length, sessionStorage.length, document.cookie]), [0, 0, ""]);
    const opened = new URL(await page.getByRole("link", { name: /open in Raftwerk/i }).getAttribute("href"), page.url());
    assert.ok(!opened.search.includes("embed"));
    const other = await open(browser, opened.href);
    assert.equal(await moment(other.page), await moment(page));
    await other.done();
    await it.done();
  }
  const bad = await open(browser, `${server.address}?embed#1.AAAA`, { viewport: { width: 400, height: 300 } });
  assert.equal(await says(bad.page), "This link is incomplete or damaged");
  assert.equal(await bad.page.evaluate(() => document.activeElement === document.body), true);
  await bad.done();
});

test("the example page has a figure in it and drives it", async () => {
  const context = await browser.newContext({ reducedMotion: "reduce", viewport: { width: 800, height: 560 } });
  const page = await context.newPage();
  page.setDefaultTimeout(DEADLINE_MS);
  const faults = [];
  page.on("pageerror", (error) => faults.push(String(error)));
  page.on("console", (message) => { if (message.type() === "error") faults.push(message.text()); });
  await page.route("**/favicon.ico", (route) => route.fulfill({ body: "" }));
  await page.goto(`${server.address}embed.html`);
  const frame = page.frameLocator("iframe");
  await frame.locator("main:not(.first) .nodes .node").first().waitFor();
  assert.equal(await frame.locator(".node[aria-label*=', leader,']").count(), 2);
  // Whoever scrolls the article scrolls it over the figure too.
  const figure = await page.locator("iframe").boundingBox();
  await page.mouse.move(figure.x + figure.width / 2, figure.y + 120);
  await page.mouse.wheel(0, 200);
  await page.waitForFunction(() => scrollY > 50);
  await page.getByRole("button", { name: "Heal the partition" }).click();
  for (let i = 0; i < 3; i += 1) await page.getByRole("button", { name: "Step", exact: true }).click();
  await page.locator("output", { hasText: /^Event 40: ./ }).waitFor();
  await page.getByRole("button", { name: "Heal the partition" }).click();
  await page.locator("output", { hasText: "Refused: " }).waitFor();
  assert.deepEqual(faults, []);
  await context.close();
});

test("a sandboxed frame that cannot load modules says what is missing", async () => {
  const page = await browser.newPage();
  page.setDefaultTimeout(DEADLINE_MS);
  await page.setContent(`<iframe sandbox="allow-scripts" src="${server.address}?embed" title="A figure"></iframe>`);
  await page.frameLocator("iframe").getByRole("alert").getByText("must add allow-same-origin").waitFor();
  await page.close();
});

test("a host page of another origin drives an embedded run, and is refused what the validator refuses", async () => {
  const link = fragment(classic({ seed: "12" }), 20);
  const html = `<!doctype html><title>Host</title><link rel="icon" href="data:,"><iframe src="${server.address}?embed#${link}" width="640" height="460" title="A figure"></iframe>`;
  const host = createServer((_, response) => { response.writeHead(200, { "content-type": "text/html" }).end(html); });
  await new Promise((done) => host.listen(0, "127.0.0.1", done));
  after(() => host.close());
  const context = await browser.newContext({ reducedMotion: "reduce" });
  const page = await context.newPage();
  page.setDefaultTimeout(DEADLINE_MS);
  const faults = [];
  page.on("pageerror", (error) => faults.push(String(error)));
  page.on("console", (message) => { if (message.type() === "error") faults.push(message.text()); });
  await page.addInitScript(() => {
    if (window !== top) return;
    window.heard = new Map();
    window.isReady = new Promise((done) => addEventListener("message", ({ data, source }) => {
      if (data?.raftwerk !== 1 || source !== document.querySelector("iframe").contentWindow) return;
      if (data.ready) done(true);
      else window.heard.get(data.id)?.(data);
    }));
    window.ask = (id, request) => new Promise((done) => {
      window.heard.set(id, done);
      document.querySelector("iframe").contentWindow.postMessage({ raftwerk: 1, id, do: request }, "*");
    });
  });
  await page.goto(`http://127.0.0.1:${host.address().port}/`);
  await page.evaluate(() => window.isReady);
  let id = 0;
  const ask = (request) => { id += 1; return page.evaluate(([n, it]) => window.ask(n, it), [id, request]); };
  assert.equal((await ask("state")).position, "20");
  const stepped = await ask("step");
  assert.equal(stepped.position, "21");
  assert.ok(stepped.sentence.length > 20);
  assert.equal((await ask("step_back")).position, "20");
  assert.equal((await ask({ seek: "5" })).position, "5");
  const cut = await ask({ apply: { set_cut: { from: 1, to: 2, is_cut: true } } });
  assert.equal(Simulation.fromLink(cut.link).scenario().commands.length, 1);
  assert.equal((await ask("play")).is_playing, true);
  assert.equal((await ask("pause")).is_playing, false);
  const before = await ask("state");
  const refused = [
    [{ apply: { crash: { replica: 9 } } }, "no_such", "command.replica"],
    [{ apply: { crash: { replica: 1, hard: true } } }, "shape", "crash.hard"],
    [{ scenario: classic({ replicas: 0 }) }, "range", "replicas"],
    [{ scenario: { format: 1 } }, "shape", "scenario"],
    [{ scenario: classic({ view: { position: "300000" } }) }, "too_much", "view.position"],
    [{ open: "1.AAAA" }, "damaged", ""],
    [{ open: "" }, "empty", ""],
    [{ seek: 5 }, "shape", "do"],
    [{ seek: "-5" }, "shape", "seek"],
    [{ step: 1, play: 1 }, "shape", "do"],
    ["fly", "shape", "do"],
    [undefined, "shape", "do"],
  ];
  for (const [request, code, path] of refused) {
    const { error } = await ask(request);
    assert.deepEqual([error?.code, error?.path], [code, path], `${JSON.stringify(request)}: ${JSON.stringify(error)}`);
    assert.ok(error.message.length > 5);
  }
  assert.deepEqual({ ...(await ask("state")), id: 0 }, { ...before, id: 0 });
  const other = await ask({ scenario: classic({ replicas: 3, seed: "77" }) });
  assert.equal(other.position, "0");
  assert.equal((await ask({ open: `https://elsewhere.example/#${link}` })).position, "20");
  // What is not for it is not heard.
  await page.evaluate(() => document.querySelector("iframe").contentWindow.postMessage("step", "*"));
  await page.evaluate(() => document.querySelector("iframe").contentWindow.postMessage({ raftwerk: 2, do: "step" }, "*"));
  assert.equal((await ask("state")).position, "20");
  assert.equal(await page.evaluate(() => document.activeElement === document.body), true);
  assert.deepEqual(faults, []);
  await context.close();
});

test("a link can ask a question, and whoever opens it answers first", async () => {
  const it = await open(browser, server.address);
  const { page } = it;
  await button(page, "Share").click();
  await page.getByLabel("Note or question").fill("Who leads first? <b>");
  const asked = await open(browser, await page.getByLabel("Link to this moment").inputValue());
  assert.equal(await headline(asked.page), "Who leads first? <b>");
  await asked.done();
  await menu(page, "Walkthrough");
  await button(page, "Add step").click();
  assert.equal(await page.getByLabel("Note or question").inputValue(), "Who leads first? <b>");
  await it.done();
  // Version 1.3 put the choices into the link to the run.
  const theirs = await open(browser, `${server.address}#1.AAEBAQAABRMDBwEAFFdobyBsZWFkcyBmaXJzdD8gPGI-AwZub2JvZHkUbm9kZSAxLCBhcyB0aGUgZmlyc3QGbm9kZSAyCAAAAAGhh4roBQkBAAESC6Vjg`);
  assert.equal(await headline(theirs.page), "Who leads first? <b>");
  assert.deepEqual(await theirs.page.locator(".choices button").allTextContents(), ["nobody", "node 1, as the first", "node 2"]);
  await button(theirs.page, "nobody").click();
  await theirs.page.getByText("You said “nobody”. The answer is “node 1, as the first”.").waitFor();
  await until(theirs.page, "a leader", async () => /^Node 2 won term 1\.$/.test(await headline(theirs.page)));
  await theirs.page.getByText("You said “nobody”.").waitFor();
  await theirs.done();
});
