// Runs other programs from tests.

import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { createServer } from "node:net";

/** Runs a program and returns its standard output. A failure's message includes its standard error. */
export function execute(program, args, options = {}) {
  // On Windows, npm and the tools that it installs are batch files, which only a shell can start.
  const shell = process.platform === "win32" && (program === "npm" || program.includes(".bin"));
  const [file, ...words] = [program, ...args].map((word) => (shell && word.includes(" ") ? `"${word}"` : word));
  return execFileSync(file, words, { encoding: "utf8", stdio: ["ignore", "pipe", "pipe"], shell, ...options });
}

/** Stops a child process and waits for it to exit. */
export async function stop(child) {
  if (child.kill()) await once(child, "exit");
}

/** A free loopback port, for a server that cannot choose its own. */
export async function freePort() {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address();
  await once(server.close(), "close");
  return port;
}
