// Polls the status API of each server, and keeps a line for each change:
//
//   12:00:07.350 leader=n1 n1=n1 n2=none n3=n1
//
// Each server is followed by the leader that it names, or by `none`, or by `down` if it does not answer. `leader` is the
// server that a majority names and can reach.

import { setTimeout as sleep } from "node:timers/promises";
import { timeOfDay } from "./cluster.mjs";

/** @typedef {import("./cluster.mjs").Server} Server */
/** @typedef {{ leader: Server | undefined, voterCount: number }} View */

const POLL_INTERVAL_MS = 100;

export class StatusLog {
  #cluster;
  #network;
  /** @type {Map<Server, View>} */
  #views = new Map();
  /** @type {string[]} */
  #lines = [];
  #isClosed = false;

  /**
   * @param {import("./cluster.mjs").Cluster} cluster
   * @param {import("./network.mjs").Network} network
   * @param {(server: Server) => Promise<View>} view
   */
  constructor(cluster, network, view) {
    this.#cluster = cluster;
    this.#network = network;
    for (const server of cluster.servers) void this.#poll(server, view);
  }

  /**
   * @param {Server} server
   * @param {(server: Server) => Promise<View>} view
   */
  async #poll(server, view) {
    while (!this.#isClosed) {
      await view(server).then((answer) => this.#views.set(server, answer), () => this.#views.delete(server));
      this.update();
      await sleep(POLL_INTERVAL_MS);
    }
  }

  /** Adds a line if anything has changed. */
  update() {
    const { servers, running } = this.#cluster;
    for (const server of servers) if (!running.includes(server)) this.#views.delete(server);
    const leader = servers.find((candidate) => {
      const view = this.#views.get(candidate);
      const supporters = servers.filter((server) =>
        this.#views.get(server)?.leader === candidate && this.#network.delivers(server, candidate)
      );
      return view?.leader === candidate && supporters.length > view.voterCount / 2;
    });
    const views = servers.map((server) => {
      const view = this.#views.get(server);
      return `${server.name}=${view ? view.leader?.name ?? "none" : "down"}`;
    });
    const status = `leader=${leader?.name ?? "none"} ${views.join(" ")}\n`;
    if (!this.#lines.at(-1)?.endsWith(status)) this.#lines.push(`${timeOfDay()} ${status}`);
  }

  /** Stops polling, and returns the text. */
  close() {
    this.#isClosed = true;
    return `${this.#lines.join("")}${timeOfDay()} end\n`;
  }
}
