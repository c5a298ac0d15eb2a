// The single HTML file: saving it from Share, and using it without a server.

import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { pathToFileURL } from "node:url";
import { act, ask, button, hurry, moment, ready, serve, site, stepEvent, whatIf } from "./browser.mjs";
import * as driver from "./engines.mjs";
import { SITE, START_TAG, recorded, relative } from "./recordings.mjs";
import { LINKS, download, dropFile, openScenario, openShare, setUp } from "./visitor.mjs";

const visit = setUp();
const folder = mkdtempSync(join(tmpdir(), "raftwerk-file-"));
after(async () => { await driver.closeBrowsers(); rmSync(folder, { recursive: true }); });

const STILL = { real: true, reducedMotion: "reduce" };
const OFFLINE = { ...STILL, offline: true };
const source = readFileSync(join(site, "raftwerk.html"), "utf8");
const assignment = readFileSync(new URL("../golden/assignments.txt", import.meta.url), "utf8").split("\n")[1].split("\t")[0];

/** Writes a file away from the site, and returns its URL. */
function store(content) {
  const path = join(folder, `讲义 (${readdirSync(folder).length}).html`);
  writeFileSync(path, content);
  return pathToFileURL(path).href;
}

const save = async (page) => store((await download(page, "Download as HTML")).bytes);

/** A link contains the position and the digest of its run. */
async function saveElection(t) {
  const page = await visit(t, "", STILL);
  for (let step = 0; step < 9; step += 1) await stepEvent(page);
  await button(page, "Share").click();
  await page.getByText("You can send the HTML file instead.").waitFor();
  const saved = { link: await moment(page), file: await save(page) };
  await page.close();
  return saved;
}

test("a saved election opens offline at the same moment, and a reload keeps later work", async (t) => {
  const { file, link } = await saveElection(t);
  // Without `lessons`, a script writes to the storage before the file loads, and Chromium then sometimes loses it on reload.
  const page = await visit(t, file, { ...OFFLINE, lessons: true });
  await page.locator(".node").first().waitFor();
  assert.equal(await moment(page), link);
  await act(page, 2, "Crash");
  await ask(page, "pause");
  await page.reload();
  await page.locator(".node.down").waitFor();
});

test("the links in the files that 1.4 saved open their run, lecture and homework", async (t) => {
  const { run, lecture, homework } = recorded("visits-1.4").files;
  const open = ({ markup }) => visit(t, store(source.replace(START_TAG, markup)), OFFLINE);
  assert.equal(await moment(await open(run)), new URL(run.link).hash.slice(1));
  await (await open(lecture)).locator(".lesson").getByText("Let’s follow an election").waitFor();
  await (await open(homework)).getByRole("heading", { name: "Q&A 作业" }).waitFor();
});

test("a saved lesson or goal opens where it was, or at its start, and names itself where no script runs", async (t) => {
  for (const query of ["?lesson=invent-raft&chapter=5", "?lesson=log-repair&chapter=2&variant=3&answers=off", `?goal=no-majority${LINKS.write}`]) {
    const page = await visit(t, query, STILL);
    const card = (it) => it.locator("main:not(.first) .lesson").innerText();
    const text = await card(page);
    await button(page, "Share").click();
    const file = await save(page);
    assert.equal(await card(await visit(t, file, OFFLINE)), text);

    // A goal always opens at its start.
    if (query.startsWith("?lesson")) await button(page, "the start").click();
    const start = await visit(t, query.replace(/&chapter=\d+/, ""), STILL);
    assert.equal(await card(await visit(t, await save(page), OFFLINE)), await card(start));

    const preview = await visit(t, file, { ...OFFLINE, javaScriptEnabled: false, before: () => {} });
    assert.equal(await preview.locator("h1").textContent(), await page.title());
    assert.match(await preview.locator("body").innerText(), /open it in a browser/);
    await Promise.all([page.close(), start.close()]);
  }
});

