// Offers to repeat a download that has failed. `src/app/shell/ui/failed_downloads.rs` draws the offers.

import { onText, send } from "./events.js";

/** @typedef {"lessons" | "language" | "log-reader" | "mail-reader" | "worker" | "recorder" | "single-file"} Download */

/** @type {Map<string, (isAccepted: boolean) => void>} Receives the answer to each open offer. */
const offers = new Map();

const showOffers = () => send("failed-downloads", [...offers.keys()].join(" "));

/**
 * @param {string} download
 * @param {boolean} isAccepted
 */
function closeOffer(download, isAccepted) {
  offers.get(download)?.(isAccepted);
  if (offers.delete(download)) showOffers();
}

/**
 * Removes an offer, because the download has started again or is no longer needed.
 * @param {Download} download
 */
export const withdrawRetry = (download) => closeOffer(download, false);

/**
 * Reports a failed download.
 * @param {Download} download
 * @returns {Promise<boolean>} Whether the user has selected *Try again*.
 */
export function offerRetry(download) {
  withdrawRetry(download);
  return new Promise((resolve) => {
    offers.set(download, resolve);
    showOffers();
  });
}

onText("accept-retry", (download) => closeOffer(download, true));
onText("withdraw-retry", (download) => closeOffer(download, false));
// The Rust code calls this as a global function, possibly before the rest of the bridge is connected.
Object.assign(globalThis, { offerRetry });
