// Written by scripts/openapi.mjs out of docs/openapi.json. Do not edit.

export interface Acme {
  directory: string;
  email: string;
  names: string[];
  expiresAt: string | null;
  problem: string;
}

export interface AddDataRequest {
  bytes: number;
}

export interface AddDomainRequest {
  name: string;
  cluster?: string | null;
  instance?: string | null;
  port?: number | null;
  passthrough?: boolean | null;
  allowHttp?: boolean | null;
  directory?: string | null;
  email?: string | null;
  agree?: boolean | null;
  certificate?: string | null;
  key?: string | null;
}

export interface AddFallbackRequest {
  protocol?: null | "vless" | "trojan" | "shadowsocks" | "vmess";
  transport?: null | "tcp" | "xhttp" | "grpc" | "ws" | "httpupgrade";
  security?: null | "reality" | "tls" | "none";
  serverName?: string | null;
  selfSigned?: boolean | null;
  port?: number | null;
}

export interface AddMasterRequest {
  node: string;
}

export interface AddRepositoryRequest {
  name: string;
  to: string;
  passphrase: string;
  node?: string | null;
  shared?: boolean | null;
  endpoint?: string | null;
  region?: string | null;
  accessKey?: string | null;
  secretKey?: string | null;
  labels?: Record<string, string | null>;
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
  dnsZone?: {
    name: string;
    port: number;
  };
  balancer?: string;
}

export interface Admin {
  id: string;
  name: string;
  generation: number;
  createdAt: string;
  labels: Record<string, string>;
  revision: number;
  role: "admin" | "operator" | "support" | "viewer" | "reseller";
  mustChangePassword: boolean;
  totp: boolean;
  oidc: boolean;
  maxUsers: number;
  maxDataBytes: number;
  quotaReset: string;
  plans: string[];
  planNames: string[];
  owned?: {
    users: number;
    dataBytes: number;
    trafficBytes: number;
  };
}

export interface AdminList {
  items: Admin[];
  continue?: string;
  revision: number;
}

export interface AdminWithSecret {
  id: string;
  name: string;
  generation: number;
  createdAt: string;
  labels: Record<string, string>;
  revision: number;
  role: "admin" | "operator" | "support" | "viewer" | "reseller";
  mustChangePassword: boolean;
  totp: boolean;
  oidc: boolean;
  maxUsers: number;
  maxDataBytes: number;
  quotaReset: string;
  plans: string[];
  planNames: string[];
  owned?: {
    users: number;
    dataBytes: number;
    trafficBytes: number;
  };
  password?: string;
}

export interface ApplyFirewallRequest {
  text: string;
  baseVersion?: string | null;
  timeoutSeconds?: number | null;
  force?: boolean | null;
  ssh?: {
    client: string;
    server: string;
    port: number;
    ageMillis: number;
  } | null;
}

