// Exported images, and copying without a clipboard.

import assert from "node:assert/strict";
import { test } from "node:test";
import { CLASS_HOST, ask, button, load, ready } from "./browser.mjs";
import { LINKS, download, openScenario, openShare, setUp } from "./visitor.mjs";

const visit = setUp();

test("images from a phone are complete, named and independent of injected styles", async (t) => {
  const page = await visit(t, "", { real: true, viewport: { width: 390, height: 844 } });
  const names = ["controller-1", "controller-2", "controller-3", "controller-4", "שלום עולם"];
  await openScenario(page, { title: "两个领导者", names });
  await ask(page, "step");
  const caption = await page.locator(".headline").textContent();
  await openShare(page);
  const svg = await download(page, "Image (SVG)");
  assert.equal(svg.name, "两个领导者.svg");
  const png = load("pngjs").PNG.sync.read((await download(page, "Image (PNG)")).bytes);
  assert.ok(png.width > 1000 && new Set(png.data).size > 100);

  await page.emulateMedia({ colorScheme: "dark", forcedColors: "active" });
  await page.evaluate(() => {
    document.adoptedStyleSheets = [new CSSStyleSheet()];
    document.adoptedStyleSheets[0].replaceSync("* { fill: red !important; color: red !important; background: #000 !important; --ink: red !important }");
  });
  assert.ok((await download(page, "Image (SVG)")).bytes.equals(svg.bytes));

  const viewer = await page.context().newPage();
  await viewer.setContent(`<body dir="rtl">${svg.bytes}`);
  await viewer.evaluate(() => document.fonts.ready);
  const lines = viewer.locator("svg > g:first-of-type > text[font-family*=Voice]");
  assert.equal((await lines.allTextContents()).join(" "), caption);
  assert.ok(await lines.evaluateAll((all) => all.every((line) => line.getBBox().x > -2 && getComputedStyle(line).direction === "ltr")));
  for (const name of names) assert.equal(await viewer.locator("svg > g:last-of-type > text", { hasText: name }).count(), 1, name);
});

test("an image and an embed contain the callout, which a screen reader gets once", async (t) => {
  const page = await visit(t, LINKS.election, { real: true });
  const { link } = await ask(page, "step");
  const result = await page.locator(".callout .result").first().textContent();
  assert.equal((await page.locator("main").ariaSnapshot()).match(/gets my vote/g).length, 1);
  assert.equal(await page.locator(".narration > .says").textContent(), "");
  await openShare(page);
  // The slide may break the sentence at other words.
  const text = (await download(page, "Image (SVG)")).bytes.toString().replace(/(<[^>]*>)+/g, " ");
  assert.ok(text.includes(result), result);
  const embed = await visit(t, `?embed#${link.replace("#", "")}`, { viewport: { width: 640, height: 400 } });
  await embed.locator(".callout").waitFor();
});

test("an image contains the node table, in the page's font", async (t) => {
  const page = await visit(t, LINKS.repair, { real: true });
  await page.locator(".node-table [data-term]").first().waitFor();
  await openShare(page);
  const viewer = await page.context().newPage();
  await viewer.setContent(`${(await download(page, "Image (SVG)")).bytes}`);
  for (const hasText of [/^(t|term )2\b/, /^conflicts with leader$/]) {
    assert.match(await viewer.locator("text[textLength]").filter({ hasText }).last().getAttribute("font-family"), /^Label, Arial/);
  }
});

