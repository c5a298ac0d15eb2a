// Finds text that overlaps, is cut or is too small, and things that are out of view.

import { finishAnimations } from "./browser.mjs";

/** Makes a check run in a page whose animations have ended. Text that is about to fade in would count as absent. */
const afterAnimations = (check) => async (page, options) => {
  await finishAnimations(page);
  return page.evaluate(check, options);
};

export const findFaults = afterAnimations(textFaults);
export const findStageFaults = afterAnimations(stageFaults);
export const findCrossedWords = afterAnimations(crossedWords);

/**
 * Runs in the page. Text that has been scrolled out of its own panel is not a fault.
 * @param {{ minSize: number, inView: string[] }} options `inView` are selectors, each of which must match something,
 *   and only things that are whole on the screen.
 */
function textFaults({ minSize, inView }) {
  const screen = { left: 0, top: 0, right: innerWidth, bottom: innerHeight };
  const isInside = (box, outer) => box.left >= outer.left - 1.5 && box.top >= outer.top - 1.5 && box.right <= outer.right + 1.5 && box.bottom <= outer.bottom + 1.5;
  const isShown = (element) => element.checkVisibility({ visibilityProperty: true, opacityProperty: true }) && !element.closest(".spoken") && getComputedStyle(element).clipPath !== "inset(50%)";

  /** Whether a box is whole ("whole"), reachable by scrolling ("scrolled") or clipped for good ("cut"). */
  function clipping(element, box, firstClipper = element) {
    const callout = element.closest(".callout.block");
    const isAbsolute = callout && getComputedStyle(callout).position === "absolute";
    for (let parent = firstClipper; parent; parent = parent.parentElement) {
      // A scrolling panel does not clip a callout that is positioned against the page.
      if (parent.matches(".narration") && isAbsolute && callout.offsetParent !== parent) continue;
      const { overflowX, overflowY } = getComputedStyle(parent);
      const isClipping = parent instanceof SVGElement ? parent instanceof SVGSVGElement && overflowX !== "visible" : overflowX !== "visible";
      if (isClipping && !isInside(box, parent.getBoundingClientRect())) return [overflowX, overflowY].includes("auto") ? "scrolled" : "cut";
    }
    if (isInside(box, screen)) return "whole";
    // A screen without a run scrolls up and down as a document.
    return element.closest(".screen") && isInside(box, { ...screen, top: -Infinity, bottom: Infinity }) ? "scrolled" : "cut";
  }

  /** The corners of the letters of a text node, a quadrilateral for each line. */
  function lines(node, size) {
    const element = node.parentElement;
    const corners = ({ x, y, width, height }, letters) => {
      const [top, bottom] = [y + height / 2 - 0.36 * letters, y + height / 2 + 0.36 * letters];
      return [[x + 0.5, top], [x + width - 0.5, top], [x + width - 0.5, bottom], [x + 0.5, bottom]].map(([x, y]) => new DOMPoint(x, y));
    };
    if (element instanceof SVGTextElement) return [corners(element.getBBox(), size).map((point) => point.matrixTransform(element.getScreenCTM()))];
    const range = document.createRange();
    range.selectNodeContents(node);
    return [...range.getClientRects()].filter(({ width }) => width > 1).map((box) => corners(box, size));
  }

  const bounds = (quad) => {
    const [xs, ys] = [quad.map(({ x }) => x), quad.map(({ y }) => y)];
    return { left: Math.min(...xs), right: Math.max(...xs), top: Math.min(...ys), bottom: Math.max(...ys) };
  };
  const touch = (one, other) => one.left <= other.right && other.left <= one.right && one.top <= other.bottom && other.top <= one.bottom;
  const overlap = (one, other) => [one, other].every((quad) => [0, 1].every((side) => {
    const along = (points) => points.map(({ x, y }) => x * (quad[side + 1].x - quad[side].x) + y * (quad[side + 1].y - quad[side].y));
    return Math.max(...along(one)) > Math.min(...along(other)) && Math.max(...along(other)) > Math.min(...along(one));
  }));
  /** Whether a sticky heading or button lies over the middle of a box. */
  const isUnderSticky = (element, { left, right, top, bottom }) => [[left, top], [right, bottom]].some(([x, y]) => {
    for (let above = document.elementFromPoint(x, y); above && !above.contains(element); above = above.parentElement) {
      if (getComputedStyle(above).position === "sticky") return true;
    }
    return false;
  });

  const [faults, texts] = [[], []];
  const walker = document.createTreeWalker(document.querySelector("main"), NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const { currentNode: node, currentNode: { parentElement: element } } = walker;
    const text = node.data.trim();
    if (!text || !isShown(element) || element.closest("option, .ahead")) continue;
    const size = parseFloat(getComputedStyle(element).fontSize);
    const matrix = element instanceof SVGTextElement ? element.getScreenCTM() : new DOMMatrix();
    if (size * Math.hypot(matrix.a, matrix.b) < minSize - 0.05) faults.push(`small: ${text}`);
    for (const quad of lines(node, size)) {
      const state = clipping(element, bounds(quad));
      if (state === "cut") faults.push(`cut: ${text}`);
      const bubble = element.closest(".callout")?.querySelector("rect");
      if (bubble && !isInside(bounds(quad), bubble.getBoundingClientRect())) faults.push(`outside its callout: ${text}`);
      // A travelling entry is opaque, and can lie over other text.
      if (state === "whole" && !element.closest(".cargo")) texts.push({ text, quad, box: bounds(quad), element });
    }
  }
  for (const [index, one] of texts.entries()) {
    // The cheap tests come first, because there are thousands of pairs.
    const others = texts.slice(0, index)
      .filter((other) => other.element !== one.element && touch(one.box, other.box) && overlap(one.quad, other.quad))
      .filter((other) => ![one, other].some(({ element, box }) => isUnderSticky(element, box)));
    faults.push(...others.map((other) => `overlap: ${one.text} / ${other.text}`));
  }
  for (const selector of inView) {
    const found = [...document.querySelectorAll(selector)].filter(isShown);
    if (found.length === 0) faults.push(`absent: ${selector}`);
    if (found.some((element) => clipping(element, element.getBoundingClientRect(), element.parentElement) !== "whole")) faults.push(`out of view: ${selector}`);
  }
  return [...new Set(faults)];
}

