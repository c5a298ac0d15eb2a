// Whatever the page loads on demand reports a failed download, and works after *Try again*.

import assert from "node:assert/strict";
import { test } from "node:test";
import { button, go, ready } from "./browser.mjs";
import { LINKS, dropFile, setUp } from "./visitor.mjs";

const visit = setUp({ isCold: true });
const click = (...names) => async (page) => {
  for (const name of names) await button(page, name).click();
};
const shows = (selector) => (page) => page.locator(selector).first().waitFor();
const savesFile = (page) => page.waitForEvent("download");

const DOWNLOADS = [
  { subject: "The lesson", files: "lessons/**", url: "?lesson=tour", succeeds: shows(".lesson .says") },
  { subject: "The lessons", files: "lessons/**", url: "?screen=lessons", succeeds: shows("a[href*='lesson=']:visible") },
  { subject: "The language", files: "locales/**", start: click("Settings", "中文"), succeeds: shows("html[lang=zh]") },
  { subject: "The HTML file", files: "raftwerk.html", start: click("Share", "Download as HTML"), succeeds: savesFile },
  {
    subject: "The program that reads logs",
    files: "log-worker*",
    start: (page) => dropFile(page, "a became leader at term 2"),
    succeeds: (page) => page.getByText("run.json:1").waitFor(),
  },
  {
    subject: "The program that runs searches and experiments",
    files: "hunter*",
    url: `?experiment={"trials":2}${LINKS.election}`,
    succeeds: shows(".results"),
  },
  {
    subject: "The recorder",
    files: "recorder*",
    async start(page) {
      await go(page, "Check logs");
      await page.locator(".lab-recorder summary").click();
      await page.locator(".lab-recorder button").click();
    },
    succeeds: savesFile,
  },
];

for (const { subject, files, url = "", start, succeeds } of DOWNLOADS) {
  test(`a failed download is announced and can be repeated: ${subject}`, async (t) => {
    const before = (page) => page.context().route(`**/${files}`, (route) => route.abort());
    const page = await visit(t, url, { real: true, before });
    await ready(page);
    await start?.(page);
    await page.getByText(`${subject} could not be downloaded.`).waitFor();
    await page.locator("#announcer").getByText("Check your connection.").waitFor();
    await page.context().unrouteAll();
    await Promise.all([succeeds(page), button(page, "Try again").click()]);
    assert.equal(await page.getByText("could not be downloaded").count(), 0);
  });
}

test("a translator that changes the language during the download neither causes an error nor hides one", async (t) => {
  let isOnline = false;
  const before = (page) => page.route("**/raftwerk-page-*.wasm", async (route) => {
    await page.locator(".opening-screen").waitFor();
    await page.evaluate(() => { document.documentElement.lang = "de"; });
    await (isOnline ? route.continue() : route.abort());
  });
  const page = await visit(t, "?election&lang=zh", { real: true, before });
  await page.getByRole("heading", { name: "Raftwerk 没有加载成功" }).waitFor();
  isOnline = true;
  await button(page, "重试").click();
  await page.locator(".election-text", { hasText: "节点" }).waitFor();
  assert.equal(await page.locator("#update").textContent(), "");
});