test("a saved file that is dropped or picked opens its content, and none of its scripts run", async (t) => {
  const { run, lecture, homework } = recorded("visits-1.4").files;
  const scripts = "<script>top.hasRun = true</script><img src=x onerror='top.hasRun = true'>";
  const file = (markup) => source.replace(START_TAG, markup).replace("<body>", `<body>${scripts}`);
  const page = await visit(t, "?screen=logs", { ...STILL, bypassCSP: true });
  const [picker] = await Promise.all([page.waitForEvent("filechooser"), button(page, "Choose files").click()]);
  await picker.setFiles({ name: "run.htm", mimeType: "text/html", buffer: Buffer.from(`\ufeff${file(run.markup)}`, "utf16le") });
  await page.locator(".node").first().waitFor();
  assert.equal(await moment(page), new URL(run.link).hash.slice(1));
  await dropFile(page, file(homework.markup));
  await page.getByRole("heading", { name: "Q&A 作业" }).waitFor();
  await dropFile(page, file(lecture.markup));
  await page.locator(".lesson").getByText("Let’s follow an election").waitFor();
  assert.equal(await page.evaluate(() => globalThis.hasRun), undefined);

  const lecturer = await visit(t, `?assignment=${assignment}&collect`, STILL);
  await lecturer.locator(".collect").waitFor();
  await dropFile(lecturer, file(`<meta id="raftwerk-start" content="${encodeURIComponent("?lesson=who-leads&chapter=5")}">`));
  await lecturer.locator(".lesson").getByText("Make it impossible to elect a leader.").waitFor();
});

test("a saved homework opens after a browser or an editor has saved it again, and with a viewer's fragment", async (t) => {
  const saved = source.replace(START_TAG, recorded("visits-1.4").files.homework.markup);
  const opens = async (url) => {
    const page = await visit(t, url, OFFLINE);
    await page.getByRole("heading", { name: "Q&A 作业" }).waitFor();
    assert.equal(await page.evaluate(() => getComputedStyle(document.body).margin), "0px");
    return page;
  };
  await opens(store(Buffer.from(`\ufeff${saved}`, "utf16le")));
  await opens(store(Buffer.from(saved.replace(/\P{ASCII}/gu, "?"), "latin1")));
  const page = await opens(`${store(saved)}#page=1`);

  const { data: snapshot } = await (await page.context().newCDPSession(page)).send("Page.captureSnapshot");
  const online = await visit(t, "", STILL);
  await dropFile(online, snapshot.replace(/(Snapshot-Content-Location: [^?]*)\S*/, "$1"));
  await online.getByText("then Download as HTML").waitFor();
  await dropFile(online, snapshot);
  await online.getByRole("heading", { name: "Q&A 作业" }).waitFor();

  // A complete page still names the blobs of the tab that saved it, and the console reports those.
  const copy = await page.context().newPage();
  await copy.goto(store(await page.content()));
  await copy.locator("html:has([data-wasm]) .practice").waitFor();
  await button(copy, "Sandbox").click();
  await copy.locator(".page .node").first().waitFor();
});

test("a saved file that cannot be opened is rejected with the cause, and replaces nothing", async (t) => {
  const page = await visit(t, LINKS.write, STILL);
  await page.locator(".node.leader").waitFor();
  const [before, url] = [await moment(page), page.url()];
  const file = (content) => source.replace(START_TAG, `<meta id="raftwerk-start" content="${content}">`);
  const intact = file(encodeURIComponent(LINKS.repair));
  for (const [text, cause] of [
    [intact.slice(0, 1_000_000), /its end is missing/],
    [file("%231.AA%E0%A4%A"), /link inside this Raftwerk HTML file is damaged/],
    [source, /only Raftwerk itself/],
    [intact + " ".repeat(20_000_000), /limit of 20 MB/],
    [intact.slice(0, intact.indexOf("raftwerk-start") + 40), /its end is missing/],
    [file(encodeURIComponent(`?view=protocol${LINKS.repair.slice(0, -9)}`)), /incomplete|damaged/],
  ]) {
    await dropFile(page, text);
    await page.locator(".notice", { hasText: cause }).waitFor();
    assert.deepEqual([await moment(page), page.url()], [before, url]);
  }
});

/** The ways in which course platforms show a file: with the query of Moodle or Canvas, or without a URL. */
const FRAMES = ["?embed=1", "srcdoc", "blob", "?download=1&inline=1"];

/** A page that shows a saved file in a sandboxed frame. */
async function platform(t, bytes) {
  // A server delivers so large a file much faster than an intercepted request.
  const root = mkdtempSync(join(folder, "platform-"));
  writeFileSync(join(root, "index.html"), "<!doctype html>");
  writeFileSync(join(root, "saved.html"), bytes);
  const server = await serve(root);
  t.after(server.close);
  const host = await visit(t, server.address, { ...STILL, before: () => {} });
  const frame = host.frameLocator("iframe");
  /** Shows the file with a query, in "srcdoc" or from a "blob". */
  const show = (how, sandbox = "allow-scripts allow-same-origin") => host.evaluate(async ([how, sandbox]) => {
    document.body.replaceChildren();
    for (const area of [localStorage, sessionStorage]) area.clear();
    const element = Object.assign(document.createElement("iframe"), { sandbox, width: 1200, height: 680 });
    if (how === "srcdoc") element.srcdoc = await (await fetch("saved.html")).text();
    else element.src = how === "blob" ? URL.createObjectURL(await (await fetch("saved.html")).blob()) : `saved.html${how}`;
    document.body.append(element);
  }, [how, sandbox]);
  return { host, frame, show };
}