/** Runs in the page. The centre and the size of each node, which must not change during a lesson or a run. */
export function nodePlaces() {
  return Object.fromEntries([...document.querySelectorAll(".page > .stage .node")].map((node) => {
    const { e, f } = node.getScreenCTM();
    return [node.dataset.node, [e, f, node.querySelector(".target").r.baseVal.value].map(Math.round).join(" ")];
  }));
}

/**
 * Runs in the page. Finds links that pass through a third node, entries that are too low, and narration that is cut.
 * A callout must leave every node, ballot, arrow and label visible, except an arrow that a lesson has faded. As a strip,
 * it has at most three lines, or four if the page makes room for a long one.
 * @param {{ entryHeights?: [rows: number, height: number][], wholeText?: boolean }} options The least height of an
 *   entry for each largest number of rows, and whether the narration must be readable without scrolling.
 */
function stageFaults({ entryHeights = [], wholeText = true }) {
  const faults = [];
  const nodes = [...document.querySelectorAll(".page > .stage .node")].map((node) => {
    const { e: x, f: y } = node.transform.baseVal.consolidate().matrix;
    return { id: node.dataset.node, x, y, radius: parseFloat(getComputedStyle(node).getPropertyValue("--r")) };
  });
  const distanceToLine = (node, a, b) => {
    const [dx, dy] = [b.x - a.x, b.y - a.y];
    const part = Math.max(0, Math.min(1, ((node.x - a.x) * dx + (node.y - a.y) * dy) / (dx * dx + dy * dy)));
    return Math.hypot(node.x - a.x - part * dx, node.y - a.y - part * dy);
  };
  for (const [index, a] of nodes.length <= 9 ? nodes.entries() : []) {
    for (const b of nodes.slice(0, index)) {
      const crossed = nodes.filter((node) => node !== a && node !== b && distanceToLine(node, a, b) < node.radius);
      faults.push(...crossed.map((node) => `crossed: the link between ${a.id} and ${b.id} passes through ${node.id}`));
    }
  }
  const bubble = document.querySelector(".callout rect")?.getBoundingClientRect();
  // Finding the points of a path is slow.
  const isNear = (path) => {
    const { left, right, top, bottom } = path.getBoundingClientRect();
    return left <= bubble.right && bubble.left <= right && top <= bubble.bottom && bubble.top <= bottom;
  };
  const isCovered = (path) => Array.from({ length: 41 }, (_, step) => path.getPointAtLength(path.getTotalLength() * step / 40).matrixTransform(path.getScreenCTM()))
    .some(({ x, y }) => x > bubble.left + 2 && x < bubble.right - 2 && y > bubble.top + 2 && y < bubble.bottom - 2);
  const obstacles = ".node .body, :is(.term-tag, .vote, .nameplate, .message-label) rect, .message:not(.faded) .trail, .heads .arrowhead";
  const covered = bubble ? [...document.querySelectorAll(`.page > .stage :is(${obstacles})`)].filter(isNear).filter(isCovered) : [];
  faults.push(...covered.map((path) => `covered: ${path.parentElement.textContent || path.closest("[aria-label]").ariaLabel}`));
  const block = document.querySelector(".callout.block");
  const lines = block ? Math.floor(block.clientHeight / parseFloat(getComputedStyle(block).lineHeight)) : 0;
  if (lines > (block?.matches(".long") ? 4 : 3) && wholeText) faults.push(`callout: ${lines} lines`);
  const [, least] = entryHeights.find(([rows]) => nodes.length <= rows) ?? [];
  const heights = [...document.querySelectorAll(".page > .dock .slot > .entry")].map((entry) => entry.getBoundingClientRect().height);
  if (heights.some((height) => height < least)) faults.push(`low: an entry has ${Math.min(...heights)} px instead of ${least}`);
  const text = document.querySelector(".page > .narration");
  for (const box of wholeText && text ? [text, ...text.querySelectorAll("*")] : []) {
    // The lists of steps and of applied rules have any length, and scroll.
    if (box.matches(".past-steps > ol, .inspector:not(.selected)")) continue;
    const isClipped = getComputedStyle(box).overflowY !== "visible" && !box.closest(".spoken") && box.clientHeight > 1 && box.scrollHeight > box.clientHeight + 2;
    if (isClipped) faults.push(`narration: ${box.scrollHeight - box.clientHeight} px are cut off`);
  }
  return faults;
}

