import { type Cluster, type Seed, idOf } from "../cluster.ts";
import { addUsers } from "./users.ts";

export const ADMINS: Seed["admins"] = [
  { name: "admin", role: "admin", mustChangePassword: false },
  { name: "maren", role: "admin", mustChangePassword: false },
  { name: "support", role: "viewer", mustChangePassword: true },
];

const NODES = {
  "fra-1": { zone: "Frankfurt", publicAddress: "203.0.113.10" },
  "ams-1": { zone: "Amsterdam", publicAddress: "198.51.100.21" },
  "hel-1": { zone: "Helsinki", publicAddress: "192.0.2.31" },
  "fra-2": { zone: "Frankfurt", publicAddress: "203.0.113.12", coefficientMilli: 1500 },
  "ams-2": { zone: "Amsterdam", publicAddress: "198.51.100.22" },
  "lon-1": { zone: "London", publicAddress: "198.51.100.77" },
  "par-1": { zone: "Paris", publicAddress: "192.0.2.144" },
  "waw-1": { zone: "Warsaw", publicAddress: "203.0.113.201" },
};

const INBOUNDS = [
  { name: "Frankfurt 1", node: "fra-1", masquerade: "www.heise.de", route: "Europe" },
  { name: "Frankfurt 2", node: "fra-2", masquerade: "www.heise.de", route: "Europe" },
  { name: "Frankfurt TV", node: "fra-2", masquerade: "www.zdf.de", route: "Streaming", port: 8446 },
  { name: "Amsterdam", node: "ams-2", masquerade: "www.nos.nl", route: "Europe" },
  { name: "Amsterdam TV", node: "ams-2", masquerade: "www.npo.nl", route: "Streaming", port: 8446 },
  { name: "London", node: "lon-1", masquerade: "www.bbc.co.uk", route: "United Kingdom" },
  { name: "Paris", node: "par-1", masquerade: "www.lemonde.fr" },
  { name: "Warsaw", node: "waw-1", masquerade: "www.onet.pl", route: "Europe" },
];

/** A cluster after `covey up`, without inbounds. */
export const empty: Seed = {
  masters: ["fra-1"],
  workers: ["fra-1"],
  admins: ADMINS,
  async populate(cluster) {
    await nameCluster(cluster);
    await cluster.api("PATCH", "nodes/fra-1", NODES["fra-1"]);
  },
};

/** Eight nodes with routes, inbounds and users. par-1 is drained, and the inbound Warsaw fails. */
export const usual: Seed = {
  masters: ["fra-1", "ams-1", "hel-1"],
  workers: ["fra-1", "fra-2", "ams-2", "lon-1", "par-1", "waw-1"],
  admins: ADMINS,
  async populate(cluster) {
    await nameCluster(cluster);
    for (const [name, fields] of Object.entries(NODES)) {
      await cluster.api("PATCH", `nodes/${name}`, fields);
    }
    await addInbounds(cluster);
    await addUsers(cluster, "fra-1");
    await cluster.api("POST", "nodes/par-1:drain");
    await cluster.api("POST", "/v1/tokens", { name: "billing", role: "admin" });
    const expiresAt = new Date(cluster.now + 40 * 86_400_000);
    await cluster.api("POST", "/v1/tokens", { name: "grafana", role: "viewer", expiresAt });
  },
};

async function nameCluster(cluster: Cluster): Promise<void> {
  await cluster.api("PATCH", "/v1/clusters/self", {
    name: "aurora",
    profileTitle: "Aurora",
    supportUrl: "https://help.example.net",
  });
}

async function addInbounds(cluster: Cluster): Promise<void> {
  await cluster.api("POST", "routes", { name: "Europe" });
  await cluster.api("POST", "routes", { name: "Streaming", algorithm: "roundRobin" });
  await cluster.api("POST", "routes", { name: "United Kingdom" });
  await cluster.play(`port ${idOf("waw-1")} 443 taken`);
  for (const inbound of INBOUNDS) {
    await cluster.api("POST", "inbounds", { port: 443, blockTorrents: true, ...inbound });
  }
}
