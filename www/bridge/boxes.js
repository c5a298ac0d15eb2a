// Redraws laid-out HTML as SVG shapes. It covers what the node table uses: boxes, borders, markers and text.

import { create } from "./svg.js";

/** @typedef {{ x: number, y: number, width: number, height: number }} Box */

const TRANSPARENT = "rgba(0, 0, 0, 0)";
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
  const rx = parseFloat(style.borderTopLeftRadius) || 0;
  const shapes = style.backgroundColor === TRANSPARENT ? [] : [create("rect", { ...box, rx, fill: style.backgroundColor })];
  const border = element.matches(".unannounced") ? 3 : parseFloat(style.borderTopWidth);
  if (border > 0) {
    const inner = { x: x + border / 2, y: y + border / 2, width: width - border, height: height - border };
    const stroke = { stroke: style.borderTopColor, "stroke-width": border, "stroke-dasharray": DASHES[style.borderTopStyle] ?? "none" };
    shapes.push(create("rect", { ...inner, rx, fill: "none", ...stroke }));
  }
  return shapes;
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
    if (element.matches(".spoken")) return [];
    const style = getComputedStyle(element);
    const children = [...element.childNodes].flatMap((child) => {
      if (child instanceof Element) return trace(child);
      const text = child.textContent?.trim();
      if (!text) return [];
      const range = document.createRange();
      range.selectNodeContents(child);
      const { x, y, width, height } = relative(range.getBoundingClientRect());
      const font = { "font-family": style.fontFamily, "font-size": style.fontSize, "font-weight": style.fontWeight, fill: style.color };
      return [create("text", { x: x + width, y: y + height / 2, "text-anchor": "end", "dominant-baseline": "central", ...font }, text)];
    });
    // The cells that stay in place while the table scrolls have a background only for that.
    const own = style.position === "sticky" ? [] : background(element, style, relative(element.getBoundingClientRect()));
    return [...own, ...children];
  };
  return { shapes: trace(root), width: origin.width, height: origin.height };
}
