// Runs searches and experiments in a worker. Stopping one terminates the worker; an idle worker takes the next task.

import { assets, assetUrl, singleFile } from "./assets.js";
import { onText, send } from "./events.js";
import { forWorker, startWorker } from "./programs.js";
import { offerRetry, withdrawRetry } from "./retry.js";

/** The link to an experiment starts its task while the page is being created, before the worker is connected. */
let earlyTask = "";
/** @param {string} task */
let start = (task) => { earlyTask = task; };
onText("hunt", (task) => start(task));

/** @typedef {{ js: string, wasm: string, module: WebAssembly.Module }} Program The page's own: its URLs, and its compiled wasm. */

/** @param {Program} program The worker runs it too, without downloading the wasm again. */
export function connectWorker(program) {
  const url = assetUrl("hunter.js");
  const files = () => ({ js: program.js, wasm: singleFile ? forWorker(program.wasm) : program.module, assets: new Map([...assets.keys()].map((name) => [name, forWorker(name)])) });
  /** @type {Worker | undefined} */
  let worker;
  let isIdle = false;
  let isBlocked = false;
  /** The latest task. Two requests for the same task are different objects. */
  let request = { task: "" };
  const reportUnavailable = async () => {
    const failedRequest = request;
    const isAccepted = !isBlocked && await offerRetry("worker");
    if (request !== failedRequest || isBlocked) return;
    if (isAccepted) start(request.task);
    else send("hunted", "");
  };
  /** @param {string} detail */
  const reportBlocked = (detail) => {
    isBlocked = true;
    withdrawRetry("worker");
    send("failed", { reason: "worker-blocked", detail });
  };
  // The worker's own error event does not name the cause.
  document.addEventListener("securitypolicyviolation", ({ blockedURI, disposition, effectiveDirective }) => {
    if (blockedURI === url && disposition === "enforce") reportBlocked(effectiveDirective);
  });
  start = (task) => {
    request = { task };
    withdrawRetry("worker");
    if (isIdle) {
      isIdle = !task;
      if (task) worker?.postMessage({ ...files(), task });
      return;
    }
    worker?.terminate();
    if (!task) return;
    try {
      worker = startWorker("hunter.js", program.js);
    } catch (error) {
      reportBlocked(String(error).includes("Trusted") ? "require-trusted-types-for" : String(error));
      return;
    }
    worker.addEventListener("message", ({ data }) => {
      if (data === null) isIdle = true;
      else if (data === false) void reportUnavailable();
      else send("hunted", data);
    });
    worker.addEventListener("error", reportUnavailable);
    worker.postMessage({ ...files(), task });
  };
  start(earlyTask);
}
