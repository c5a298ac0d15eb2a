// Starts workers, and gives them their wasm program and its files.
//
// A worker of a `file:` page can load nothing: Chromium starts no module worker there, and WebKit lets a worker read no
// blob. In the single file, the program's bindings are therefore part of the worker's script, and files are sent as bytes.

import { assetUrl, singleFile, siteName } from "./assets.js";

/**
 * The URL of a file, or in the single file its content.
 * @param {string} name
 */
export const forWorker = (name) => singleFile?.read(siteName(name)) ?? assetUrl(name);

/**
 * Converts a module of wasm-bindgen, which imports nothing, to a script that sets `globalThis.bindings`.
 * @param {string} module
 */
function toScript(module) {
  /** @type {string[]} */
  const members = [];
  const body = module.replace(/\bexport\s*(?:(function (\w+))|\{([^}]*)\})/g, (_, declaration, name, list) => {
    members.push(name ?? list.replace(/([\w$]+) as (\w+)/g, "$2: $1"));
    return declaration ?? "";
  });
  return `"use strict";{${body.replace(/import\.meta\.url/g, "location.href")}\n;globalThis.bindings = {${members}};}`;
}

/** @type {Record<string, string>} */
const joinedUrls = {};

/**
 * @param {string} script It must not have static imports.
 * @param {string} bindings The JavaScript file of its program.
 */
export function startWorker(script, bindings) {
  if (!singleFile) return new Worker(assetUrl(script), { type: "module" });
  const [module, main] = [bindings, script].map(siteName).map(singleFile.read).map((bytes) => new TextDecoder().decode(bytes));
  joinedUrls[script] ??= URL.createObjectURL(new Blob([toScript(module), main], { type: "text/javascript" }));
  return new Worker(joinedUrls[script]);
}
