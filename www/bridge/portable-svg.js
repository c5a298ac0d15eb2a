// Rewrites an exported picture in the SVG that other programs understand, such as Inkscape, librsvg and slide programs.

const SHAPES = "circle, ellipse, line, path, polygon, polyline, rect";

/** Those programs ignore embedded fonts. These are no wider than ours, so that no text runs into the next. */
const FONT_FAMILIES = {
  Voice: "Voice, Georgia, 'Liberation Serif', 'Times New Roman', serif",
  Label: "Label, Arial, 'Liberation Sans', Helvetica, sans-serif",
};

/** How far the baseline is below the middle of a line, in units of the font size. */
const BASELINE_OFFSET = 0.35;

/**
 * SVG 1.1 has neither `rgba()` nor `color()`, and paints them black.
 * @param {Element} element
 * @param {"fill" | "stroke"} property
 */
function simplifyPaint(element, property) {
  const [, notation, numbers] = element.getAttribute(property)?.match(/^(rgba|color)\((?:srgb )?(.*)\)$/) ?? [];
  if (!notation) return;
  const [red, green, blue, alpha = 1] = numbers.split(/[ ,/]+/).map(Number);
  const channels = [red, green, blue].map((value) => Math.round(notation === "color" ? 255 * value : value));
  const opacity = alpha * Number(element.getAttribute(`${property}-opacity`) ?? 1);
  element.setAttribute(property, opacity === 0 ? "none" : `rgb(${channels.join(", ")})`);
  element.setAttribute(`${property}-opacity`, String(opacity));
}

/** @param {Element} text */
function simplifyText(text) {
  const family = Object.entries(FONT_FAMILIES).find(([name]) => text.getAttribute("font-family")?.replaceAll('"', "").startsWith(name));
  if (family) text.setAttribute("font-family", family[1]);
  if (text.getAttribute("dominant-baseline") === "central") {
    const fontSize = parseFloat(text.getAttribute("font-size") ?? "");
    text.setAttribute("y", String(Number(text.getAttribute("y")) + BASELINE_OFFSET * fontSize));
    text.removeAttribute("dominant-baseline");
  }
  // Otherwise only the gaps shrink, until the letters of a wider font collide.
  if (text.hasAttribute("textLength")) text.setAttribute("lengthAdjust", "spacingAndGlyphs");
}

/**
 * Whether a shape paints nothing, as a touch target does.
 * @param {Element} shape
 */
const isInvisible = (shape) => shape.getAttribute("fill") === "none" && (shape.getAttribute("stroke") ?? "none") === "none";

/** @param {Element} svg */
export function makePortable(svg) {
  for (const element of svg.querySelectorAll("*")) {
    simplifyPaint(element, "fill");
    simplifyPaint(element, "stroke");
    if (element.matches("text, tspan")) simplifyText(element);
    if (element.matches(SHAPES) && isInvisible(element)) element.remove();
  }
}