test("an SVG slide needs only SVG 1.1, and keeps long names in their cells and apart", async (t) => {
  const page = await visit(t, "", { real: true });
  const names = [0, 1, 2, 3, 4].map((number) => `kafka-controller-${number}.eu-west-1`);
  await openScenario(page, { title: "Long names", replicas: 5, names, starts: names.map(() => ({ epoch: 1, log: [[1, 2]] })) });
  await openShare(page);
  const svg = `${(await download(page, "Image (SVG)")).bytes}`;
  assert.doesNotMatch(svg, /rgba\(|color\(|dominant-baseline="central"/);
  const viewer = await page.context().newPage();
  await viewer.setContent(svg);
  const [rowNames, [logHeading]] = await Promise.all([/^\d kafka/, /^log index$/].map((hasText) => viewer.locator("text").filter({ hasText })
    .evaluateAll((texts) => texts.map((text) => ({ text: text.textContent, ...text.getBoundingClientRect().toJSON() })))));
  assert.deepEqual(rowNames.map(({ text }) => text[0]), ["1", "2", "3", "4", "5"]);
  assert.ok(rowNames.every(({ right }) => right <= logHeading.left));
});

test("a video from a phone has content", async (t) => {
  const page = await visit(t, "", { real: true, viewport: { width: 390, height: 844 } });
  await ask(page, "step");
  await openShare(page);
  assert.ok((await download(page, "Video")).bytes.length > 10_000);
});

test("a link is copied over plain HTTP, and in a frame of another site", async (t) => {
  const page = await visit(t, "icon.svg", { real: true, before: () => {} });
  const home = new URL(".", page.url()).href;
  const classroom = home.replace("127.0.0.1", CLASS_HOST);
  const copyAndPaste = async (frame) => {
    await ready(frame);
    await button(frame, "Share").click();
    await button(frame, "Copy link").click();
    await button(frame, "Copied").and(frame.locator(":focus")).waitFor();
    await page.goto("about:blank");
    await page.setContent("<input>");
    await page.locator("input").press("ControlOrMeta+V");
    return new URL(await page.locator("input").inputValue()).hostname;
  };
  await page.goto(classroom + LINKS.election);
  assert.equal(await copyAndPaste(page), CLASS_HOST);
  await page.goto(`${home.replace("127.0.0.1", "localhost")}manifest.json`);
  await page.setContent(`<iframe width="1200" height="680" src="${home}${LINKS.election}"></iframe>`);
  assert.equal(await copyAndPaste(page.frameLocator("iframe")), "127.0.0.1");
});

test("without a clipboard each button selects its own text", async (t) => {
  const script = () => {
    Object.defineProperty(Navigator.prototype, "clipboard", { get: () => undefined });
    document.execCommand = () => false;
  };
  const page = await visit(t, "?lesson=two-leaders", { script });
  await page.locator(".lesson").waitFor();
  await openShare(page);
  const expected = { "Copy embed code": /^<iframe/, "Copy link, answers hidden": /chapter=1/, "Copy my result": /Variant 1/ };
  for (const [label, text] of Object.entries(expected)) {
    await button(page, label).click();
    assert.match(await page.locator(".manual-copy :focus").evaluate((field) => field.value.slice(field.selectionStart, field.selectionEnd)), text);
  }
});

test("a diagram that Mermaid does not render names the range that fits", async (t) => {
  const page = await visit(t, LINKS.election, { real: true });
  await openShare(page);
  const length = async (end) => {
    await page.getByLabel("End time in seconds").last().fill(end);
    return (await download(page, "Events as a sequence diagram")).bytes.toString().length;
  };
  await page.getByLabel("Start time in seconds").last().fill("2");
  assert.ok(await length("4") < 50_000);
  assert.equal(await page.locator(".notice").count(), 0);
  assert.ok(await length("400") > 50_000);
  const [, end] = (await page.locator(".notice").textContent()).match(/Mermaid renders\. End the range at ([\d.]+) s/);
  assert.ok(await length(end) <= 50_000);
  await page.locator(".notice").waitFor({ state: "detached" });
  assert.ok(await length((Number(end) + 0.001).toFixed(3)) > 50_000);
});

test("links on a loopback address are marked as local, and others are not", async (t) => {
  const page = await visit(t, LINKS.election, { real: true, before: () => {} });
  const home = page.url().split("#")[0];
  for (const [address, notes] of [[home, 1], [home.replace("127.0.0.1", CLASS_HOST), 0]]) {
    const assertMarked = async (name) => {
      const row = button(page, name).locator("..");
      await row.waitFor();
      assert.equal(await row.locator(".local-link:visible").count(), notes, `${name} at ${address}`);
    };
    await page.goto(`${address}?lesson=two-leaders`);
    await page.locator(".lesson").waitFor();
    await openShare(page);
    for (const name of ["Copy link", "Copy embed code", "Copy my result"]) await assertMarked(name);
    await button(page, "Show QR code").click();
    await page.locator("dialog svg").waitFor();
    assert.equal(await page.locator("dialog").getByText("other devices cannot open it").count(), notes);
    await page.goto(`${address}?view=protocol${LINKS.election}`);
    await button(page, "Edit state").click();
    await assertMarked("Copy link to table");
    await page.goto(`${address}?experiment={"trials":2}${LINKS.election}`);
    await assertMarked("Copy link to experiment");
  }
});

test("a video is delivered although the user leaves for Practice", async (t) => {
  const page = await visit(t, LINKS.write, { real: true });
  await openShare(page);
  const saved = download(page, "Video");
  await page.locator(".notice").waitFor();
  await button(page, "Practice").click();
  assert.match((await saved).name, /\.(mp4|webm)$/);
});
