// The election by hand and the list of steps, with real input and motion.

import assert from "node:assert/strict";
import { test } from "node:test";
import { setTimeout as delay } from "node:timers/promises";
import { WITH_DRAWING, axeViolations } from "./axe.mjs";
import { button, headline, moment, node, pass, position, ready } from "./browser.mjs";
import { arrowPoint, BETWEEN_PRESSES_MS, centreOf, DELIVERY_MS, DEVICES, pointerOf } from "./pointer.mjs";
import { setUp } from "./visitor.mjs";

const visit = setUp();

const steps = (page) => page.locator(".past-steps li").allTextContents();
const currentStep = (page) => page.locator(".past-steps [aria-current]").textContent();
const arrow = (page, from, to) => arrowPoint(page, `from node ${from} to node ${to}`);

async function deliver(page, pointer, ...links) {
  for (const link of links) {
    await pass(page, DELIVERY_MS);
    await pointer.select(await arrow(page, ...link));
  }
}

async function contest(t, device, candidates) {
  const page = await visit(t, "?election", device);
  const pointer = await pointerOf(page, device);
  await pointer.select(...candidates.map((id) => node(page, id)));
  await pass(page, DELIVERY_MS);
  return { page, pointer };
}

test("an election is contested with the mouse, undone, shared, and finished by touch in another browser", async (t) => {
  const page = await visit(t, "", { ...DEVICES.laptop, lessons: true, permissions: ["clipboard-read", "clipboard-write"] });
  const mouse = await pointerOf(page, DEVICES.laptop);
  await mouse.select(button(page, "Step through an election"), node(page, 2), node(page, 4));
  await deliver(page, mouse, [2, 1], [4, 3], [2, 5]);
  assert.equal(await headline(page), "Node 2 is a candidate with 1 vote.");
  await mouse.select(button(page, "Back"), button(page, "Share"), button(page, "Copy link"));

  const friend = await visit(t, await page.evaluate(() => navigator.clipboard.readText()), { ...DEVICES.phone, lessons: true });
  assert.equal(await headline(friend), "Nodes 2 and 4 are candidates.");
  await deliver(friend, await pointerOf(friend, DEVICES.phone), [4, 5], [5, 4], [3, 4]);
  await friend.reload();
  await ready(friend);
  assert.equal(await headline(friend), "Node 4 is the leader.");
  assert.equal(await position(friend), 7);
});

for (const [name, device] of Object.entries(DEVICES)) {
  test(`a drag delivers an arrow, and selecting a step goes back to it: ${name}`, async (t) => {
    const { page, pointer } = await contest(t, device, [2, 4]);
    await pointer.drag(await arrow(page, 4, 1), await centreOf(node(page, 1)));
    assert.equal(await currentStep(page), "Node 1 voted for node 4");
    for (const screen of ["election", "sandbox"]) {
      const step = screen === "election" ? "Nodes 2 and 4 timed out" : "Node 1 voted for node 4";
      if (screen === "sandbox" && device.hasTouch) await pointer.select(page.locator(".set-up > .button"));
      if (screen === "sandbox") await pointer.select(page.getByText("Open in sandbox").locator("visible=true"));
      if (device.hasTouch) {
        await pointer.select(button(page, "All steps"));
        assert.ok(await page.locator(".node-table").isHidden(), "the list takes the place of the table");
      }
      await pointer.select(button(page, step));
      if (device.hasTouch) await pointer.select(button(page, "Hide steps"));
      assert.equal(await currentStep(page), step);
    }
  });
}

