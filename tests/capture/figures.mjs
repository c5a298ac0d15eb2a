// Draws the still figures of the reading pages into www/figures. Run by `cargo xtask fix figures`.
// An argument limits it to the figures whose names start so.

import { mkdir, readFile, rm, writeFile } from "node:fs/promises";
import { gzipSync } from "node:zlib";
import { launch, open, serve } from "../e2e/browser.mjs";
import { FOLDER, LANGUAGES, describe, figureUrl, figures, screenOf, showFigure } from "../e2e/figures.mjs";
import { shareProgram } from "../e2e/tabs.mjs";

/** Runs in the page. Stacks the cluster view and the panel, without the space between them. */
async function trace() {
  const [{ traceBoxes }, { flatten }, { create }] = await Promise.all(["boxes", "drawing", "svg"].map((name) => import(`./bridge/${name}.js`)));
  const GAP = 12;
  for (const animation of document.getAnimations()) animation.cancel();
  // A figure cannot scroll, so it leaves out the tasks that are not wholly in view.
  for (const row of document.querySelectorAll(".task-queue :is(li, .queue-note)")) {
    const [box, list] = [row, row.closest(".scrolls")].map((element) => element.getBoundingClientRect());
    if (!row.checkVisibility() || box.top < list.top - 1 || box.bottom > list.bottom + 1) row.style.visibility = "hidden";
  }
  const drawing = (svg) => {
    const { a, b, c, d, e, f } = svg.getScreenCTM();
    return create("g", { transform: `matrix(${[a, b, c, d, e, f].join(" ")})` }, ...[...svg.children].flatMap(flatten));
  };
  const shapes = (part) => {
    if (part instanceof SVGElement) return [drawing(part)];
    const { x, y } = part.getBoundingClientRect();
    return [create("g", { transform: `translate(${x} ${y})` }, ...traceBoxes(part).shapes), ...[...part.querySelectorAll("svg")].map(drawing)];
  };
  const figure = document.body.appendChild(create("svg", {}));
  let [height, width] = [GAP, innerWidth];
  for (const selector of [".page .stage", ".callout.block", ".pair .comparison-heading", ".node-table table", ".dock .legend", ".state-diagram > svg", ".diagram > svg", ".executor h2", ".task-queues"]) {
    const parts = [...document.querySelectorAll(selector)].filter((it) => it.checkVisibility({ visibilityProperty: true }));
    const row = figure.appendChild(create("g", {}, ...parts.flatMap(shapes)));
    for (const it of [...row.querySelectorAll("*")].reverse()) {
      const isUnpainted = ["fill", "stroke"].every((name) => /^(none|rgba\(0, 0, 0, 0\))$/.test(it.getAttribute(name) ?? ""));
      if (isUnpainted || it.matches("g:empty, path:not([d]), [d=''], [opacity='0'], [visibility=hidden]")) it.remove();
    }
    const box = row.getBBox();
    row.setAttribute("transform", `translate(0 ${height - box.y})`);
    if (box.height > 0) [height, width] = [height + box.height + GAP, Math.max(width, box.x + box.width)];
    else row.remove();
  }
  figure.remove();
  if (!figure.hasChildNodes()) throw new Error(`there is no picture at ${location.search}`);
  return { markup: new XMLSerializer().serializeToString(figure), width: Math.ceil(width), height: Math.ceil(height) };
}

const STYLE = / (fill[-\w]*|stroke[-\w]*|paint-order|opacity|font-\w+|text-anchor|dominant-baseline|visibility)="([^"]*)"/g;
const DEFAULTS = /opacity:1$|:(normal|auto|visible|butt|miter|start)$|^stroke(-dasharray)?:none/;

/**
 * The style of an element as CSS. An image cannot load the page's fonts, so it uses similar ones.
 * @param {string} tag
 */
