// Configures and queries Nomad servers. There are no clients, which would probe cloud metadata addresses.

import assert from "node:assert/strict";
import { join } from "node:path";
import { call } from "./cluster.mjs";

/** @typedef {import("./cluster.mjs").Server} Server */

/** @param {Server} server */
const stats = async (server) => (await call(server, "GET", "v1/agent/self")).stats;

/**
 * @param {import("./cluster.mjs").Cluster} cluster
 * @returns {import("./hashicorp.mjs").Product}
 */
export const nomad = (cluster) => ({
  command: "agent",
  configurationFlag: "-config",
  configuration({ name, host, ports: [http, rpc, serf] }, isJson) {
    return {
      name,
      data_dir: join(cluster.data, name),
      log_json: isJson,
      disable_update_check: true,
      bind_addr: host,
      advertise: { http: host, rpc: host, serf: host },
      ports: { http, rpc, serf },
      // Nomad always looks for a Consul agent, by default on port 8500.
      consul: {
        address: `unix://${join(cluster.data, "no-consul")}`,
        auto_advertise: false,
        server_auto_join: false,
        client_auto_join: false,
      },
      server: {
        enabled: true,
        bootstrap_expect: cluster.servers.length,
        num_schedulers: 1,
        server_join: { retry_join: cluster.servers.map((peer) => `${peer.host}:${peer.ports[2]}`), retry_interval: "1s" },
      },
      autopilot: { cleanup_dead_servers: false },
    };
  },
  async open() {},
  isLeader: async (server) => (await stats(server)).raft.state === "Leader",
  term: async (leader) => Number((await stats(leader)).raft.term),
  async view(server) {
    const { nomad: { leader_addr }, raft: { num_peers } } = await stats(server);
    return { leader: cluster.withPeerAddress(leader_addr), voterCount: Number(num_peers) + 1 };
  },
  async assertHealthy(leader) {
    const { Servers } = await call(leader, "GET", "v1/operator/autopilot/health");
    assert.equal(Servers.filter((/** @type {any} */ it) => it.Voter && it.Healthy).length, cluster.servers.length);
  },
  async transfer(leader) {
    const successor = cluster.running.find((server) => server !== leader);
    await call(leader, "PUT", `v1/operator/raft/transfer-leadership?address=${successor?.host}:${successor?.ports[1]}`);
  },
});
