// The manual in the site and in the single file: its links, its accessibility, and the links that lead to it.

import assert from "node:assert/strict";
import { existsSync, readFileSync, readdirSync } from "node:fs";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { axeViolations } from "./axe.mjs";
import { go, ready, site } from "./browser.mjs";
import { setUp } from "./visitor.mjs";

const visit = setUp();
const STATIC = { real: true, before: () => {} };
const root = pathToFileURL(`${site}/`);
const read = (path, base = root) => readFileSync(new URL(path, base), "utf8");
const pages = readdirSync(site, { recursive: true }).map((name) => name.replaceAll("\\", "/")).filter((name) => /(?<!^raftwerk)\.html$/.test(name));
const readingPages = pages.filter((name) => read(name).includes("reading.css"));

/** Whether a link in a page of the site leads nowhere. The application's fragments are runs, not anchors. */
function isDead(link, from) {
  if (/^(https?|mailto):/.test(link)) return false;
  const url = new URL(link, new URL(from, root));
  url.pathname = url.pathname.replace(/\/$/, "/index.html");
  if (!url.href.startsWith(root.href) || !existsSync(url)) return true;
  return url.hash !== "" && url.pathname !== `${root.pathname}index.html` && !read(url).includes(` id="${decodeURIComponent(url.hash.slice(1))}"`);
}

test("no link or anchor is dead in the site [quick]", () => {
  const links = pages.flatMap((name) => [...read(name).matchAll(/<\w[^<>]* (?:href|src)="([^"]*)"/g)].map(([, link]) => [link, name]));
  const topics = read("../../src/app/common/ui/manual.rs", import.meta.url).match(/(?<=")manual\/[^"]+/g).map((link) => [link, "index.html"]);
  assert.ok(links.length > 500 && ["missing.html", "manual/#missing", "../"].every((link) => isDead(link, "index.html")));
  assert.deepEqual([...links, ...topics].filter(([link, from]) => isDead(link, from)), []);
});

test("each page has its own title and description, and is small and outside the offline copy [quick]", () => {
  for (const pattern of [/<title>(.+)</, /name="description" content="(.+)"/]) {
    // A lesson that is not translated yet has its English title in every language.
    const texts = readingPages.map((name) => `${read(name).match(/ lang="(.+?)"/)[1]} ${read(name).match(pattern)[1]}`);
    assert.equal(new Set(texts).size, readingPages.length);
  }
  for (const name of readingPages) assert.ok(Buffer.byteLength(read(name) + read("reading.css")) < 100_000, name);
  assert.doesNotMatch(read("offline.js"), /manual\/|read\/|reading\.css|raftwerk\.html/);
});

test("the articles and their figures have the page's colours", () => {
  const palette = read("../../www/styles/common.css", import.meta.url);
  const colours = (css, name) => css.match(new RegExp(`--${name}:[^;]+`, "g")).join().match(/#\w+/g);
  for (const name of ["paper", "sheet", "ink", "soft", "line"]) assert.deepEqual(colours(read("reading.css"), name), colours(palette, name));
  assert.ok(read("read/en/figures/who-leads-1.svg").includes(`background:${colours(palette, "paper")[0]}`));
});

test("the manual has no script, and a lesson only the one that runs its figures [quick]", () => {
  for (const name of readingPages) {
    const isLesson = name.startsWith("read/") && !name.endsWith("/index.html");
    assert.deepEqual(read(name).match(/<script[^>]*>/g), isLesson ? ['<script type="module" src="../reading.js">'] : null, name);
  }
});

test("axe finds nothing in the manual, and no page is wider than a phone", async (t) => {
  const page = await visit(t, "manual/", { ...STATIC, viewport: { width: 360, height: 740 } });
  const [home, errors] = [new URL("..", page.url()), []];
  page.on("console", (message) => errors.push(message.text()));
  const check = async (name, hasColours) => {
    await page.goto(home + name);
    const violations = await axeViolations(page, { preload: false, rules: { "color-contrast": { enabled: hasColours } } });
    errors.push(...violations.map((violation) => `${name}: ${violation}`));
    if (await page.evaluate(() => document.documentElement.scrollWidth > innerWidth)) errors.push(`${name} is too wide`);
  };
  // Contrast is slow to check, and all pages have the same colours.
  for (const name of readingPages.filter((it) => it.startsWith("manual/"))) await check(name, false);
  await page.setViewportSize({ width: 1280, height: 720 });
  for (const colorScheme of ["light", "dark"]) {
    await page.emulateMedia({ colorScheme });
    await check("manual/hosting.html", true);
  }
  assert.deepEqual(errors, []);
});

test("no link, anchor or picture is dead in the single file's manual", async (t) => {
  const file = `${root}raftwerk.html`;
  const page = await visit(t, `${file}?page=manual/index.html`, { ...STATIC, offline: true });
  // Each visit unpacks the file. The other pages differ only in links of the same kinds.
  for (const name of readingPages.filter((it) => it.startsWith("manual/") && /<img |href="[^"]*(\.json"|read\/)/.test(read(it)))) {
    await page.goto(`${file}?page=${name}`);
    await page.locator("#site-navigation").waitFor();
    const links = await page.evaluate(async () => {
      await Promise.all([...document.images].map((image) => image.decode()));
      return [...document.links].map(({ href }) => href).filter((href) => href.startsWith("file:"));
    });
    const inSite = (link) => link.slice(file.length).replace("?page=", "");
    assert.deepEqual(links.filter((link) => !link.startsWith(file) || isDead(inSite(link), "index.html")), [], name);
  }
  await page.getByRole("banner").getByRole("link", { name: "Raftwerk" }).click();
  await page.locator("#page").waitFor();
  await ready(page);
});

for (const [name, url] of [["site", ""], ["single file", `${root}raftwerk.html`]]) {
  test(`the places of the ${name} link to the manual, and Help gives the version`, async (t) => {
    const page = await visit(t, url, { real: true });
    const links = page.getByRole("navigation", { name: "Manual" });
    for (const [place, target] of [["Lessons", "teaching"], ["Practice", "homework"], ["What if?", "what-if"], ["Help", "guide"]]) {
      await go(page, place);
      await links.locator(`[href*="manual/${target}.html"]`).first().waitFor();
    }
    await page.getByText(`Raftwerk version ${JSON.parse(read("../../package.json", import.meta.url)).version}`).waitFor();
    await go(page, "Check logs");
    const [tab] = await Promise.all([page.context().waitForEvent("page"), links.getByText("JSON lines").click()]);
    await tab.locator("#json-lines").waitFor();
    assert.ok(Math.abs((await tab.locator("#json-lines").boundingBox()).y) < 100);
  });
}
