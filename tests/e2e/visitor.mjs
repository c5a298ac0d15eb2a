// Shared setup and gestures for tests that use the page with motion enabled.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { button, open } from "./browser.mjs";
import { startSite } from "./setup.mjs";

/** Calls `startSite` with these options. The returned function opens a URL relative to the site, for one test. */
export function setUp(siteOptions) {
  const starting = startSite(siteOptions);
  return async (t, url = "", options = {}) => {
    const { server, browser } = await starting;
    const visit = await open(browser, new URL(url, server.address).href, { reducedMotion: "no-preference", ...options });
    t.after(async () => {
      await visit.close();
      // A visit with `before` provokes errors.
      if (!options.before) assert.deepEqual(visit.faults, []);
    });
    return visit.page;
  };
}

/** Hard cases: an election, steady writes, a log repair after a partition, KRaft, and 25 nodes. */
export const LINKS = {
  election: "#1.AAEBAQAABRMBCAEAmLU_AfCAnosN-M-w_Q",
  write: "#1.AAEBAQAABRMCBQEoAdChfQEMAgEHBAAAAAHtCC4A4r6BAQGj-MKlBAMviG-A",
  repair: "#1.AAEBAQAABRMCBQUoGkcBGgXQoX3O-Byvta0BAMjdIgUMAgEHBBcCAgECAwMEBQwCARQQDAQAAQgYAAAABe3kDQ7CCKoBAL_08QIB85e1ngQiNkQbg",
  kraft: "#1.AAECAAAABRMCBQHIAQHYipUCAQwCAQcEAAAAATMIzgEA99OcAgGymvmsDwfJ1MsQ",
  many: "#1.AAEBAQAAGRMBCAEAmLs9Abe_n9YONEiuPA",
};

/** The terms in each row of the node table. */
export const logs = (page) => page.locator(".node-table tbody tr").evaluateAll((rows) => rows.map((row) => [...row.querySelectorAll("[data-term]")].map((cell) => cell.dataset.term).join(" ")));

/** The values in a column of the node table. */
export const variable = (page, key) => page.locator(`[data-variable="${key}"]`).evaluate((heading) => [...heading.closest("table").tBodies[0].rows].map((row) => row.cells[heading.cellIndex].textContent));

export const scenario = (fields = {}) => ({ format: 1, protocol: { classic: {} }, ...fields });

/** Drops a file with this content on an element. */
export const dropFile = (page, text, selector = "body") => page.locator(selector).evaluate((target, content) => {
  const dataTransfer = new DataTransfer();
  dataTransfer.items.add(new File([content], "run.json"));
  target.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
}, text);

export async function openScenario(page, fields, selector) {
  await dropFile(page, JSON.stringify(scenario(fields)), selector);
  await page.waitForFunction((title) => document.title.includes(title), fields.title);
}

export async function download(page, label) {
  const [file] = await Promise.all([page.waitForEvent("download"), button(page, label).click()]);
  return { name: file.suggestedFilename(), bytes: readFileSync(await file.path()) };
}

/** Opens Share, and waits until the panel has more than its heading. */
export async function showShare(page) {
  await page.locator(".header .share").click();
  await page.locator(".share-panel > h1 ~ *").first().waitFor();
}

/** The same with every section unfolded. */
export async function openShare(page) {
  await showShare(page);
  for (const row of await page.locator(".takes summary").all()) await row.click();
}

