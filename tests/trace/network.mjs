// Gives each server a network namespace of its own, so that the packets between two servers can be dropped.
// It needs Linux, root, `unshare` and `ip`. No namespace has a route to the host's network.

import { execFileSync, spawnSync } from "node:child_process";
import { writeFileSync } from "node:fs";

/** @typedef {import("./cluster.mjs").Server} Server */

/** @param {string} command */
const ip = (command) => execFileSync("ip", command.split(" "));

/** Runs the current script again in a new namespace, which becomes the router. Returns only in that second run. */
export function enterRouterNamespace() {
  if (process.env.RAFTWERK_IS_ROUTER) return;
  const env = { ...process.env, RAFTWERK_IS_ROUTER: "1" };
  const { status, error } = spawnSync("unshare", ["--net", ...process.argv], { env, stdio: "inherit" });
  if (error) throw error;
  process.exit(status ?? 1);
}

export class Network {
  #servers;
  /** @type {[Server, Server][]} The sender and the receiver of the packets that are dropped. */
  #cuts = [];

  /**
   * Connects each server to the router, and sets its `host` and its `namespace`.
   * @param {Server[]} servers
   */
  constructor(servers) {
    this.#servers = servers;
    ip("link set lo up");
    writeFileSync("/proc/sys/net/ipv4/ip_forward", "1");
    for (const [index, server] of servers.entries()) {
      const namespace = `raftwerk-${process.pid}-${server.name}`;
      const subnet = `10.0.${index + 1}`;
      ip(`netns add ${namespace}`);
      Object.assign(server, { namespace, host: `${subnet}.2` });
      ip(`link add ${server.name} up type veth peer name eth0 netns ${namespace}`);
      ip(`address add ${subnet}.1/24 dev ${server.name}`);
      ip(`-n ${namespace} address add ${server.host}/24 dev eth0`);
      ip(`-n ${namespace} link set lo up`);
      ip(`-n ${namespace} link set eth0 up`);
      ip(`-n ${namespace} route add default via ${subnet}.1`);
    }
  }

  /**
   * @param {Server} sender
   * @param {Server} receiver
   */
  delivers(sender, receiver) {
    return !this.#cuts.some(([from, to]) => from === sender && to === receiver);
  }

  /**
   * Silently drops all packets between this server and the others.
   * @param {Server} server
   */
  cutOff(server) {
    for (const peer of this.#servers.filter((other) => other !== server && this.delivers(server, other))) {
      for (const [from, to] of [[server, peer], [peer, server]]) {
        ip(`rule add from ${from.host} to ${to.host} blackhole`);
        this.#cuts.push([from, to]);
      }
    }
  }

  heal() {
    for (const [from, to] of this.#cuts.splice(0)) ip(`rule delete from ${from.host} to ${to.host} blackhole`);
  }

  close() {
    for (const { namespace } of this.#servers) ip(`netns delete ${namespace}`);
  }
}