test("a broad finger delivers each arrow of three rivals at its head, beside nodes and crossings", async (t) => {
  const { page, pointer } = await contest(t, DEVICES.phone, [1, 2, 4]);
  const devtools = await page.context().newCDPSession(page);
  for (const from of [1, 2, 4]) {
    for (const to of [1, 2, 3, 4, 5].filter((id) => id !== from)) {
      const head = await page.locator(`.message[aria-label$="from Node ${from} to Node ${to}"] .trail`).evaluate((path) => {
        const { x, y } = path.getPointAtLength(path.getTotalLength() - 6).matrixTransform(path.getScreenCTM());
        return { x, y };
      });
      await devtools.send("Input.dispatchTouchEvent", { type: "touchStart", touchPoints: [{ ...head, radiusX: 20, radiusY: 20 }] });
      await devtools.send("Input.dispatchTouchEvent", { type: "touchEnd", touchPoints: [] });
      await pass(page, DELIVERY_MS);
      assert.match(await currentStep(page), new RegExp(`^Node ${to} (voted for|said no to) node ${from}$`));
      await pointer.select(button(page, "Back"));
      await pass(page, DELIVERY_MS);
    }
  }
});

test("one press too many on the forward button delivers a heartbeat, and the leader is then seen to work in this run", async (t) => {
  const { page, pointer } = await contest(t, DEVICES.laptop, [3]);
  const forward = button(page, "Deliver the next message");
  const place = await forward.boundingBox();
  await forward.focus();
  for (let presses = 0; presses < 5; presses += 1) {
    await page.keyboard.press("Enter");
    await pass(page, DELIVERY_MS);
  }
  await page.mouse.click(place.x + place.width / 2, place.y + place.height / 2);
  assert.equal(await headline(page), "Node 3 is the leader.");
  assert.deepEqual([await forward.boundingBox(), await page.locator(".forward:focus").count()], [place, 1]);
  await pointer.select(button(page, "See what a leader does"));
  await pass(page, 5_000);
  assert.deepEqual([await headline(page), await page.locator(".message[role=button]").count()], ["Node 3 is the leader.", 0]);
});

test("the keyboard completes an election without losing the focus, and axe finds nothing", async (t) => {
  const page = await visit(t, "?election", { ...DEVICES.laptop, real: true });
  await node(page, 3).press("Enter");
  await page.getByRole("button", { name: /from Node 3 to Node 5/ }).focus();
  for (let count = 2; count <= 5; count += 1) {
    await page.keyboard.press("Enter");
    await page.locator(`.past-steps li:nth-child(${count})`).waitFor();
    await page.locator(".message:focus").waitFor({ state: "attached" });
  }
  assert.equal(await headline(page), "Node 3 is the leader.");
  await page.keyboard.press("Control+z");
  await page.getByRole("heading", { name: "Node 3 is a candidate with 2 votes." }).waitFor();
  await page.locator(".past-steps [aria-current]").press("ArrowDown");
  await page.keyboard.press("Enter");
  await page.locator(".past-steps [aria-current]", { hasText: "Node 3 got node 5’s vote" }).waitFor();
  assert.deepEqual(await axeViolations(page, WITH_DRAWING), []);
});

test("playback only adds rows to the steps, which hold still and are not announced", async (t) => {
  const page = await visit(t, "?view=simple", DEVICES.laptop);
  await button(page, "Step").click();
  const { y: top } = await page.locator(".past-steps").boundingBox();
  let before = await steps(page);
  await button(page, "Play").click();
  for (let sample = 0; sample < 60; sample += 1) {
    await pass(page, 250);
    const now = await steps(page);
    assert.deepEqual([now.slice(-before.length), (await page.locator(".past-steps").boundingBox()).y], [before, top]);
    before = now;
  }
  assert.match(before.join(), /won the election/);
  assert.equal(await page.locator(":is([aria-live], [role=status], [data-announce]) .past-steps li, .past-steps :is([aria-live], [data-announce])").count(), 0);
});

test("a step that changes the address during a reload is kept", async (t) => {
  for (const url of ["?election", "?view=simple"]) {
    const page = await visit(t, url, { ...DEVICES.laptop, real: true });
    if (url === "?election") await node(page, 1).click();
    const before = await moment(page);
    const hasStepped = page.waitForEvent("console", (message) => message.text().startsWith("#"));
    await page.route(/raft\/(\?|$)/, (route) => hasStepped.then(() => route.continue()));
    // The driver cannot reach a page that is being replaced, so the page takes the step itself.
    await Promise.all([page.waitForEvent("load"), page.evaluate(() => {
      location.reload();
      setTimeout(() => document.dispatchEvent(new KeyboardEvent("keydown", { key: "ArrowRight" })), 100);
      setTimeout(() => dispatchEvent(new Event("blur")), 200);
      setTimeout(() => console.info(location.hash), 500);
    })]);
    await ready(page);
    assert.notEqual(await moment(page), before);
    assert.equal(`#${await moment(page)}`, (await hasStepped).text());
  }
});

