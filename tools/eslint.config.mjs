// Run by `cargo xtask check js`. Paths are relative to the repository root.

import { createRequire } from "node:module";
import { unchecked } from "./unchecked.mjs";

// The packages are in xtask's tool cache, or beside this file after `npm ci`.
const require = createRequire(process.env.RAFTWERK_NPM ?? import.meta.url);
const globals = require("globals");

export default [
  { ignores: ["**/target/", "dist/", "pkg/", "release/", "tests/e2e/out/", ...unchecked] },
  require("@eslint/js").configs.recommended,
  {
    languageOptions: { globals: { ...globals.browser, ...globals.serviceworker } },
    rules: { eqeqeq: ["error", "smart"], "no-var": "error", "prefer-const": "error" },
  },
  // Tests run in Node.js and pass functions to the browser, so they use both sets of globals.
  { files: ["tests/**", "tools/**"], languageOptions: { globals: globals.nodeBuiltin } },
];
