// Draws the pictures of the manual. Run by `cargo xtask fix pictures`.

import { mkdir, writeFile } from "node:fs/promises";
import { fileURLToPath } from "node:url";
import { ask, button, chooseChange, elect, go, launch, load, menu, open, pass, serve } from "./browser.mjs";

const folder = fileURLToPath(new URL("../../docs/pictures/", import.meta.url));

/**
 * Reduces a screenshot to a palette, because the single HTML file includes these pictures.
 * @param {Buffer} screenshot
 */
function withFewColours(screenshot) {
  const [{ PNG }, { applyPalette, quantize }] = [load("pngjs"), load("gifenc")];
  const image = PNG.sync.read(screenshot);
  const pixels = new Uint8Array(image.data);
  const palette = quantize(pixels, 64);
  applyPalette(pixels, palette).forEach((colour, index) => image.data.set(palette[colour], 4 * index));
  return PNG.sync.write(image, { colorType: 2, filterType: 0, deflateStrategy: 0 });
}

/** Cuts off the leader with one follower, and writes on both sides. */
async function splitBrain(page) {
  const write = (replica, value) => ask(page, { apply: { append: { replica, key: 0, value, count: 1 } } });
  const stepUntil = async (selector, count) => { while (await page.locator(selector).count() < count) await ask(page, "step"); };
  const leader = await elect(page);
  await write(leader, "1");
  await stepUntil(".slot > .committed", 5);
  const minority = [leader, leader % 5 + 1];
  await ask(page, { apply: { partition: { groups: [minority] } } });
  await write(leader, "2");
  await stepUntil(".node.leader", 2);
  await write(Number(await page.locator(`.node.leader:not([data-node="${leader}"])`).getAttribute("data-node")), "3");
  await stepUntil(".slot > .committed", 8);
}

/** The query, the steps, and the height if it is not that of a laptop. */
const PICTURES = {
  "sandbox": ["", splitBrain],
  "repair": ["?lesson=log-repair&chapter=2", (page) => page.locator(".legend .statement").waitFor()],
  "paste": ["", async (page) => {
    await menu(page, "Custom initial state");
    await page.getByLabel("Paste logs").fill("Leader log: [1:x=3] [1:y=7] [3:z=1]\nFollower 1: [1:x=3] [1:y=7] [2:x=4]\nFollower 2: [1:x=3]");
    await page.getByLabel("Confirm table").waitFor();
  }],
  "what-if": ["", async (page) => {
    await go(page, "What if?");
    await chooseChange(page, "Voters compare logs only by length");
    await button(page, "Find out").click();
    await page.locator(".node-table").waitFor({ timeout: 120_000 });
  }, 800],
};

await mkdir(folder, { recursive: true });
const server = await serve();
const browser = await launch();
for (const [name, [query, arrange, height = 650]] of Object.entries(PICTURES)) {
  const { page, done } = await open(browser, server.address + query, { viewport: { width: 1366, height }, colorScheme: "light", reducedMotion: "no-preference" });
  await arrange(page);
  await pass(page, 1_000);
  await page.mouse.move(1, 1);
  await writeFile(`${folder}${name}.png`, withFewColours(await page.screenshot({ animations: "disabled" })));
  await done();
}
await Promise.all([browser.close(), server.close()]);
