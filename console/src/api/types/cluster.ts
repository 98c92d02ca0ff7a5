import type { Meta } from "./shared";

export type ClusterState = "Provisioning" | "Active" | "Degraded" | "Unavailable" | "Archived";

export interface Cluster extends Meta {
  self: boolean;
  profileTitle?: string;
  supportUrl?: string;
  electionTimeoutMillis?: number;
  /** SHA-256 of its authority: by this other consoles know it when they link it. */
  caDigest: string;
  /** Of a cluster that lives on other servers and is shown here. */
  link?: ClusterLink;
  /** Of a cluster whose workers are instances. */
  elastic?: Elastic;
  /** Absent where mail is not set up. */
  mail?: MailSettings;
  /** Absent where nobody is told of events by HTTP. */
  webhook?: Webhook;
  /** Absent where only the masters' own addresses lead to the cluster. */
  address?: StableAddress;
  /** Absent where masters show everybody the cluster's own certificate, or one of their own. */
  acme?: PublicCertificate;
  status: { state: ClusterState; why?: string; warnings?: string[] };
  counts: {
    masters: number;
    workers: number;
    inbounds: number;
    routes: number;
    users: number;
    online: number;
  };
}

export interface Elastic {
  /** The cloud that it runs in; empty for the cluster's own workers. */
  cloud: string;
  image: string;
  flavor: string;
  /** Names of the network that they are in, and of whose key can log in; empty for none. */
  backendNetwork: string;
  keypair: string;
  createBastion: boolean;
  /** Like `image`; empty without a bastion. */
  bastionImage: string;
  minSize: number;
  maxSize: number;
  /** How many there are whatever they do; 0 to go by their load. */
  fixedSize: number;
  /** What makes them busy: `cpu`, `requests:100` a second, or `connections:500`. */
  scaleBy: string;
  /** Times with more of them, such as `mon-fri 08:00-18:00 6 Europe/Berlin`. */
  schedules: string[];
  /** Whether instances are moved to keep them spread over zones and workers. */
  rebalance: boolean;
  rollout: { maxSurge: number; maxUnavailable: number };
  protocol: "http" | "tcp";
  /** Where workers lead to them; 0 if nobody does. */
  port: number;
  /** Id of the route whose users they serve as workers; empty for none. */
  vpnRoute: string;
  /** How many instances are wanted now. */
  size: number;
  answering: number;
  /** The latest first. */
  decisions: { at: string; from: number; to: number; why: string }[];
  instances: {
    id: string;
    name: string;
    nodeName: string;
    /** In its network; empty if it is in none. */
    address: string;
    imageName: string;
    state: string;
    why: string;
    answers: boolean;
    /** It gets no new connections, and goes. */
    leaving: boolean;
    /** Share of its processors, 0 to 1; null while nothing is known. */
    cpu: number | null;
  }[];
  /** What leads to them. */
  drainSeconds: number;
  requestTimeoutSeconds: number;
  maxConnectionsPerClient: number;
  trustedProxies: string[];
  balancers: { address: string; port: number; serves: boolean }[];
  domains: DomainState[];
  /** What leads into their network by SSH; its address is empty before it runs. */
  bastion: { address: string; port: number; state: string } | null;
}

/** A name under which an elastic cluster is reached by TLS. */
export interface DomainState {
  id: string;
  name: string;
  /** Whether its certificate is issued and renewed by itself. */
  acme: boolean;
  /** Whether it has a certificate. */
  serves: boolean;
  expiresAt: string | null;
  why: string;
}

export type Domain = Meta & DomainState;

export interface PublicCertificate {
  /** URL of the service that issues it. */
  directory: string;
  names: string[];
  /** Null before the first one. */
  expiresAt: string | null;
  /** Why the last order failed; empty if it did not. */
  problem: string;
}

export interface StableAddress {
  virtualIp?: { address: string };
  dnsName?: { name: string; server: string };
  dnsZone?: { name: string; port: number };
  balancer?: string;
}

