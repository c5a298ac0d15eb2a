// Runs the servers of a real cluster, and records what is done to them. They use loopback unless `network.mjs` moves them.

import assert from "node:assert/strict";
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { closeSync, mkdirSync, mkdtempSync, openSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";

/**
 * @typedef {object} Server
 * @property {string} name
 * @property {string} log
 * @property {string} host
 * @property {number[]} ports The first is for clients, and the second for Raft.
 * @property {string} [namespace] Its network namespace.
 * @property {boolean} [isFrozen]
 * @property {import("node:child_process").ChildProcess} [process]
 * @property {Promise<unknown>} [exited]
 */

export const timeOfDay = () => new Date().toISOString().slice(11, 23);

/**
 * Servers run in another folder, so a relative path must be resolved.
 * @param {string} program
 */
export const located = (program) => program.includes("/") ? resolve(program) : program;

/** @param {number} count */
async function freePorts(count) {
  const sockets = Array.from({ length: count }, () => createServer().listen(0, "127.0.0.1"));
  await Promise.all(sockets.map((socket) => once(socket, "listening")));
  const ports = sockets.map((socket) => /** @type {import("node:net").AddressInfo} */ (socket.address()).port);
  await Promise.all(sockets.map((socket) => once(socket.close(), "close")));
  return ports;
}

/**
 * @param {Server} server
 * @param {string} method
 * @param {string} path
 * @param {{ body?: object, headers?: Record<string, string>, timeout?: number }} [options]
 * @returns {Promise<any>}
 */
export async function call({ host, ports }, method, path, { body, headers, timeout = 5000 } = {}) {
  const request = { method, headers, body: JSON.stringify(body), signal: AbortSignal.timeout(timeout) };
  const response = await fetch(`http://${host}:${ports[0]}/${path}`, request);
  const text = await response.text();
  assert.ok(response.ok, text);
  return text && JSON.parse(text);
}

/**
 * @template T
 * @param {() => Promise<T>} action
 * @returns {Promise<T>}
 */
export async function retry(action) {
  for (const deadline = Date.now() + 90_000; ; await sleep(100)) {
    try {
      return await action();
    } catch (error) {
      if (Date.now() > deadline) throw error;
    }
  }
}

export class Cluster {
  /** @type {Server[]} */
  servers = [];
  /** @type {string[]} */
  #truth = [];

  /**
   * @param {string} out The folder for the logs and `truth.txt`.
   * @param {number} count
   * @param {number} portsPerServer
   */
  static async create(out, count, portsPerServer) {
    const cluster = new Cluster(out);
    const ports = await freePorts(count * portsPerServer);
    for (let number = 1; number <= count; number++) {
      const log = join(out, `n${number}.log`);
      writeFileSync(log, "");
      cluster.servers.push({ name: `n${number}`, log, host: "127.0.0.1", ports: ports.splice(0, portsPerServer) });
    }
    return cluster;
  }

  /** @param {string} out */
  constructor(out) {
    mkdirSync(out, { recursive: true });
    this.out = out;
    this.data = mkdtempSync(join(tmpdir(), "raftwerk-cluster-"));
  }

  get running() {
    return this.servers.filter((server) => server.process && !server.isFrozen);
  }

  get stopped() {
    return this.servers.filter((server) => !server.process);
  }

  /** @param {string} address */
  withPeerAddress(address) {
    return this.servers.find(({ host, ports }) => address === `${host}:${ports[1]}`);
  }

  /** @param {string} text */
  record(text) {
    this.#truth.push(`${timeOfDay()} ${text}\n`);
  }

  /**
   * @param {Server} server
   * @param {string} program
   * @param {string[]} flags
   */
  start(server, program, flags) {
    this.record(`start ${server.name}`);
    const log = openSync(server.log, "a");
    const env = { PATH: process.env.PATH, HOME: this.data, TZ: "UTC", CHECKPOINT_DISABLE: "1" };
    const [command, ...commandFlags] = [...server.namespace ? ["ip", "netns", "exec", server.namespace] : [], program, ...flags];
    server.process = spawn(command, commandFlags, { cwd: this.data, env, stdio: ["ignore", log, log] });
    server.exited = once(server.process, "exit");
    closeSync(log);
  }

  /**
   * @param {Server} server
   * @param {NodeJS.Signals} signal
   */
  async stop(server, signal) {
    this.record(`${signal} ${server.name}`);
    const { process: child } = server;
    child?.kill(signal);
    server.process = undefined;
    // An etcd member that has not rejoined its cluster yet ignores SIGTERM.
    const timer = setTimeout(() => child?.kill("SIGKILL"), 30_000);
    await server.exited;
    clearTimeout(timer);
  }

  /** @param {Server} server */
  freeze(server) {
    this.record(`SIGSTOP ${server.name}`);
    server.process?.kill("SIGSTOP");
    server.isFrozen = true;
  }

  resumeFrozen() {
    for (const server of this.servers.filter(({ isFrozen }) => isFrozen)) {
      this.record(`SIGCONT ${server.name}`);
      server.process?.kill("SIGCONT");
      server.isFrozen = false;
    }
  }

  /** Saves the logs as they are now, without the path of the data. Then kills the servers, and deletes their data. */
  async close() {
    const texts = this.servers.map(({ log }) => readFileSync(log, "utf8").replaceAll(this.data, "/data"));
    writeFileSync(join(this.out, "truth.txt"), this.#truth.join(""));
    await Promise.all(this.servers.map((server) => this.stop(server, "SIGKILL")));
    rmSync(this.data, { recursive: true });
    for (const [index, { log }] of this.servers.entries()) writeFileSync(log, texts[index]);
  }

  /**
   * Prints and returns the election table of the logs, which must have no violation.
   * @param {string} raftwerk
   * @returns {Record<string, any>[]}
   */
  elections(raftwerk) {
    const result = spawnSync(raftwerk, ["trace", "--json", ...this.servers.map(({ log }) => log)], { encoding: "utf8" });
    assert.equal(result.status, 0, result.error ?? result.stdout);
    const { elections } = JSON.parse(result.stdout);
    console.table(elections, ["term", "leader", "time", "leaderless_ms", "cause_text"]);
    return elections;
  }
}
