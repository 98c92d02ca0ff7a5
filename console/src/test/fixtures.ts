import type {
  Cluster,
  JoinRequest,
  JoinString,
  Node,
  NodeMetrics,
} from "~/platform/api/types/cluster";
import type { Inbound, Route } from "~/platform/api/types/vpn";

const META = { generation: 1, createdAt: "2026-01-01T00:00:00Z", revision: 1, labels: {} };

export function node(name: string, fields: Partial<Node> = {}): Node {
  return {
    ...META,
    id: name,
    name,
    roles: ["worker"],
    purposes: ["vpn", "instances", "balancer"],
    hostFolders: [],
    zone: "z",
    links: [{ number: 0, address: "192.0.2.1", priority: 1, local: null, ipv6: null }],
    publicAddress: "192.0.2.1",
    ports: { https: 8443, agents: 8444, raft: 8445, inbound: 8446 },
    availability: "active",
    coefficientMilli: 1000,
    trafficQuotaBytes: 0,
    trafficResetDay: 1,
    trafficDirection: "both",
    standInSeconds: null,
    keyPin: "0".repeat(64),
    status: { state: "Ready", since: META.createdAt, why: "", version: "", warnings: [] },
    active: false,
    voter: false,
    live: null,
    machines: null,
    trafficBytes: 0,
    ...fields,
  };
}

export function inbound(
  name: string,
  of: string,
  route = "",
  fields: Partial<Inbound> = {},
): Inbound {
  return {
    ...META,
    id: name,
    name,
    node: of,
    nodeName: of,
    routeName: "",
    bytesPerSecond: 0,
    route,
    protocol: "vless",
    transport: "tcp",
    security: "reality",
    stack: "VLESS + Reality",
    legacy: false,
    path: "",
    cipher: "",
    serverNames: [],
    advertise: [],
    fingerprint: "chrome",
    alpn: [],
    multiplex: 0,
    fragment: "",
    xhttpMode: "auto",
    xhttpPadding: "",
    xhttpExtra: [],
    salamander: "",
    listed: true,
    displayName: "",
    position: 0,
    enabled: true,
    fallback: false,
    selfSigned: false,
    acmeDirectory: "",
    split: "default",
    splitList: "",
    splitListName: "",
    port: 443,
    masquerade: "example.org",
    blockTorrents: false,
    hops: [],
    hopNames: [],
    hopPorts: [],
    hopMasquerades: [],
    hopPort: 0,
    allowSmtp: false,
    blockedPorts: [],
    blockedDomains: [],
    idleTimeoutSeconds: 600,
    connectionLogSeconds: 0,
    allowedNetworks: [],
    ownSite: false,
    localPort: 0,
    proxyProtocol: false,
    publicKey: "k",
    shortIds: ["ab"],
    status: { state: "Active", why: "", observedGeneration: 1 },
    online: 0,
    ...fields,
  };
}

export function linkedCluster(
  name: string,
  state: Cluster["status"]["state"],
  awaySince: string | null = null,
): Cluster {
  return {
    ...META,
    id: name,
    name,
    self: false,
    profileTitle: "",
    supportUrl: "",
    firewallPorts: [],
    caDigest: "",
    status: { state, why: "", warnings: [] },
    counts: { masters: 1, workers: 1, inbounds: 0, routes: 0, users: 0, online: 0 },
    link: { addresses: [], reached: awaySince === null, seenAt: null, awaySince },
  };
}

export function route(name: string, createdAt = META.createdAt): Route {
  return {
    ...META,
    createdAt,
    id: name,
    name,
    algorithm: "leastLoaded",
    split: "default",
    splitList: "",
    splitListName: "",
    inbounds: [],
    online: 0,
    status: { inbounds: 0, live: 0 },
  };
}

export function joinRequest(name: string, fields: Partial<JoinRequest> = {}): JoinRequest {
  return {
    id: name,
    name,
    roles: ["worker"],
    links: [],
    keyPin: "",
    fingerprint: "3f2a 91c0 77de 05b4 e812",
    from: "192.0.2.9",
    expiresAt: "2026-05-04T13:00:00Z",
    decision: "waiting",
    decidedBy: "",
    ...fields,
  };
}

export function joinString(
  name: string,
  status: Partial<JoinString["status"]> = {},
  approval = true,
): JoinString {
  return {
    ...META,
    id: name,
    name,
    roles: ["worker"],
    purposes: ["vpn", "instances", "balancer"],
    expiresAt: "2026-05-04T13:00:00Z",
    uses: 5,
    cidr: "",
    approval,
    status: { usedBy: [], requests: [], ...status },
  };
}

export function sample(of: string, at: string, rx = 10): NodeMetrics {
  return {
    node: of,
    at,
    cpu: 0.5,
    memoryUsedBytes: 1,
    memoryTotalBytes: 2,
    rxBytesPerSecond: rx,
    txBytesPerSecond: 0,
    diskUsedBytes: 1,
    diskTotalBytes: 2,
    clockAheadMillis: null,
    inbounds: [],
    links: [],
    instances: [],
    members: [],
    balancers: [],
    online: 3,
  };
}
