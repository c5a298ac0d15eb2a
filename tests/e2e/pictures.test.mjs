// The same picture for the same moment: screenshots of named moments, compared with those in `pictures/`; and the first picture,
// which `www/first.html` shows before the wasm file has come.
//
// A few dozen pixels may differ, as letters are smoothed a little differently from one machine to the next; a node that moved by
// three pixels is more than that, which a test of its own holds. `cargo xtask fix pictures` takes all of them anew.

import { test } from "node:test";
import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { mkdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { pathToFileURL, fileURLToPath } from "node:url";
import { act, ask, button, elect, load, menu, nextEvent, node, open, pass, runEvent } from "./browser.mjs";
import { startSite } from "./setup.mjs";

const PIXELS_MAX = 120;
const here = fileURLToPath(new URL("./pictures/", import.meta.url));
const failed = fileURLToPath(new URL("../../target/pictures/", import.meta.url));
const www = new URL("../../www/", import.meta.url);

const { default: pixelmatch } = await import(pathToFileURL(join(process.env.RAFTWERK_NPM, "pixelmatch/index.js")).href);
const { PNG } = load("pngjs");
const { server, browser } = await startSite({ isFull: true });

/** The drawing, or the whole page, as plain markup: the drawing scales to what room there is. */
async function markup(language, viewport, kind, other = "") {
  const it = await open(browser, `${server.address}?lang=${language}`, { viewport, lessons: true });
  const text = await it.page.evaluate(([added, drawing]) => {
    const main = document.querySelector("main.welcome");
    const stage = main.querySelector(".stage");
    const { width, height } = stage.getBoundingClientRect();
    main.classList.add("first");
    stage.classList.add(drawing);
    stage.setAttribute("viewBox", `0 0 ${Math.round(width)} ${Math.round(height)}`);
    for (const it of main.querySelectorAll("[style]")) it.removeAttribute("style");
    for (const link of main.querySelectorAll("a")) link.setAttribute("href", link.search);
    if (added) stage.insertAdjacentHTML("afterend", added);
    // Comments are the renderer's own marks.
    return (added ? main : stage).outerHTML.replace(/<!--.*?-->/g, "");
  }, [other, kind]);
  await it.done();
  return text;
}

for (const [language, name] of [["en", "first.html"], ["zh", "first.zh.html"]]) {
  test(`the first picture is that of the page at its start: ${name}`, async () => {
    const upright = await markup(language, { width: 390, height: 844 }, "upright");
    const first = `${await markup(language, { width: 1280, height: 720 }, "wide", upright)}\n`;
    const file = new URL(name, www);
    if (process.env.RAFTWERK_WRITE) await writeFile(file, first);
    assert.equal(await readFile(file, "utf8"), first, `www/${name} is old; run \`cargo xtask fix pictures\``);
  });
}

const to = (page, events) => ask(page, { seek: String(events) });
const moments = {
  "start": [{}, async () => {}],
  "asking": [{}, async (page) => { await elect(page); await to(page, 3); }],
  "elected": [{}, elect],
  "crashed": [{}, async (page) => { await act(page, await elect(page), /^Crash/); }],
  "cut": [{ colorScheme: "dark" }, async (page) => { await act(page, await elect(page), /^Isolate/); }],
  "protocol": [{ viewport: { width: 1440, height: 900 } }, async (page) => {
    await act(page, await elect(page), /^Write here/);
    for (let i = 0; i < 6; i += 1) await ask(page, "step");
    await button(page, "Protocol").click();
  }],
  "inside": [{}, async (page) => { await act(page, await elect(page), /^More/); }],
  "phone": [{ viewport: { width: 390, height: 844 } }, async (page) => { await elect(page); await node(page, 1).click(); }],
  "phone-wide": [{ viewport: { width: 844, height: 390 } }, elect],
  "nine": [{}, async (page) => {
    await menu(page, "New cluster");
    await page.getByLabel("1 to 25").fill("9");
    await page.waitForFunction(() => document.querySelectorAll(".nodes .node").length === 9);
  }],
};

const shoot = async (page) => {
  await pass(page, 1_000);
  await page.mouse.move(1, 1);
  await page.evaluate(() => document.activeElement.blur());
  await page.evaluate(() => document.fonts.ready);
  return page.screenshot({ animations: "disabled", caret: "hide" });
};

/** How many pixels differ, and a picture of which. */
const compare = (one, other) => {
  const [a, b] = [PNG.sync.read(one), PNG.sync.read(other)];
  assert.deepEqual([a.width, a.height], [b.width, b.height]);
  const diff = new PNG({ width: a.width, height: a.height });
  const differing = pixelmatch(a.data, b.data, diff.data, a.width, a.height, { threshold: 0.2 });
  return { differing, diff: PNG.sync.write(diff) };
};

for (const [name, [options, go]] of Object.entries(moments)) {
  test(`the same picture: ${name}`, async () => {
    const it = await open(browser, server.address, { colorScheme: "light", ...options });
    const { page } = it;
    await go(page);
    const picture = await shoot(page);
    const file = join(here, `${name}.png`);
    if (process.env.RAFTWERK_WRITE) {
      await mkdir(here, { recursive: true });
      if (!existsSync(file) || compare(await readFile(file), picture).differing > 0) await writeFile(file, picture);
    } else {
      const { differing, diff } = compare(await readFile(file), picture);
      if (differing > PIXELS_MAX) {
        await mkdir(failed, { recursive: true });
        await writeFile(join(failed, `${name}.png`), picture);
        await writeFile(join(failed, `${name}-differs.png`), diff);
      }
      assert.ok(differing <= PIXELS_MAX, `${differing} pixels differ; see target/pictures/${name}-differs.png`);
    }
    const moved = page.locator(".nodes .node").last();
    await moved.evaluate((it) => it.setAttribute("transform", `${it.getAttribute("transform")} translate(3 0)`));
    assert.ok(compare(picture, await page.screenshot({ animations: "disabled", caret: "hide" })).differing > PIXELS_MAX, "the tolerance is small enough");
    await it.done();
  });
}

test("the link preview shows an election with eight messages", async () => {
  const it = await open(browser, `${server.address}?view=protocol`, { colorScheme: "light", reducedMotion: "no-preference" });
  for (const name of [/^Node 1/, /^Node 3/, /node 1 to node 4/, /node 3 to node 2/]) await runEvent(it.page, name);
  await nextEvent(it.page, /node 1 to node 2/).click();
  await it.page.mouse.move(0, 0);
  const picture = await shoot(it.page);
  assert.equal(await it.page.locator(".message").count(), 8);
  if (process.env.RAFTWERK_WRITE) await writeFile(new URL("../../docs/picture.png", import.meta.url), picture);
  await it.done();
});
