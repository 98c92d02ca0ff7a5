// Written by scripts/openapi.mjs out of docs/openapi.json. Do not edit.

export interface Cluster {
  id: string;
  name: string;
  generation: number;
  createdAt: string;
  labels: Record<string, string>;
  revision: number;
  self: boolean;
  profileTitle: string;
  supportUrl: string;
  electionTimeoutMillis?: number;
  firewallPorts: number[];
  mail?: Mail;
  webhook?: Webhook;
  address?: Address;
  status: {
    state: "Provisioning" | "Active" | "Degraded" | "Unavailable" | "Archived";
    why: string;
    warnings: string[];
  };
  counts: {
    masters: number;
    workers: number;
    inbounds: number;
    routes: number;
    users: number;
    online: number;
  };
  caDigest: string;
  link?: LinkOfCluster;
  acme?: Acme;
  elastic?: Elastic;
}

export interface Acme {
  directory: string;
  email: string;
  names: string[];
  expiresAt: string | null;
  problem: string;
}

export interface Address {
  virtualIp?: {
    address: string;
    interface: string;
    heldBy: string;
    problem: string;
  };
  dnsName?: {
    name: string;
    server: string;
    keyName: string;
    addresses: string[];
    problem: string;
  };
  balancer?: string;
  dnsZone?: {
    name: string;
    port: number;
  };
}

export interface Elastic {
  provider: "workers" | "openstack";
  cloud: string;
  cloudName: string;
  backendNetwork: string;
  keypair: string;
  capabilities: string[];
  maxProcesses: number;
  userData: boolean;
  image: string;
  imageName: string;
  flavor: string;
  flavorName: string;
  command: string[];
  environment: string[];
  zone: string;
  minSize: number;
  maxSize: number;
  scaleOutThreshold: number;
  scaleInThreshold: number;
  port: number;
  instancePort: number;
  protocol: "http" | "tcp";
  healthPath: string;
  requestTimeoutSeconds: number;
  maxConnectionsPerClient: number;
  trustedProxies: string[];
  drainSeconds: number;
  rollout: {
    mode: "lazy" | "rolling";
    maxSurge: number;
    maxUnavailable: number;
    minReady: number;
    canary: number;
  };
  rebalance: boolean;
  size: number;
  answering: number;
  decisions: {
    at: string;
    from: number;
    to: number;
    why: string;
  }[];
  instances: {
    id: string;
    name: string;
    imageName: string;
    current: boolean;
    node: string;
    nodeName: string;
    state: string;
    why: string;
    answers: boolean;
    leaving: boolean;
    cpu: number | null;
    address: string;
  }[];
  balancers: {
    id: string;
    node: string;
    nodeName: string;
    address: string;
    port: number;
    serves: boolean;
    why: string;
  }[];
  scaleBy: string;
  fixedSize: number;
  schedules: string[];
  tlsPort: number;
  onlyTls: boolean;
  domains: {
    id: string;
    name: string;
    cluster: string;
    acme: boolean;
    serves: boolean;
    expiresAt: string | null;
    why: string;
  }[];
  dnsName: string;
  createBastion: boolean;
  bastionImage: string;
  bastion: {
    address: string;
    port: number;
    state: string;
  } | null;
  vpnRoute: string;
  masquerade: string;
}

export interface LinkOfCluster {
  addresses: string[];
  reached: boolean;
  seenAt: string | null;
  awaySince: string | null;
}

export interface Mail {
  server: string;
  port: number;
  security: "starttls" | "tls" | "none";
  user: string;
  from: string;
  to: string[];
}

export interface Webhook {
  host: string;
  severity: "notice" | "warning" | "alarm";
}

export interface Link {
  number: number;
  address: string;
  priority: number;
}

export interface PortsOfNode {
  https: number;
  agents: number;
  raft: number;
  inbound: number;
}

export interface Metrics {
  node: string;
  cpu: number;
  memoryUsedBytes: number;
  memoryTotalBytes: number;
  rxBytesPerSecond: number;
  txBytesPerSecond: number;
  diskUsedBytes: number;
  diskTotalBytes: number;
  online: number;
  at: string;
  clockAheadMillis: number | null;
  inbounds: {
    id: string;
    online: number;
    bytesPerSecond: number;
  }[];
  links: {
    master: string;
    address: string;
    answers: boolean;
    carries: boolean;
    roundTripMicros: number;
    late: number;
  }[];
  instances?: {
    id: string;
    cpu: number;
    memoryUsedBytes: number;
    contention?: {
      cpuDemand: number;
      cpuStalled: number;
      queuedRequests: number;
    };
  }[];
  members: {
    instance: string;
    requestsPerSecond: number;
    connections: number;
  }[];
}

