// Redraws laid-out HTML as SVG shapes. It covers what the node table uses: boxes, borders, markers and text.

import { create } from "./svg.js";

/** @typedef {{ x: number, y: number, width: number, height: number }} Box */

const TRANSPARENT = "rgba(0, 0, 0, 0)";
const UNDERLINE_PX = 3;
/** In units of the font size. */
const ELLIPSIS_WIDTH = 0.9;
/** @type {Record<string, string>} */
const DASHES = { dashed: "3 2", dotted: "1 2" };

/**
 * @param {Element} element
 * @param {CSSStyleDeclaration} style
 * @param {Box} box
 */
function background(element, style, box) {
  const { x, y, width, height } = box;
  if (element.matches(".next-index")) return [create("path", { d: `M${x} ${y}l${width} ${height / 2}l${-width} ${height / 2}z`, fill: style.backgroundColor })];
  if (element.matches(".compacted")) return [create("rect", { ...box, y: y + height / 2 - 2.5, height: 5, fill: style.color })];
  if (element.matches(".unsynced")) {
    const stripes = { d: `M${x} ${y + height / 2}h${width}`, stroke: style.borderTopColor, "stroke-width": height, "stroke-dasharray": "2 2" };
    return [create("rect", { ...box, fill: style.backgroundColor, stroke: style.borderTopColor }), create("path", stripes)];
  }
  const rx = Math.min(parseFloat(style.borderTopLeftRadius) || 0, height / 2);
  const shapes = style.backgroundColor === TRANSPARENT ? [] : [create("rect", { ...box, rx, fill: style.backgroundColor })];
  const border = element.matches(".unannounced") ? 3 : parseFloat(style.borderTopWidth);
  if (border > 0) {
    const inner = { x: x + border / 2, y: y + border / 2, width: width - border, height: height - border };
    const stroke = { stroke: style.borderTopColor, "stroke-width": border, "stroke-dasharray": DASHES[style.borderTopStyle] ?? "none" };
    shapes.push(create("rect", { ...inner, rx, fill: "none", ...stroke }));
  }
  if (element.matches(".entry.stored")) {
    shapes.push(create("rect", { ...box, y: y + height - UNDERLINE_PX, height: UNDERLINE_PX, fill: style.textDecorationColor }));
  }
  if (style.outlineStyle !== "none") {
    const thickness = parseFloat(style.outlineWidth);
    const gap = parseFloat(style.outlineOffset) + thickness / 2;
    const outer = { x: x - gap, y: y - gap, width: width + 2 * gap, height: height + 2 * gap };
    shapes.push(create("rect", { ...outer, rx, fill: "none", stroke: style.outlineColor, "stroke-width": thickness }));
  }
  return shapes;
}

/**
 * The name of the log, which the styles put above the number of its first column.
 * @param {Element} element
 * @param {Box} box
 */
function caption(element, { x, y, height }) {
  const text = element.getAttribute("data-caption");
  if (!text) return [];
  const style = getComputedStyle(element, "::before");
  const font = { "font-family": style.fontFamily, "font-size": style.fontSize, "font-weight": style.fontWeight, fill: style.color };
  const middle = y + height - parseFloat(style.bottom) - parseFloat(style.fontSize) / 2;
  return [create("text", { x: x + parseFloat(style.left), y: middle, "dominant-baseline": "central", ...font }, text)];
}

/**
 * The lines into which the browser has broken a text, without the spaces around them.
 * @param {Node} node
 */
function linesOf(node) {
  /** @type {Range[]} */
  const lines = [];
  for (const { 0: letter, index } of (node.textContent ?? "").matchAll(/\S/gu)) {
    const range = document.createRange();
    range.setStart(node, index);
    range.setEnd(node, index + letter.length);
    const [line, { top, height }] = [lines.at(-1), range.getBoundingClientRect()];
    if (line && top < line.getBoundingClientRect().top + height / 2) line.setEnd(node, range.endOffset);
    else lines.push(range);
  }
  return lines;
}

/**
 * Cuts a line where the page would, if it is too long for an element that ends its text with an ellipsis.
 * @param {Range} line
 * @param {Element} element
 * @returns {boolean} Whether it was cut.
 */
function cutToFit(line, element) {
  const style = getComputedStyle(element);
  const edge = element.getBoundingClientRect().right - parseFloat(style.paddingRight);
  if (style.textOverflow !== "ellipsis" || line.getBoundingClientRect().right <= edge + 1) return false;
  const ellipsisStart = edge - ELLIPSIS_WIDTH * parseFloat(style.fontSize);
  for (const letter of [...line.toString()].slice(1).reverse()) {
    if (line.getBoundingClientRect().right <= ellipsisStart) break;
    line.setEnd(line.endContainer, line.endOffset - letter.length);
  }
  return true;
}

/**
 * @param {HTMLElement} root
 * @returns {{ shapes: Element[], width: number, height: number }}
 */
export function traceBoxes(root) {
  const origin = root.getBoundingClientRect();
  /** @param {DOMRect} bounds */
  const relative = ({ x, y, width, height }) => ({ x: x - origin.x, y: y - origin.y, width, height });
  /** @type {(element: Element) => Element[]} */
  const trace = (element) => {
    const style = getComputedStyle(element);
    if (element.matches(".spoken") || style.display === "none" || style.visibility === "hidden") return [];
    const children = [...element.childNodes].flatMap((child) => {
      if (child instanceof Element) return trace(child);
      const font = { "font-family": style.fontFamily, "font-size": style.fontSize, "font-weight": style.fontWeight, fill: style.color };
      return linesOf(child).map((line) => {
        const isCut = cutToFit(line, element);
        const { x, y, width, height } = relative(line.getBoundingClientRect());
        const textLength = width + (isCut ? ELLIPSIS_WIDTH * parseFloat(style.fontSize) : 0);
        // With a narrower font, prose keeps its left edge, and the text of a cell its middle.
        const anchor = style.textAlign === "center" || element.closest("td, th") ? { x: x + textLength / 2, "text-anchor": "middle" } : { x, "text-anchor": "start" };
        return create("text", { ...anchor, y: y + height / 2, "dominant-baseline": "central", textLength, ...font }, `${line}${isCut ? "…" : ""}`);
      });
    });
    // The cells that stay in place while the table scrolls have a background only for that.
    const own = style.position === "sticky" ? [] : background(element, style, relative(element.getBoundingClientRect()));
    return [...own, ...caption(element, relative(element.getBoundingClientRect())), ...children];
  };
  return { shapes: trace(root), width: origin.width, height: origin.height };
}
