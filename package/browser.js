// The entry point for browsers. It fetches the wasm module from this file's directory.
import init from "./raftwerk.js";

await init({ module_or_path: new URL("raftwerk_bg.wasm", import.meta.url) });

export { experiment, hunt, shrink } from "./hunt.js";
export { history, judgeTrace, Simulation } from "./raftwerk.js";