/** Runs in the page. With up to five nodes, finds words that an arrow or a mark runs through, and text that leaves the picture. */
function crossedWords() {
  const stage = document.querySelector(".page > .stage");
  if (!stage?.checkVisibility({ visibilityProperty: true }) || stage.querySelectorAll(".node").length > 5) return [];
  const picture = stage.getBoundingClientRect();
  const pointsOf = (shape) => {
    const [length, toScreen] = [shape.getTotalLength(), shape.getScreenCTM()];
    return Array.from({ length: 61 }, (_, step) => shape.getPointAtLength(length * step / 60).matrixTransform(toScreen));
  };
  const strokes = [...stage.querySelectorAll(".message .trail, .message-mark circle")].map((shape) => ({
    link: shape.closest("[data-link]").dataset.link,
    isFaded: shape.closest(".faded") !== null,
    points: pointsOf(shape),
  }));
  const texts = stage.querySelectorAll(":is(.node-notes, .message-label, .mark-key, .callout, .client, .named-client, .altered) text");
  return [...texts].flatMap((text) => {
    const { left, right, top, bottom, height } = text.getBoundingClientRect();
    const [upper, lower] = [top + 0.22 * height, bottom - 0.22 * height];
    // A faded arrow passes behind labels and bubbles, which are opaque.
    const isOpaque = text.closest(".message-label, .callout") !== null;
    const foreign = strokes.filter(({ link, isFaded }) => link !== text.closest("[data-link]")?.dataset.link && !(isFaded && isOpaque));
    const crossing = foreign.filter(({ points }) => points.some(({ x, y }) => x > left && x < right && y > upper && y < lower));
    const isOutside = height > 0 && (left < picture.left - 1 || right > picture.right + 1 || upper < picture.top || lower > picture.bottom);
    return [...crossing.map(({ link }) => `under ${link}: ${text.textContent}`), ...(isOutside ? [`outside: ${text.textContent}`] : [])];
  });
}