const styleOf = (tag) => [...tag.matchAll(STYLE)]
  .filter(([, name]) => /^<t/.test(tag) || !/^(font|text|dominant)/.test(name))
  .map(([, name, value]) => name === "font-family" ? `${name}:${value.includes("Voice") ? "Times New Roman,serif" : "Arial,sans-serif"}` : `${name}:${value}`)
  .filter((it) => !DEFAULTS.test(it));

const stylesheet = await readFile(new URL("../../www/styles/common.css", import.meta.url), "utf8");
/** A tracing has only computed values. Each named colour therefore gets a unique value, by which it is recognised. */
const COLOUR_NAMES = Object.fromEntries(stylesheet.match(/--[\w-]+(?=: var\(--light,)/g).map((name, index) => [`rgb(1, 2, ${index})`, name]));
/** The fill of a line that sets none. */
const DEFAULT_FILL = "rgb(0, 0, 0)";

/**
 * Runs in the page.
 * @param {Record<string, string>} names
 */
function markColours(names) {
  for (const [value, name] of Object.entries(names)) document.documentElement.style.setProperty(name, value);
}

/** @param {string} value */
function nameColour(value) {
  if (value === DEFAULT_FILL) return value;
  if (!COLOUR_NAMES[value]) throw new Error(`a figure uses ${value}; give that colour a name in www/styles/common.css`);
  return `var(${COLOUR_NAMES[value]})`;
}

/**
 * An image whose elements share their styles. The site builder replaces the names of its colours with their values.
 * @param {Awaited<ReturnType<trace>>} tracing
 */
function toImage({ markup, width, height }) {
  const TAG = /<\w[^>]*>/g;
  const classNames = new Map();
  const body = markup.replace(TAG, (tag) => {
    const style = styleOf(tag).join(";").replace(/rgba?\(.*?\)/g, nameColour);
    if (!style) return tag.replace(STYLE, "");
    if (!classNames.has(style)) classNames.set(style, `s${classNames.size}`);
    return `\n${tag.replace(STYLE, "").replace(/^<\w+/, `$& class="${classNames.get(style)}"`)}`;
  });
  const rules = [...classNames].map(([style, name]) => `.${name}{${style}}\n`).join("");
  const head = ` viewBox="0 0 ${width} ${height}">\n<style>\n${rules}</style>`;
  return `${body.replace(TAG, (tag) => tag.replace(/(\.\d\d)\d+/g, "$1")).replace(">", head)}\n`;
}

const [prefix = ""] = process.argv.slice(2);
const [server, browser] = [await serve(), await launch()];
shareProgram(browser, server.address);
await Promise.all(LANGUAGES.map(async (language) => {
  const [folder, list] = [new URL(`${language}/`, FOLDER), new URL(`${language}.json`, FOLDER)];
  const all = figures(language);
  const index = prefix ? JSON.parse(await readFile(list, "utf8")) : {};
  if (!prefix) await rm(folder, { recursive: true, force: true });
  await mkdir(folder, { recursive: true });
  for (const figure of all.filter(({ name }) => name.startsWith(prefix))) {
    const { page, done } = await open(browser, server.address + figureUrl(language, figure), screenOf(figure));
    await showFigure(page, figure);
    await page.evaluate(markColours, COLOUR_NAMES);
    const tracing = await page.evaluate(trace);
    const { width, height } = tracing;
    index[figure.name] = { width, height, description: await describe(page), source: figure.source, play: figure.play };
    await writeFile(new URL(`${figure.name}.svgz`, folder), gzipSync(toImage(tracing), { level: 9 }));
    await done();
  }
  const current = Object.fromEntries(all.map(({ name }) => [name, index[name]]));
  await Promise.all(Object.keys(index).filter((name) => !current[name]).map((name) => rm(new URL(`${name}.svgz`, folder))));
  await writeFile(list, `${JSON.stringify(current, null, 2)}\n`);
}));
await Promise.all([browser.close(), server.close()]);
