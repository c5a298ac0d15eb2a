// The entry point for Node.js. It reads the wasm module from this file's directory.
import { readFileSync } from "node:fs";
import { initSync } from "./raftwerk.js";

initSync({ module: readFileSync(new URL("raftwerk_bg.wasm", import.meta.url)) });

export { experiment, hunt, shrink } from "./hunt.js";
export { history, judgeTrace, Simulation } from "./raftwerk.js";
