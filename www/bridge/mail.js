// Recognises mail, and has the worker find the results in it.

import { askReader, startReader } from "./reader.js";

/** @import { MailItem } from "./protocol.js" */

/** A header that only a mail's source has, an encoded subject, or the separator of a mailbox. */
const SIGNS = [
  /^[ \t>]*(content-transfer-encoding|content-type|message-id|mime-version) *:/im,
  /^subject:.{0,200}\s{0,9}=\?[\w-]+\?[bq]\?/im,
  /^From .*\r?\n[\w-]+:/m,
];

/** @param {string} text */
export const isMail = (text) => !text.startsWith("PK\u0003\u0004") && SIGNS.some((sign) => sign.test(text));

/** Reads one file at a time. The worker starts with the first. */
export class MailReader {
  /** @type {Worker | undefined} */
  #worker;
  /** Whether the worker could not be downloaded. */
  isUnavailable = false;

  /**
   * @param {File} mail
   * @returns {Promise<MailItem[] | null>} Null if the worker is unavailable or has failed.
   */
  async read(mail) {
    if (this.isUnavailable) return null;
    const reply = await new Promise((resolve, reject) => {
      this.#worker ??= startReader();
      this.#worker.onmessage = ({ data }) => resolve(data);
      this.#worker.onerror = reject;
      void askReader(this.#worker, { mail });
    }).catch(() => "unavailable");
    if (Array.isArray(reply)) return reply;
    this.isUnavailable = reply === "unavailable";
    // A program that has crashed cannot read the next file.
    this.close();
    return null;
  }

  close() {
    this.#worker?.terminate();
    this.#worker = undefined;
  }
}
