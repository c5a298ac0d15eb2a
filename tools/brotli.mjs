// Writes NAME.br beside NAME.gz in a directory.

import { readFileSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { brotliCompressSync, constants } from "node:zlib";

/** The page's wasm is larger than Brotli's default window of 4 MB. */
const OPTIONS = { params: { [constants.BROTLI_PARAM_LGWIN]: constants.BROTLI_MAX_WINDOW_BITS } };

const [directory] = process.argv.slice(2);
for (const name of readdirSync(directory, { recursive: true, encoding: "utf8" })) {
  // The content of the single file and of pictures is already compressed.
  if (!name.endsWith(".gz") || /(^raftwerk\.html|\.png)\.gz$/.test(name)) continue;
  const file = join(directory, name.slice(0, -".gz".length));
  writeFileSync(`${file}.br`, brotliCompressSync(readFileSync(file), OPTIONS));
}