export interface Node {
  id: string;
  name: string;
  generation: number;
  createdAt: string;
  labels: Record<string, string>;
  revision: number;
  roles: ("master" | "worker" | "witness" | "observer")[];
  zone: string;
  links: Link[];
  publicAddress: string;
  ports: PortsOfNode;
  availability: "active" | "drained" | "maintenance";
  coefficientMilli: number;
  standInSeconds: number | null;
  keyPin: string;
  status: {
    state: "Joining" | "Ready" | "Lost" | "Removed";
    since: string;
    why: string;
    version: string;
    warnings: string[];
  };
  active: boolean;
  voter: boolean;
  live: Metrics | null;
  trafficBytes: number;
}

export interface Masters {
  items: {
    node: string;
    name: string;
    state: "active" | "standby" | "learner" | "witness" | "observer" | "unreachable" | "unknown";
    zone: string;
    voter: boolean;
    witness: boolean;
    observer: boolean;
    addresses: string[];
    lagEntries: number;
    lastContactMillis: number;
    clockAheadMillis: number | null;
  }[];
  epoch: string;
  leader: string;
  term: number;
  committed: number;
  electionTimeoutMillis?: number;
  changing: boolean;
  at: string;
  quorum: {
    voters: number;
    reached: number;
    needed: number;
    mayLose: number;
    ok: boolean;
    fatalZones: string[];
  };
  revision: number;
  recovered?: {
    epoch: number;
    at: string;
    by: string;
    on: string;
    without: string[];
  } | null;
}

export interface JoinRequest {
  id: string;
  name: string;
  roles: ("master" | "worker" | "witness" | "observer")[];
  links: Link[];
  keyPin: string;
  fingerprint: string;
  from: string;
  expiresAt: string;
  decision: "waiting" | "approved" | "rejected";
  decidedBy: string;
}

export interface JoinString {
  id: string;
  name: string;
  generation: number;
  createdAt: string;
  labels: Record<string, string>;
  revision: number;
  roles: ("master" | "worker" | "witness" | "observer")[];
  expiresAt: string;
  uses: number;
  cidr: string;
  approval: boolean;
  status: {
    usedBy: string[];
    requests: JoinRequest[];
  };
}

export interface JoinStringWithSecret {
  id: string;
  name: string;
  generation: number;
  createdAt: string;
  labels: Record<string, string>;
  revision: number;
  roles: ("master" | "worker" | "witness" | "observer")[];
  expiresAt: string;
  uses: number;
  cidr: string;
  approval: boolean;
  status: {
    usedBy: string[];
    requests: JoinRequest[];
  };
  joinString: string;
  command: string;
}

export interface Inbound {
  id: string;
  name: string;
  generation: number;
  createdAt: string;
  labels: Record<string, string>;
  revision: number;
  node: string;
  nodeName: string;
  route: string;
  routeName: string;
  protocol: "vlessReality";
  port: number;
  masquerade: string;
  blockTorrents: boolean;
  allowedNetworks: string[];
  publicKey: string;
  shortIds: string[];
  status: {
    state: "Pending" | "Active" | "Failed" | "Unavailable";
    reason?: "serverUnavailable" | "noData" | "unreachable" | "masqueradeDown" | "suspect";
    why: string;
    observedGeneration: number;
  };
  online: number;
  bytesPerSecond: number;
}

export interface Route {
  id: string;
  name: string;
  generation: number;
  createdAt: string;
  labels: Record<string, string>;
  revision: number;
  algorithm: "leastLoaded" | "roundRobin";
  inbounds: string[];
  status: {
    inbounds: number;
    live: number;
  };
}

export interface User {
  id: string;
  name: string;
  generation: number;
  createdAt: string;
  labels: Record<string, string>;
  revision: number;
  number: number;
  enabled: boolean;
  dataLimitBytes: number;
  usedBytes: number;
  upBytes: number;
  downBytes: number;
  expiresAt?: string;
  routes: string[];
  routeNames: string[];
  note: string;
  online: number;
  status: {
    state: "active" | "disabled" | "limited" | "expired";
    since: string;
  };
}

export interface UserLinks {
  subscriptionUrl: string;
  links: {
    route: string;
    name: string;
    link: string;
  }[];
}

export interface Operation {
  id: string;
  name: string;
  generation: number;
  createdAt: string;
  labels: Record<string, string>;
  revision: number;
  type: string;
  subject: string;
  actor: string;
  attempt: number;
  cancelled: boolean;
  parameters: Record<string, string>;
  confirmation?: {
    until: string;
    triesLeft: number;
    given: boolean;
  };
  status: {
    state: "Pending" | "AwaitingCode" | "Running" | "Succeeded" | "Failed" | "Cancelled";
    attempt: number;
    stages: {
      name: string;
      state: "Pending" | "AwaitingCode" | "Running" | "Succeeded" | "Failed" | "Cancelled";
      message: string;
      startedAt?: string | null;
      endedAt?: string | null;
    }[];
    log: string[];
    result: string;
  };
}

