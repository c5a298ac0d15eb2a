// Streams files through the log importer. Posts the percentage read, then the encoded result, "unavailable" if the importer
// cannot be downloaded, or null after another failure.

/** @type {{ readAsArrayBuffer(blob: Blob): ArrayBuffer }} */
const reader = new (Reflect.get(globalThis, "FileReaderSync"))();

/**
 * The `Source` objects of src/log_worker.rs.
 * @param {File[]} files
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
        const bytes = new Uint8Array(reader.readAsArrayBuffer(file.slice(offset, offset + buffer.length)));
        buffer.set(bytes);
        offset += bytes.length;
        done += bytes.length;
        return bytes.length;
      },
    };
  });
}

addEventListener("message", async ({ data: { files, patterns, build } }) => {
  let isLoaded = false;
  try {
    // These names have no content hash, so the query keeps an HTTP cache from mixing two builds.
    const query = `?${new URLSearchParams({ build })}`;
    const program = await import(new URL(`raftwerk-logs.js${query}`, location.href).href);
    await program.default({ module_or_path: new URL(`raftwerk-logs_bg.wasm${query}`, location.href) });
    isLoaded = true;
    const result = program.importLogs(sources(files), patterns);
    postMessage(result, { transfer: [result.buffer] });
  } catch {
    postMessage(isLoaded ? null : "unavailable");
  }
});
