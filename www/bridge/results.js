// Reads the files, folders and text that a lecturer adds to an assignment. The Rust code finds the results in them.

import { onText, send } from "./events.js";
import { openLink } from "./links.js";
import { MailReader, isMail } from "./mail.js";
import { offerRetry } from "./retry.js";
import { isSavedFile, openSavedFile } from "./saved-file.js";
import { declaresUtf16, readText } from "./text.js";

/** @import { Content } from "./protocol.js" */

/** The most that is read at once. `assignment-unreadable` in the locales states this limit. */
const MAX_BYTES = 30_000_000;

/** A file and its path. The file is missing if it cannot be opened. @typedef {[name: string, file?: File]} Source */

export const isCollecting = () => document.querySelector(".collect") !== null;

/**
 * Offers to read mail again, for as long as its reader cannot be downloaded.
 * @param {[name: string, file: File][]} mails
 */
async function retryMails(mails) {
  const assignment = location.href;
  while (await offerRetry("mail-reader") && location.href === assignment) {
    const reader = new MailReader();
    /** @type {[string, Content][]} */
    const contents = [];
    for (const [name, file] of mails) {
      const retried = await reader.read(file);
      if (retried) contents.push([name, { retried }]);
    }
    reader.close();
    if (reader.isUnavailable) continue;
    send("results", contents);
    return;
  }
}

/** @param {Source[]} sources */
async function collect(sources) {
  const only = sources.length === 1 ? sources[0][1] : undefined;
  if (only && await isSavedFile(only).catch(() => false)) {
    await openSavedFile(only);
    return;
  }
  let room = MAX_BYTES;
  const reader = new MailReader();
  /** @type {[string, Content][]} */
  const contents = [];
  /** @type {[string, File][]} */
  const unreadMails = [];
  for (const [name, file] of sources) {
    const text = file && file.size <= room ? await readText(file).catch(() => null) : null;
    if (!file || text === null) {
      contents.push([name, "unreadable"]);
      continue;
    }
    // A student's mail may quote the assignment's link.
    if (sources.length === 1 && openLink(text, { isAlone: true })) return;
    room -= file.size;
    const asUtf8 = await declaresUtf16(file) ? new TextDecoder().decode(await file.arrayBuffer()) : undefined;
    // Mail in another encoding was appended to the file, and cannot be decoded there.
    if (asUtf8 && isMail(asUtf8)) contents.push([name, "unreadable"]);
    if (isMail(text)) {
      send("results", "");
      const mail = await reader.read(file);
      contents.push([name, mail ? { mail } : { undecoded: text }]);
      if (reader.isUnavailable) unreadMails.push([name, file]);
    } else {
      contents.push([name, asUtf8 ? { utf16: [text, asUtf8] } : { text }]);
    }
  }
  reader.close();
  send("results", contents);
  if (unreadMails.length > 0) void retryMails(unreadMails);
}

/** @param {string} text */
const collectText = (text) => collect([["", new File([text], "")]]);

export const connectResults = () => onText("collect", collectText);

/** @param {File[]} files */
export const collectFiles = (files) => collect(files.map((file) => [file.name, file]));

/**
 * The files in a folder and its subfolders. Course platforms export one folder for each student.
 * @param {FileSystemEntry} entry
 * @returns {Promise<Source[]>}
 */
async function walk(entry) {
  const name = entry.fullPath.slice(1);
  try {
    if (entry.isFile) {
      return [[name, await new Promise((resolve, reject) => { /** @type {FileSystemFileEntry} */ (entry).file(resolve, reject); })]];
    }
    const reader = /** @type {FileSystemDirectoryEntry} */ (entry).createReader();
    const sources = [];
    for (;;) {
      /** @type {FileSystemEntry[]} */
      const batch = await new Promise((resolve, reject) => { reader.readEntries(resolve, reject); });
      if (batch.length === 0) return sources;
      for (const child of batch) sources.push(...await walk(child));
    }
  } catch {
    return [[name]];
  }
}

/** @param {DataTransfer} transfer */
export async function collectTransfer(transfer) {
  const text = transfer.getData("text/plain");
  const entries = [...transfer.items].flatMap((item) => item.webkitGetAsEntry() ?? []);
  if (entries.some((entry) => entry.isDirectory)) await collect((await Promise.all(entries.map(walk))).flat());
  // Spreadsheets copy a picture of the cells along with their text.
  else if ([...transfer.files].some((file) => !text || !file.type.startsWith("image/"))) await collectFiles([...transfer.files]);
  else if (text.trim()) await collectText(text);
}
