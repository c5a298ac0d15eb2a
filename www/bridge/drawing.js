// Turns the slide that src/app/shell/ui/slide.rs renders into a self-contained SVG.
//
// Styles are computed on a clone in a shadow tree that has only the page's own stylesheets, without their media queries.
// The result therefore does not depend on the theme, on extensions, or on the size of the screen.

import { assetUrl, singleFile } from "./assets.js";
import { traceBoxes } from "./boxes.js";
import { create } from "./svg.js";
import { makePortable } from "./portable-svg.js";

/** @typedef {{ fonts: string, sheet: CSSStyleSheet }} Styles */

const PROPERTIES = [
  "fill", "fill-opacity", "stroke", "stroke-width", "stroke-opacity", "stroke-dasharray", "stroke-linecap", "stroke-linejoin",
  "paint-order", "opacity", "font-family", "font-size", "font-style", "font-weight", "text-anchor", "dominant-baseline", "visibility",
];
const FONT_FILES = { Voice: "besley-700.woff2", Label: "hanken.woff2" };
export const SLIDE_SIZE = { width: 1920, height: 1080 };

/** The element into which the page renders the slide. */
export const slideHost = () => /** @type {Element} */ (/** @type {HTMLTemplateElement} */ (document.getElementById("slide")).content.firstElementChild);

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
 * Clones the slide into a shadow tree, in the light theme. The caller removes `host`.
 * @param {CSSStyleSheet} sheet
 */
function isolate(sheet) {
  const root = Object.assign(document.createElement("html"), { className: "still" });
  root.style.cssText = "all: initial; color-scheme: only light; forced-color-adjust: none; font-size: 1rem";
  const body = root.appendChild(document.createElement("body"));
  body.append(slideHost().cloneNode(true));
  // The slide has to be laid out, so the tree is clipped instead of hidden.
  const host = Object.assign(document.createElement("div"), { inert: true });
  host.style.cssText = "position: fixed; width: 0; height: 0; overflow: hidden";
  const shadow = host.attachShadow({ mode: "closed" });
  shadow.adoptedStyleSheets = [sheet];
  shadow.append(root);
  document.body.append(host);
  return { host, body };
}

/**
 * Reduces the font of a long text until it fits its column.
 * @param {HTMLElement} column
 */
function fitText(column) {
  for (let percent = 95; percent > 20 && column.scrollHeight > column.clientHeight; percent -= 5) column.style.fontSize = `${percent}%`;
}

/**
 * Traces the text, the cluster or the table. A table that exceeds the slide's margins is scaled down.
 * @param {Element} part
 * @param {Element} slide
 */
function tracePart(part, slide) {
  if (part instanceof HTMLElement && part.matches(".slide-text")) fitText(part);
  const box = part.getBoundingClientRect();
  const frame = slide.getBoundingClientRect();
  const margin = parseFloat(getComputedStyle(slide).paddingRight);
  const scale = Math.min(1, (frame.right - margin - box.x) / box.width, (frame.bottom - margin - box.y) / box.height);
  const shapes = part instanceof HTMLElement ? traceBoxes(part).shapes : [...part.childNodes].flatMap(flatten);
  return create("g", { transform: `translate(${box.x - frame.x} ${box.y - frame.y}) scale(${scale})` }, ...shapes);
}

/**
 * @param {Styles} styles
 * @param {string} title
 * @returns {Blob | undefined} Nothing while the page has no slide.
 */
export function draw({ fonts, sheet }, title) {
  const { host, body } = isolate(sheet);
  try {
    const slide = body.querySelector(".slide");
    if (!slide) return undefined;
    const { width, height } = slide.getBoundingClientRect();
    const svg = create(
      "svg",
      { viewBox: `0 0 ${width} ${height}`, ...SLIDE_SIZE, direction: "ltr" },
      create("title", {}, title || slide.querySelector("h1")?.textContent || ""),
      create("style", {}, fonts),
      create("rect", { width, height, fill: getComputedStyle(body).backgroundColor }),
      ...[...slide.children].map((part) => tracePart(part, slide)),
    );
    makePortable(svg);
    return new Blob([new XMLSerializer().serializeToString(svg)], { type: "image/svg+xml" });
  } finally {
    host.remove();
  }
}
