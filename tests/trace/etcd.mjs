// Starts and queries the members of an etcd cluster.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { call } from "./cluster.mjs";

/** @typedef {import("./cluster.mjs").Server} Server */

/** @param {Server} member */
export const peerUrl = (member) => `http://${member.host}:${member.ports[1]}`;

export class Etcd {
  #cluster;
  #program;
  #flags;
  #api;
  /** @type {Map<string, Server>} */
  #membersById = new Map();

  /**
   * @param {import("./cluster.mjs").Cluster} cluster
   * @param {string} program
   * @param {string[]} flags
   */
  constructor(cluster, program, flags = []) {
    const [version, minor] = execFileSync(program, ["--version"], { encoding: "utf8" }).match(/3\.(\d+)\.\d+/) ?? [];
    this.version = version;
    this.#cluster = cluster;
    this.#program = program;
    this.#flags = flags;
    this.#api = { 1: "v3alpha", 2: "v3alpha", 3: "v3beta" }[Number(minor)] ?? "v3";
  }

  /**
   * @param {Server} member
   * @param {string} path
   * @param {object} body
   */
  post(member, path, body = {}) {
    return call(member, "POST", `${this.#api}/${path}`, { body });
  }

  /**
   * @param {Server} member
   * @param {Server[]} members
   * @param {"new" | "existing"} state
   */
  start(member, members, state) {
    const clientUrl = `http://${member.host}:${member.ports[0]}`;
    this.#cluster.start(member, this.#program, [
      `--name=${member.name}`,
      `--data-dir=${member.name}`,
      `--listen-peer-urls=${peerUrl(member)}`,
      `--initial-advertise-peer-urls=${peerUrl(member)}`,
      `--listen-client-urls=${clientUrl}`,
      `--advertise-client-urls=${clientUrl}`,
      `--initial-cluster=${members.map((it) => `${it.name}=${peerUrl(it)}`)}`,
      `--initial-cluster-state=${state}`,
      ...this.#flags,
    ]);
  }

  /** Starts the members that are down. */
  async startStopped() {
    const { servers, stopped } = this.#cluster;
    for (const member of stopped) this.start(member, servers, "new");
  }

  /** The leader. Fails unless all running members name the same running one. */
  async leader() {
    const { running } = this.#cluster;
    const statuses = await Promise.all(running.map((member) => this.post(member, "maintenance/status")));
    const [{ leader: id, raftTerm }] = statuses;
    const server = running[statuses.findIndex(({ header }) => header.member_id === id)];
    assert.ok(server && statuses.every((status) => status.leader === id && status.raftTerm === raftTerm), "no leader");
    return { server, id, term: Number(raftTerm) };
  }

  /**
   * @param {Server} member
   * @returns {Promise<import("./status.mjs").View>}
   */
  async view(member) {
    const { header, leader } = await this.post(member, "maintenance/status");
    this.#membersById.set(header.member_id, member);
    return { leader: this.#membersById.get(leader), voterCount: this.#cluster.servers.length };
  }

  /** Fails unless all members take part in the cluster. */
  async assertHealthy() {
    await this.leader();
  }
}
