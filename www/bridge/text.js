// Reads files as text. `crates/trace/src/encoding.rs` has the same rules for encodings, and explains them.

const SAMPLE_BYTES = 65_536;

/** @param {Uint8Array} bytes */
function detectUnicode([first, second, third, fourth]) {
  if (first === 0xff && second === 0xfe || first && second === 0 && third && fourth === 0) return "UTF-16LE";
  if (first === 0xfe && second === 0xff || first === 0 && second && third === 0 && fourth) return "UTF-16BE";
  return first === 0xef && second === 0xbb && third === 0xbf ? "UTF-8" : undefined;
}

/** @param {Uint8Array} bytes Text that is not valid UTF-8. */
function guess(bytes) {
  const sample = bytes.subarray(bytes.findIndex((byte) => byte > 0x7f)).subarray(0, SAMPLE_BYTES);
  const characters = new TextDecoder().decode(sample).match(/\P{ASCII}/gu) ?? [];
  const invalidCount = characters.filter((character) => character === "\ufffd").length;
  const validCount = characters.length - invalidCount;
  const pairs = new TextDecoder("windows-1252").decode(sample).match(/\P{ASCII}{1,2}/gu) ?? [];
  const chineseCount = pairs.filter((pair) => /[\xa1-\xd7][\xa1-\xfe]/.test(pair)).length;
  const otherCount = pairs.length - chineseCount;
  if (otherCount === 0 && invalidCount > 0 || chineseCount > otherCount && invalidCount >= validCount) return "GBK";
  return invalidCount > validCount ? "windows-1252" : "UTF-8";
}

/**
 * The text of a file. Unless it is valid Unicode, also the name of the guessed encoding.
 * @param {Blob} file
 * @returns {Promise<{ text: string, guessedEncoding?: string }>}
 */
export async function decodeFile(file) {
  const bytes = new Uint8Array(await file.arrayBuffer());
  const encoding = detectUnicode(bytes);
  try {
    return { text: new TextDecoder(encoding, { fatal: true }).decode(bytes) };
  } catch {
    const guessedEncoding = encoding ?? guess(bytes);
    return { text: new TextDecoder(guessedEncoding).decode(bytes), guessedEncoding };
  }
}

/** @param {Blob} file */
export const readText = async (file) => (await decodeFile(file)).text;
