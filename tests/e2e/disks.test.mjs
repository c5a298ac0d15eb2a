// The Disks panel, and work in the pictures.

import assert from "node:assert/strict";
import { test } from "node:test";
import { axeViolations } from "./axe.mjs";
import { act, button, elect, moment, until } from "./browser.mjs";
import { setUp } from "./visitor.mjs";

const visit = setUp();
const still = { reducedMotion: "reduce", viewport: { width: 1366, height: 650 } };
const leader = async (page) => Number(await page.locator(".node.leader").getAttribute("data-node"));
const close = (page) => button(page.locator(".drawer"), "Close").click();

test("a slow sync on the leader shows on the stage, in the table, in the diagram and in the executor", async (t) => {
  const page = await visit(t, "", still);
  await elect(page);
  const id = await leader(page);
  await act(page, id, /^Disk/);
  await page.getByLabel("Sync time").fill("30000");
  await button(page, "Set durations").click();
  await close(page);
  await act(page, id, /^Write/);
  await until(page, "a queue", async () => {
    await page.keyboard.press("ArrowRight");
    return /^sync, \d+ queued$/.test((await page.locator(".nameplate.busy").allTextContents()).join());
  });
  assert.equal(await page.locator(`tr[data-row="${id}"] .unsynced`).count(), 1);
  await button(page, "Protocol").click();
  await button(page, "Sequence").click();
  await page.locator(".diagram .work").first().waitFor({ state: "attached" });
  await until(page, "a waiting timer", async () => {
    await button(page, "Step").click();
    return await page.locator(".diagram .waiting").count() > 0;
  });
  await button(page, "Executor").click();
  assert.match(await page.locator("li.working").textContent(), /still running/);
  assert.match(await page.locator(".queue-note").first().textContent(), /sync: .* of 30\.000 s/);
  assert.match((await page.locator("li.task.due").allTextContents()).join(), /inbound-message from node \d waited \d/);
});

test("a duration above one hour names its field and changes nothing, and axe finds nothing in the panel", async (t) => {
  const page = await visit(t, "", { ...still, real: true });
  await button(page, "Set up").click();
  await page.getByRole("menuitem", { name: "Disks" }).click();
  const before = await moment(page);
  await page.getByLabel("Apply time per entry").fill("3600001");
  await button(page, "Set durations").click();
  assert.equal(await page.locator(".drawer").getByRole("alert").textContent(), "Apply time per entry: Enter a number from 0 to 3600000 ms.");
  assert.equal(await moment(page), before);
  assert.deepEqual(await axeViolations(page, { within: ".drawer" }), []);
});