export interface Backups {
  to?: string;
  everyHours?: number;
  keep?: number;
  endpoint?: string;
  region?: string;
  lastGoodAt?: string;
  nextAt?: string;
  trouble: string;
  items: {
    name: string;
    savedAt: string;
    bytes: number;
  }[];
}

export interface Certificates {
  items: {
    use: "authority" | "bought" | "console" | "node";
    node: string;
    name: string;
    subject: string;
    issuer: string;
    issuedAt: string;
    expiresAt: string;
    keyPin: string;
    fingerprint: string;
    state: "valid" | "expiresSoon" | "expired" | "revoked";
  }[];
  revision: number;
}

export interface Event {
  id: string;
  name: string;
  generation: number;
  createdAt: string;
  labels: Record<string, string>;
  revision: number;
  severity: "notice" | "warning" | "alarm";
  reason: string;
  subject: string;
  text: string;
}

export interface Image {
  id: string;
  name: string;
  generation: number;
  createdAt: string;
  labels: Record<string, string>;
  revision: number;
  digest: string;
  bytes: number;
  layout: "archive" | "root";
  whole: boolean;
}

export interface Flavor {
  id: string;
  name: string;
  generation: number;
  createdAt: string;
  labels: Record<string, string>;
  revision: number;
  cpuMillis: number;
  memoryBytes: number;
  diskBytes: number;
}

export interface Instance {
  id: string;
  name: string;
  generation: number;
  createdAt: string;
  labels: Record<string, string>;
  revision: number;
  image: string;
  imageName: string;
  flavor: string;
  flavorName: string;
  running: boolean;
  command: string[];
  environment: string[];
  ports: {
    outside: number;
    inside: number;
  }[];
  class: "keep" | "replica" | "singleton";
  node: string;
  zone: string;
  apart: string;
  together: string;
  prefer: string;
  status: {
    state: "Pending" | "Running" | "Stopped" | "Failed" | "Moving" | "Unreachable";
    node: string;
    why: string;
    nodeName: string;
    before: string;
    beforeName: string;
  };
  cluster: string;
  backendNetwork: string;
  address: string;
  keypair: string;
  capabilities: string[];
  maxProcesses: number;
  userData: boolean;
}

export interface Cloud {
  id: string;
  name: string;
  generation: number;
  createdAt: string;
  labels: Record<string, string>;
  revision: number;
  authUrl: string;
  region: string;
  user: string;
  domain: string;
  project: string;
  network: string;
  publicNetwork: string;
  dnsZone: string;
}

export interface Keypair {
  id: string;
  name: string;
  generation: number;
  createdAt: string;
  labels: Record<string, string>;
  revision: number;
  publicKey: string;
}

export interface Network {
  id: string;
  name: string;
  generation: number;
  createdAt: string;
  labels: Record<string, string>;
  revision: number;
  range: string;
  instances: {
    id: string;
    name: string;
    address: string;
  }[];
}

export interface Domain {
  id: string;
  name: string;
  generation: number;
  createdAt: string;
  labels: Record<string, string>;
  revision: number;
  cluster: string;
  acme: boolean;
  serves: boolean;
  expiresAt: string | null;
  why: string;
}

export interface Session {
  admin: string;
  role: "admin" | "viewer";
  csrf: string;
  mustChangePassword: boolean;
}

export interface Admin {
  id: string;
  name: string;
  generation: number;
  createdAt: string;
  labels: Record<string, string>;
  revision: number;
  role: "admin" | "viewer";
  mustChangePassword: boolean;
}

export interface AdminWithSecret {
  id: string;
  name: string;
  generation: number;
  createdAt: string;
  labels: Record<string, string>;
  revision: number;
  role: "admin" | "viewer";
  mustChangePassword: boolean;
  password?: string;
}

export interface Token {
  id: string;
  name: string;
  generation: number;
  createdAt: string;
  labels: Record<string, string>;
  revision: number;
  role: "admin" | "viewer";
  createdBy: string;
  expiresAt?: string;
}

export interface TokenWithSecret {
  id: string;
  name: string;
  generation: number;
  createdAt: string;
  labels: Record<string, string>;
  revision: number;
  role: "admin" | "viewer";
  createdBy: string;
  expiresAt?: string;
  token?: string;
}

export interface Audit {
  id: string;
  name: string;
  generation: number;
  createdAt: string;
  labels: Record<string, string>;
  revision: number;
  actor: string;
  action: string;
  subject: string;
  detail: string;
}