test("a saved run, lesson and lecture can be used in the frames of course platforms", async (t) => {
  const { lecture } = recorded("visits-1.4").files;
  const crash = async (frame) => {
    await frame.locator("main:not(.first) .node.leader").waitFor();
    await act(frame, 2, "Crash");
    await frame.locator(".node.down").waitFor();
  };
  const readOn = (opening) => async (frame) => {
    await frame.locator("main:not(.first) .lesson").getByText(opening).waitFor();
    await button(frame, /^Skip to the/).click();
    await frame.locator(".question h1").waitFor();
  };
  for (const [query, use] of [
    [LINKS.write, crash],
    [relative(lecture.link), readOn("Let’s follow an election")],
    ["?lesson=kraft-election", readOn("times out when the")],
  ]) {
    const page = await visit(t, query, STILL);
    await page.locator("main:not(.first) .node").first().waitFor();
    await button(page, "Share").click();
    const { frame, show } = await platform(t, (await download(page, "Download as HTML")).bytes);
    const title = await page.title();
    await page.close();
    for (const how of FRAMES) {
      await show(how);
      await use(frame);
    }
    await show("?preview", "");
    assert.equal(await frame.locator("h1").textContent(), title);
  }
});

test("a saved homework works in the frames of course platforms, and names itself where no script runs", async (t) => {
  const { link } = recorded("visits-1.4").files.homework;
  const hosted = store(source.replace('name="raftwerk-site" content="', `$&${SITE}`));
  const { bytes } = await download(await visit(t, `${hosted}${relative(link)}&collect`, OFFLINE), "Download as HTML");
  const { host, frame, show } = await platform(t, bytes);

  for (const how of FRAMES) {
    await show(how);
    await frame.getByLabel("Student id").fill("007");
    await (how.startsWith("?") ? button(frame, "Start").click() : host.keyboard.press("Enter"));
    await button(frame, /^Problem 2/).click();
    await frame.getByRole("link", { name: "Start the challenge" }).click();
    await hurry(frame);
    await button(frame, "150–300 ms").click();
    await frame.locator("a.primary", { hasText: "Back to the assignment" }).click();
    await button(frame, "Problem 2, correct").waitFor();
  }
  assert.match(host.frames()[1].url(), /download=1&inline=1/);

  await show("?embed=1&lesson=who-leads");
  await frame.getByText("Let’s follow an election").first().waitFor();
  assert.equal(await frame.locator(".places").count(), 0);

  await show("?preview", "");
  await frame.getByRole("heading", { name: "Q&A 作业" }).waitFor();
  assert.equal(await frame.getByRole("link", { name: "Open online" }).getAttribute("href"), link);
});

for (const [name, launch] of Object.entries(driver.engines)) {
  const options = { skip: !driver.has[name] && `${name} is not installed` };

  test(`${name}: a saved file has the same moment, lessons, experiments, log import and the manual`, options, (t) => driver.withPage(t, launch, async (page) => {
    const { file, link } = await saveElection(t);
    const shown = (selector) => driver.wait(selector, () => driver.text(page, selector));
    const press = (selector, text) => driver.press(page, selector, text);
    const seen = (words) => driver.wait(words, async () => (await driver.text(page, "#page")).includes(words));
    await page.go(file);
    await shown("main:not(.first) .node");
    assert.equal((await driver.ask(page, "state")).link, link);

    await page.go(`${file}?lang=zh&experiment=${encodeURIComponent('{"trials":3}')}`);
    assert.match(await shown(".results .finding"), /\p{Script=Han}/u);

    await page.run(`() => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File(["a became leader at term 2"], "a.log"));
      document.dispatchEvent(new DragEvent("drop", { dataTransfer }));
    }`);
    await seen("a.log:1");

    await page.go(`${file}?lang=en&lesson=who-leads&chapter=4`);
    await shown("main:not(.first) .lesson");
    await page.run("() => { const frame = requestAnimationFrame.bind(window); window.requestAnimationFrame = (draw) => frame((now) => draw(5 * now)); }");
    await press("button", "Continue");
    await seen("Which node will be the next leader?");
    await press('.node[data-node="2"]');
    await press("button", "Skip to the result");
    await seen("Correct!");
    await press(".forward.primary");
    await press(".choices.long button");
    await press(".forward.primary");
    await seen("Make it impossible to elect a leader.");
    for (const id of [2, 3]) {
      await press(`.node[data-node="${id}"]`);
      await press(".inspector button", "Crash");
      await shown(`.node.down[data-node="${id}"]`);
    }
    await seen("You did it.");

    await page.go(`${file}?page=manual/index.html`);
    await press("#site-navigation a", "Hosting");
    // A script fails while the browser navigates.
    await driver.wait("the next page", () => driver.text(page, "#nginx").catch(() => ""));
    assert.deepEqual(await page.faults(), []);
  }));
}

