// What older browsers and phones need. `cargo xtask check js` covers the features that they lack.

import assert from "node:assert/strict";
import { test } from "node:test";
import { ask, button, setting } from "./browser.mjs";
import { LINKS, setUp } from "./visitor.mjs";

const visit = setUp();
const STILL = { reducedMotion: "reduce" };

test("the fallback for :has() selects the same elements as the browser", async (t) => {
  const page = await visit(t, LINKS.write, STILL);
  await page.evaluate(async () => (await import("./bridge/has-fallback.js")).emulateHas());
  for (const view of ["Protocol", "Simple"]) {
    await button(page, view).click();
    await ask(page, "step");
    const [native, emulated] = await page.evaluate(() => {
      const elements = [...document.querySelectorAll("*")];
      const selectors = (parent) => parent.selectorText ?? [...parent.cssRules ?? []].flatMap(selectors);
      const matches = (selector) => [...document.querySelectorAll(selector)].map((element) => elements.indexOf(element));
      return [document.styleSheets, document.adoptedStyleSheets]
        .map((sheets) => [...sheets].flatMap(selectors).filter((it) => /:has\(|data-has-/.test(it)).map(matches));
    });
    assert.ok(native.flat().length > 3);
    assert.deepEqual(emulated, native);
  }
});

test("a chosen theme overrides the system's, and print is light", async (t) => {
  const page = await visit(t, "", STILL);
  const ink = () => page.evaluate(() => getComputedStyle(document.body).color);
  const [onLight, onDark] = ["rgb(27, 25, 21)", "rgb(242, 238, 227)"];
  for (const [colorScheme, before, theme, after] of [["dark", onDark, "Light", onLight], ["light", onLight, "Dark", onDark]]) {
    await page.emulateMedia({ colorScheme });
    assert.equal(await ink(), before);
    await setting(page, "Theme", theme);
    assert.equal(await ink(), after);
  }
  await page.emulateMedia({ media: "print" });
  assert.equal(await ink(), onLight);
});

test("on a touch screen, fields have the 16 px below which iOS zooms in", async (t) => {
  const page = await visit(t, "?view=protocol", { ...STILL, hasTouch: true });
  await button(page, "Edit state").click();
  await page.locator(".node-grid").waitFor();
  const sizes = await page.locator("input, select, textarea").evaluateAll((all) => all.map((it) => parseFloat(getComputedStyle(it).fontSize)));
  assert.equal(Math.min(...sizes), 16);
});
