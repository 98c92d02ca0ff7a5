import type { Row, World } from "../world.ts";

/** The settings of a seeded elastic cluster. Omitted fields get their defaults. */
export interface ElasticSeed {
  image: { id: string; name: string };
  port: number;
  /** The cloud that it runs in; undefined if it runs on workers. */
  place?: Row | undefined;
  more?: Record<string, unknown>;
}

const BUSY = "Its instances are 82 % busy, more than 70 %.";
const IDLE = "Its instances are 11 % busy, less than 20 %.";

/** Scaling decisions, newest first: minutes ago, old size, new size, reason. */
const LATELY: readonly [number, number, number, string][] = [
  [4, 3, 4, BUSY],
  [52, 4, 3, IDLE],
  [75, 5, 4, IDLE],
  [140, 6, 5, IDLE],
  [215, 4, 6, BUSY],
  [260, 2, 4, "From 08:00 to 18:00 there are at least 4."],
];

/** Adds a newly created elastic cluster. */
export function addElastic(world: World, name: string, seed: ElasticSeed): Row {
  const { image, port, place, more = {} } = seed;
  const elastic = {
    provider: place === undefined ? "workers" : "openstack",
    cloud: place?.id ?? "",
    cloudName: place?.name ?? "",
    backendNetwork: "",
    keypair: "",
    userData: false,
    capabilities: [],
    maxProcesses: 2048,
    image: image.id,
    imageName: image.name,
    flavor: "small",
    flavorName: "small",
    command: [],
    environment: [],
    zone: "",
    minSize: 2,
    maxSize: 6,
    scaleOutThreshold: 0.7,
    scaleInThreshold: 0.2,
    scaleBy: "cpu",
    fixedSize: 0,
    schedules: [],
    port,
    instancePort: port,
    protocol: "http",
    healthPath: "",
    tlsPort: 443,
    onlyTls: false,
    drainSeconds: 60,
    requestTimeoutSeconds: 10,
    maxConnectionsPerClient: 500,
    trustedProxies: [],
    dnsName: "",
    vpnRoute: "",
    masquerade: "",
    rollout: { mode: "lazy", maxSurge: 1, maxUnavailable: 0, minReady: 10, canary: 0 },
    rebalance: true,
    createBastion: false,
    bastionImage: "",
    decisions: [],
    balancers: ["198.51.100.10", "198.51.100.11"].map((address, index) => ({
      id: `${name}-balancer-${index}`,
      node: `node-${index}`,
      nodeName: index === 0 ? "frankfurt-1" : "helsinki-1",
      address,
      port,
      serves: true,
      why: "",
    })),
    ...more,
  };
  return world.create("clusters", {
    name,
    self: false,
    profileTitle: "",
    supportUrl: "",
    firewallPorts: [],
    caDigest: "3f5a".repeat(16),
    status: { state: "Active", why: "", warnings: [] },
    counts: { masters: 0, workers: elastic.minSize, inbounds: 0, routes: 0, users: 0, online: 0 },
    elastic: sized(name, elastic, Number(more["size"] ?? elastic.minSize)),
  });
}

/** Returns `elastic` with `size` healthy instances. */
export function sized<E extends Record<string, unknown>>(name: string, elastic: E, size: number) {
  const networked = elastic["backendNetwork"] !== "" || elastic["cloud"] !== "";
  const instances = Array.from({ length: size }, (_, index) => ({
    id: `${name}-instance-${index}`,
    name: `${name}-${index + 1}`,
    imageName: elastic["imageName"],
    current: true,
    node: `node-${index % 2}`,
    nodeName: elastic["cloudName"] || (index % 2 === 0 ? "frankfurt-1" : "helsinki-1"),
    state: "Running",
    why: "",
    healthy: true,
    leaving: false,
    cpu: 0.31 + index / 20,
    address: networked ? `10.200.${index % 2}.${index + 11}` : "",
  }));
  const bastion = elastic["createBastion"]
    ? { address: "198.51.100.10", port: 30_004, state: "Running" }
    : null;
  return { ...elastic, size, healthy: size, instances, bastion };
}

/** Adds an elastic cluster that uses every feature and has a day of scaling history. */
export function addShop(world: World): void {
  const now = world.now().getTime();
  const shop = addElastic(world, "shop", {
    image: { id: "shop-7", name: "shop-7" },
    port: 80,
    more: {
      size: 4,
      backendNetwork: "back",
      keypair: "anna",
      createBastion: true,
      schedules: ["mon-fri 08:00-18:00 4 Europe/Berlin"],
      decisions: LATELY.map(([minutes, from, to, why]) => ({
        at: new Date(now - minutes * 60_000).toISOString(),
        from,
        to,
        why,
      })),
    },
  });
  const day = 86_400_000;
  const domain = { cluster: shop.id, acme: true };
  world.create("domains", {
    ...domain,
    name: "shop.example.org",
    serves: true,
    expiresAt: new Date(now + 61 * day).toISOString(),
    why: "",
  });
  world.create("domains", {
    ...domain,
    name: "www.example.org",
    serves: false,
    expiresAt: null,
    why: "www.example.org resolves to 192.0.2.7, not to 198.51.100.10.",
  });
}