test("the first screen leads into the story offline", async (t) => {
  const page = await visit(t, store(source), { ...OFFLINE, lessons: true });
  await page.locator("main:not(.first)").getByRole("link", { name: "Invent Raft" }).click();
  await button(page, "Continue").click();
  await page.locator(".receipt.saved").waitFor();
});

test("a search finds a violation offline", async (t) => {
  const page = await visit(t, store(source), { ...OFFLINE, script: () => { Math.random = () => 0.6; } });
  await whatIf(page, "Find a violation");
  await page.getByRole("combobox", { name: "Change" }).selectOption("A node sends its vote without persisting it");
  await button(page, "Search").click();
  await button(page, "Show me").waitFor();
});

test("user text stays text in a copy of a copy, and the policy blocks other scripts", async (t) => {
  const title = "</script>\"><img src=x> $& $' <!--";
  let page = await visit(t, "", STILL);
  await openScenario(page, { title });
  for (let copy = 0; copy < 2; copy += 1) {
    await button(page, "Share").click();
    page = await visit(t, await save(page), OFFLINE);
    await page.locator(".node").first().waitFor();
    assert.ok((await page.title()).includes(title));
  }
  const lecturer = await visit(t, `?title=${encodeURIComponent(title)}&assignment=${assignment}&collect`, STILL);
  const student = await visit(t, await save(lecturer), OFFLINE);
  await student.locator(".assignment:not(.collect) h1", { hasText: title }).waitFor();

  const altered = await visit(t, store(source.replace("<body>", "<body><script>globalThis.hasRun = true</script>")), { ...OFFLINE, before: () => {} });
  await ready(altered);
  assert.equal(await altered.evaluate(() => globalThis.hasRun), undefined);
});

test("links from a file use the public address, or else can be pasted into another copy", async (t) => {
  for (const address of ["https://example.org/raft/", ""]) {
    const page = await visit(t, store(source.replace('name="raftwerk-site" content="', `$&${address}`)) + LINKS.write, OFFLINE);
    await button(page, "Share").click();
    const link = await page.locator("#link").inputValue();
    assert.ok(link.startsWith(`${address || "raftwerk.html"}#1.`), link);
    assert.equal(await page.locator(".local-link:visible", { hasText: "paste it" }).count(), address ? 0 : 1);
    const other = await visit(t, "", STILL);
    await dropFile(other, link);
    await other.locator(".node.leader").waitFor();
    assert.equal(await moment(other), await moment(page));
  }
});

test("without storage, the file says so and exports the same picture as the site", async (t) => {
  const script = () => {
    for (const name of ["localStorage", "sessionStorage"]) Object.defineProperty(window, name, { get() { throw new DOMException("denied", "SecurityError"); } });
  };
  const page = await visit(t, store(source) + LINKS.write, { ...OFFLINE, script });
  await page.locator("#update p", { hasText: "does not let this file store data" }).getByRole("button").click();
  const picture = async (from) => {
    await openShare(from);
    return new Set((await download(from, /SVG/)).bytes.toString().match(/@font-face[^}]{80}|fill="[^"]+"/g));
  };
  assert.deepEqual(await picture(page), await picture(await visit(t, LINKS.write, STILL)));
});

test("a truncated file and a failed download are reported", async (t) => {
  const options = { ...STILL, before: (page) => page.route("**/raftwerk.html", (route) => route.fulfill({ status: 404 }), { times: 1 }) };
  await (await visit(t, store(source.slice(0, 1_000_000)), options)).getByText("This file is damaged").waitFor();
  const page = await visit(t, "", options);
  await ready(page);
  await button(page, "Share").click();
  await button(page, "Download as HTML").click();
  await page.getByText("could not be downloaded").waitFor();
  await save(page);
});
