// A mouse and a finger that act at screen coordinates, so that the browser decides what they hit.

import assert from "node:assert/strict";
import { setTimeout as delay } from "node:timers/promises";
import { button, node, pass } from "./browser.mjs";

/** @typedef {import("playwright-core").Page} Page */
/** @typedef {import("playwright-core").Locator} Locator */
/** @typedef {[number, number]} Point */

/** What is left of each screen inside the browser's own bars. */
export const DEVICES = {
  laptop: { viewport: { width: 1366, height: 650 } },
  phone: { viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true },
};

/** The page ignores a press that follows another so closely that it could be half of a double click. */
export const BETWEEN_PRESSES_MS = 550;
/** A finger that lifts while it moves starts a fling, and the browser spends the next tap on stopping that. */
const REST_MS = 120;
const MOVES_PER_LINE = 4;
/** How long a message takes to arrive, and its response to appear. */
export const DELIVERY_MS = 700;
const ROUND_FRAMES_MAX = 100;

/** Runs in the page. Scrolls only what a user can scroll, and returns the element's centre and what covers it. */
function aim(element) {
  const centre = () => {
    const { x, y, width, height } = (element.querySelector(".body") ?? element.querySelector(".target") ?? element).getClientRects()[0];
    return [x + width / 2, y + height / 2];
  };
  const isFree = () => element.contains(document.elementFromPoint(...centre()));
  for (let frame = element.parentElement; frame && !isFree(); frame = frame.parentElement) {
    const isRoot = frame === document.documentElement;
    const { x, y, width, height } = isRoot ? new DOMRect(0, 0, innerWidth, innerHeight) : frame.getBoundingClientRect();
    const scrolls = (axis) => ["auto", "scroll", isRoot && "visible"].includes(getComputedStyle(frame)[axis]);
    frame.scrollBy({
      left: scrolls("overflowX") ? centre()[0] - x - width / 2 : 0,
      top: scrolls("overflowY") ? centre()[1] - y - height / 2 : 0,
      behavior: "instant",
    });
  }
  const cover = document.elementFromPoint(...centre())?.outerHTML.slice(0, 100) ?? "the edge of the screen";
  return { point: centre(), cover: isFree() ? undefined : cover };
}

/** The centre of an element, which must be reachable. @param {Locator} target @returns {Promise<Point>} */
export async function centreOf(target) {
  await target.waitFor();
  const { point, cover } = await target.evaluate(aim);
  assert.ok(!cover, `${target} is hidden by ${cover}`);
  return point;
}

/** A point on the drawn part of an arrow. @param {Page} page @param {string} label A part of its name. @returns {Promise<Point>} */
export const arrowPoint = (page, label) => page.locator(`.message[aria-label*="${label}" i] .trail[d]`).first().evaluate((path) => {
  const { x, y } = path.getPointAtLength(0.7 * path.getTotalLength()).matrixTransform(path.getScreenCTM());
  return [x, y];
});

/** A closed line around a node, which starts on the background. @param {Locator} node @returns {Promise<Point[]>} */
export const loopAround = (node) => node.locator(".target").evaluate((target) => {
  // The body pulses, so the loop is measured from the touch target. A touch just outside that still snaps to the node.
  const RADIUS = 0.75;
  const { x, y, width, height } = target.getBoundingClientRect();
  const corners = Array.from({ length: 8 }, (_, index) => index * Math.PI / 4)
    .map((angle) => [x + width * (0.5 + RADIUS * Math.cos(angle)), y + height * (0.5 + RADIUS * Math.sin(angle))]);
  const start = corners.findIndex((corner) => document.elementFromPoint(...corner)?.matches(".stage"));
  return [...corners.slice(start), ...corners.slice(0, start + 1)];
});

/** @param {Page} page */
const mouse = ({ mouse }) => ({
  press: (point) => mouse.click(...point),
  down: async (point) => { await mouse.move(...point); await mouse.down(); },
  move: (point) => mouse.move(...point),
  up: () => mouse.up(),
});

/** @param {Page} page */
async function finger(page) {
  const devtools = await page.context().newCDPSession(page);
  const touch = (type) => (...points) => devtools.send("Input.dispatchTouchEvent", { type, touchPoints: points.map(([x, y]) => ({ x, y })) });
  return {
    press: (point) => page.touchscreen.tap(...point),
    down: touch("touchStart"),
    move: touch("touchMove"),
    up: () => delay(REST_MS).then(() => touch("touchEnd")()),
  };
}

/** The pointer of a device, on a page with the test's clock. @param {Page} page @param {{ hasTouch?: boolean }} device */
export async function pointerOf(page, { hasTouch }) {
  const input = hasTouch ? await finger(page) : mouse(page);
  const pause = async () => {
    await pass(page, 32);
    await page.clock.fastForward(BETWEEN_PRESSES_MS);
  };
  return {
    /** Clicks or taps each target in turn. @param {(Locator | Point)[]} targets */
    async select(...targets) {
      for (const target of targets) {
        await input.press(Array.isArray(target) ? target : await centreOf(target));
        await pause();
      }
    },
    /** Presses at the first point, moves through the others and lets go. @param {Point[]} points */
    async drag(...points) {
      await input.down(points[0]);
      for (const [index, to] of points.slice(1).entries()) {
        for (let move = 1; move <= MOVES_PER_LINE; move += 1) {
          await input.move(points[index].map((from, axis) => from + (to[axis] - from) * move / MOVES_PER_LINE));
        }
      }
      await input.up();
      await pause();
    },
  };
}

/**
 * Returns a function that selects its targets in turn, and watches each round to its end. A target is the number of a
 * node, the name of a button, a locator, or an arrow as `[from, to]`.
 * @param {Page} page
 */
export async function clickerOf(page, device = DEVICES.laptop) {
  const pointer = await pointerOf(page, device);
  const locate = async (target) => {
    if (typeof target === "number") return node(page, target);
    if (typeof target === "string") return button(page, target);
    if (!Array.isArray(target)) return target;
    const [from, to] = target;
    await pass(page, DELIVERY_MS);
    return arrowPoint(page, `from node ${from} to node ${to}`);
  };
  return async (...targets) => {
    for (const target of targets) {
      await pointer.select(await locate(target));
      for (let frame = 0; await button(page.locator("footer"), "Pause").isVisible(); frame += 1) {
        assert.ok(frame < ROUND_FRAMES_MAX, "the round does not end");
        await page.clock.fastForward(500);
      }
    }
  };
}
