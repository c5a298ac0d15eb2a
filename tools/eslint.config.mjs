// Run by `cargo xtask check js`. Paths are relative to the repository root.

import { pathToFileURL } from "node:url";
import { browserslist, missingMembers, require } from "./browsers.mjs";
import { unchecked } from "./unchecked.mjs";

const globals = require("globals");

/**
 * CSS must be in Baseline 2022, which all supported browsers implement, or be listed here.
 * @param {string[]} allowSelectors
 */
const baseline = (allowSelectors) => ["error", {
  available: 2022,
  allowSelectors,
  allowAtRules: ["container"],
  allowFunctions: ["fit-content"],
  allowUnits: ["cqh", "cqw", "cqmin"],
  allowProperties: [
    // All three have these, some with a prefix.
    "accent-color", "container", "container-type", "outline", "paint-order", "print-color-adjust", "user-select",
    // The page works without these.
    "forced-color-adjust", "overflow-anchor", "rx", "scrollbar-width", "text-wrap",
  ],
  allowPropertyValues: { "break-after": ["avoid"] },
}];

export default [
  { ignores: ["**/target/", "dist/", "pkg/", "release/", "tests/e2e/out/"] },
  { ...require("@eslint/js").configs.recommended, ignores: [...unchecked, "**/*.css"] },
  {
    ignores: [...unchecked, "**/*.css"],
    languageOptions: { globals: { ...globals.browser, ...globals.serviceworker } },
    rules: { eqeqeq: ["error", "smart"], "no-var": "error", "prefer-const": "error" },
  },
  // Tests run in Node.js and pass functions to the browser, so they use both sets of globals.
  { files: ["tests/**", "tools/**"], languageOptions: { globals: globals.nodeBuiltin } },
  // What runs in the users' browsers, including the files that are otherwise unchecked.
  {
    files: ["{www,package,crates/site/assets}/**/*.js"],
    languageOptions: { ecmaVersion: 2023 },
    plugins: { compat: require("eslint-plugin-compat") },
    settings: { browsers: browserslist, lintAllEsApis: true },
    rules: {
      "compat/compat": "error",
      "no-restricted-properties": ["error", ...missingMembers().map((property) => ({ property, message: "A supported browser lacks it." }))],
      "no-restricted-syntax": ["error", {
        selector: "Literal[value=/(?<!selector.):has\\(/], TemplateElement[value.raw=/:has\\(/], Property[key.name=/^aria[A-Z]/]",
        message: "Firefox 115 has neither :has() nor ARIA properties.",
      }],
    },
  },
  // ES2019, and `import()`.
  { files: ["www/early.js"], languageOptions: { ecmaVersion: 2020 }, rules: { "no-restricted-syntax": ["error", "ChainExpression", "[operator='??']"] } },
  {
    files: ["{www,crates/site/assets}/**/*.css"],
    language: "css/css",
    plugins: { css: (await import(pathToFileURL(require.resolve("@eslint/css")).href)).default },
    rules: {
      "css/use-baseline": baseline([]),
      // That rule does not parse the values of custom properties and the fallbacks of var().
      "no-restricted-syntax": ["error", {
        selector: "Raw[value=/(?<![\\w-])(?!(var|calc|clamp|min|max|minmax)\\()[\\w-]+\\(/]",
        message: "Check that the supported browsers have this function, and then add it to this rule.",
      }],
    },
  },
  // www/bridge/has-fallback.js emulates :has() for the page, but not for the articles.
  { files: ["www/styles/*.css"], rules: { "css/use-baseline": baseline(["has"]) } },
];
