import type { Seed } from "../cluster.ts";
import { Guests } from "../guests.ts";
import { ADMINS } from "./usual.ts";

const GIB = 2 ** 30;
const PUBLIC_KEY =
  "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIHk4pQ0mYfT2sV8cXuLw3RbNqE7dJzGa5KiMoB1tCh6y anna@laptop";

/** Three workers, an image, a flavor, a keypair and a network. lon-1 has no KVM. */
export const noGuests: Seed = {
  masters: ["fra-1"],
  workers: ["fra-2", "ams-2", "lon-1"],
  admins: ADMINS,
  guests: true,
  async populate(cluster) {
    const controls = new Guests(cluster);
    for (const node of noGuests.workers) {
      await controls.equip(node, node === "lon-1" ? "tcg" : "kvm");
    }
    await controls.upload("web", "archive");
    await cluster.api("POST", "flavors", { name: "small", cpuMillis: 500, memoryBytes: GIB / 2 });
    await cluster.api("POST", "keypairs", { name: "anna", publicKey: PUBLIC_KEY });
    await cluster.api("POST", "networks", { name: "back", range: "10.200.0.0/16" });
    await cluster.advance(1000);
  },
};

/** Two virtual machines, a container, and their volumes. database needs a restart. */
export const guests: Seed = {
  ...noGuests,
  async populate(cluster) {
    await noGuests.populate(cluster);
    await new Guests(cluster).upload("debian-12", "qcow2");
    await cluster.api("POST", "pools", { name: "fast", driver: "zfs", source: "tank/covey" });
    await cluster.api("POST", "volumes", { name: "uploads", bytes: 50 * GIB, node: "ams-2" });
    await cluster.api("POST", "volumes", { name: "scratch", bytes: 5 * GIB, node: "fra-2" });
    await cluster.advance(1000);
    await cluster.api("POST", "instances", {
      name: "database",
      image: "debian-12",
      class: "singleton",
      cpuMillis: 2000,
      memoryBytes: 8 * GIB,
      diskBytes: 80 * GIB,
      pool: "fast",
      backendNetwork: "back",
      prefer: "fra-2",
    });
    await cluster.api("POST", "instances", { name: "builder", image: "debian-12", node: "lon-1" });
    await cluster.api("POST", "instances", {
      name: "wiki",
      image: "web",
      flavor: "small",
      environment: { MODE: "production", TOKEN: "secret" },
      ports: [{ outside: 8080, inside: 80 }],
      volumes: [{ volume: "uploads", path: "/srv/uploads" }],
    });
    await cluster.advance(3000);
    await cluster.api("PATCH", "instances/database", { cpuMillis: 4000, firmware: "uefi" });
    await cluster.api("POST", "volumes/database-root/snapshots", { name: "installed" });
  },
};
