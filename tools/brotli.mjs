// Writes NAME.br beside NAME.gz in a directory.

import { readFileSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { brotliCompressSync } from "node:zlib";

const [directory] = process.argv.slice(2);
for (const name of readdirSync(directory, { recursive: true, encoding: "utf8" })) {
  // The content of the single file and of pictures is already compressed.
  if (!name.endsWith(".gz") || /(^raftwerk\.html|\.png)\.gz$/.test(name)) continue;
  const file = join(directory, name.slice(0, -".gz".length));
  writeFileSync(`${file}.br`, brotliCompressSync(readFileSync(file)));
}
