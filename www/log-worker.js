// Streams files through the log importer, or reads one file of mail. Posts the percentage of the logs read, then the
// result, "unavailable" if the program cannot be downloaded, or null after another failure.

/** @type {{ readAsArrayBuffer(blob: Blob): ArrayBuffer }} */
const reader = new (Reflect.get(globalThis, "FileReaderSync"))();

/** @typedef {File | { name: string, size: number, bytes: Uint8Array }} Input See bridge/programs.js. */

/** @param {Input} file */
const read = (file, start = 0, end = file.size) =>
  file instanceof File ? new Uint8Array(reader.readAsArrayBuffer(file.slice(start, end))) : file.bytes.subarray(start, end);

/**
 * The `Source` objects of src/log_worker.rs.
 * @param {Input[]} files
 */
function sources(files) {
  const total = files.reduce((sum, file) => sum + file.size, 0);
  let done = 0;
  return files.map((file) => {
    let offset = 0;
    return {
      name: file.name,
      /** @param {Uint8Array} buffer */
      fill(buffer) {
        if (offset >= file.size) return 0;
        postMessage(Math.floor(100 * done / total));
        const bytes = read(file, offset, offset + buffer.length);
        buffer.set(bytes);
        offset += bytes.length;
        done += bytes.length;
        return bytes.length;
      },
    };
  });
}

addEventListener("message", async ({ data: { files, patterns, mail, js, wasm } }) => {
  let isLoaded = false;
  try {
    const program = Reflect.get(globalThis, "bindings") ?? await import(js);
    await program.default({ module_or_path: wasm });
    isLoaded = true;
    if (mail) {
      postMessage(JSON.parse(program.readMail(read(mail))));
      return;
    }
    const result = program.importLogs(sources(files), patterns);
    postMessage(result, { transfer: [result.buffer] });
  } catch {
    postMessage(isLoaded ? null : "unavailable");
  }
});
