// The oldest supported browsers. www/early.js, the single file's loader, xtask/src/build.rs and the manual also name them.

import { createRequire } from "node:module";

// The packages are in xtask's tool cache, or beside this file after `npm ci`.
export const require = createRequire(process.env.RAFTWERK_NPM ?? import.meta.url);

const OLDEST = Object.entries({ chrome: 109, firefox: 115, safari: 16.4 });

export const browserslist = OLDEST.map((browser) => browser.join(" "));

/**
 * The members that, by MDN's data, some of these browsers lack on every object that has a member of that name, such as
 * `checkVisibility`. eslint-plugin-compat misses them, because it follows only global objects.
 * @returns {string[]}
 */
export function missingMembers() {
  const { api, javascript } = require("@mdn/browser-compat-data");
  const owners = Object.entries({ ...api, ...javascript.builtins });
  const membersOf = ([, owner]) => Object.entries(owner).filter(([, data]) => data.__compat).map(([name, data]) => [name.replace(/_static$/, ""), data]);
  const isSupported = ([, { __compat }]) => OLDEST.every(([name, version]) => [__compat.support[name]].flat().some(
    (support) => !support.flags && parseFloat(String(support.version_added).replace("≤", "")) <= version,
  ));
  const supported = new Set(owners.flatMap(membersOf).filter(isSupported).map(([name]) => name));
  // Data of our own may share a name with a member of a rarely used interface.
  const common = /^(Document|Node|Window|Navigator|URL|(HTML\w*|SVG)?Element|Array|Map|Set|String|Object|Promise)$/;
  const names = owners.filter(([name]) => common.test(name)).flatMap(membersOf).map(([name]) => name);
  return [...new Set(names)].filter((name) => !supported.has(name));
}
