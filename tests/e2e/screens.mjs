// Every screen and panel of the page, with the steps that open it and the things that it must show without scrolling.

import { button, go, menu, pass, tab, until, whatIf } from "./browser.mjs";
import { FIGURE_8_NOTE, LINKS, RIVAL_WRITES, RIVAL_WRITES_QUESTION, SPLIT_VOTE_NOTE } from "./visitor.mjs";

export const QUESTION = "Which write survives?";

export async function typeQuestion(page, text = QUESTION) {
  await page.locator(".header .share").click();
  await page.locator("#question").fill(text);
}

/** @param {import("playwright-core").Page} page */
async function askWhy(page) {
  await button(page, "Why?").click();
  await page.locator(".causes").waitFor();
}

const isPreviewBlank = (page) => page.locator(".slide-preview").evaluate((canvas) => canvas.toDataURL() === canvas.cloneNode().toDataURL());
const select = (selector) => (page) => page.locator(selector).first().dispatchEvent("click");
const inPanel = (name) => ({ url: RIVAL_WRITES, open: (page) => menu(page, name), inView: [".drawer h1"], keepsLogs: true });
const inCard = (selector, url = RIVAL_WRITES) => ({ url, open: select(selector), inView: [".inspector h2", ".node .body"], keepsLogs: true });
const inPractice = (kind) => ({ url: `?practice=${kind}&seed=7`, inView: [".exercise h1", ".logs tbody th", ".answer-field:not(.spoken)"] });
const inTab = (name, part) => ({
  url: RIVAL_WRITES,
  open: async (page) => {
    await button(page, "Step").click();
    await tab(page, name);
    if (part) await button(page, part).click();
  },
  inView: [".panel-tabs"],
});

/** With `keepsLogs`, a tablet must also show the ring and the logs. */
export const SCREENS = {
  "sandbox": { url: RIVAL_WRITES, inView: [".node .body", ".node-table tbody th"] },
  "election": { url: "?election", inView: [".node .body"] },
  "lesson": { url: "?lesson=log-repair&beat=2", inView: [".node .body", ".beats .says"], keepsLogs: true },
  "story": { url: "?lesson=invent-raft&chapter=19&beat=4", inView: [".node .body", ".beats .says"] },
  "presentation": { url: `?projector${RIVAL_WRITES}`, inView: [".node .body", ".header .share", ".header .exit"] },
  "message card": inCard(".message[role=button]", LINKS.repair),
  "node card": inCard(".node"),
  "entry card": inCard("button.entry"),
  "client card": inCard(".client"),
  "node's view": { url: `?node=3${RIVAL_WRITES}`, inView: [".node .body"] },
  "why": { url: RIVAL_WRITES, open: askWhy, inView: [".causes"] },
  "events": inTab("Events"),
  "history": inTab("Events", "History"),
  "sequence": inTab("Sequence"),
  "rules": inTab("Rules"),
  "analysis": inTab("Analysis"),
  "executor": { ...inTab("Executor"), url: LINKS.kraft },
  "share": { url: RIVAL_WRITES, open: typeQuestion, inView: [".drawer h1", ".answer-preview", ".share-panel .primary"], keepsLogs: true },
  "slide preview": {
    url: RIVAL_WRITES,
    open: async (page) => {
      await button(page, "Share").click();
      await page.getByText("Image or video").click();
      await until(page, "the preview", async () => !await isPreviewBlank(page));
    },
    inView: [".slide-preview"],
  },
  "live question": {
    url: RIVAL_WRITES,
    open: async (page) => {
      await typeQuestion(page);
      await button(page, "Show QR code").click();
      await button(page, "Show the cluster").click();
    },
    inView: [".question h1", ".recap li", ".lesson .primary"],
    keepsLogs: true,
  },
  "received question": { url: RIVAL_WRITES_QUESTION, inView: [".question h1", ".recap li", ".lesson .primary", ".node-table tbody th"] },
  "received note": { url: FIGURE_8_NOTE, inView: [".node .body", ".sender-note", ".narration .do > *", ".transport"] },
  "received note without logs": { url: SPLIT_VOTE_NOTE, inView: [".node .body", ".sender-note", ".narration .do > *", ".transport"] },
  "new cluster": { ...inPanel("New cluster"), keepsLogs: false },
  "network": inPanel("Network"),
  "disks": inPanel("Disks"),
  "membership": inPanel("Membership"),
  "branches": inPanel("Branches"),
  "state editor": {
    url: "",
    open: async (page) => {
      await menu(page, "Custom initial state");
      for (const [row, log] of ["1 1 2", "1 1 2", "1 1", "1"].entries()) await page.locator(".log input").nth(row).fill(log);
    },
    inView: [".log input", ".state-preview tbody th"],
  },
  "walkthrough editor": {
    url: RIVAL_WRITES,
    open: async (page) => {
      await menu(page, "Walkthrough");
      await page.locator(".main-actions button").first().click();
      await page.locator(".step-form textarea").first().fill(QUESTION);
    },
    inView: [".step-form textarea", ".node-table tbody th"],
    keepsLogs: true,
  },
  "experiment": {
    url: "",
    open: async (page) => {
      await whatIf(page, "Experiment");
      await page.locator(".chart").waitFor();
    },
    inView: ["form .primary", ".finding"],
  },
  "change a rule": { url: "?screen=what-if", inView: [] },
  "find a violation": { url: "", open: (page) => whatIf(page, "Find a violation"), inView: [] },
  ...Object.fromEntries(["vote", "append", "commit", "election", "node"].map((kind) => [`practice ${kind}`, inPractice(kind)])),
  "practice bug": { ...inPractice("bug"), inView: [".exercise h1", ".logs tbody th", ".exercise .effect"] },
  "assignment": { url: "?assignment", inView: ["h1"] },
  "lessons": { url: "?screen=lessons", inView: ["h1"] },
  "check logs": { url: "?screen=logs", inView: ["h1"] },
  "help": { url: "?screen=help", inView: ["h1"] },
  "settings": { url: "", open: (page) => go(page, "Settings"), inView: [".header .drawer"] },
};

export async function openScreen(page, { open, inView: [selector] }) {
  await pass(page, 300);
  await open?.(page);
  if (selector) await page.locator(selector).first().waitFor();
  await pass(page, 600);
}
