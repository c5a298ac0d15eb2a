// Reads files as text. A file is UTF-8, unless a byte order mark declares UTF-16. No other encoding is guessed.

/**
 * Invalid bytes become U+FFFD. Browsers differ in whether `Blob.text` heeds the mark of UTF-16.
 * @param {Blob} file
 * @returns {Promise<string>}
 */
export const readText = (file) => new Promise((resolve, reject) => {
  const reader = new FileReader();
  reader.onload = () => resolve(/** @type {string} */ (reader.result));
  reader.onerror = () => reject(reader.error);
  reader.readAsText(file, "utf-8");
});

/**
 * Whether a file starts with the byte order mark of UTF-16.
 * @param {Blob} file
 */
export async function declaresUtf16(file) {
  const [first, second] = new Uint8Array(await file.slice(0, 2).arrayBuffer());
  return first === 0xff && second === 0xfe || first === 0xfe && second === 0xff;
}

/**
 * Whether a file is text that has been read without loss.
 * @param {Blob} file
 * @param {string} text The result of `readText`.
 */
export async function isValidText(file, text) {
  if (text.includes("\0")) return false;
  if (!text.includes("\ufffd")) return true;
  // The file may contain the replacement character itself.
  const bytes = await file.arrayBuffer();
  try {
    new TextDecoder("utf-8", { fatal: true }).decode(bytes);
    return true;
  } catch {
    return false;
  }
}
