// A run in the view of one node.

import { test } from "node:test";
import assert from "node:assert/strict";
import { WITH_DRAWING, axeViolations } from "./axe.mjs";
import { act, button, elect, moment, names, open } from "./browser.mjs";
import { startSite } from "./setup.mjs";

const { server, browser } = await startSite();

const places = (page) => page.locator(".nodes .target, .node-table tbody tr").evaluateAll((all) => all.map((it) => {
  const { x, y } = it.getBoundingClientRect();
  return [x, y].map(Math.round);
}));

for (const [protocol, colorScheme] of [["Raft", "light"], ["KRaft", "dark"]]) {
  test(`a follower does not see the leader's crash, and revealing it moves nothing: ${protocol}`, async () => {
    const { page, done } = await open(browser, server.address, { colorScheme });
    await button(page, protocol).click();
    const leader = await elect(page);
    const viewer = leader === 1 ? 2 : 1;
    await act(page, leader, "Crash");
    const before = await places(page);
    await act(page, viewer, "See as this node");
    await button(page, "Step").click();
    assert.doesNotMatch(await page.locator("main").ariaSnapshot(), /crash/i);
    assert.deepEqual(await places(page), before);
    const [seen, link] = [await names(page), await moment(page)];
    await button(page, "The whole cluster").click();
    assert.match((await names(page))[leader - 1], /crashed/);
    assert.deepEqual(await places(page), before);
    await done();

    const embed = await open(browser, `${server.address}?embed&node=${viewer}#${link.split("#").at(-1)}`, { colorScheme, real: true });
    assert.deepEqual(await names(embed.page), seen);
    assert.deepEqual(await axeViolations(embed.page, WITH_DRAWING), []);
    await embed.done();
  });
}
