// Configures and queries Vault servers with integrated storage. The unseal key and the token are kept in memory only.

import assert from "node:assert/strict";
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { call, retry } from "./cluster.mjs";

/** @typedef {import("./cluster.mjs").Server} Server */

/**
 * @param {import("./cluster.mjs").Cluster} cluster
 * @returns {import("./hashicorp.mjs").Product}
 */
export function vault(cluster) {
  let key = "";
  let token = "";
  /** @type {(server: Server, method: string, path: string, body?: object) => Promise<any>} */
  const request = (server, method, path, body) =>
    call(server, method, `v1/sys/${path}`, { body, headers: { "X-Vault-Token": token }, timeout: 60_000 });
  /** @param {Server} leader */
  const members = async (leader) => (await request(leader, "GET", "storage/raft/autopilot/state")).data.servers;

  return {
    command: "server",
    configurationFlag: "-config",
    configuration({ name, host, ports: [api, peer] }, isJson) {
      mkdirSync(join(cluster.data, name), { recursive: true });
      const [founder] = cluster.servers;
      const retry_join = name === founder.name ? undefined : [{ leader_api_addr: `http://${founder.host}:${founder.ports[0]}` }];
      return {
        log_format: isJson ? "json" : "standard",
        disable_mlock: true,
        api_addr: `http://${host}:${api}`,
        cluster_addr: `https://${host}:${peer}`,
        listener: { tcp: { address: `${host}:${api}`, cluster_address: `${host}:${peer}`, tls_disable: true } },
        storage: { raft: { path: name, node_id: name, retry_join } },
      };
    },
    async open(server) {
      await retry(() => request(server, "GET", "seal-status"));
      if (!key) ({ keys: [key], root_token: token } = await request(server, "PUT", "init", { secret_shares: 1, secret_threshold: 1 }));
      await retry(async () => assert.ok(!(await request(server, "PUT", "unseal", { key })).sealed, "sealed"));
    },
    // A server becomes active shortly after it wins the election, but may stay so after it has lost the majority.
    async isLeader(server) {
      const write = () => request(server, "PUT", "policies/acl/probe", { policy: "# No rules." }).then(() => true, () => false);
      return (await request(server, "GET", "leader")).is_self && write();
    },
    async term(leader) {
      const { status, last_term } = (await members(leader))[leader.name];
      assert.ok(status === "leader" && last_term > 0);
      return last_term;
    },
    async assertHealthy(leader) {
      const servers = Object.values(await members(leader));
      assert.equal(servers.filter((it) => it.healthy && it.status !== "non-voter").length, cluster.servers.length);
    },
    transfer: (leader) => request(leader, "PUT", "step-down"),
  };
}
