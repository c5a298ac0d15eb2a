// Starts and queries the servers of a product that uses hashicorp/raft.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { consul } from "./consul.mjs";
import { nomad } from "./nomad.mjs";
import { vault } from "./vault.mjs";

/** @typedef {import("./cluster.mjs").Server} Server */

/**
 * @typedef {object} Product
 * @property {string} command The subcommand that runs a server.
 * @property {string} configurationFlag
 * @property {(server: Server, isJson: boolean) => object} configuration
 * @property {(server: Server) => Promise<void>} open Lets a started server take part in the cluster.
 * @property {(server: Server) => Promise<boolean>} isLeader
 * @property {(leader: Server) => Promise<number>} term
 * @property {(server: Server) => Promise<import("./status.mjs").View>} [view]
 * @property {(leader: Server) => Promise<void>} assertHealthy All servers must be healthy voters.
 * @property {(leader: Server) => Promise<void>} transfer
 */

export class Hashicorp {
  #cluster;
  #program;
  #isJson;

  /**
   * @param {import("./cluster.mjs").Cluster} cluster
   * @param {"consul" | "nomad" | "vault"} name
   * @param {string} program
   * @param {boolean} isJson Whether the servers log in JSON.
   */
  constructor(cluster, name, program, isJson) {
    const env = { PATH: process.env.PATH, CHECKPOINT_DISABLE: "1" };
    [this.version] = execFileSync(program, ["version"], { encoding: "utf8", env }).match(/\d+\.\d+\.\d+/) ?? [];
    this.product = { consul, nomad, vault }[name](cluster);
    this.view = this.product.view;
    this.#cluster = cluster;
    this.#program = program;
    this.#isJson = isJson;
  }

  /** Starts the servers that are down. */
  async startStopped() {
    const { stopped, data } = this.#cluster;
    for (const server of stopped) {
      const file = `${server.name}.json`;
      writeFileSync(join(data, file), JSON.stringify(this.product.configuration(server, this.#isJson)));
      this.#cluster.start(server, this.#program, [this.product.command, `${this.product.configurationFlag}=${file}`]);
    }
    for (const server of stopped) await this.product.open(server);
  }

  /** The server that says it leads a term after `previousTerm`, and when it said so. Fails if none does. */
  leader(previousTerm = 0) {
    return Promise.any(this.#cluster.running.map(async (server) => {
      assert.ok(await this.product.isLeader(server), "no leader");
      const [since, term] = [new Date().toISOString(), await this.product.term(server)];
      assert.ok(term > previousTerm, "no new term");
      return { server, term, since };
    }));
  }

  /** Fails unless all servers are healthy voters. */
  async assertHealthy() {
    await this.product.assertHealthy((await this.leader()).server);
  }
}