for (const name of ["laptop", "phone"]) {
  test(`a message is dropped, and a node is crashed and restarted: ${name}`, async (t) => {
    const { page, pointer } = await contest(t, DEVICES[name], [2]);
    await pointer.select(button(page, "Drop"));
    await deliver(page, pointer, [2, 5]);
    await page.getByText("Node 2’s request to node 5 is lost.").waitFor();
    await pointer.select(button(page, "Crash"), node(page, 2));
    assert.equal(await headline(page), "There is no leader.");
    await pointer.select(button(page, "Restart"));
    await page.getByText("remembers term 1 and its vote for itself.").waitFor();
  });
}

test("a double click is one timeout, and the keyboard's focus follows each response", async (t) => {
  const page = await visit(t, "?election", DEVICES.laptop);
  await node(page, 1).dblclick();
  await node(page, 2).click();
  assert.equal(await position(page), 2);
  for (const [from, to] of [[1, 4], [2, 5]]) {
    await page.locator(`.message[data-link="${from}→${to}"]`).press("Enter");
    await page.locator(`.message[data-link="${to}→${from}"]:focus`).waitFor({ state: "attached" });
  }
  await button(page, "Drop").press("Enter");
  await page.locator(".message:focus").press("Enter");
  assert.match(await currentStep(page), /dropped/);
});

test("a digit moves the focus while a tool is armed, and Enter acts", async (t) => {
  const page = await visit(t, "?election", DEVICES.laptop);
  await node(page, 1).press("Enter");
  await button(page, "Crash").press("Enter");
  for (const key of ["1", "Enter", "3", "Enter"]) {
    await page.keyboard.press(key);
    await pass(page, DELIVERY_MS);
  }
  assert.deepEqual((await steps(page)).slice(0, 2), ["Node 3 timed out", "Node 1 crashed"]);
});

test("two taps that occur close together are one timeout, however late the second is handled", async (t) => {
  const page = await visit(t, "?election", { ...DEVICES.phone, real: true });
  const [[x, y], devtools] = await Promise.all([centreOf(node(page, 1)), page.context().newCDPSession(page)]);
  const startS = Date.now() / 1_000;
  for (const timestamp of [startS, startS + 0.18]) {
    await devtools.send("Input.dispatchTouchEvent", { type: "touchStart", touchPoints: [{ x, y }], timestamp });
    await devtools.send("Input.dispatchTouchEvent", { type: "touchEnd", touchPoints: [], timestamp: timestamp + 0.04 });
    await delay(BETWEEN_PRESSES_MS);
  }
  assert.equal(await position(page), 1);
});

test("a run without a rule keeps its notice in an embed, and each card in the sandbox opens at its top", async (t) => {
  const { page, pointer } = await contest(t, DEVICES.laptop, [2, 4]);
  await deliver(page, pointer, [2, 1], [4, 1]);
  await pointer.select(button(page, "Try without this rule"));
  const embed = await visit(t, `?election&embed#${await moment(page)}`, DEVICES.laptop);
  await embed.getByText("not Raft: 1 rule disabled").first().waitFor();

  await pointer.select(button(page, "Open in sandbox"), node(page, 1), page.locator(".inspector .more"));
  const card = page.locator(".inspector.selected");
  assert.ok(await card.evaluate((it) => { it.scrollTop = it.scrollHeight; return it.scrollTop > 0; }));
  await pointer.select(button(card, "To node 3"));
  await button(card, "Block one way").waitFor();
  assert.equal(await card.evaluate((it) => it.scrollTop), 0);
});