export interface AttachVolumeRequest {
  instance: string;
  path?: string | null;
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

export interface AuditList {
  items: Audit[];
  continue?: string;
  revision: number;
}

export interface BackupFileRequest {
  path: string;
  volume?: string | null;
  partition?: number | null;
}

export interface Backups {
  to?: string;
  everyHours?: number;
  keep?: number;
  endpoint?: string;
  region?: string;
  lastGoodAt?: string;
  nextAt?: string;
  error: string;
  items: {
    name: string;
    savedAt: string;
    bytes: number;
  }[];
}

export interface BulkRequest {
  action: string;
  items?: {
    name: string;
    revision?: number | null;
    body?: Record<string, unknown> | null;
  }[] | null;
  filter?: string | null;
  body?: Record<string, unknown> | null;
  csv?: string | null;
}

export interface BulkResult {
  changed: number;
  unchanged: number;
  failed: number;
  items: {
    name: string;
    id?: string;
    outcome: "changed" | "unchanged" | "refused" | "unknown" | "skipped";
    problem?: Problem;
    fields?: {
      field: string;
      from: string;
      to: string;
    }[];
    destroys?: string[];
  }[];
}

export interface Certificate {
  use: "node" | "console" | "provided" | "authority";
  node: string;
  name: string;
  subject: string;
  issuer: string;
  issuedAt: string;
  expiresAt: string;
  keyPin: string;
  fingerprint: string;
  state: "valid" | "expiresSoon" | "expired" | "revoked";
}

export interface Certificates {
  items: Certificate[];
  revision: number;
}

export interface ChangePasswordRequest {
  old: string;
  new: string;
}

export interface CheckedLinks {
  subscriptionUrl: string;
  links: {
    route: string;
    name: string;
    link: string;
  }[];
  certificateWarning?: string;
}

export interface Claim {
  type: string;
  value: string;
  owner: string;
  resource: string;
}

export interface ClaimList {
  items: Claim[];
  continue?: string;
  revision: number;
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

export interface CloudList {
  items: Cloud[];
  continue?: string;
  revision: number;
}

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
  timeZone?: string;
  guestAllowedNetworks?: string[];
  operatorAddresses?: string[];
  electionTimeoutMillis?: number;
  nodeTimeoutMillis?: number;
  singletonLeaseMillis?: number;
  restartTimeoutMillis?: number;
  shutdownPolicy?: "migrate" | "wait";
  subscriptionUrls?: string[];
  subscriptionPort?: number;
  consoleNetworks?: string[];
  trustedProxies?: string[];
  firewallPorts: number[];
  caDigest: string;
  mail?: Mail;
  webhook?: Webhook;
  address?: Address;
  acme?: Acme;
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
  database?: Database;
  link?: LinkOfCluster;
  deletion?: Deletion;
  elastic?: Elastic;
}

export interface ClusterAddresses {
  masters: {
    host: string;
    port: number;
  }[];
  nodes: {
    host: string;
    port: number;
  }[];
  authorities: string;
}

export interface ClusterList {
  items: Cluster[];
  continue?: string;
  revision: number;
}

export interface ConfigContent {
  entry: {
    path: string;
    type: "file" | "directory" | "deleted";
    sizeBytes: number;
    digest: string;
    attributes: {
      mode: number;
      owner: "root" | "covey";
      group: "root" | "covey";
      modifiedAt: string;
    };
    version: number;
    author: {
      actor: string;
      source: string;
      at: string;
    };
  };
  content: string;
}

export interface ConfigFiles {
  items: {
    path: string;
    type: "file" | "directory" | "deleted";
    sizeBytes: number;
    digest: string;
    attributes: {
      mode: number;
      owner: "root" | "covey";
      group: "root" | "covey";
      modifiedAt: string;
    };
    version: number;
    author: {
      actor: string;
      source: string;
      at: string;
    };
  }[];
  usedBytes: number;
  capacityBytes: number;
}

export interface ConfigHistory {
  items: {
    path: string;
    type: "file" | "directory" | "deleted";
    sizeBytes: number;
    digest: string;
    attributes: {
      mode: number;
      owner: "root" | "covey";
      group: "root" | "covey";
      modifiedAt: string;
    };
    version: number;
    author: {
      actor: string;
      source: string;
      at: string;
    };
  }[];
}

export interface ConfigRuleRequest {
  path: string;
  readers?: null | "all" | "masters";
  writers?: null | "all" | "masters";
  suffix?: string | null;
  check?: string | null;
  onChange?: string | null;
  nodes?: string[] | null;
}

export interface ConfigRules {
  items: {
    path: string;
    readers: "all" | "masters";
    writers: "all" | "masters";
    suffix: string;
    check: string;
    onChange: string;
    nodes: string[];
    version: number;
  }[];
  results: {
    path: string;
    node: string;
    state: "pending" | "succeeded" | "failed";
    exitCode: number | null;
    finishedAt: string | null;
    output: string;
  }[];
}

export interface ConfigWriteRequest {
  action: "put" | "mkdir" | "update" | "rename" | "delete" | "revert" | "append";
  path: string;
  content?: string | null;
  expectedDigest?: string | null;
  target?: string | null;
  version?: number | null;
  mode?: number | null;
  owner?: null | "root" | "covey";
  group?: null | "root" | "covey";
  modifiedAt?: string | null;
}

export interface ConfirmFirewallRequest {
  version?: string | null;
  force?: boolean | null;
  ssh?: {
    client: string;
    server: string;
    port: number;
    ageMillis: number;
  } | null;
}

export interface ConfirmOperationRequest {
  code: string;
}

export interface ConnectNodeRequest {
  role?: string | null;
  purposes?: ("vpn" | "instances" | "balancer")[] | null;
  installPackages?: boolean | null;
  name?: string | null;
  zone?: string | null;
  server: {
    host: string;
    port?: number | null;
    user?: string | null;
    password?: string | null;
    privateKey?: string | null;
    hostKey?: string | null;
  };
}

export interface ConnectionSearch {
  items: {
    user: string;
    userName: string;
    inboundName: string;
    destination: string;
    firstAt: string;
    lastAt: string;
  }[];
  gaps: string[];
}

export interface CopyInstanceRequest {
  name: string;
  node?: string | null;
  pool?: string | null;
  running?: boolean | null;
}

export interface CreateAdminRequest {
  name: string;
  role?: null | "admin" | "operator" | "support" | "viewer" | "reseller";
  password?: string | null;
  maxUsers?: number | null;
  maxDataBytes?: number | null;
  quotaReset?: string | null;
  plans?: string[] | null;
}

export interface CreateCloudRequest {
  name: string;
  secret: string;
  authUrl: string;
  region?: string | null;
  user: string;
  domain?: string | null;
  project?: string | null;
  network: string;
  publicNetwork?: string | null;
  dnsZone?: string | null;
  caCertificate?: string | null;
}

export interface CreateClusterRequest {
  name?: string | null;
  labels?: Record<string, string | null>;
  environment?: Record<string, string | null>;
  secrets?: Record<string, string | null>;
  userData?: string | null;
  cloud?: string | null;
  provider?: string | null;
  image?: string;
  flavor?: string;
  backendNetwork?: string;
  keypair?: string;
  capabilities?: string[];
  maxProcesses?: number;
  command?: string[];
  zone?: string;
  minSize?: number;
  maxSize?: number;
  scaleOutThreshold?: number;
  scaleInThreshold?: number;
  scaleBy?: string;
  fixedSize?: number;
  schedules?: string[];
  port?: number;
  instancePort?: number;
  protocol?: string;
  healthPath?: string;
  tlsPort?: number;
  onlyTls?: boolean;
  drainSeconds?: number;
  requestTimeoutSeconds?: number;
  maxConnectionsPerClient?: number;
  trustedProxies?: string[];
  healthHost?: string;
  healthStatus?: string;
  healthIntervalSeconds?: number;
  healthTimeoutSeconds?: number;
  stickySessions?: boolean;
  proxyProtocol?: string;
  floatingAddress?: string;
  dnsName?: string;
  createBastion?: boolean;
  bastionImage?: string;
  bastionPort?: number;
  vpnRoute?: string;
  masquerade?: string;
  blockTorrents?: boolean;
  responseTimeoutSeconds?: number;
  idleTimeoutSeconds?: number;
  startupTimeoutSeconds?: number;
  unhealthyTimeoutSeconds?: number;
  shutdownSeconds?: number;
  releaseCommand?: string;
  releaseTimeoutSeconds?: number;
  rollout?: {
    mode?: string;
    maxSurge?: number;
    minReady?: number;
    canary?: number;
    maxUnavailable?: number;
  };
  rebalance?: boolean;
  server?: {
    host: string;
    port?: number | null;
    user?: string | null;
    password?: string | null;
    privateKey?: string | null;
    hostKey?: string | null;
  };
  link?: {
    address: string;
    otherAddresses?: string[] | null;
    caDigest: string;
    token: string;
    adminPassword?: string | null;
  } | null;
}

export interface CreateFlavorRequest {
  name: string;
  cpuMillis?: number;
  memoryBytes: number;
  diskBytes?: number;
  labels?: Record<string, string | null>;
}

export interface CreateImageRequest {
  name: string;
  digest: string;
  bytes: number;
  layout: "archive" | "root" | "qcow2" | "raw" | "iso";
}

export interface CreateInboundRequest {
  name: string;
  node: string;
  route?: string;
  port?: number;
  masquerade?: string;
  blockTorrents?: boolean;
  allowedNetworks?: string[];
  ownSite?: boolean;
  localPort?: number;
  proxyProtocol?: boolean;
  protocol?: "vless" | "trojan" | "shadowsocks" | "vmess";
  transport?: "tcp" | "xhttp" | "grpc" | "ws" | "httpupgrade";
  security?: "reality" | "tls" | "none";
  path?: string;
  cipher?: string;
  serverNames?: string[];
  advertise?: string[];
  enabled?: boolean;
  split?: "default" | "all" | "except" | "only";
  splitList?: string;
  fallback?: boolean;
  selfSigned?: boolean;
  acmeDirectory?: string;
  hops?: string[];
  hopMasquerades?: string[];
  hopPort?: number;
  allowSmtp?: boolean;
  blockedPorts?: string[];
  blockedDomains?: string[];
  idleTimeoutSeconds?: number;
  connectionLogSeconds?: number;
  certificate?: string | null;
  key?: string | null;
  privateKey?: string | null;
  shortIds?: string[] | null;
  serverKey?: string | null;
  labels?: Record<string, string | null>;
}

export interface CreateInstanceRequest {
  name: string;
  image?: string | null;
  flavor?: string | null;
  cpuMillis?: number | null;
  memoryBytes?: number | null;
  diskBytes?: number | null;
  running?: boolean | null;
  command?: string[] | null;
  environment?: Record<string, string | null>;
  secrets?: Record<string, string | null>;
  ports?: {
    outside: number;
    inside: number;
  }[] | null;
  class?: null | "keep" | "replica" | "singleton";
  backendNetwork?: string | null;
  keypair?: string | null;
  sshKey?: string | null;
  userData?: string | null;
  capabilities?: string[] | null;
  maxProcesses?: number | null;
  restartPolicy?: null | "always" | "onFailure" | "never";
  shutdownSeconds?: number | null;
  bootOrder?: number | null;
  bootDelaySeconds?: number | null;
  firmware?: null | "bios" | "uefi";
  cpuModel?: string | null;
  bridges?: string[] | null;
  vm?: boolean | null;
  pool?: string | null;
  volumes?: {
    volume: string;
    path?: string | null;
  }[] | null;
  node?: string | null;
  zone?: string | null;
  apart?: string | null;
  together?: string | null;
  prefer?: string | null;
}

export interface CreateJoinStringRequest {
  role?: string | null;
  ttlSeconds?: number | null;
  uses?: number | null;
  cidr?: string | null;
  approval?: boolean | null;
  purposes?: ("vpn" | "instances" | "balancer")[] | null;
}

export interface CreateKeypairRequest {
  name: string;
  publicKey: string;
  labels?: Record<string, string | null>;
}

export interface CreateNetworkRequest {
  name: string;
  range?: string;
  labels?: Record<string, string | null>;
}

export interface CreatePlanRequest {
  name: string;
  dataLimitBytes?: number;
  reset?: string | null;
  durationSeconds?: number;
  onHold?: boolean;
  routes?: string[];
  deviceLimit?: number | null;
  addressLimit?: number | null;
  labels?: Record<string, string | null>;
}

export interface CreatePoolRequest {
  name: string;
  driver: "directory" | "btrfs" | "lvmThin" | "zfs" | "shared";
  source: string;
  nodes?: string[] | null;
}

export interface CreateRouteRequest {
  name: string;
  algorithm?: "leastLoaded" | "roundRobin";
  split?: "default" | "all" | "except" | "only";
  splitList?: string;
  labels?: Record<string, string | null>;
}

export interface CreateSecretRequest {
  name: string;
  labels?: Record<string, string | null>;
  value?: string | null;
  generate?: boolean | null;
  user?: string | null;
}

export interface CreateSessionRequest {
  name: string;
  password: string;
  code?: string | null;
}

export interface CreateSnapshotRequest {
  name: string;
}

export interface CreateSplitListRequest {
  name: string;
  domains?: string[];
  networks?: string[];
  countries?: string[];
  sources?: string[];
  refreshMinutes?: number;
  labels?: Record<string, string | null>;
}

export interface CreateTokenRequest {
  name: string;
  role?: null | "admin" | "operator" | "support" | "viewer" | "reseller";
  kinds?: string[] | null;
  verbs?: ("read" | "create" | "update" | "delete")[] | null;
  owner?: string | null;
  expiresAt?: string | null;
}

export interface CreateUserRequest {
  name: string;
  enabled?: boolean;
  dataLimitBytes?: number;
  expiresAt?: string | null;
  routes?: string[];
  note?: string;
  plan?: string | null;
  owner?: string | null;
  reset?: string | null;
  resetAnchor?: string | null;
  holdSeconds?: number | null;
  holdUntil?: string | null;
  deviceLimit?: number | null;
  addressLimit?: number | null;
  labels?: Record<string, string | null>;
}

export interface CreateVolumeRequest {
  name: string;
  bytes: number;
  pool?: string | null;
  node?: string | null;
  image?: string | null;
}

export interface CsvPage {
  csv: string;
  next?: string;
}

export interface Database {
  usedBytes: number;
  limitBytes: number;
  limitedBy: string;
}

export interface DecideJoinRequest {
  request: string;
}

export interface Deletion {
  at: string;
  by: string;
  backup: string;
  node: string;
  endpoint: string;
  region: string;
  restoreCommand: string;
}

export interface Device {
  id: string;
  system: string;
  model: string;
  firstSeenAt: string;
  lastSeenAt: string;
  allowed: boolean;
}

export interface DeviceList {
  items: Device[];
  continue?: string;
  revision: number;
}

export interface Domain {
  id: string;
  name: string;
  generation: number;
  createdAt: string;
  labels: Record<string, string>;
  revision: number;
  cluster: string;
  instance: string;
  port: number;
  passthrough: boolean;
  allowHttp: boolean;
  acme: boolean;
  serves: boolean;
  expiresAt: string | null;
  why: string;
}

export interface DomainList {
  items: Domain[];
  continue?: string;
  revision: number;
}

export interface DownloadImageRequest {
  name: string;
  url: string;
  checksum: string;
}

export interface Elastic {
  provider: "workers" | "openstack";
  cloud: string;
  cloudName: string;
  image: string;
  imageName: string;
  flavor: string;
  flavorName: string;
  backendNetwork: string;
  keypair: string;
  userData: boolean;
  capabilities: string[];
  maxProcesses: number;
  command: string[];
  environment: string[];
  secrets: Record<string, string>;
  zone: string;
  minSize: number;
  maxSize: number;
  scaleOutThreshold: number;
  scaleInThreshold: number;
  scaleBy: string;
  fixedSize: number;
  schedules: string[];
  port: number;
  instancePort: number;
  protocol: "http" | "tcp";
  healthPath: string;
  tlsPort: number;
  onlyTls: boolean;
  vpnRoute: string;
  masquerade: string;
  dnsName: string;
  publishedName: string;
  stack: {
    name: string;
    id: string;
  } | null;
  internalNames: string[];
  drainSeconds: number;
  requestTimeoutSeconds: number;
  maxConnectionsPerClient: number;
  trustedProxies: string[];
  responseTimeoutSeconds: number;
  idleTimeoutSeconds: number;
  healthHost: string;
  healthStatus: string;
  healthIntervalSeconds: number;
  healthTimeoutSeconds: number;
  stickySessions: boolean;
  proxyProtocol: "off" | "v1" | "v2";
  floatingAddress: string;
  floating: {
    heldBy: string[];
    problem: string;
  } | null;
  startupTimeoutSeconds: number;
  unhealthyTimeoutSeconds: number;
  releaseCommand: string;
  releaseTimeoutSeconds: number;
  shutdownSeconds: number;
  release: {
    version: number;
    state: "running" | "succeeded" | "failed";
    instance: string;
    name: string;
    node: string;
    since: string;
    message: string;
  } | null;
  rollout: {
    mode: "lazy" | "rolling";
    maxSurge: number;
    maxUnavailable: number;
    minReady: number;
    canary: number;
  };
  rolloutOverride: {
    mode: "lazy" | "rolling";
    maxSurge: number;
    maxUnavailable: number;
    minReady: number;
    canary: number;
  } | null;
  rebalance: boolean;
  size: number;
  healthy: number;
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
    state: "Pending" | "Running" | "Stopped" | "Failed" | "Moving" | "Unreachable" | "Blocked";
    why: string;
    healthy: boolean;
    leaving: boolean;
    cpu: number | null;
    address: string;
  }[];
  createBastion: boolean;
  bastionImage: string;
  bastion: {
    address: string;
    port: number;
    state: "Pending" | "Running" | "Stopped" | "Failed" | "Moving" | "Unreachable" | "Blocked";
  } | null;
  domains: {
    id: string;
    name: string;
    cluster: string;
    passthrough: boolean;
    acme: boolean;
    serves: boolean;
    expiresAt: string | null;
    why: string;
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
}

export interface ElasticMetrics {
  from: string;
  to: string;
  stepSeconds: number;
  points: {
    at: string;
    desired: number;
    healthy: number;
    load: number | null;
    requestsPerSecond: number | null;
    errorsPerSecond: number | null;
  }[];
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

export interface EventList {
  items: Event[];
  continue?: string;
  revision: number;
}

export interface ExtendPoolRequest {
  nodes?: string[] | null;
}

export interface ExtendRequest {
  seconds: number;
}

export interface FinishOidcLoginRequest {
  origin: string;
  code: string;
  state: string;
}

export interface Firewall {
  version: string;
  text: string;
  author: string;
  enabled: boolean;
  pending: null | PendingFirewall;
  warnings: string[];
}

export interface FirewallAccess {
  targets: string[];
  direction: string;
  ports: string;
  before: string;
  after: string;
  changed: boolean;
}

export interface FirewallActivity {
  node: FirewallNode;
  rules: FirewallCounter[];
  log: FirewallLogEntry[];
}

export interface FirewallCounter {
  rule: FirewallRule;
  packets: number | null;
}

export interface FirewallLogEntry {
  at: string;
  action: string;
  protocol: string;
  source: string;
  destination: string;
  rule: string;
}

export interface FirewallMacro {
  name: string;
  services: string[];
}

export interface FirewallMacros {
  items: FirewallMacro[];
}

export interface FirewallNode {
  name: string;
  state: "disabled" | "active" | "trial" | "stopped" | "unsupported" | "failed" | "unreachable";
  message: string;
}

export interface FirewallNodes {
  items: FirewallNode[];
}

export interface FirewallPlan {
  baseVersion: string;
  access: FirewallAccess[];
  blockers: string[];
  warnings: string[];
}

export interface FirewallRule {
  id: string;
  chain: string;
  section: string;
  line: number | null;
  action: string;
  text: string;
}

export interface FirewallVerdict {
  action: string;
  source: string;
  destination: string;
  node: string | null;
  rule: null | FirewallRule;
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

export interface FlavorList {
  items: Flavor[];
  continue?: string;
  revision: number;
}

export interface Guest {
  vm: boolean;
  cpuMillis: number;
  memoryBytes: number;
  diskBytes: number;
  restartPolicy: "always" | "onFailure" | "never";
  shutdownSeconds: number;
  bootOrder: number;
  bootDelaySeconds: number;
  sshKey: string;
  machine: {
    firmware: "bios" | "uefi";
    cpuModel: string;
    bridges: string[];
  } | null;
  volumes: Mount[];
  migration: string;
}

export interface Health {
  status: string;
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
  layout: "archive" | "root" | "qcow2" | "raw" | "iso";
  complete: boolean;
}

export interface ImageList {
  items: Image[];
  continue?: string;
  revision: number;
}

export interface ImageProgress {
  arrived: number;
}

export interface ImportInstanceRequest {
  target: {
    name: string;
    node?: string | null;
    pool?: string | null;
    running?: boolean | null;
  };
  bytes: number;
}

export interface ImportProgress {
  arrived: number;
}

export interface ImportRun {
  running: boolean;
  report: {
    name: string;
    planned: boolean;
    started: boolean;
    urls: string[];
    files: string[];
    totals: {
      asTheyAre: number;
      changed: number;
      incomplete: number;
      created: number;
      updated: number;
      refused: number;
    };
    notes: {
      lost: boolean;
      text: string;
      users: number;
    }[];
    inbounds: {
      name: string;
      detail: string;
      outcome: "new" | "updated" | "unchanged" | "skipped" | "refused";
      notes: string[];
    }[];
    users: {
      name: string;
      detail: string;
      outcome: "new" | "updated" | "unchanged" | "skipped" | "refused";
      notes: string[];
    }[];
  } | null;
  error: string;
}

export interface ImportUserRequest {
  panel: string;
  id: string;
  settings?: Record<string, unknown> | null;
  upBytes?: number | null;
  downBytes?: number | null;
  secrets?: {
    protocol: "vless" | "trojan" | "shadowsocks" | "vmess";
    secret: string;
    flow?: string | null;
    method?: string | null;
    routes: string[];
  }[] | null;
  link?: {
    token?: string;
    name?: string;
    number?: number;
    notBefore?: string;
  } | null;
  devices?: {
    sha256: string;
    os?: string | null;
    model?: string | null;
  }[] | null;
}

export interface Imported {
  panel: string;
  id: string;
  usedBytes: number;
  link: boolean;
  secrets: number;
  linkInUse: boolean;
  secretInUse: boolean;
  linkUsedAt?: string;
  secretUsedAt?: string;
}

export interface Inbound {
  id: string;
  name: string;
  generation: number;
  createdAt: string;
  labels: Record<string, string>;
  revision: number;
  node: string;
  route: string;
  port: number;
  masquerade: string;
  blockTorrents: boolean;
  allowedNetworks: string[];
  ownSite: boolean;
  localPort: number;
  proxyProtocol: boolean;
  protocol: "vless" | "trojan" | "shadowsocks" | "vmess";
  transport: "tcp" | "xhttp" | "grpc" | "ws" | "httpupgrade";
  security: "reality" | "tls" | "none";
  path: string;
  cipher: string;
  serverNames: string[];
  advertise: string[];
  enabled: boolean;
  split: "default" | "all" | "except" | "only";
  splitList: string;
  fallback: boolean;
  selfSigned: boolean;
  acmeDirectory: string;
  hops: string[];
  hopMasquerades: string[];
  hopPort: number;
  allowSmtp: boolean;
  blockedPorts: string[];
  blockedDomains: string[];
  idleTimeoutSeconds: number;
  connectionLogSeconds: number;
  nodeName: string;
  routeName: string;
  hopNames: string[];
  hopPorts: number[];
  splitListName: string;
  way: string;
  legacy: boolean;
  certificateExpiresAt?: string;
  publicKey: string;
  shortIds: string[];
  status: {
    state: "Pending" | "Active" | "Failed" | "Unavailable" | "Disabled";
    why: string;
    observedGeneration: number;
    reason?: "serverUnavailable"
      | "noData"
      | "unreachable"
      | "masqueradeDown"
      | "hopBroken"
      | "hopDrained"
      | "suspect";
  };
  online: number;
  bytesPerSecond: number;
}

export interface InboundList {
  items: Inbound[];
  continue?: string;
  revision: number;
}

export interface InitialPassword {
  password: string;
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
  backendNetwork: string;
  keypair: string;
  userData: boolean;
  capabilities: string[];
  maxProcesses: number;
  command: string[];
  environment: string[];
  secrets: Record<string, string>;
  zone: string;
  address: string;
  running: boolean;
  ports: {
    outside: number;
    inside: number;
  }[];
  class: "keep" | "replica" | "singleton";
  cluster: string;
  node: string;
  apart: string;
  together: string;
  prefer: string;
  guest: null | Guest;
  status: {
    state: "Pending" | "Running" | "Stopped" | "Failed" | "Moving" | "Unreachable" | "Blocked";
    node: string;
    why: string;
    before: string;
    applied?: {
      generation: number;
      afterRestart: string[];
      addresses: string[];
    };
    lastExit?: {
      at: string;
      reason: "exited"
        | "signal"
        | "outOfMemory"
        | "diskQuota"
        | "poweredOff"
        | "guestPanic"
        | "qemuFailed"
        | "leaseExpired"
        | "workerShutdown"
        | "workerCrash"
        | "secretChanged"
        | "networkUndone";
      code: number | null;
      message: string;
    };
    diskConfirmedIn?: number;
    nodeName: string;
    beforeName: string;
  };
}

export interface InstanceBackup {
  id: string;
  instance: string;
  instanceName: string;
  vm: boolean;
  diskBytes: number;
  savedAt: string;
}

export interface InstanceBackupList {
  items: InstanceBackup[];
  continue?: string;
  revision: number;
}

export interface InstanceFailureList {
  items: {
    id: string;
    name: string;
    imageName: string;
    node: string;
    nodeName: string;
    reason: string;
    at: string;
  }[];
  continue?: string;
  revision: number;
}

export interface InstanceList {
  items: Instance[];
  continue?: string;
  revision: number;
}

export interface JoinRequest {
  id: string;
  name: string;
  roles: ("master" | "worker" | "witness" | "observer")[];
  links: {
    number: number;
    address: string;
    priority: number;
    local: string | null;
    ipv6: string | null;
  }[];
  keyPin: string;
  from: string;
  expiresAt: string;
  decision: "waiting" | "approved" | "rejected";
  decidedBy: string;
  fingerprint: string;
}

export interface JoinString {
  id: string;
  name: string;
  generation: number;
  createdAt: string;
  labels: Record<string, string>;
  revision: number;
  roles: ("master" | "worker" | "witness" | "observer")[];
  purposes: ("vpn" | "instances" | "balancer")[];
  expiresAt: string;
  uses: number;
  cidr: string;
  approval: boolean;
  status: {
    usedBy: string[];
    requests: JoinRequest[];
  };
}

export interface JoinStringList {
  items: JoinString[];
  continue?: string;
  revision: number;
}

export interface JoinStringWithSecret {
  id: string;
  name: string;
  generation: number;
  createdAt: string;
  labels: Record<string, string>;
  revision: number;
  roles: ("master" | "worker" | "witness" | "observer")[];
  purposes: ("vpn" | "instances" | "balancer")[];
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

export interface Keypair {
  id: string;
  name: string;
  generation: number;
  createdAt: string;
  labels: Record<string, string>;
  revision: number;
  publicKey: string;
}

export interface KeypairList {
  items: Keypair[];
  continue?: string;
  revision: number;
}

export interface LinkOfCluster {
  addresses: string[];
  reached: boolean;
  seenAt: string | null;
  awaySince: string | null;
}

export interface LoadBalancer {
  id: string;
  name: string;
  generation: number;
  createdAt: string;
  labels: Record<string, string>;
  revision: number;
  cluster: string;
  node: string;
  nodeName: string;
  port: number;
  protocol: "http" | "tcp";
  serves: boolean;
  why: string;
  members: {
    instance: string;
    instanceName: string;
    address: string;
    leaving: boolean;
    health: string;
  }[];
}

export interface LoadBalancerList {
  items: LoadBalancer[];
  continue?: string;
  revision: number;
}

export interface LocateMastersRequest {
  credentialHash: string;
}

export interface LoginPolicy {
  requireTotp: boolean;
}

export interface Mail {
  server: string;
  port: number;
  security: "starttls" | "tls" | "none";
  user: string;
  from: string;
  to: string[];
}

export interface MailAnswer {
  answer: string;
}

export interface MasterLocations {
  masters: {
    host: string;
    port: number;
  }[];
}

export interface Masters {
  items: {
    node: string;
    name: string;
    zone: string;
    state: "active" | "standby" | "learner" | "witness" | "observer" | "unreachable" | "unknown";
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
  recovered: {
    epoch: string;
    at: string;
    by: string;
    on: string;
    without: string[];
  } | null;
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
    reachable: boolean;
    inUse: boolean;
    roundTripMicros: number;
    late: number;
  }[];
  instances: {
    id: string;
    cpu: number;
    memoryUsedBytes: number;
    contention: {
      cpuDemand: number;
      cpuStalled: number;
      queuedRequests: number;
    };
    hasClients: boolean;
  }[];
  members: {
    instance: string;
    requestsPerSecond: number;
    connections: number;
  }[];
  balancers: {
    id: string;
    requestsPerSecond: number;
    errorsPerSecond: number;
  }[];
}

export interface MetricsList {
  items: Metrics[];
  continue?: string;
  revision: number;
}

export interface MigrateInstanceRequest {
  node?: string | null;
  maxBytesPerSecond?: number | null;
  maxPauseSeconds?: number | null;
}

export interface Mount {
  id: string;
  name: string;
  path: string;
  bytes: number;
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

export interface NetworkList {
  items: Network[];
  continue?: string;
  revision: number;
}

export interface Node {
  id: string;
  name: string;
  generation: number;
  createdAt: string;
  labels: Record<string, string>;
  revision: number;
  roles: ("master" | "worker" | "witness" | "observer")[];
  purposes: ("vpn" | "instances" | "balancer")[];
  zone: string;
  links: {
    number: number;
    address: string;
    priority: number;
    local: string | null;
    ipv6: string | null;
  }[];
  publicAddress: string;
  ports: {
    https: number;
    agents: number;
    raft: number;
    inbound: number;
  };
  availability: "active" | "drained" | "maintenance";
  coefficientMilli: number;
  standInSeconds: number | null;
  keyPin: string;
  status: {
    state: "Joining" | "Ready" | "Restarting" | "Lost" | "Removed";
    since: string;
    why: string;
    version: string;
    warnings: string[];
    absence?: "agentRestart" | "agentStop" | "evacuation" | "shutdown";
  };
  slow?: string;
  degraded?: string;
  active: boolean;
  voter: boolean;
  live: null | Metrics;
  trafficBytes: number;
  machines: {
    accelerator: string;
    version: string;
    cpuModel: string;
    uefi: boolean;
    bridges: string[];
  } | null;
}

export interface NodeHistory {
  from: string;
  to: string;
  stepSeconds: number;
  points: {
    at: string;
    cpu: number;
    memoryUsedBytes: number;
    diskUsedBytes: number;
    bytesPerSecond: number;
    online: number;
  }[];
}

export interface NodeList {
  items: Node[];
  continue?: string;
  revision: number;
}

export interface Oidc {
  issuer?: string;
  clientId?: string;
  groupsClaim?: string;
  roles: {
    group: string;
    role: "admin" | "operator" | "support" | "viewer" | "reseller";
  }[];
  removed: string[];
}

export interface OidcOffer {
  enabled: boolean;
}

export interface OidcRedirect {
  url: string;
}

export interface OpenConsoleRequest {
  type: "serial" | "vnc";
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
      startedAt: string | null;
      endedAt: string | null;
    }[];
    log: string[];
    result: string;
  };
}

export interface OperationCode {
  code: string;
}

export interface OperationList {
  items: Operation[];
  continue?: string;
  revision: number;
}

export interface Panel {
  id: string;
  name: string;
  generation: number;
  createdAt: string;
  labels: Record<string, string>;
  revision: number;
  software: "marzban" | "pasarguard" | "remnawave" | "xui";
  enabled: boolean;
  urls: string[];
  nodes: string[];
  certificateExpiresAt?: string;
  users: number;
  links: number;
  linksInUse: number;
  secrets: number;
  secretsInUse: number;
}

export interface PanelList {
  items: Panel[];
  continue?: string;
  revision: number;
}

export interface PanelRequest {
  name?: string | null;
  labels?: Record<string, string | null>;
  software?: null | "marzban" | "pasarguard" | "remnawave" | "xui";
  enabled?: boolean | null;
  urls?: string[] | null;
  nodes?: string[] | null;
  signingSecrets?: string[] | null;
  certificate?: string | null;
  privateKey?: string | null;
}

export interface PendingFirewall {
  version: string;
  text: string;
  author: string;
  remainingSeconds: number;
}

export interface Plan {
  creates: {
    kind: string;
    id: string;
    name: string;
  }[];
  updates: {
    kind: string;
    id: string;
    name: string;
    fields: {
      field: string;
      from: string;
      to: string;
    }[];
  }[];
  removes: {
    kind: string;
    id: string;
    name: string;
  }[];
  effects: string[];
  destroys: string[];
  refusal?: {
    code: string;
    detail: string;
  };
}

export interface Pool {
  id: string;
  name: string;
  generation: number;
  createdAt: string;
  labels: Record<string, string>;
  revision: number;
  driver: "directory" | "btrfs" | "lvmThin" | "zfs" | "shared";
  source: string;
  nodes: string[];
}

export interface PoolList {
  items: Pool[];
  continue?: string;
  revision: number;
}

export interface PrepareNodeRequest {
  programs?: ("vpn" | "instances" | "balancer" | "machines" | "backups")[] | null;
}

export interface Problem {
  type: string;
  title: string;
  status: number;
  code: string;
  detail: string;
}

export interface ProjectInventory {
  images: {
    id: string;
    name: string;
  }[];
  flavors: {
    id: string;
    name: string;
  }[];
  networks: {
    id: string;
    name: string;
  }[];
  keypairs: {
    id: string;
    name: string;
  }[];
}

export interface PullImageRequest {
  name: string;
  reference: string;
  login?: string | null;
  node?: string | null;
}

export interface Readiness {
  role: string;
  active: string;
  quorum: boolean;
  member: string;
}

export interface ReadmitOidcUserRequest {
  name: string;
}

export interface RecoverInstanceRequest {
  from: string;
}

export interface RecoverVolumeRequest {
  from: string;
}

export interface RecoveryCodes {
  recoveryCodes: string[];
}

export interface RemoveTotpRequest {
  password: string;
  code: string;
}

export interface Replication {
  nodeName: string;
  everyMinutes: number;
  maxDataLossMinutes: number;
  dataFrom: string | null;
}

export interface Repository {
  id: string;
  name: string;
  generation: number;
  createdAt: string;
  labels: Record<string, string>;
  revision: number;
  to: string;
  nodeName: string;
  schedule: {
    everyHours: number;
    verifyEveryHours: number;
    instances: string[];
    keepLast: number;
    keepHourly: number;
    keepDaily: number;
    keepWeekly: number;
    keepMonthly: number;
  };
  nextAt?: string;
  error: string;
  verifyError: string;
}

export interface RepositoryList {
  items: Repository[];
  continue?: string;
  revision: number;
}

export interface Reseller {
  maxUsers: number;
  maxDataBytes: number;
  quotaReset: string;
  plans: string[];
  owned: {
    users: number;
    dataBytes: number;
    trafficBytes: number;
  };
  timeZone: string;
}

export interface RetryOperationRequest {
  server?: {
    host: string;
    port?: number | null;
    user?: string | null;
    password?: string | null;
    privateKey?: string | null;
    hostKey?: string | null;
  } | null;
}

export interface Room {
  instances: number;
}

export interface Route {
  id: string;
  name: string;
  generation: number;
  createdAt: string;
  labels: Record<string, string>;
  revision: number;
  algorithm: "leastLoaded" | "roundRobin";
  split: "default" | "all" | "except" | "only";
  splitList: string;
  splitListName: string;
  inbounds: string[];
  status: {
    inbounds: number;
    live: number;
  };
}

export interface RouteList {
  items: Route[];
  continue?: string;
  revision: number;
}

export interface RunCommandRequest {
  command: string[];
  columns?: number | null;
  rows?: number | null;
}

export interface RunImportRequest {
  software: string;
  apply: boolean;
  name?: string | null;
  nodes?: string[] | null;
  urls?: string[] | null;
  start?: boolean | null;
  anyVersion?: boolean | null;
}

export interface SaveInstancesRequest {
  instances?: string[] | null;
}

export interface ScheduleRepositoryRequest {
  everyHours?: number | null;
  verifyEveryHours?: number | null;
  instances?: string[] | null;
  keepLast?: number | null;
  keepHourly?: number | null;
  keepDaily?: number | null;
  keepWeekly?: number | null;
  keepMonthly?: number | null;
  labels?: Record<string, string | null>;
}

export interface Secret {
  id: string;
  name: string;
  generation: number;
  createdAt: string;
  labels: Record<string, string>;
  revision: number;
  version: number;
  changedAt: string;
  generated: boolean;
  user: string;
  usedBy: {
    kind: string;
    id: string;
    name: string;
    current: boolean;
  }[];
}

export interface SecretList {
  items: Secret[];
  continue?: string;
  revision: number;
}

export interface Session {
  admin: string;
  role: "admin" | "operator" | "support" | "viewer" | "reseller";
  csrf: string;
  mustChangePassword: boolean;
  totp: boolean;
  mustSetUpTotp: boolean;
  oidc: boolean;
  reseller?: Reseller;
}

export interface SetAcmeServerRequest {
  directory?: string | null;
  email?: string | null;
  agree?: boolean | null;
}

export interface SetBalancerAddressRequest {
  address: string;
}

export interface SetDnsNameRequest {
  secret: string;
  name: string;
  server: string;
  keyName: string;
  algorithm?: string | null;
}

export interface SetDnsZoneRequest {
  name: string;
  port?: number | null;
}

export interface SetLoginPolicyRequest {
  requireTotp: boolean;
}

export interface SetMailServerRequest {
  server: string;
  port?: number | null;
  security?: null | "starttls" | "tls" | "none";
  user?: string | null;
  password?: string | null;
  from: string;
  to: string[];
}

export interface SetOidcRequest {
  issuer: string;
  clientId: string;
  clientSecret?: string | null;
  groupsClaim?: string | null;
  roles: {
    group: string;
    role: "admin" | "operator" | "support" | "viewer" | "reseller";
  }[];
}

export interface SetSyslogRequest {
  url: string;
}

export interface SetTimeRequest {
  time?: string | null;
}

export interface SetUpTotpRequest {
  password: string;
  key: string;
  code: string;
}

export interface SetVirtualIpRequest {
  address: string;
  interface?: string | null;
}

export interface SetWebhookRequest {
  url: string;
  secret: string;
  severity?: null | "notice" | "warning" | "alarm";
  audit?: boolean | null;
  users?: boolean | null;
}

export interface SimulateScalingRequest {
  load: {
    minute?: number | null;
    work?: number | null;
  }[];
  minutes?: number | null;
  cloud?: string;
  image?: string;
  flavor?: string;
  backendNetwork?: string;
  keypair?: string;
  capabilities?: string[];
  maxProcesses?: number;
  command?: string[];
  zone?: string;
  minSize?: number;
  maxSize?: number;
  scaleOutThreshold?: number;
  scaleInThreshold?: number;
  scaleBy?: string;
  fixedSize?: number;
  schedules?: string[];
  port?: number;
  instancePort?: number;
  protocol?: string;
  healthPath?: string;
  tlsPort?: number;
  onlyTls?: boolean;
  drainSeconds?: number;
  requestTimeoutSeconds?: number;
  maxConnectionsPerClient?: number;
  trustedProxies?: string[];
  healthHost?: string;
  healthStatus?: string;
  healthIntervalSeconds?: number;
  healthTimeoutSeconds?: number;
  stickySessions?: boolean;
  proxyProtocol?: string;
  floatingAddress?: string;
  dnsName?: string;
  createBastion?: boolean;
  bastionImage?: string;
  bastionPort?: number;
  vpnRoute?: string;
  masquerade?: string;
  blockTorrents?: boolean;
  responseTimeoutSeconds?: number;
  idleTimeoutSeconds?: number;
  startupTimeoutSeconds?: number;
  unhealthyTimeoutSeconds?: number;
  shutdownSeconds?: number;
  releaseCommand?: string;
  releaseTimeoutSeconds?: number;
  rollout?: {
    mode?: string;
    maxSurge?: number;
    minReady?: number;
    canary?: number;
    maxUnavailable?: number;
  };
  rebalance?: boolean;
}

export interface Simulation {
  size: number;
  changes: {
    seconds: number;
    size: number;
    why: string;
  }[];
}

export interface Snapshot {
  name: string;
  at: string;
  bytes: number;
}

export interface SplitList {
  id: string;
  name: string;
  generation: number;
  createdAt: string;
  labels: Record<string, string>;
  revision: number;
  domains: string[];
  networks: string[];
  countries: string[];
  sources: string[];
  refreshMinutes: number;
  entries: number;
  status: {
    entries: number;
    skippedLines: number;
    downloadedAt: string | null;
    error: string;
    attemptedAt: string | null;
    observedGeneration: number;
    runningInEpoch: string;
  };
}

export interface SplitListList {
  items: SplitList[];
  continue?: string;
  revision: number;
}

export interface StartBackupRequest {
  to?: string | null;
}

export interface StartOidcLoginRequest {
  origin: string;
}

export interface StartRotationRequest {
  what: "nodes" | "authority" | "database";
  node?: string | null;
}

export interface Status {
  node: string;
  active: boolean;
  knownLeader: string;
  cluster: Cluster;
  masters: Masters;
  nodes: {
    items: Node[];
    continue?: string;
    revision: number;
  };
  probes: {
    node: string;
    host: string;
    port: number;
    result: "open" | "refused" | "silent";
  }[];
  clockMillis: number;
}

export interface Syslog {
  url?: string;
}

export interface TerminalInputRequest {
  input?: string | null;
  end?: boolean | null;
  columns?: number | null;
  rows?: number | null;
}

export interface Time {
  clusterTime: string;
  clock: string;
  master: string;
  ntpSynchronized: boolean;
  held: string | null;
  usersToExpire: number;
  usersToRestore: number;
}

export interface Token {
  id: string;
  name: string;
  generation: number;
  createdAt: string;
  labels: Record<string, string>;
  revision: number;
  role: "admin" | "operator" | "support" | "viewer" | "reseller";
  kinds: string[];
  verbs: ("read" | "create" | "update" | "delete")[];
  owner: string;
  createdBy: string;
  expiresAt?: string;
}

export interface TokenList {
  items: Token[];
  continue?: string;
  revision: number;
}

export interface TokenWithSecret {
  id: string;
  name: string;
  generation: number;
  createdAt: string;
  labels: Record<string, string>;
  revision: number;
  role: "admin" | "operator" | "support" | "viewer" | "reseller";
  kinds: string[];
  verbs: ("read" | "create" | "update" | "delete")[];
  owner: string;
  createdBy: string;
  expiresAt?: string;
  token?: string;
}

export interface Topology {
  masters: Node[];
  workers: Node[];
  inbounds: Inbound[];
  routes: Route[];
  edges: {
    from: string;
    to: string;
  }[];
  revision: number;
}

export interface TotpKey {
  key: string;
  uri: string;
  qrSvg: string;
}

export interface Traffic {
  timeZone: string;
  total: {
    name: string;
    upBytes: number;
    downBytes: number;
    usedBytes: number;
  };
  days: {
    name: string;
    upBytes: number;
    downBytes: number;
    usedBytes: number;
  }[];
  nodes: {
    name: string;
    upBytes: number;
    downBytes: number;
    usedBytes: number;
  }[];
  users: {
    name: string;
    upBytes: number;
    downBytes: number;
    usedBytes: number;
  }[];
}

export interface UpdateAdminRequest {
  name?: string | null;
  role?: null | "admin" | "operator" | "support" | "viewer" | "reseller";
  maxUsers?: number | null;
  maxDataBytes?: number | null;
  quotaReset?: string | null;
  plans?: string[] | null;
}

export interface UpdateBackupScheduleRequest {
  to?: string | null;
  everyHours?: number | null;
  keep?: number | null;
  passphrase?: string | null;
  endpoint?: string | null;
  region?: string | null;
  accessKey?: string | null;
  secretKey?: string | null;
}

export interface UpdateClusterRequest {
  name?: string | null;
  labels?: Record<string, string | null>;
  environment?: Record<string, string | null>;
  secrets?: Record<string, string | null>;
  userData?: string | null;
  cloud?: string | null;
  provider?: string | null;
  image?: string;
  flavor?: string;
  backendNetwork?: string;
  keypair?: string;
  capabilities?: string[];
  maxProcesses?: number;
  command?: string[];
  zone?: string;
  minSize?: number;
  maxSize?: number;
  scaleOutThreshold?: number;
  scaleInThreshold?: number;
  scaleBy?: string;
  fixedSize?: number;
  schedules?: string[];
  port?: number;
  instancePort?: number;
  protocol?: string;
  healthPath?: string;
  tlsPort?: number;
  onlyTls?: boolean;
  drainSeconds?: number;
  requestTimeoutSeconds?: number;
  maxConnectionsPerClient?: number;
  trustedProxies?: string[];
  healthHost?: string;
  healthStatus?: string;
  healthIntervalSeconds?: number;
  healthTimeoutSeconds?: number;
  stickySessions?: boolean;
  proxyProtocol?: string;
  floatingAddress?: string;
  dnsName?: string;
  createBastion?: boolean;
  bastionImage?: string;
  bastionPort?: number;
  vpnRoute?: string;
  masquerade?: string;
  blockTorrents?: boolean;
  responseTimeoutSeconds?: number;
  idleTimeoutSeconds?: number;
  startupTimeoutSeconds?: number;
  unhealthyTimeoutSeconds?: number;
  shutdownSeconds?: number;
  releaseCommand?: string;
  releaseTimeoutSeconds?: number;
  rollout?: {
    mode?: string;
    maxSurge?: number;
    minReady?: number;
    canary?: number;
    maxUnavailable?: number;
  };
  rebalance?: boolean;
  rolloutOverride?: {
    mode?: string;
    maxSurge?: number;
    minReady?: number;
    canary?: number;
    maxUnavailable?: number;
  } | null;
  profileTitle?: string | null;
  supportUrl?: string | null;
  timeZone?: string | null;
  guestAllowedNetworks?: string[] | null;
  operatorAddresses?: string[] | null;
  electionTimeoutMillis?: number | null;
  nodeTimeoutMillis?: number | null;
  singletonLeaseMillis?: number | null;
  restartTimeoutMillis?: number | null;
  shutdownPolicy?: null | "migrate" | "wait";
  subscriptionUrls?: string[] | null;
  subscriptionPort?: number | null;
  consoleNetworks?: string[] | null;
}

export interface UpdateDomainRequest {
  allowHttp?: boolean | null;
  certificate?: string | null;
  key?: string | null;
}

export interface UpdateFlavorRequest {
  name?: string;
  labels?: Record<string, string | null>;
}

export interface UpdateInboundRequest {
  name?: string;
  route?: string;
  port?: number;
  masquerade?: string;
  blockTorrents?: boolean;
  allowedNetworks?: string[];
  ownSite?: boolean;
  localPort?: number;
  proxyProtocol?: boolean;
  path?: string;
  serverNames?: string[];
  advertise?: string[];
  enabled?: boolean;
  split?: "default" | "all" | "except" | "only";
  splitList?: string;
  fallback?: boolean;
  selfSigned?: boolean;
  acmeDirectory?: string;
  hops?: string[];
  hopMasquerades?: string[];
  hopPort?: number;
  allowSmtp?: boolean;
  blockedPorts?: string[];
  blockedDomains?: string[];
  idleTimeoutSeconds?: number;
  connectionLogSeconds?: number;
  certificate?: string | null;
  key?: string | null;
  privateKey?: string | null;
  shortIds?: string[] | null;
  serverKey?: string | null;
  labels?: Record<string, string | null>;
}

export interface UpdateInstanceRequest {
  name?: string | null;
  labels?: Record<string, string | null>;
  node?: string | null;
  image?: string | null;
  flavor?: string | null;
  cpuMillis?: number | null;
  memoryBytes?: number | null;
  diskBytes?: number | null;
  running?: boolean | null;
  command?: string[] | null;
  environment?: Record<string, string | null>;
  secrets?: Record<string, string | null>;
  ports?: {
    outside: number;
    inside: number;
  }[] | null;
  class?: null | "keep" | "replica" | "singleton";
  backendNetwork?: string | null;
  keypair?: string | null;
  sshKey?: string | null;
  userData?: string | null;
  capabilities?: string[] | null;
  maxProcesses?: number | null;
  restartPolicy?: null | "always" | "onFailure" | "never";
  shutdownSeconds?: number | null;
  bootOrder?: number | null;
  bootDelaySeconds?: number | null;
  firmware?: null | "bios" | "uefi";
  cpuModel?: string | null;
  bridges?: string[] | null;
}

export interface UpdateKeypairRequest {
  name?: string;
  labels?: Record<string, string | null>;
}

export interface UpdateNetworkRequest {
  name?: string;
  labels?: Record<string, string | null>;
}

export interface UpdateNodeRequest {
  name?: string | null;
  zone?: string | null;
  links?: {
    number?: number | null;
    address: string;
    priority?: number | null;
    local?: string | null;
    ipv6?: string | null;
  }[] | null;
  publicAddress?: string | null;
  coefficientMilli?: number | null;
  availability?: null | "active" | "drained" | "maintenance";
  standInSeconds?: number | null;
  purposes?: ("vpn" | "instances" | "balancer")[] | null;
  labels?: Record<string, string | null>;
  role?: string | null;
}

export interface UpdateOwnClusterRequest {
  name?: string | null;
  profileTitle?: string | null;
  supportUrl?: string | null;
  timeZone?: string | null;
  guestAllowedNetworks?: string[] | null;
  operatorAddresses?: string[] | null;
  electionTimeoutMillis?: number | null;
  nodeTimeoutMillis?: number | null;
  singletonLeaseMillis?: number | null;
  restartTimeoutMillis?: number | null;
  shutdownPolicy?: null | "migrate" | "wait";
  subscriptionUrls?: string[] | null;
  subscriptionPort?: number | null;
  consoleNetworks?: string[] | null;
  trustedProxies?: string[] | null;
  labels?: Record<string, string | null>;
}

export interface UpdatePlanRequest {
  name?: string;
  dataLimitBytes?: number;
  reset?: string | null;
  durationSeconds?: number;
  onHold?: boolean;
  routes?: string[];
  deviceLimit?: number | null;
  addressLimit?: number | null;
  labels?: Record<string, string | null>;
}

export interface UpdateRouteRequest {
  name?: string;
  algorithm?: "leastLoaded" | "roundRobin";
  split?: "default" | "all" | "except" | "only";
  splitList?: string;
  labels?: Record<string, string | null>;
}

export interface UpdateSecretRequest {
  name?: string | null;
  labels?: Record<string, string | null>;
  value?: string | null;
  user?: string | null;
}

export interface UpdateSplitListRequest {
  name?: string;
  domains?: string[];
  networks?: string[];
  countries?: string[];
  sources?: string[];
  refreshMinutes?: number;
  labels?: Record<string, string | null>;
}

export interface UpdateUserRequest {
  name?: string;
  enabled?: boolean;
  dataLimitBytes?: number;
  expiresAt?: string | null;
  routes?: string[];
  note?: string;
  plan?: string | null;
  owner?: string | null;
  reset?: string | null;
  resetAnchor?: string | null;
  holdSeconds?: number | null;
  holdUntil?: string | null;
  deviceLimit?: number | null;
  addressLimit?: number | null;
  labels?: Record<string, string | null>;
}

export interface UpdateVolumeRequest {
  bytes?: number | null;
  replicateTo?: string | null;
  replicateEveryMinutes?: number | null;
  maxDataLossMinutes?: number | null;
}

export interface Upgrade {
  items: {
    name: string;
    role: "standby" | "worker" | "active";
    state: "Joining" | "Ready" | "Restarting" | "Lost" | "Removed";
    version: string;
  }[];
  featureLevel: number;
  minVersion: string;
  next?: {
    level: number;
    minVersion: string;
    features: string;
    waitingFor: string[];
  };
  source?: string;
  operation?: string;
}

export interface UpgradePlan {
  version: string;
  steps: {
    node: string;
    name: string;
    role: "standby" | "worker" | "active";
    version: string;
  }[];
  obstacles: string[];
  notes: string[];
}

export interface UpgradeRequest {
  source?: string | null;
  version?: string | null;
  back?: boolean | null;
  nodes?: string[] | null;
  skip?: string[] | null;
  nodeTimeoutSeconds?: number | null;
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
  expiresAt?: string;
  routes: string[];
  note: string;
  plan?: string;
  owner?: string;
  reset?: string;
  resetAnchor?: string;
  holdSeconds?: number;
  holdUntil?: string;
  deviceLimit?: number;
  addressLimit?: number;
  usedBytes: number;
  upBytes: number;
  downBytes: number;
  routeNames: string[];
  planName?: string;
  ownerName?: string;
  online: number;
  imported?: Imported;
  status: UserStatus;
}

export interface UserList {
  items: User[];
  continue?: string;
  revision: number;
}

export interface UserPlan {
  id: string;
  name: string;
  generation: number;
  createdAt: string;
  labels: Record<string, string>;
  revision: number;
  dataLimitBytes: number;
  reset?: string;
  durationSeconds: number;
  onHold: boolean;
  routes: string[];
  deviceLimit?: number;
  addressLimit?: number;
  routeNames: string[];
}

export interface UserPlanList {
  items: UserPlan[];
  continue?: string;
  revision: number;
}

export interface UserStatus {
  state: "active" | "disabled" | "limited" | "expired" | "onHold";
  since: string;
  nextResetAt?: string;
}

export interface Volume {
  id: string;
  name: string;
  generation: number;
  createdAt: string;
  labels: Record<string, string>;
  revision: number;
  bytes: number;
  pool: string;
  shared: boolean;
  instance: string;
  instanceName: string;
  path: string;
  holdsData: boolean;
  replication: null | Replication;
  snapshots: Snapshot[];
  status: VolumeState;
}

export interface VolumeList {
  items: Volume[];
  continue?: string;
  revision: number;
}

export interface VolumeSnapshotRequest {
  name: string;
}

export interface VolumeState {
  state: "Pending" | "Ready" | "Degraded" | "Failed" | "Unreachable" | "Blocked" | "Deleting";
  why: string;
  node: string;
  nodeName: string;
  generation: number;
  failover: {
    at: string;
    dataFrom: string;
  } | null;
  blockedBy?: "oldReplica" | "restore";
}

export interface Webhook {
  host: string;
  severity: "notice" | "warning" | "alarm";
  audit: boolean;
  users: boolean;
}

export interface WebhookAnswer {
  answer: string;
}

export interface Workload {
  kind: string;
  names: string[];
  leaving: string[];
  outcomes: {
    agentRestart: string;
    reboot: string;
    drain: string;
    removal: string;
    loss: string;
    restore: string;
  };
}

export interface WorkloadList {
  items: Workload[];
  continue?: string;
  revision: number;
}

export interface Paths {
  "/v1/clusters": {
    GET: {
      query: {
        filter?: string;
        sort?: string;
        limit?: number;
        continue?: string;
        q?: string;
        watch?: boolean;
      };
      answer: ClusterList;
    };
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: CreateClusterRequest;
      answer: Operation;
    };
  };
  "/v1/clusters/{name}/{id}": {
    GET: { answer: Cluster };
    PATCH: {
      query: { plan?: boolean; destroyData?: boolean };
      body: UpdateClusterRequest;
      answer: Cluster | Operation;
    };
    DELETE: {
      query: {
        unlink?: boolean;
        forget?: boolean;
        force?: boolean;
        plan?: boolean;
        destroyData?: boolean;
      };
      answer: Operation | undefined;
    };
  };
  "/v1/clusters/self": {
    GET: { answer: Cluster };
    PATCH: {
      query: { plan?: boolean; destroyData?: boolean };
      body: UpdateOwnClusterRequest;
      answer: Cluster;
    };
    DELETE: {
      query: { force?: boolean; plan?: boolean; destroyData?: boolean };
      answer: Operation;
    };
  };
  "watch": {
    GET: { query: { kinds?: string }; answer: ReadableStream };
  };
  "/v1/clusters/{name}/{id}:simulate": {
    POST: { body: SimulateScalingRequest; answer: Simulation };
  };
  "/v1/clusters/{name}/{id}:password": {
    POST: { query: { plan?: boolean; destroyData?: boolean }; answer: InitialPassword };
  };
  "discovery": {
    GET: { answer: ClusterAddresses };
  };
  "/v1/masters:locate": {
    POST: { body: LocateMastersRequest; answer: MasterLocations };
  };
  "mail": {
    PUT: {
      query: { plan?: boolean; destroyData?: boolean };
      body: SetMailServerRequest;
      answer: Cluster;
    };
    DELETE: { query: { plan?: boolean; destroyData?: boolean }; answer: undefined };
  };
  "mail:test": {
    POST: { query: { plan?: boolean; destroyData?: boolean }; answer: MailAnswer };
  };
  "time": {
    GET: { answer: Time };
  };
  "time:set": {
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: SetTimeRequest;
      answer: Time;
    };
  };
  "webhook": {
    PUT: {
      query: { plan?: boolean; destroyData?: boolean };
      body: SetWebhookRequest;
      answer: Cluster;
    };
    DELETE: { query: { plan?: boolean; destroyData?: boolean }; answer: undefined };
  };
  "webhook:test": {
    POST: { query: { plan?: boolean; destroyData?: boolean }; answer: WebhookAnswer };
  };
  "address/virtual-ip": {
    PUT: {
      query: { plan?: boolean; destroyData?: boolean };
      body: SetVirtualIpRequest;
      answer: Cluster;
    };
    DELETE: { query: { plan?: boolean; destroyData?: boolean }; answer: undefined };
  };
  "address/dns-name": {
    PUT: {
      query: { plan?: boolean; destroyData?: boolean };
      body: SetDnsNameRequest;
      answer: Cluster;
    };
    DELETE: { query: { plan?: boolean; destroyData?: boolean }; answer: undefined };
  };
  "address/balancer": {
    PUT: {
      query: { plan?: boolean; destroyData?: boolean };
      body: SetBalancerAddressRequest;
      answer: Cluster;
    };
    DELETE: { query: { plan?: boolean; destroyData?: boolean }; answer: undefined };
  };
  "address/dns-zone": {
    PUT: {
      query: { plan?: boolean; destroyData?: boolean };
      body: SetDnsZoneRequest;
      answer: Cluster;
    };
    DELETE: { query: { plan?: boolean; destroyData?: boolean }; answer: undefined };
  };
  "firewall": {
    GET: { answer: Firewall };
    PUT: {
      query: { plan?: boolean; destroyData?: boolean };
      body: ApplyFirewallRequest;
      answer: Firewall;
    };
  };
  "firewall:plan": {
    POST: { body: ApplyFirewallRequest; answer: FirewallPlan };
  };
  "firewall:confirm": {
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: ConfirmFirewallRequest;
      answer: Firewall;
    };
  };
  "firewall:rollback": {
    POST: { query: { plan?: boolean; destroyData?: boolean }; answer: Firewall };
  };
  "firewall/nodes": {
    GET: { answer: FirewallNodes };
  };
  "firewall/nodes/{node}": {
    GET: { answer: FirewallActivity };
  };
  "firewall/verdict": {
    GET: {
      query: { from?: string; to?: string; protocol?: string; interface?: string };
      answer: FirewallVerdict;
    };
  };
  "firewall/macros": {
    GET: { answer: FirewallMacros };
  };
  "nodes": {
    GET: {
      query: {
        filter?: string;
        sort?: string;
        limit?: number;
        continue?: string;
        q?: string;
        watch?: boolean;
      };
      answer: NodeList;
    };
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: ConnectNodeRequest;
      answer: Operation;
    };
  };
  "nodes/{node}": {
    GET: { answer: Node };
    PATCH: {
      query: { plan?: boolean; destroyData?: boolean };
      body: UpdateNodeRequest;
      answer: Node;
    };
    DELETE: {
      query: {
        force?: boolean;
        compromised?: boolean;
        plan?: boolean;
        destroyData?: boolean;
      };
      answer: Operation | undefined;
    };
  };
  "nodes/{node}:drain": {
    POST: { query: { plan?: boolean; destroyData?: boolean }; answer: Node };
  };
  "nodes/{node}:maintenance": {
    POST: { query: { plan?: boolean; destroyData?: boolean }; answer: Node };
  };
  "nodes/{node}:resume": {
    POST: { query: { plan?: boolean; destroyData?: boolean }; answer: Node };
  };
  "nodes:bulk": {
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: BulkRequest;
      answer: BulkResult;
    };
  };
  "nodes/{node}:makeMaster": {
    POST: { query: { plan?: boolean; destroyData?: boolean }; answer: Node | Operation };
  };
  "nodes/{node}/workloads": {
    GET: { query: { filter?: string; sort?: string }; answer: WorkloadList };
  };
  "nodes/{node}/claims": {
    GET: { query: { filter?: string; sort?: string }; answer: ClaimList };
  };
  "masters": {
    GET: { answer: Masters };
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: AddMasterRequest;
      answer: Node;
    };
  };
  "/v1/status": {
    GET: { query: { probe?: boolean; waitMillis?: number }; answer: Status };
  };
  "masters/{node}": {
    DELETE: {
      query: { force?: boolean; plan?: boolean; destroyData?: boolean };
      answer: undefined;
    };
  };
  "join-strings": {
    GET: {
      query: {
        filter?: string;
        sort?: string;
        limit?: number;
        continue?: string;
        q?: string;
        watch?: boolean;
      };
      answer: JoinStringList;
    };
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: CreateJoinStringRequest;
      answer: JoinStringWithSecret;
    };
  };
  "join-strings/{joinString}": {
    GET: { answer: JoinString };
    DELETE: { query: { plan?: boolean; destroyData?: boolean }; answer: undefined };
  };
  "join-strings/{joinString}:approve": {
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: DecideJoinRequest;
      answer: JoinString;
    };
  };
  "join-strings/{joinString}:reject": {
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: DecideJoinRequest;
      answer: JoinString;
    };
  };
  "join-strings:bulk": {
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: BulkRequest;
      answer: BulkResult;
    };
  };
  "operations": {
    GET: {
      query: {
        filter?: string;
        sort?: string;
        limit?: number;
        continue?: string;
        q?: string;
        watch?: boolean;
      };
      answer: OperationList;
    };
  };
  "operations/{operation}": {
    GET: { answer: Operation };
  };
  "operations/{operation}:cancel": {
    POST: { query: { plan?: boolean; destroyData?: boolean }; answer: Operation };
  };
  "operations:bulk": {
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: BulkRequest;
      answer: BulkResult;
    };
  };
  "operations/{operation}:retry": {
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: RetryOperationRequest;
      answer: Operation;
    };
  };
  "events": {
    GET: {
      query: {
        filter?: string;
        sort?: string;
        limit?: number;
        continue?: string;
        q?: string;
        watch?: boolean;
      };
      answer: EventList;
    };
  };
  "operations/{operation}:confirm": {
    POST: { body: ConfirmOperationRequest; answer: Operation };
  };
  "operations/{operation}/code": {
    GET: { answer: OperationCode };
  };
  "backups": {
    GET: { answer: Backups };
    PATCH: {
      query: { plan?: boolean; destroyData?: boolean };
      body: UpdateBackupScheduleRequest;
      answer: Cluster;
    };
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: StartBackupRequest;
      answer: Operation;
    };
  };
  "certificates": {
    GET: { answer: Certificates };
  };
  "certificates:rotate": {
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: StartRotationRequest;
      answer: Operation;
    };
  };
  "certificates/acme": {
    PUT: {
      query: { plan?: boolean; destroyData?: boolean };
      body: SetAcmeServerRequest;
      answer: Cluster;
    };
    DELETE: { query: { plan?: boolean; destroyData?: boolean }; answer: undefined };
  };
  "topology": {
    GET: { answer: Topology };
  };
  "metrics": {
    GET: { query: { filter?: string; sort?: string }; answer: MetricsList };
  };
  "nodes/{node}/history": {
    GET: { query: { seconds?: number }; answer: NodeHistory };
  };
  "upgrade": {
    GET: { answer: Upgrade };
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: UpgradeRequest;
      answer: Operation;
    };
  };
  "upgrade:plan": {
    POST: { body: UpgradeRequest; answer: UpgradePlan };
  };
  "upgrade:finalize": {
    POST: { query: { plan?: boolean; destroyData?: boolean }; answer: undefined };
  };
  "inbounds": {
    GET: {
      query: {
        filter?: string;
        sort?: string;
        limit?: number;
        continue?: string;
        q?: string;
        watch?: boolean;
      };
      answer: InboundList;
    };
    POST: {
      query: { force?: boolean; plan?: boolean; destroyData?: boolean };
      body: CreateInboundRequest;
      answer: Inbound;
    };
  };
  "inbounds/{inbound}": {
    GET: { answer: Inbound };
    PATCH: {
      query: { force?: boolean; plan?: boolean; destroyData?: boolean };
      body: UpdateInboundRequest;
      answer: Inbound;
    };
    DELETE: { query: { plan?: boolean; destroyData?: boolean }; answer: undefined };
  };
  "inbounds:bulk": {
    POST: {
      query: { force?: boolean; plan?: boolean; destroyData?: boolean };
      body: BulkRequest;
      answer: BulkResult;
    };
  };
  "split-lists": {
    GET: {
      query: {
        filter?: string;
        sort?: string;
        limit?: number;
        continue?: string;
        q?: string;
        watch?: boolean;
      };
      answer: SplitListList;
    };
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: CreateSplitListRequest;
      answer: SplitList;
    };
  };
  "split-lists/{splitlist}": {
    GET: { answer: SplitList };
    PATCH: {
      query: { plan?: boolean; destroyData?: boolean };
      body: UpdateSplitListRequest;
      answer: SplitList;
    };
    DELETE: { query: { plan?: boolean; destroyData?: boolean }; answer: undefined };
  };
  "split-lists/{splitlist}:refresh": {
    POST: { query: { plan?: boolean; destroyData?: boolean }; answer: SplitList };
  };
  "split-lists:bulk": {
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: BulkRequest;
      answer: BulkResult;
    };
  };
  "routes": {
    GET: {
      query: {
        filter?: string;
        sort?: string;
        limit?: number;
        continue?: string;
        q?: string;
        watch?: boolean;
      };
      answer: RouteList;
    };
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: CreateRouteRequest;
      answer: Route;
    };
  };
  "routes/{route}": {
    GET: { answer: Route };
    PATCH: {
      query: { plan?: boolean; destroyData?: boolean };
      body: UpdateRouteRequest;
      answer: Route;
    };
    DELETE: { query: { plan?: boolean; destroyData?: boolean }; answer: undefined };
  };
  "routes/{route}:add-fallback": {
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: AddFallbackRequest;
      answer: Route;
    };
  };
  "routes:bulk": {
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: BulkRequest;
      answer: BulkResult;
    };
  };
  "plans": {
    GET: {
      query: {
        filter?: string;
        sort?: string;
        limit?: number;
        continue?: string;
        q?: string;
        watch?: boolean;
      };
      answer: UserPlanList;
    };
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: CreatePlanRequest;
      answer: UserPlan;
    };
  };
  "plans/{userplan}": {
    GET: { answer: UserPlan };
    PATCH: {
      query: { plan?: boolean; destroyData?: boolean };
      body: UpdatePlanRequest;
      answer: UserPlan;
    };
    DELETE: { query: { plan?: boolean; destroyData?: boolean }; answer: undefined };
  };
  "plans:bulk": {
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: BulkRequest;
      answer: BulkResult;
    };
  };
  "nodes/{node}/connections": {
    GET: {
      query: { to?: string; at?: string; withinSeconds?: number };
      answer: ConnectionSearch;
    };
  };
  "users": {
    GET: {
      query: {
        filter?: string;
        sort?: string;
        limit?: number;
        continue?: string;
        q?: string;
        watch?: boolean;
      };
      answer: UserList;
    };
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: CreateUserRequest;
      answer: User;
    };
  };
  "users/{user}": {
    GET: { answer: User };
    PATCH: {
      query: { plan?: boolean; destroyData?: boolean };
      body: UpdateUserRequest;
      answer: User;
    };
    DELETE: { query: { plan?: boolean; destroyData?: boolean }; answer: undefined };
  };
  "users/{user}:reset": {
    POST: { query: { plan?: boolean; destroyData?: boolean }; answer: User };
  };
  "users/{user}:extend": {
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: ExtendRequest;
      answer: User;
    };
  };
  "users/{user}:add-data": {
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: AddDataRequest;
      answer: User;
    };
  };
  "users/{user}:forget-devices": {
    POST: { query: { plan?: boolean; destroyData?: boolean }; answer: User };
  };
  "users/{user}:revoke": {
    POST: { query: { plan?: boolean; destroyData?: boolean }; answer: User };
  };
  "users/{user}:rotate": {
    POST: { query: { plan?: boolean; destroyData?: boolean }; answer: User };
  };
  "users/{user}:import": {
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: ImportUserRequest;
      answer: User;
    };
  };
  "users/{user}:retire-link": {
    POST: { query: { plan?: boolean; destroyData?: boolean }; answer: User };
  };
  "users/{user}:retire-secrets": {
    POST: { query: { plan?: boolean; destroyData?: boolean }; answer: User };
  };
  "users:bulk": {
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: BulkRequest;
      answer: BulkResult;
    };
  };
  "users:csv": {
    GET: {
      query: {
        filter?: string;
        sort?: string;
        limit?: number;
        continue?: string;
        q?: string;
      };
      answer: CsvPage;
    };
  };
  "panels": {
    GET: {
      query: {
        filter?: string;
        sort?: string;
        limit?: number;
        continue?: string;
        q?: string;
        watch?: boolean;
      };
      answer: PanelList;
    };
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: PanelRequest;
      answer: Panel;
    };
  };
  "panels/{panel}": {
    GET: { answer: Panel };
    PATCH: {
      query: { plan?: boolean; destroyData?: boolean };
      body: PanelRequest;
      answer: Panel;
    };
    DELETE: { query: { plan?: boolean; destroyData?: boolean }; answer: undefined };
  };
  "panels:bulk": {
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: BulkRequest;
      answer: BulkResult;
    };
  };
  "users/{user}/link": {
    GET: { answer: CheckedLinks };
  };
  "users/{user}/qr": {
    GET: { query: { of?: string; revision?: number }; answer: Blob };
  };
  "traffic": {
    GET: { query: { days?: number; node?: string }; answer: Traffic };
  };
  "users/{user}/traffic": {
    GET: { query: { days?: number; node?: string }; answer: Traffic };
  };
  "users/{user}/devices": {
    GET: { query: { filter?: string; sort?: string }; answer: DeviceList };
  };
  "users/{user}/devices/{device}:forget": {
    POST: { query: { plan?: boolean; destroyData?: boolean }; answer: undefined };
  };
  "/sub/{token}": {
    GET: { query: { format?: string; route?: string }; answer: Blob };
  };
  "imports/{upload}/files/{file}": {
    PUT: { query: { offset?: number }; body: Blob; answer: undefined };
  };
  "imports/{upload}:run": {
    POST: { body: RunImportRequest; answer: undefined };
  };
  "imports/{upload}": {
    GET: { answer: ImportRun };
    DELETE: { answer: undefined };
  };
  "config-files": {
    GET: { query: { path?: string }; answer: ConfigFiles };
  };
  "config-files/content": {
    GET: {
      query: { path?: string; version?: number | "previous" };
      answer: ConfigContent;
    };
  };
  "config-files/history": {
    GET: { query: { path?: string }; answer: ConfigHistory };
  };
  "config-files:write": {
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: ConfigWriteRequest;
      answer: undefined;
    };
  };
  "config-rules": {
    GET: { answer: ConfigRules };
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: ConfigRuleRequest;
      answer: undefined;
    };
    DELETE: {
      query: { path?: string; plan?: boolean; destroyData?: boolean };
      answer: undefined;
    };
  };
  "images": {
    GET: {
      query: {
        filter?: string;
        sort?: string;
        limit?: number;
        continue?: string;
        q?: string;
        watch?: boolean;
      };
      answer: ImageList;
    };
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: CreateImageRequest;
      answer: Image;
    };
  };
  "images/{image}": {
    GET: { answer: Image };
    DELETE: { query: { plan?: boolean; destroyData?: boolean }; answer: undefined };
  };
  "images:bulk": {
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: BulkRequest;
      answer: BulkResult;
    };
  };
  "images:pull": {
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: PullImageRequest;
      answer: Operation;
    };
  };
  "images:download": {
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: DownloadImageRequest;
      answer: Operation;
    };
  };
  "images/{image}/content": {
    PUT: { query: { offset?: number }; body: Blob; answer: ImageProgress };
  };
  "flavors": {
    GET: {
      query: {
        filter?: string;
        sort?: string;
        limit?: number;
        continue?: string;
        q?: string;
        watch?: boolean;
      };
      answer: FlavorList;
    };
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: CreateFlavorRequest;
      answer: Flavor;
    };
  };
  "flavors/{flavor}": {
    GET: { answer: Flavor };
    PATCH: {
      query: { plan?: boolean; destroyData?: boolean };
      body: UpdateFlavorRequest;
      answer: Flavor;
    };
    DELETE: { query: { plan?: boolean; destroyData?: boolean }; answer: undefined };
  };
  "flavors:bulk": {
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: BulkRequest;
      answer: BulkResult;
    };
  };
  "flavors/{flavor}/room": {
    GET: { answer: Room };
  };
  "keypairs": {
    GET: {
      query: {
        filter?: string;
        sort?: string;
        limit?: number;
        continue?: string;
        q?: string;
        watch?: boolean;
      };
      answer: KeypairList;
    };
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: CreateKeypairRequest;
      answer: Keypair;
    };
  };
  "keypairs/{keypair}": {
    GET: { answer: Keypair };
    PATCH: {
      query: { plan?: boolean; destroyData?: boolean };
      body: UpdateKeypairRequest;
      answer: Keypair;
    };
    DELETE: { query: { plan?: boolean; destroyData?: boolean }; answer: undefined };
  };
  "keypairs:bulk": {
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: BulkRequest;
      answer: BulkResult;
    };
  };
  "secrets": {
    GET: {
      query: {
        filter?: string;
        sort?: string;
        limit?: number;
        continue?: string;
        q?: string;
        watch?: boolean;
      };
      answer: SecretList;
    };
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: CreateSecretRequest;
      answer: Secret;
    };
  };
  "secrets/{secret}": {
    GET: { answer: Secret };
    PATCH: {
      query: { plan?: boolean; destroyData?: boolean };
      body: UpdateSecretRequest;
      answer: Secret;
    };
    DELETE: { query: { plan?: boolean; destroyData?: boolean }; answer: undefined };
  };
  "secrets/{secret}:rotate": {
    POST: { query: { plan?: boolean; destroyData?: boolean }; answer: Secret };
  };
  "secrets:bulk": {
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: BulkRequest;
      answer: BulkResult;
    };
  };
  "networks": {
    GET: {
      query: {
        filter?: string;
        sort?: string;
        limit?: number;
        continue?: string;
        q?: string;
        watch?: boolean;
      };
      answer: NetworkList;
    };
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: CreateNetworkRequest;
      answer: Network;
    };
  };
  "networks/{network}": {
    GET: { answer: Network };
    PATCH: {
      query: { plan?: boolean; destroyData?: boolean };
      body: UpdateNetworkRequest;
      answer: Network;
    };
    DELETE: { query: { plan?: boolean; destroyData?: boolean }; answer: undefined };
  };
  "networks:bulk": {
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: BulkRequest;
      answer: BulkResult;
    };
  };
  "/v1/clusters/{name}/{id}/history": {
    GET: { query: { seconds?: number }; answer: ElasticMetrics };
  };
  "domains": {
    GET: {
      query: {
        filter?: string;
        sort?: string;
        limit?: number;
        continue?: string;
        q?: string;
        watch?: boolean;
      };
      answer: DomainList;
    };
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: AddDomainRequest;
      answer: Domain;
    };
  };
  "domains/{domain}": {
    GET: { answer: Domain };
    PATCH: {
      query: { plan?: boolean; destroyData?: boolean };
      body: UpdateDomainRequest;
      answer: Domain;
    };
    DELETE: { query: { plan?: boolean; destroyData?: boolean }; answer: undefined };
  };
  "domains:bulk": {
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: BulkRequest;
      answer: BulkResult;
    };
  };
  "/v1/clusters/{name}/{id}/domains": {
    GET: {
      query: {
        filter?: string;
        sort?: string;
        limit?: number;
        continue?: string;
        q?: string;
        watch?: boolean;
      };
      answer: DomainList;
    };
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: AddDomainRequest;
      answer: Domain;
    };
  };
  "/v1/clusters/{name}/{id}/domains/{domain}": {
    GET: { answer: Domain };
    PATCH: {
      query: { plan?: boolean; destroyData?: boolean };
      body: UpdateDomainRequest;
      answer: Domain;
    };
    DELETE: { query: { plan?: boolean; destroyData?: boolean }; answer: undefined };
  };
  "/v1/clusters/{name}/{id}/domains:bulk": {
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: BulkRequest;
      answer: BulkResult;
    };
  };
  "clouds": {
    GET: {
      query: {
        filter?: string;
        sort?: string;
        limit?: number;
        continue?: string;
        q?: string;
        watch?: boolean;
      };
      answer: CloudList;
    };
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: CreateCloudRequest;
      answer: Cloud;
    };
  };
  "clouds/{cloud}": {
    GET: { answer: Cloud };
    DELETE: { query: { plan?: boolean; destroyData?: boolean }; answer: undefined };
  };
  "clouds:bulk": {
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: BulkRequest;
      answer: BulkResult;
    };
  };
  "clouds/{cloud}/offer": {
    GET: { answer: ProjectInventory };
  };
  "loadbalancers": {
    GET: {
      query: {
        filter?: string;
        sort?: string;
        limit?: number;
        continue?: string;
        q?: string;
        watch?: boolean;
      };
      answer: LoadBalancerList;
    };
  };
  "loadbalancers/{loadbalancer}": {
    GET: { answer: LoadBalancer };
  };
  "instances": {
    GET: {
      query: {
        filter?: string;
        sort?: string;
        limit?: number;
        continue?: string;
        q?: string;
        watch?: boolean;
      };
      answer: InstanceList;
    };
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: CreateInstanceRequest;
      answer: Instance;
    };
  };
  "instances/{instance}": {
    GET: { answer: Instance };
    PATCH: {
      query: { plan?: boolean; destroyData?: boolean };
      body: UpdateInstanceRequest;
      answer: Instance;
    };
    DELETE: { query: { plan?: boolean; destroyData?: boolean }; answer: undefined };
  };
  "instances/{instance}:failover": {
    POST: { query: { plan?: boolean; destroyData?: boolean }; answer: Instance };
  };
  "instances/{instance}:recover": {
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: RecoverInstanceRequest;
      answer: Instance;
    };
  };
  "instances:bulk": {
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: BulkRequest;
      answer: BulkResult;
    };
  };
  "instance-failures": {
    GET: { query: { filter?: string; sort?: string }; answer: InstanceFailureList };
  };
  "instances/{instance}/log": {
    GET: {
      query: { lines?: number; follow?: boolean; failed?: boolean };
      answer: ReadableStream;
    };
  };
  "instances/{instance}/commands": {
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: RunCommandRequest;
      answer: ReadableStream;
    };
  };
  "instances/{instance}/commands/{command}": {
    POST: { body: TerminalInputRequest; answer: undefined };
  };
  "instances/{instance}/console": {
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: OpenConsoleRequest;
      answer: ReadableStream;
    };
  };
  "instances/{instance}:restart": {
    POST: { query: { plan?: boolean; destroyData?: boolean }; answer: undefined };
  };
  "instances/{instance}/snapshots": {
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: CreateSnapshotRequest;
      answer: Operation;
    };
  };
  "volumes": {
    GET: {
      query: {
        filter?: string;
        sort?: string;
        limit?: number;
        continue?: string;
        q?: string;
        watch?: boolean;
      };
      answer: VolumeList;
    };
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: CreateVolumeRequest;
      answer: Volume;
    };
  };
  "volumes/{volume}": {
    GET: { answer: Volume };
    PATCH: {
      query: { plan?: boolean; destroyData?: boolean };
      body: UpdateVolumeRequest;
      answer: Volume;
    };
    DELETE: { query: { plan?: boolean; destroyData?: boolean }; answer: undefined };
  };
  "volumes/{volume}:attach": {
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: AttachVolumeRequest;
      answer: Volume;
    };
  };
  "volumes/{volume}:detach": {
    POST: { query: { plan?: boolean; destroyData?: boolean }; answer: Volume };
  };
  "volumes/{volume}:recover": {
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: RecoverVolumeRequest;
      answer: Volume;
    };
  };
  "volumes:bulk": {
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: BulkRequest;
      answer: BulkResult;
    };
  };
  "volumes/{volume}:replicate": {
    POST: { query: { plan?: boolean; destroyData?: boolean }; answer: Operation };
  };
  "volumes/{volume}/snapshots": {
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: VolumeSnapshotRequest;
      answer: Operation;
    };
  };
  "volumes/{volume}/snapshots/{snapshot}:rollback": {
    POST: { query: { plan?: boolean; destroyData?: boolean }; answer: Operation };
  };
  "volumes/{volume}/snapshots/{snapshot}": {
    DELETE: { query: { plan?: boolean; destroyData?: boolean }; answer: Operation };
  };
  "pools": {
    GET: {
      query: {
        filter?: string;
        sort?: string;
        limit?: number;
        continue?: string;
        q?: string;
        watch?: boolean;
      };
      answer: PoolList;
    };
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: CreatePoolRequest;
      answer: Operation;
    };
  };
  "pools/{pool}": {
    GET: { answer: Pool };
    DELETE: { query: { plan?: boolean; destroyData?: boolean }; answer: undefined };
  };
  "pools:bulk": {
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: BulkRequest;
      answer: BulkResult;
    };
  };
  "pools/{pool}:extend": {
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: ExtendPoolRequest;
      answer: Operation;
    };
  };
  "instances/{instance}:migrate": {
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: MigrateInstanceRequest;
      answer: Operation;
    };
  };
  "nodes/{node}:prepare": {
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: PrepareNodeRequest;
      answer: Operation;
    };
  };
  "instances/{instance}:clone": {
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: CopyInstanceRequest;
      answer: Operation;
    };
  };
  "instances/{instance}:export": {
    POST: { query: { plan?: boolean; destroyData?: boolean }; answer: ReadableStream };
  };
  "instance-imports": {
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: ImportInstanceRequest;
      answer: Operation;
    };
  };
  "instance-imports/{operation}/content": {
    PUT: { query: { offset?: number }; body: Blob; answer: ImportProgress };
  };
  "backup-repositories": {
    GET: {
      query: {
        filter?: string;
        sort?: string;
        limit?: number;
        continue?: string;
        q?: string;
        watch?: boolean;
      };
      answer: RepositoryList;
    };
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: AddRepositoryRequest;
      answer: Repository;
    };
  };
  "backup-repositories/{repository}": {
    GET: { answer: Repository };
    PATCH: {
      query: { plan?: boolean; destroyData?: boolean };
      body: ScheduleRepositoryRequest;
      answer: Repository;
    };
    DELETE: { query: { plan?: boolean; destroyData?: boolean }; answer: undefined };
  };
  "backup-repositories:bulk": {
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: BulkRequest;
      answer: BulkResult;
    };
  };
  "backup-repositories/{repository}/backups": {
    GET: { query: { filter?: string; sort?: string }; answer: InstanceBackupList };
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: SaveInstancesRequest;
      answer: Operation;
    };
  };
  "backup-repositories/{repository}/backups/{backup}": {
    GET: { answer: InstanceBackup };
    DELETE: { query: { plan?: boolean; destroyData?: boolean }; answer: Operation };
  };
  "backup-repositories/{repository}:verify": {
    POST: { query: { plan?: boolean; destroyData?: boolean }; answer: Operation };
  };
  "backup-repositories/{repository}/backups/{backup}:restore": {
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: CopyInstanceRequest;
      answer: Operation;
    };
  };
  "backup-repositories/{repository}/backups/{backup}:read": {
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: BackupFileRequest;
      answer: ReadableStream;
    };
  };
  "/v1/session": {
    POST: { body: CreateSessionRequest; answer: Session };
    GET: { answer: Session };
    DELETE: { answer: undefined };
  };
  "/v1/session:password": {
    POST: { body: ChangePasswordRequest; answer: Session };
  };
  "/v1/session/oidc": {
    GET: { answer: OidcOffer };
  };
  "/v1/session/oidc:start": {
    POST: { body: StartOidcLoginRequest; answer: OidcRedirect };
  };
  "/v1/session/oidc:finish": {
    POST: { body: FinishOidcLoginRequest; answer: Session };
  };
  "/v1/oidc": {
    GET: { answer: Oidc };
    PUT: {
      query: { plan?: boolean; destroyData?: boolean };
      body: SetOidcRequest;
      answer: Oidc;
    };
    DELETE: { query: { plan?: boolean; destroyData?: boolean }; answer: undefined };
  };
  "/v1/oidc:readmit": {
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: ReadmitOidcUserRequest;
      answer: Oidc;
    };
  };
  "/v1/session/totp:generate": {
    POST: { answer: TotpKey };
  };
  "/v1/session/totp": {
    PUT: { body: SetUpTotpRequest; answer: RecoveryCodes };
  };
  "/v1/session/totp:remove": {
    POST: { body: RemoveTotpRequest; answer: undefined };
  };
  "/v1/login-policy": {
    GET: { answer: LoginPolicy };
    PUT: {
      query: { plan?: boolean; destroyData?: boolean };
      body: SetLoginPolicyRequest;
      answer: LoginPolicy;
    };
  };
  "/v1/admins": {
    GET: {
      query: {
        filter?: string;
        sort?: string;
        limit?: number;
        continue?: string;
        q?: string;
        watch?: boolean;
      };
      answer: AdminList;
    };
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: CreateAdminRequest;
      answer: AdminWithSecret;
    };
  };
  "/v1/admins/{admin}": {
    GET: { answer: Admin };
    PATCH: {
      query: { plan?: boolean; destroyData?: boolean };
      body: UpdateAdminRequest;
      answer: Admin;
    };
    DELETE: { query: { plan?: boolean; destroyData?: boolean }; answer: undefined };
  };
  "/v1/admins:bulk": {
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: BulkRequest;
      answer: BulkResult;
    };
  };
  "/v1/admins/{admin}:reset": {
    POST: { query: { plan?: boolean; destroyData?: boolean }; answer: AdminWithSecret };
  };
  "/v1/tokens": {
    GET: {
      query: {
        filter?: string;
        sort?: string;
        limit?: number;
        continue?: string;
        q?: string;
        watch?: boolean;
      };
      answer: TokenList;
    };
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: CreateTokenRequest;
      answer: TokenWithSecret;
    };
  };
  "/v1/tokens/{token}": {
    GET: { answer: Token };
    DELETE: { query: { plan?: boolean; destroyData?: boolean }; answer: undefined };
  };
  "/v1/tokens:bulk": {
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: BulkRequest;
      answer: BulkResult;
    };
  };
  "/v1/audit": {
    GET: {
      query: {
        filter?: string;
        sort?: string;
        limit?: number;
        continue?: string;
        q?: string;
        watch?: boolean;
      };
      answer: AuditList;
    };
  };
  "/v1/syslog": {
    GET: { answer: Syslog };
    PUT: {
      query: { plan?: boolean; destroyData?: boolean };
      body: SetSyslogRequest;
      answer: Syslog;
    };
    DELETE: { query: { plan?: boolean; destroyData?: boolean }; answer: undefined };
  };
  "/healthz": {
    GET: { answer: Health };
  };
  "/readyz": {
    GET: { query: { active?: boolean }; answer: Readiness };
  };
  "/metrics": {
    GET: { answer: Blob };
  };
  "/install.sh": {
    GET: { query: { ticket?: string }; answer: Blob };
  };
  "/package/covey-linux-amd64.tar.gz": {
    GET: { query: { ticket?: string }; answer: Blob };
  };
  "/package/covey-linux-arm64.tar.gz": {
    GET: { query: { ticket?: string }; answer: Blob };
  };
  "/v1/openapi.json": {
    GET: { answer: Record<string, unknown> };
  };
}
