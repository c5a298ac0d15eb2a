// Turns the cluster view and the node table into a self-contained SVG with a caption.
//
// Styles are computed on a clone in a shadow tree that has only the page's own stylesheets, without their media queries.
// The result therefore does not depend on the theme, on extensions, or on whether the view is visible.

import { assetUrl, singleFile } from "./assets.js";
import { traceBoxes } from "./boxes.js";
import { create } from "./svg.js";

/** @typedef {{ text: string, width: number, height: number, background: string }} Drawing */
/** @typedef {{ fonts: string, sheet: CSSStyleSheet }} Styles */

const PROPERTIES = [
  "fill", "fill-opacity", "stroke", "stroke-width", "stroke-opacity", "stroke-dasharray", "stroke-linecap", "stroke-linejoin",
  "paint-order", "opacity", "font-family", "font-size", "font-style", "font-weight", "text-anchor", "dominant-baseline", "visibility",
];
const FONT_FILES = { Voice: "besley-700.woff2", Label: "hanken.woff2" };
const CAPTION = { height: 96, margin: 16, fontSize: 28, lineHeight: 1.2 };

/** @param {[family: string, file: string]} font */
async function inlineFont([family, file]) {
  const response = await fetch(assetUrl(file));
  if (!response.ok) throw new Error(`${file}: HTTP ${response.status}`);
  const binary = Array.from(new Uint8Array(await response.arrayBuffer()), (byte) => String.fromCharCode(byte)).join("");
  return `@font-face{font-family:"${family}";font-weight:100 900;src:url(data:font/woff2;base64,${btoa(binary)})}`;
}

/** @returns {Promise<Styles>} */
export async function loadStyles() {
  const rules = [...document.styleSheets]
    .filter(({ href }) => href?.startsWith(singleFile ? "blob:" : `${location.origin}/`))
    .concat(CSS.supports("selector(:has(a))") ? [] : [...document.adoptedStyleSheets])
    .flatMap(({ cssRules }) => [...cssRules])
    .filter((rule) => !(rule instanceof CSSMediaRule));
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(rules.map(({ cssText }) => cssText.replaceAll(":root", "html")).join("\n"));
  // A font that fails to load is replaced by the next one in its `font-family`.
  const fonts = await Promise.all(Object.entries(FONT_FILES).map((font) => inlineFont(font).catch(() => "")));
  return { fonts: fonts.join(""), sheet };
}

/**
 * Copies a node with its computed style as attributes. Hidden elements are omitted.
 * @param {Node} node
 * @returns {(Node | string)[]}
 */
export function flatten(node) {
  if (!(node instanceof SVGElement)) return [node.textContent ?? ""];
  const style = getComputedStyle(node);
  if (style.display === "none") return [];
  const copy = create(node.localName, {}, ...[...node.childNodes].flatMap(flatten));
  for (const { name, value } of node.attributes) {
    if (!/^(class|style|tabindex|role|aria-.*|data-.*|on.*)$/.test(name)) copy.setAttribute(name, value);
  }
  if (!node.matches("g")) {
    for (const property of PROPERTIES) copy.setAttribute(property, style.getPropertyValue(property));
  } else if (style.opacity !== "1") {
    copy.setAttribute("opacity", style.opacity);
  }
  return [copy];
}

/**
 * Breaks text into lines at spaces and before Chinese characters. A number stays with the word before it.
 * @param {string} text
 * @param {(line: string) => boolean} fits
 */
function wrap(text, fits) {
  const lines = [];
  let line = "";
  for (const word of text.split(/(?= \D|\p{Script=Han})/u)) {
    if (line && !fits(line + word)) {
      lines.push(line);
      line = word.trimStart();
    } else {
      line += word;
    }
  }
  return [...lines, line];
}

/**
 * Finds the largest font size at which the whole caption fits.
 * @param {string} text
 * @param {string} family
 * @param {number} width
 */
function fitCaption(text, family, width) {
  const context = /** @type {CanvasRenderingContext2D} */ (document.createElement("canvas").getContext("2d"));
  /** @param {string} line */
  const fits = (line) => context.measureText(line).width <= width - 2 * CAPTION.margin;
  for (let size = CAPTION.fontSize; ; size -= 1) {
    context.font = `700 ${size}px ${family}`;
    const lines = wrap(text, fits);
    const height = lines.length * size * CAPTION.lineHeight;
    if (size === 1 || (lines.every(fits) && height <= CAPTION.height - CAPTION.margin)) return { lines, size, height };
  }
}