export interface ClusterLink {
  addresses: string[];
  /** Whether it answered the last time that it was asked. */
  reached: boolean;
  /** How old what is shown is; null before its first answer. */
  seenAt: string | null;
  awaySince: string | null;
}

export type MailSecurity = "starttls" | "tls" | "none";

export interface Webhook {
  host: string;
  severity: "alarm" | "warning" | "notice";
}

export interface MailSettings {
  server: string;
  port: number;
  security: MailSecurity;
  user: string;
  from: string;
  to: string[];
}

export type Role = "master" | "worker" | "witness" | "observer";
export type NodeState = "Joining" | "Ready" | "Lost" | "Removed";
export type Availability = "active" | "drained" | "maintenance";

export interface Link {
  number: number;
  address: string;
  priority: number;
}

export interface Metrics {
  /** Share of all cores, 0 to 1. */
  cpu: number;
  memoryUsedBytes: number;
  memoryTotalBytes: number;
  rxBytesPerSecond: number;
  txBytesPerSecond: number;
  diskUsedBytes: number;
  diskTotalBytes: number;
  online: number;
  at: string;
  inbounds?: { id: string; online: number; bytesPerSecond: number }[];
  /** How the node reaches masters that have several links. */
  links?: LinkSight[];
}

export interface LinkSight {
  /** Node id. */
  master: string;
  address: string;
  answers: boolean;
  /** Whether connections go over it now. */
  carries: boolean;
  roundTripMicros: number;
  /** Share of beats that were answered late or never, 0-1. */
  late: number;
}

export interface NodeMetrics extends Metrics {
  node: string;
}

export interface Node extends Meta {
  roles: Role[];
  zone: string;
  links: Link[];
  publicAddress: string;
  ports: { https: number; agents: number; raft: number; inbound: number };
  availability: Availability;
  /** Load coefficient in thousandths: 1000 is 1.0. */
  coefficientMilli: number;
  /** How long another master must be lost before this worker takes its place; null: never. */
  standInSeconds: number | null;
  keyPin: string;
  status: {
    state: NodeState;
    since: string;
    why?: string;
    version?: string;
    warnings?: string[];
  };
  /** True for the active master. */
  active: boolean;
  voter: boolean;
  live: Metrics | null;
  trafficBytes: number;
}

export type MasterState =
  | "active"
  | "standby"
  | "learner"
  | "witness"
  | "observer"
  | "unreachable"
  | "unknown";

export interface Masters {
  items: {
    node: string;
    name: string;
    state: MasterState;
    voter: boolean;
    lagEntries: number;
    lastContactMillis: number;
  }[];
  epoch: string;
  leader?: string;
  quorum: {
    voters: number;
    needed: number;
    mayLose: number;
    ok: boolean;
    /** Zones whose loss would leave no majority, though one master may be lost. */
    fatalZones: string[];
  };
  revision: number;
}

/** A machine that has shown a join string which needs an administrator's approval. */
export interface JoinRequest {
  id: string;
  /** What it wants to be called; may be empty. */
  name: string;
  roles: Role[];
  /** The first digits of its key's SHA-256, in groups, as the machine itself prints them. */
  fingerprint: string;
  /** The address that it asked from. */
  from: string;
  /** After it, the machine must ask again. */
  expiresAt: string;
  decision: "waiting" | "approved" | "rejected";
  /** Empty while nobody has decided. */
  decidedBy: string;
}

export interface JoinString extends Meta {
  roles: Role[];
  expiresAt: string;
  uses: number;
  /** Where joiners must come from; empty for anywhere. */
  cidr: string;
  approval: boolean;
  /** Ids of nodes, and who waits or was answered and has not come back. */
  status: { usedBy: string[]; requests: JoinRequest[] };
}

/** The answer of creating one: the only time that the line itself is shown. */
export interface NewJoinString extends JoinString {
  joinString: string;
  command: string;
}