/** Nodes 1 and 2 hold x = 1, the others have committed x = 2, and the partition has just healed. */
export const RIVAL_WRITES = "#1.AAEDAQQA3AsBuBcC6AcPAAAFBwIFBAcSARIE_dhr2POCAQDbzUEEFwECAQIMAQABAQwEAAIBGAAAAASd6oZZCC0AsJqwAgHUu5v9Cgi2Jzgw";
/** A similar run, with the question "Which write survives?". */
export const RIVAL_WRITES_QUESTION = "#1.AAEDAQQA3AsBuBcC6AcPAAAFBwMFBA0PARIE28ty-oB8ANvNQQQXAQIBAgwBAAEBDAQAAgEYAAAABDUbP10HATAVV2hpY2ggd3JpdGUgc3Vydml2ZXM_AAgwALCasAIBmpzr6gslgJ9kg";
/** Parts (a) to (d) of Figure 8, in 27 moves at 0 s. */
export const FIGURE_8 = "#1.Ab2SPUscURRA77vv3pkNkc1H4YpF6pAyIRALISSkSdImdVJsZaqQEJIuKSKiNjZbaGcloo0KFoqKYmcjWAhaaKMgWqighV_3jP_B2eWw7Dtv73k7k3Iy2bqfZhu6Xz4Q8VK9KekOrqbcxdXMSSRpvERTBg4s4CmQgQJLlaIoQIEpiqIoOxRPpS3FXxRyxgMOLCNn5IyckTMyA7OJJQNu0iAp3oZsUSjZRUydRKfO6MzAaXJKjLAcaHOJ--Yx3zymikeOdDRSJMRxc8x3ooA6I5wyE1Ytvis4KfCC1YLVSi5ZAF6yULJQyTU-lYSG2EFsEWFGGOAgjq632Rw9gBcPFDVugBpPNbzqKIbHXmrcAHGe7qFUv0I6cLrcgFaDqr2kB7jTL__9-rTU_a6rc_Ck_fd__bay3TqfebH7tji-bv9zetLfGhma_zs1NLG2tDVx-eNhevXsTe_OZOdefftR_eP78aOvC5-nH7fWe852NtW6F58P96x-f_ph-OeXq9GLg6651ytPxpZXa_HYpsOBjb76DQWULNxg";
/** The same run, with a note of two sentences. */
export const FIGURE_8_NOTE = "#1.Ab2Tu2sUURSHz733nJkVw_oosiGF3FJEUkQEUyz4wEYt1drBvbJrdmdhMjqOnRaKqE2aLWJnJRIbFSwUDYZ0NoKFkBSxURAtkkBS5HV-k_8hs8vH7pxv9n53hzHOMC0eNB8a9k98iEhiJ4HMPhyB9uMIzhAZqy-yxgECsEKMwgEWYFMpFgpgAbZQLBSLKyw8S0NG_yKVHTxAAHaQHWQH2UF2kLGgY2LDgDA1kKRvhsxaSE6I2AoSBXWMTgcImgQljDCnGBLS-ya6PouuSqI5NNIwmqDbdbq-IAqwgiUEZUyYsp6LsFNAIkwjTCs5xgCQGIMYg0qu4VOMUBVHEBtpGCMMwEYEut3LxtYV8GL1BB6AGjE1eNVWGB6uRY0wgDgxB6BUv4J0QNAlDNhqoepapCtwp08_LK7NNS9OjD5fHS4f2e780mDj_alfF6KVneH7a6tPBy-mPz14Oz37bW5xdis_bM6cOP94-c3o7_rSkfqVS6__J5-vvzs6-D65vvzTcvPL-MzkQnb88sydG9svN_9OfDw7f-zV14XYhO4530tu97NOXvp20vL3fNOPn_RJ2vJlyH0n90Uy5ft3Q1aok4d0zF9tJzqY8kW79InvhqQVMn-z3-t1cjXTbulDmmedoF9u-epckfo8ZL0xqulzYv49-_GkvgsUYwFng";
/** A split vote with a note. The run has no entry. */
export const SPLIT_VOTE_NOTE = "#1.AW2Pv84BURDF58zczX7Jl6woNpQ30UskNN6Amkh0_mxCwU0QokPjKTyAViGeQIto1aJR6t2hNcUvc2bmzGQgMHT7xyHDjzBFEAShBDHhR8T0K2IKSEDeKh6RALS-cuQ30XHBkTDodUYEA7ozw0uWwAMKMQootKEmxrfGxPyRopmOGJXGZ3p11z-lm4VVo1J3pXY2bzbV4v4ZIs7VZs5O3SQZ26TV6ZXt0LVdd25n_eHYTpLRwBby9OdfwXF7WYZvpPiiEg";