/**
 * The node table with its legend, whole and without the frame that scrolls it.
 * @returns {HTMLElement | undefined}
 */
function cloneTable() {
  const table = document.querySelector(".page .node-table:not(.comparison-stage *)");
  if (!table) return undefined;
  const parts = [table, table.closest(".panel")?.querySelector("ul.legend")];
  const holder = document.createElement("div");
  holder.append(...parts.flatMap((part) => part ? [part.cloneNode(true)] : []));
  return holder;
}

/**
 * Clones the view with its ancestors into a shadow tree, in the light theme. The caller removes `host`.
 * @param {Element} stage
 * @param {CSSStyleSheet} sheet
 */
function isolate(stage, sheet) {
  const clone = stage.cloneNode(true);
  let tree = clone;
  for (let parent = stage.parentElement; parent && parent !== document.body; parent = parent.parentElement) {
    const wrapper = Object.assign(document.createElement("div"), { className: parent.className });
    wrapper.append(tree);
    tree = wrapper;
  }
  const root = Object.assign(document.createElement("html"), { className: "still" });
  root.style.cssText = "all: initial; color-scheme: only light; forced-color-adjust: none; font-size: 1rem";
  const body = root.appendChild(document.createElement("body"));
  body.append(tree);
  // The table has to be laid out, so the tree is clipped instead of hidden.
  const host = Object.assign(document.createElement("div"), { inert: true });
  host.style.cssText = "position: fixed; width: 0; height: 0; overflow: hidden";
  const shadow = host.attachShadow({ mode: "closed" });
  shadow.adoptedStyleSheets = [sheet];
  shadow.append(root);
  document.body.append(host);
  return { host, body, clone };
}

/**
 * @param {Styles} styles
 * @param {string} title
 * @param {string} caption
 * @returns {Drawing | undefined} Nothing while the page has no cluster view.
 */
export function draw({ fonts, sheet }, title, caption) {
  const stage = document.querySelector(".page .stage");
  if (!(stage instanceof SVGElement)) return undefined;
  // The size that the nodes were laid out for; see src/app/stage/cluster/ui/viewport.rs.
  const stageWidth = parseFloat(stage.style.getPropertyValue("--layout-width"));
  const stageHeight = parseFloat(stage.style.getPropertyValue("--layout-height"));
  if (!(stageWidth > 0)) return undefined;
  const { host, body, clone } = isolate(stage, sheet);
  try {
    const holder = cloneTable();
    if (holder) {
      holder.style.cssText = `width: min-content; min-width: ${stageWidth - 2 * CAPTION.margin}px`;
      body.append(holder);
    }
    const table = holder && traceBoxes(holder);
    const width = Math.max(stageWidth, Math.ceil(table?.width ?? 0) + 2 * CAPTION.margin);
    const captionTop = stageHeight + Math.ceil(table?.height ?? 0);
    const height = captionTop + CAPTION.height;
    const style = getComputedStyle(body);
    const family = style.getPropertyValue("--voice");
    const fitted = fitCaption(caption, family, width);
    const top = captionTop + (CAPTION.height - fitted.height) / 2;
    const font = { "text-anchor": "middle", "font-family": family, "font-weight": 700, "font-size": fitted.size, fill: style.color };
    const svg = create(
      "svg",
      { viewBox: `0 0 ${width} ${height}`, width, height, direction: "ltr" },
      create("title", {}, title || caption),
      create("style", {}, fonts),
      create("rect", { width, height, fill: style.backgroundColor }),
      create("g", { transform: `translate(${(width - stageWidth) / 2} 0)` }, ...[...clone.childNodes].flatMap(flatten)),
      create("g", { transform: `translate(${CAPTION.margin} ${stageHeight})` }, ...table?.shapes ?? []),
      ...fitted.lines.map((line, index) => create("text", { x: width / 2, y: top + (index + 0.75) * fitted.size * CAPTION.lineHeight, ...font }, line)),
    );
    return { text: new XMLSerializer().serializeToString(svg), width, height, background: style.backgroundColor };
  } finally {
    host.remove();
  }
}
