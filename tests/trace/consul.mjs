// Configures and queries Consul servers. As by default, the leader removes a server that has failed.

import assert from "node:assert/strict";
import { join } from "node:path";
import { call } from "./cluster.mjs";

/** @typedef {import("./cluster.mjs").Server} Server */

/** @param {Server} server */
const stats = async (server) => (await call(server, "GET", "v1/agent/self")).Stats;

/**
 * @param {import("./cluster.mjs").Cluster} cluster
 * @returns {import("./hashicorp.mjs").Product}
 */
export const consul = (cluster) => ({
  command: "agent",
  configurationFlag: "-config-file",
  configuration: ({ name, host, ports: [http, server, serf_lan] }, isJson) => ({
    node_name: name,
    data_dir: join(cluster.data, name),
    log_json: isJson,
    disable_update_check: true,
    bind_addr: host,
    client_addr: host,
    ports: { http, server, serf_lan, serf_wan: -1, dns: -1 },
    server: true,
    bootstrap_expect: cluster.servers.length,
    retry_join: cluster.servers.map((peer) => `${peer.host}:${peer.ports[2]}`),
    retry_interval: "1s",
  }),
  async open() {},
  isLeader: async (server) => (await stats(server)).raft.state === "Leader",
  term: async (leader) => Number((await stats(leader)).raft.term),
  async view(server) {
    const { consul: { leader_addr }, raft: { num_peers } } = await stats(server);
    return { leader: cluster.withPeerAddress(leader_addr), voterCount: Number(num_peers) + 1 };
  },
  async assertHealthy(leader) {
    const { Servers } = await call(leader, "GET", "v1/operator/autopilot/health");
    assert.equal(Servers.filter((/** @type {any} */ it) => it.Voter && it.Healthy).length, cluster.servers.length);
  },
  transfer: (leader) => call(leader, "POST", "v1/operator/raft/transfer-leader"),
});
