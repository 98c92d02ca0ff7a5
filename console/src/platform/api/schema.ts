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
  once?: boolean | null;
}

export interface AddDomainRequest {
  name: string;
  cluster?: string | null;
  instance?: string | null;
  port?: number | null;
  passthrough?: boolean | null;
  allowHttp?: boolean | null;
  redirectTo?: string | null;
  directory?: string | null;
  email?: string | null;
  agree?: boolean | null;
  certificate?: string | null;
  key?: string | null;
}

export interface AddFallbackRequest {
  protocol?: null | "vless" | "trojan" | "shadowsocks" | "vmess" | "hysteria2";
  transport?: null | "tcp" | "xhttp" | "grpc" | "ws" | "httpupgrade" | "quic";
  security?: null | "reality" | "tls" | "none";
  serverName?: string | null;
  selfSigned?: boolean | null;
  port?: number | null;
  masquerade?: string | null;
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
  conditions?: HealthCondition[];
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
  incomplete?: boolean;
}

export interface AdminWithSecret {
  id: string;
  name: string;
  generation: number;
  createdAt: string;
  labels: Record<string, string>;
  revision: number;
  conditions?: HealthCondition[];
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
  readOnly?: boolean | null;
  bus?: null | "scsi" | "virtio" | "sata";
}

export interface Audit {
  id: string;
  name: string;
  generation: number;
  createdAt: string;
  labels: Record<string, string>;
  revision: number;
  conditions?: HealthCondition[];
  actor: string;
  action: string;
  subject: string;
  detail: string;
}

export interface AuditList {
  items: Audit[];
  continue?: string;
  revision: number;
  incomplete?: boolean;
}

export interface BackUpProjectRequest {
  repository?: string | null;
}

export interface BackupFileRequest {
  path: string;
  volume?: string | null;
  partition?: number | null;
}

export interface Backups {
  to?: string;
  everyHours?: number;
  at?: string;
  keep?: number;
  savesData: boolean;
  excluded: string[];
  endpoint?: string;
  region?: string;
  second?: SecondDestination;
  lastGoodAt?: string;
  nextAt?: string;
  error: string;
  items: {
    name: string;
    savedAt: string;
    bytes: number;
    place: string;
  }[];
}

export interface BeginUploadRequest {
  name: string;
  bytes: number;
  node?: string | null;
  pool?: string | null;
}

export interface BulkOperation {
  id: string;
  state: "Pending" | "AwaitingCode" | "Running" | "Succeeded" | "Failed" | "Cancelled";
  result: string;
}

export interface BulkRequest {
  action: string;
  items?: {
    name: string;
    revision?: number | null;
    body?: Record<string, unknown> | null;
  }[] | null;
  filter?: string | null;
  revision?: number | null;
  body?: Record<string, unknown> | null;
  csv?: string | null;
  rowsBefore?: number | null;
  more?: boolean | null;
  operation?: string | null;
}

export interface BulkResult {
  changed: number;
  unchanged: number;
  failed: number;
  waiting: number;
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
  revision?: number;
  operation?: BulkOperation;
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
  addressWarning?: string;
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
  incomplete?: boolean;
}

export interface Cloud {
  id: string;
  name: string;
  generation: number;
  createdAt: string;
  labels: Record<string, string>;
  revision: number;
  conditions?: HealthCondition[];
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
  incomplete?: boolean;
}

export interface Cluster {
  id: string;
  name: string;
  generation: number;
  createdAt: string;
  labels: Record<string, string>;
  revision: number;
  conditions?: HealthCondition[];
  self: boolean;
  profileTitle: string;
  supportUrl: string;
  languages?: string[];
  defaultLanguage?: string;
  logo?: string;
  announcement?: string;
  subscriptionHeaders?: string[];
  shopApi?: "none" | "marzban" | "remnawave";
  expiryReminders?: string[];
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
  address?: Address;
  acme?: Acme;
  status: {
    state: "Provisioning" | "Active" | "Degraded" | "Stopped" | "Unavailable" | "Archived";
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
  incomplete?: boolean;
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

export interface ConnectRequest {
  port?: number | null;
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

export interface ControlProjectRequest {
  services?: string[] | null;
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
  provider?: string | null;
  login?: string | null;
  cloud?: string;
  image?: string;
  flavor?: string;
  cpuMillis?: number;
  memoryBytes?: number;
  diskBytes?: number;
  memoryReservationBytes?: number;
  backendNetwork?: string;
  keypair?: string;
  capabilities?: string[];
  maxProcesses?: number;
  droppedCapabilities?: string[];
  entrypoint?: string[];
  runAs?: string;
  workingDirectory?: string;
  sharedMemoryBytes?: number;
  ulimits?: string[];
  init?: boolean;
  readOnlyRoot?: boolean;
  tmpfs?: string[];
  hostname?: string;
  stopSignal?: string;
  openStdin?: boolean;
  extraHosts?: string[];
  extraGroups?: string[];
  command?: string[];
  environment?: Record<string, string | null>;
  secrets?: Record<string, string | null>;
  userData?: string;
  zone?: string;
  shutdownSeconds?: number;
  volumes?: {
    volume: string;
    path?: string | null;
    readOnly?: boolean | null;
    bus?: null | "scsi" | "virtio" | "sata";
    serial?: string | null;
  }[];
  hostPorts?: {
    outside: number;
    inside: number;
    protocol?: "tcp" | "udp";
    address?: string;
  }[];
  hostFolders?: string[];
  stateful?: boolean;
  together?: string;
  protect?: boolean;
  restartPolicy?: "always" | "onFailure" | "never";
  files?: {
    path: string;
    image: string;
    entry?: string;
  }[];
  healthCommand?: string;
  healthCommandIntervalSeconds?: number;
  healthCommandTimeoutSeconds?: number;
  healthCommandRetries?: number;
  minSize?: number;
  maxSize?: number;
  scaleOutThreshold?: number;
  scaleInThreshold?: number;
  scaleBy?: string;
  fixedSize?: number;
  schedules?: string[];
  port?: number;
  instancePort?: number;
  protocol?: "http" | "tcp";
  healthPath?: string;
  tlsPort?: number;
  onlyTls?: boolean;
  drainSeconds?: number;
  requestTimeoutSeconds?: number;
  maxConnectionsPerClient?: number;
  trustedProxies?: string[];
  responseTimeoutSeconds?: number;
  idleTimeoutSeconds?: number;
  healthHost?: string;
  healthStatus?: string;
  healthIntervalSeconds?: number;
  healthTimeoutSeconds?: number;
  stickySessions?: boolean;
  proxyProtocol?: "off" | "v1" | "v2";
  http2?: boolean;
  compression?: boolean;
  accessLog?: boolean;
  floatingAddress?: string;
  startupTimeoutSeconds?: number;
  unhealthyTimeoutSeconds?: number;
  releaseCommand?: string;
  releaseTimeoutSeconds?: number;
  job?: boolean;
  cron?: string;
  runTimeoutSeconds?: number;
  networkGroups?: string[];
  internalOnly?: boolean;
  networkNames?: string[];
  externalNetworks?: string[];
  aliases?: string[];
  rollout?: {
    mode?: "lazy" | "rolling";
    maxSurge?: number;
    minReady?: number;
    canary?: number;
    maxUnavailable?: number;
  };
  rebalance?: boolean;
  stopped?: boolean;
  dnsName?: string;
  createBastion?: boolean;
  bastionImage?: string;
  bastionPort?: number;
  vpnRoute?: string;
  masquerade?: string;
  blockTorrents?: boolean;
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

export interface CreateExitRequest {
  name: string;
  proxy?: string;
  username?: string;
  password?: string | null;
  wireguard?: string | null;
  inbound?: string;
  sourceAddress?: string;
  splitList?: string;
  allTraffic?: boolean;
  routes?: string[];
  nodes?: string[];
  whenDown?: "block" | "direct";
  probeUrl?: string;
  labels?: Record<string, string | null>;
}

export interface CreateFlavorRequest {
  name: string;
  cpuMillis?: number;
  memoryBytes: number;
  diskBytes?: number;
  memoryReservationBytes?: number;
  labels?: Record<string, string | null>;
}

export interface CreateImageRequest {
  name: string;
  digest: string;
  bytes: number;
  layout: "archive" | "layers" | "root" | "qcow2" | "raw" | "iso";
}

export interface CreateInboundRequest {
  name: string;
  node: string;
  route?: string;
  port?: number;
  protocol?: "vless" | "trojan" | "shadowsocks" | "vmess" | "hysteria2";
  transport?: "tcp" | "xhttp" | "grpc" | "ws" | "httpupgrade" | "quic";
  security?: "reality" | "tls" | "none";
  path?: string;
  cipher?: string;
  masquerade?: string;
  ownSite?: boolean;
  localPort?: number;
  proxyProtocol?: boolean;
  serverNames?: string[];
  selfSigned?: boolean;
  acmeDirectory?: string;
  hops?: string[];
  hopMasquerades?: string[];
  hopPort?: number;
  blockTorrents?: boolean;
  allowSmtp?: boolean;
  blockedPorts?: string[];
  blockedDomains?: string[];
  allowedNetworks?: string[];
  fingerprint?: string;
  alpn?: string[];
  multiplex?: number;
  fragment?: string;
  xhttpMode?: string;
  xhttpPadding?: string;
  xhttpExtra?: string[];
  salamander?: string;
  listed?: boolean;
  displayName?: string;
  position?: number;
  advertise?: string[];
  enabled?: boolean;
  split?: "default" | "all" | "except" | "only";
  splitList?: string;
  fallback?: boolean;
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
  image?: string;
  flavor?: string | null;
  cpuMillis?: number | null;
  memoryBytes?: number | null;
  diskBytes?: number | null;
  memoryReservationBytes?: number | null;
  running?: boolean;
  backendNetwork?: string;
  keypair?: string;
  capabilities?: string[];
  maxProcesses?: number;
  droppedCapabilities?: string[];
  entrypoint?: string[];
  runAs?: string;
  workingDirectory?: string;
  sharedMemoryBytes?: number;
  ulimits?: string[];
  init?: boolean;
  readOnlyRoot?: boolean;
  tmpfs?: string[];
  hostname?: string;
  stopSignal?: string;
  openStdin?: boolean;
  extraHosts?: string[];
  extraGroups?: string[];
  command?: string[];
  environment?: Record<string, string | null>;
  secrets?: Record<string, string | null>;
  userData?: string | null;
  ports?: {
    outside: number;
    inside: number;
    protocol?: "tcp" | "udp";
    address?: string;
  }[];
  class?: "keep" | "replica" | "singleton";
  disposableDisk?: boolean;
  protect?: boolean;
  sshKey?: string;
  restartPolicy?: "always" | "onFailure" | "never";
  shutdownSeconds?: number;
  bootOrder?: number;
  bootDelaySeconds?: number;
  firmware?: "bios" | "uefi";
  cpuModel?: string | null;
  bridges?: string[] | null;
  interfaces?: {
    bridge?: string;
    mac?: string;
    vlan?: number;
    model?: "virtio" | "e1000" | "e1000e" | "rtl8139" | "vmxnet3";
    slot?: number;
  }[] | null;
  diskBus?: "scsi" | "virtio" | "sata";
  uuid?: string | null;
  noCloudInit?: boolean | null;
  node?: string;
  zone?: string;
  apart?: string;
  together?: string;
  prefer?: string;
  vm?: boolean | null;
  pool?: string | null;
  volumes?: {
    volume: string;
    path?: string | null;
    readOnly?: boolean | null;
    bus?: null | "scsi" | "virtio" | "sata";
    serial?: string | null;
  }[] | null;
  labels?: Record<string, string | null>;
}

export interface CreateJobRequest {
  name: string;
  labels?: Record<string, string | null>;
  login?: string | null;
  image?: string;
  flavor?: string;
  cpuMillis?: number;
  memoryBytes?: number;
  diskBytes?: number;
  memoryReservationBytes?: number;
  backendNetwork?: string;
  keypair?: string;
  capabilities?: string[];
  maxProcesses?: number;
  droppedCapabilities?: string[];
  entrypoint?: string[];
  runAs?: string;
  workingDirectory?: string;
  sharedMemoryBytes?: number;
  ulimits?: string[];
  init?: boolean;
  readOnlyRoot?: boolean;
  tmpfs?: string[];
  hostname?: string;
  stopSignal?: string;
  openStdin?: boolean;
  extraHosts?: string[];
  extraGroups?: string[];
  command?: string[];
  environment?: Record<string, string | null>;
  secrets?: Record<string, string | null>;
  userData?: string;
  zone?: string;
  shutdownSeconds?: number;
  volumes?: {
    volume: string;
    path?: string | null;
    readOnly?: boolean | null;
    bus?: null | "scsi" | "virtio" | "sata";
    serial?: string | null;
  }[];
  hostFolders?: string[];
  together?: string;
  files?: {
    path: string;
    image: string;
    entry?: string;
  }[];
  cron?: string;
  runTimeoutSeconds?: number;
  networkGroups?: string[];
  internalOnly?: boolean;
  networkNames?: string[];
  externalNetworks?: string[];
  stopped?: boolean;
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
  speedLimitMbps?: number | null;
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
  algorithm?: "leastLoaded" | "roundRobin" | "all";
  split?: "default" | "all" | "except" | "only";
  splitList?: string;
  labels?: Record<string, string | null>;
}

export interface CreateSecretRequest {
  name: string;
  value?: string | null;
  generate?: boolean | null;
  user?: string;
  labels?: Record<string, string | null>;
}

export interface CreateServiceRequest {
  name: string;
  labels?: Record<string, string | null>;
  login?: string | null;
  image?: string;
  flavor?: string;
  cpuMillis?: number;
  memoryBytes?: number;
  diskBytes?: number;
  memoryReservationBytes?: number;
  backendNetwork?: string;
  keypair?: string;
  capabilities?: string[];
  maxProcesses?: number;
  droppedCapabilities?: string[];
  entrypoint?: string[];
  runAs?: string;
  workingDirectory?: string;
  sharedMemoryBytes?: number;
  ulimits?: string[];
  init?: boolean;
  readOnlyRoot?: boolean;
  tmpfs?: string[];
  hostname?: string;
  stopSignal?: string;
  openStdin?: boolean;
  extraHosts?: string[];
  extraGroups?: string[];
  command?: string[];
  environment?: Record<string, string | null>;
  secrets?: Record<string, string | null>;
  userData?: string;
  zone?: string;
  shutdownSeconds?: number;
  volumes?: {
    volume: string;
    path?: string | null;
    readOnly?: boolean | null;
    bus?: null | "scsi" | "virtio" | "sata";
    serial?: string | null;
  }[];
  hostPorts?: {
    outside: number;
    inside: number;
    protocol?: "tcp" | "udp";
    address?: string;
  }[];
  hostFolders?: string[];
  stateful?: boolean;
  together?: string;
  protect?: boolean;
  restartPolicy?: "always" | "onFailure" | "never";
  files?: {
    path: string;
    image: string;
    entry?: string;
  }[];
  healthCommand?: string;
  healthCommandIntervalSeconds?: number;
  healthCommandTimeoutSeconds?: number;
  healthCommandRetries?: number;
  minSize?: number;
  maxSize?: number;
  scaleOutThreshold?: number;
  scaleInThreshold?: number;
  scaleBy?: string;
  fixedSize?: number;
  schedules?: string[];
  port?: number;
  instancePort?: number;
  protocol?: "http" | "tcp";
  healthPath?: string;
  tlsPort?: number;
  onlyTls?: boolean;
  drainSeconds?: number;
  requestTimeoutSeconds?: number;
  maxConnectionsPerClient?: number;
  trustedProxies?: string[];
  responseTimeoutSeconds?: number;
  idleTimeoutSeconds?: number;
  healthHost?: string;
  healthStatus?: string;
  healthIntervalSeconds?: number;
  healthTimeoutSeconds?: number;
  stickySessions?: boolean;
  proxyProtocol?: "off" | "v1" | "v2";
  http2?: boolean;
  compression?: boolean;
  accessLog?: boolean;
  floatingAddress?: string;
  startupTimeoutSeconds?: number;
  unhealthyTimeoutSeconds?: number;
  releaseCommand?: string;
  releaseTimeoutSeconds?: number;
  runTimeoutSeconds?: number;
  networkGroups?: string[];
  internalOnly?: boolean;
  networkNames?: string[];
  externalNetworks?: string[];
  aliases?: string[];
  rollout?: {
    mode?: "lazy" | "rolling";
    maxSurge?: number;
    minReady?: number;
    canary?: number;
    maxUnavailable?: number;
  };
  rebalance?: boolean;
  stopped?: boolean;
  dnsName?: string;
  createBastion?: boolean;
  bastionImage?: string;
  bastionPort?: number;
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
  project?: string | null;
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
  speedLimitMbps?: number | null;
  telegramId?: number | null;
  labels?: Record<string, string | null>;
}

export interface CreateVolumeRequest {
  name: string;
  bytes?: number | null;
  pool?: string;
  node?: string;
  image?: string;
  replicateTo?: string;
  replicateEverySeconds?: number | null;
  replicateEveryMinutes?: number | null;
  maxDataLossMinutes?: number | null;
  labels?: Record<string, string | null>;
}

export interface CreateWebhookRequest {
  name: string;
  url?: string | null;
  secret?: string | null;
  events?: boolean;
  severity?: "notice" | "warning" | "alarm";
  audit?: boolean;
  users?: boolean;
  types?: string[];
  telegramChat?: string;
  telegramTopic?: number;
  shopFormat?: "none" | "marzban" | "remnawave";
  labels?: Record<string, string | null>;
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

export interface DeployProjectRequest {
  definition?: {
    services: {
      name: string;
      image: string;
      built?: string;
      settings?: Record<string, unknown>;
      volumes?: {
        volume: string;
        path: string;
        readOnly?: boolean;
      }[];
      files?: {
        path: string;
        source?: string;
        text?: string;
        secret?: string;
        archive?: string;
        entry?: string;
      }[];
      domains?: {
        name: string;
        settings?: Record<string, unknown>;
      }[];
      dependsOn?: {
        service: string;
        healthy?: boolean;
      }[];
      runsOnDeploy?: boolean;
    }[];
    volumes?: {
      key: string;
      name?: string;
      external?: boolean;
      seed?: string;
      settings?: Record<string, unknown>;
    }[];
    origin?: {
      files: {
        name: string;
        text: string;
      }[];
      variables: Record<string, unknown>;
    } | null;
  } | null;
  compose?: string | null;
  variables?: string | null;
  source: string;
  takeOver?: boolean | null;
}

export interface DeployedFiles {
  version: number;
  files: {
    name: string;
    text: string;
  }[];
  variables: string[];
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
  incomplete?: boolean;
}

export interface Domain {
  id: string;
  name: string;
  generation: number;
  createdAt: string;
  labels: Record<string, string>;
  revision: number;
  conditions?: HealthCondition[];
  cluster: string;
  instance: string;
  port: number;
  passthrough: boolean;
  allowHttp: boolean;
  redirectTo: string;
  acme: boolean;
  serves: boolean;
  expiresAt: string | null;
  why: string;
}

export interface DomainList {
  items: Domain[];
  continue?: string;
  revision: number;
  incomplete?: boolean;
}

export interface DownloadImageRequest {
  name: string;
  url: string;
  checksum: string;
}

export interface Elastic {
  provider: "workers" | "openstack";
  application: null | "service" | "job";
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
  droppedCapabilities: string[];
  entrypoint: string[];
  runAs: string;
  workingDirectory: string;
  sharedMemoryBytes: number;
  ulimits: string[];
  init: boolean;
  readOnlyRoot: boolean;
  tmpfs: string[];
  hostname: string;
  stopSignal: string;
  openStdin: boolean;
  extraHosts: string[];
  extraGroups: string[];
  command: string[];
  environment: string[];
  secrets: Record<string, string>;
  zone: string;
  login: string;
  cpuMillis: number | null;
  memoryBytes: number | null;
  diskBytes: number | null;
  memoryReservationBytes: number | null;
  version: number;
  versions: Version[];
  shutdownSeconds: number;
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
  http2: boolean;
  compression: boolean;
  accessLog: boolean;
  floatingAddress: string;
  startupTimeoutSeconds: number;
  unhealthyTimeoutSeconds: number;
  releaseCommand: string;
  releaseTimeoutSeconds: number;
  job: boolean;
  cron: string;
  runTimeoutSeconds: number;
  healthCommand: string;
  healthCommandIntervalSeconds: number;
  healthCommandTimeoutSeconds: number;
  healthCommandRetries: number;
  volumes: Mount[];
  hostPorts: {
    outside: number;
    inside: number;
    protocol: "tcp" | "udp";
    address: string;
  }[];
  hostFolders: string[];
  stateful: boolean;
  together: string;
  protect: boolean;
  restartPolicy: "always" | "onFailure" | "never";
  files: {
    path: string;
    image: string;
    entry: string;
  }[];
  networkGroups: string[];
  internalOnly: boolean;
  networkNames: string[];
  externalNetworks: string[];
  project: string;
  aliases: string[];
  runs: {
    version: number;
    state: "running" | "succeeded" | "failed";
    instance: string;
    name: string;
    node: string;
    since: string;
    message: string;
    trigger: "request" | "schedule" | "release";
    command: string;
    startedAt: string;
    exitCode: number | null;
  }[];
  nextRunAt: string | null;
  createBastion: boolean;
  bastionImage: string;
  bastionPort: number;
  vpnRoute: string;
  masquerade: string;
  blockTorrents: boolean;
  rollout: {
    mode: "lazy" | "rolling";
    maxSurge: number;
    minReady: number;
    canary: number;
    maxUnavailable: number;
  };
  rolloutOverride: {
    mode: "lazy" | "rolling";
    maxSurge: number;
    minReady: number;
    canary: number;
    maxUnavailable: number;
  } | null;
  rolloutStatus: {
    version: number;
    phase: "Releasing"
      | "Progressing"
      | "Stalled"
      | "Paused"
      | "Deferred"
      | "Blocked"
      | "Complete"
      | "Failed"
      | "RolledBack"
      | "Superseded";
    message: string;
    updated: number;
    desired: number;
    outdated: number;
    deadline: string | null;
  };
  rebalance: boolean;
  stopped: boolean;
  dnsName: string;
  publishedName: string;
  stack: {
    name: string;
    id: string;
  } | null;
  internalNames: string[];
  floating: {
    heldBy: string[];
    problem: string;
  } | null;
  release: {
    version: number;
    state: "running" | "succeeded" | "failed";
    instance: string;
    name: string;
    node: string;
    since: string;
    message: string;
    trigger: "request" | "schedule" | "release";
    command: string;
    startedAt: string;
    exitCode: number | null;
  } | null;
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
    nodeAddress: string;
    state: "Pending" | "Running" | "Stopped" | "Failed" | "Moving" | "Unreachable" | "Blocked";
    why: string;
    healthy: boolean;
    leaving: boolean;
    cpu: number | null;
    address: string;
  }[];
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

export interface EmptiedTrash {
  entries: number;
  bytes: number;
  unrequested: number;
}

export interface EmptyTrashRequest {
  name?: string | null;
  forever?: boolean | null;
}

export interface Event {
  id: string;
  name: string;
  generation: number;
  createdAt: string;
  labels: Record<string, string>;
  revision: number;
  conditions?: HealthCondition[];
  severity: "notice" | "warning" | "alarm";
  reason: string;
  subject: string;
  text: string;
  resolves?: string;
}

export interface EventList {
  items: Event[];
  continue?: string;
  revision: number;
  incomplete?: boolean;
}

export interface Exit {
  id: string;
  name: string;
  generation: number;
  createdAt: string;
  labels: Record<string, string>;
  revision: number;
  conditions?: HealthCondition[];
  proxy: string;
  username: string;
  inbound: string;
  sourceAddress: string;
  splitList: string;
  allTraffic: boolean;
  routes: string[];
  nodes: string[];
  whenDown: "block" | "direct";
  probeUrl: string;
  via: string;
  splitListName: string;
  routeNames: string[];
  nodeNames: string[];
  status: {
    state: "Unused" | "Pending" | "Up" | "Down";
    why: string;
  };
}

export interface ExitList {
  items: Exit[];
  continue?: string;
  revision: number;
  incomplete?: boolean;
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

export interface FinishUploadRequest {
  digest: string;
  firmwareVariables?: string | null;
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
  conditions?: HealthCondition[];
  cpuMillis: number;
  memoryBytes: number;
  diskBytes: number;
  memoryReservationBytes: number;
}

export interface FlavorList {
  items: Flavor[];
  continue?: string;
  revision: number;
  incomplete?: boolean;
}

export interface Guest {
  vm: boolean;
  cpuMillis: number;
  memoryBytes: number;
  diskBytes: number;
  memoryReservationBytes: number;
  restartPolicy: "always" | "onFailure" | "never";
  shutdownSeconds: number;
  bootOrder: number;
  bootDelaySeconds: number;
  sshKey: string;
  machine: {
    firmware: "bios" | "uefi";
    cpuModel: string;
    bridges: string[];
    interfaces: {
      bridge: string;
      mac: string;
      vlan: number;
      model: "virtio" | "e1000" | "e1000e" | "rtl8139" | "vmxnet3";
      slot: number;
    }[];
    diskBus: "scsi" | "virtio" | "sata";
    uuid: string;
    noCloudInit: boolean;
    restoredFrom: string;
  } | null;
  identity?: MachineIdentity;
  volumes: Mount[];
  migration: string;
  disposableDisk: boolean;
  protect: boolean;
  snapshots: GuestSnapshot[];
  protection: null | Protection;
}

export interface GuestSnapshot {
  name: string;
  at: string;
  volumes: string[];
}

export interface Health {
  status: string;
}

export interface HealthCondition {
  type: string;
  impact: "advice" | "warning" | "urgent" | "fault";
  subject: string;
  name: string;
  since: string;
  message: string;
  cause: string;
  remedy: string;
  planned: boolean;
}

export interface Image {
  id: string;
  name: string;
  generation: number;
  createdAt: string;
  labels: Record<string, string>;
  revision: number;
  conditions?: HealthCondition[];
  digest: string;
  bytes: number;
  layout: "archive" | "layers" | "root" | "qcow2" | "raw" | "iso";
  complete: boolean;
  reference: string;
  login: string;
  managed: boolean;
}

export interface ImageList {
  items: Image[];
  continue?: string;
  revision: number;
  incomplete?: boolean;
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
    protocol: "vless" | "trojan" | "shadowsocks" | "vmess" | "hysteria2";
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
  conditions?: HealthCondition[];
  node: string;
  route: string;
  port: number;
  protocol: "vless" | "trojan" | "shadowsocks" | "vmess" | "hysteria2";
  transport: "tcp" | "xhttp" | "grpc" | "ws" | "httpupgrade" | "quic";
  security: "reality" | "tls" | "none";
  path: string;
  cipher: string;
  masquerade: string;
  ownSite: boolean;
  localPort: number;
  proxyProtocol: boolean;
  serverNames: string[];
  selfSigned: boolean;
  acmeDirectory: string;
  hops: string[];
  hopMasquerades: string[];
  hopPort: number;
  blockTorrents: boolean;
  allowSmtp: boolean;
  blockedPorts: string[];
  blockedDomains: string[];
  allowedNetworks: string[];
  fingerprint: string;
  alpn: string[];
  multiplex: number;
  fragment: string;
  xhttpMode: string;
  xhttpPadding: string;
  xhttpExtra: string[];
  salamander: string;
  listed: boolean;
  displayName: string;
  position: number;
  advertise: string[];
  enabled: boolean;
  split: "default" | "all" | "except" | "only";
  splitList: string;
  fallback: boolean;
  idleTimeoutSeconds: number;
  connectionLogSeconds: number;
  nodeName: string;
  routeName: string;
  hopNames: string[];
  hopPorts: number[];
  splitListName: string;
  stack: string;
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
      | "overQuota"
      | "suspect";
  };
  online: number;
  bytesPerSecond: number;
}

export interface InboundList {
  items: Inbound[];
  continue?: string;
  revision: number;
  incomplete?: boolean;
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
  conditions?: HealthCondition[];
  image: string;
  imageName: string;
  flavor: string;
  flavorName: string;
  backendNetwork: string;
  keypair: string;
  userData: boolean;
  capabilities: string[];
  maxProcesses: number;
  droppedCapabilities: string[];
  entrypoint: string[];
  runAs: string;
  workingDirectory: string;
  sharedMemoryBytes: number;
  ulimits: string[];
  init: boolean;
  readOnlyRoot: boolean;
  tmpfs: string[];
  hostname: string;
  stopSignal: string;
  openStdin: boolean;
  extraHosts: string[];
  extraGroups: string[];
  command: string[];
  environment: string[];
  secrets: Record<string, string>;
  zone: string;
  address: string;
  running: boolean;
  ports: {
    outside: number;
    inside: number;
    protocol: "tcp" | "udp";
    address: string;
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
  incomplete?: boolean;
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
  incomplete?: boolean;
}

export interface InstanceList {
  items: Instance[];
  continue?: string;
  revision: number;
  incomplete?: boolean;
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
  conditions?: HealthCondition[];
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
  incomplete?: boolean;
}

export interface JoinStringWithSecret {
  id: string;
  name: string;
  generation: number;
  createdAt: string;
  labels: Record<string, string>;
  revision: number;
  conditions?: HealthCondition[];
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
  conditions?: HealthCondition[];
  publicKey: string;
}

export interface KeypairList {
  items: Keypair[];
  continue?: string;
  revision: number;
  incomplete?: boolean;
}

export interface LastConnection {
  at: string;
  nodeName: string;
}

export interface LastFetch {
  at: string;
  app: string;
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
  conditions?: HealthCondition[];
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
  incomplete?: boolean;
}

export interface LocateMastersRequest {
  credentialHash: string;
}

export interface LoginPolicy {
  requireTotp: boolean;
}

export interface MachineIdentity {
  smbiosUuid: string;
  cards: {
    bridge: string;
    mac: string;
    vlan: number;
    model: "virtio" | "e1000" | "e1000e" | "rtl8139" | "vmxnet3";
    slot: number;
  }[];
}

export interface Mail {
  server: string;
  port: number;
  security: "starttls" | "tls" | "none";
  user: string;
  from: string;
  to: string[];
  oauth?: {
    tokenUrl: string;
    clientId: string;
  };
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
    distress: null | "outOfMemory" | "blockedOnDisk" | "paused";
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
  silentPeers?: string[];
}

export interface MetricsList {
  items: Metrics[];
  continue?: string;
  revision: number;
  incomplete?: boolean;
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
  readOnly: boolean;
  bus?: "scsi" | "virtio" | "sata";
  serial?: string;
  automatic?: boolean;
}

export interface Network {
  id: string;
  name: string;
  generation: number;
  createdAt: string;
  labels: Record<string, string>;
  revision: number;
  conditions?: HealthCondition[];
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
  incomplete?: boolean;
}

export interface Node {
  id: string;
  name: string;
  generation: number;
  createdAt: string;
  labels: Record<string, string>;
  revision: number;
  conditions?: HealthCondition[];
  roles: ("master" | "worker" | "witness" | "observer")[];
  purposes: ("vpn" | "instances" | "balancer")[];
  hostFolders: string[];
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
  needsReboot?: string;
  active: boolean;
  voter: boolean;
  live: null | Metrics;
  trafficBytes: number;
  trafficQuotaBytes: number;
  trafficResetDay: number;
  trafficDirection: "both" | "out" | "larger";
  trafficQuotaUsage?: {
    usedBytes: number;
    resetsAt: string;
    networkInterface: string | null;
  };
  machines: {
    accelerator: string;
    version: string;
    cpuModel: string;
    uefi: boolean;
    bridges: string[];
    processor: {
      vendor: string;
      protections: string[];
    } | null;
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
  incomplete?: boolean;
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
  conditions?: HealthCondition[];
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
  incomplete?: boolean;
}

export interface Panel {
  id: string;
  name: string;
  generation: number;
  createdAt: string;
  labels: Record<string, string>;
  revision: number;
  conditions?: HealthCondition[];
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
  incomplete?: boolean;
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
  conditions?: HealthCondition[];
  driver: "directory" | "btrfs" | "lvmThin" | "zfs" | "shared";
  source: string;
  nodes: string[];
}

export interface PoolList {
  items: Pool[];
  continue?: string;
  revision: number;
  incomplete?: boolean;
}

export interface PoolUsage {
  pool: string;
  nodeName: string;
  usedBytes: number;
  totalBytes: number;
  allocatedBytes: number;
  snapshots: number;
}

export interface PoolUsageList {
  items: PoolUsage[];
  continue?: string;
  revision: number;
  incomplete?: boolean;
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

export interface Project {
  id: string;
  name: string;
  generation: number;
  createdAt: string;
  labels: Record<string, string>;
  revision: number;
  conditions?: HealthCondition[];
  state: "Updating" | "Active" | "Stopped" | "Degraded" | "Failed";
  why: string;
  version: number;
  source: string;
  operation: string;
  services: {
    name: string;
    id: string;
    resourceName: string;
    type: string;
    image: string;
    state: "Provisioning" | "Active" | "Degraded" | "Stopped" | "Unavailable" | "Archived";
    why: string;
    healthy: number;
    size: number;
    addresses: string[];
    protection: string;
    instances: string[];
  }[];
  volumes: {
    key: string;
    id: string;
    name: string;
    bytes: number;
    grows: boolean;
    usedBytes?: number;
    services: string[];
    nodeName: string;
    replicaNodeName: string;
  }[];
  versions: {
    number: number;
    createdAt: string;
    actor: string;
    phase: "Deploying" | "Deployed" | "RollingBack" | "RolledBack" | "Failed";
    changes: string[];
    rollbackTo: number | null;
    why: string;
  }[];
  backedUpAt: string | null;
}

export interface ProjectBackup {
  id: string;
  project: string;
  savedAt: string;
  volumeBytes: number;
}

export interface ProjectBackupList {
  items: ProjectBackup[];
  continue?: string;
  revision: number;
  incomplete?: boolean;
}

export interface ProjectInputs {
  layers: {
    digest: string;
    bytes: number;
  }[];
  hostFolders: string[];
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

export interface ProjectList {
  items: Project[];
  continue?: string;
  revision: number;
  incomplete?: boolean;
}

export interface ProjectPlan {
  project: string;
  changes: {
    action: "create" | "update" | "delete" | "unchanged";
    kind: string;
    name: string;
    fields: {
      field: string;
      from: string;
      to: string;
    }[];
  }[];
  notes: string[];
  takeovers: string[];
  destroys: string[];
  uploads: string[];
  architecture: string;
}

export interface ProjectUpload {
  missing: string[];
}

export interface ProjectUploadProgress {
  arrived: number;
}

export interface ProjectUploadRequest {
  digest: string;
  bytes: number;
  service?: string | null;
  layers?: {
    digest: string;
    bytes: number;
  }[] | null;
}

export interface Protection {
  failsOver: boolean;
  summary: string;
  replicatedAt: string | null;
  lastBackupAt: string | null;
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

export interface RebootRequest {
  nodes?: string[] | null;
  all?: boolean | null;
  skip?: string[] | null;
  update?: boolean | null;
  ifNeeded?: boolean | null;
  nodeTimeoutSeconds?: number | null;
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

export interface ReplaceRowRequest {
  content: string;
}

export interface Replication {
  nodeName: string;
  everySeconds: number;
  everyMinutes: number;
  maxDataLossMinutes: number;
  dataFrom: string | null;
  verifiedAt: string | null;
}

export interface Repository {
  id: string;
  name: string;
  generation: number;
  createdAt: string;
  labels: Record<string, string>;
  revision: number;
  conditions?: HealthCondition[];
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
  secondary: boolean;
  error: string;
  verifyError: string;
}

export interface RepositoryItem {
  id: string;
  type: "project" | "container" | "vm" | "volume";
  name: string;
  diskBytes: number;
  savedAt: string;
}

export interface RepositoryItemList {
  items: RepositoryItem[];
  continue?: string;
  revision: number;
  incomplete?: boolean;
}

export interface RepositoryList {
  items: Repository[];
  continue?: string;
  revision: number;
  incomplete?: boolean;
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

export interface RestoreFromTrashRequest {
  name?: string | null;
}

export interface RestoreInstanceRequest {
  backup?: string | null;
  repository?: string | null;
}

export interface RestoreProjectRequest {
  backup?: string | null;
  repository?: string | null;
  inPlace?: boolean | null;
  stopped?: boolean | null;
}

export interface RestoreVolumeRequest {
  backup?: string | null;
  repository?: string | null;
  name?: string | null;
  inPlace?: boolean | null;
}

export interface RestoredFromTrash {
  kind: string;
  id: string;
  name: string;
  notes: string[];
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

export interface RollBackProjectRequest {
  version?: number | null;
}

export interface RollbackRequest {
  version?: number | null;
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
  conditions?: HealthCondition[];
  algorithm: "leastLoaded" | "roundRobin" | "all";
  split: "default" | "all" | "except" | "only";
  splitList: string;
  splitListName: string;
  inbounds: string[];
  online: number;
  status: {
    inbounds: number;
    live: number;
  };
}

export interface RouteList {
  items: Route[];
  continue?: string;
  revision: number;
  incomplete?: boolean;
}

export interface RowContent {
  content: string;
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

export interface SecondDestination {
  to: string;
  endpoint?: string;
  region?: string;
}

export interface Secret {
  id: string;
  name: string;
  generation: number;
  createdAt: string;
  labels: Record<string, string>;
  revision: number;
  conditions?: HealthCondition[];
  version: number;
  changedAt: string;
  generated: boolean;
  user: string;
  usedBy: {
    kind: string;
    noun: string;
    id: string;
    name: string;
    current: boolean;
  }[];
}

export interface SecretList {
  items: Secret[];
  continue?: string;
  revision: number;
  incomplete?: boolean;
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
  oauth?: {
    tokenUrl: string;
    clientId: string;
  } | null;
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

export interface ShortenRequest {
  seconds: number;
}

export interface ShutdownRequest {
  force?: boolean | null;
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
  cpuMillis?: number;
  memoryBytes?: number;
  diskBytes?: number;
  memoryReservationBytes?: number;
  backendNetwork?: string;
  keypair?: string;
  capabilities?: string[];
  maxProcesses?: number;
  droppedCapabilities?: string[];
  entrypoint?: string[];
  runAs?: string;
  workingDirectory?: string;
  sharedMemoryBytes?: number;
  ulimits?: string[];
  init?: boolean;
  readOnlyRoot?: boolean;
  tmpfs?: string[];
  hostname?: string;
  stopSignal?: string;
  openStdin?: boolean;
  extraHosts?: string[];
  extraGroups?: string[];
  command?: string[];
  environment?: Record<string, string | null>;
  secrets?: Record<string, string | null>;
  userData?: string;
  zone?: string;
  shutdownSeconds?: number;
  volumes?: {
    volume: string;
    path?: string | null;
    readOnly?: boolean | null;
    bus?: null | "scsi" | "virtio" | "sata";
    serial?: string | null;
  }[];
  hostPorts?: {
    outside: number;
    inside: number;
    protocol?: "tcp" | "udp";
    address?: string;
  }[];
  hostFolders?: string[];
  stateful?: boolean;
  together?: string;
  protect?: boolean;
  restartPolicy?: "always" | "onFailure" | "never";
  files?: {
    path: string;
    image: string;
    entry?: string;
  }[];
  healthCommand?: string;
  healthCommandIntervalSeconds?: number;
  healthCommandTimeoutSeconds?: number;
  healthCommandRetries?: number;
  minSize?: number;
  maxSize?: number;
  scaleOutThreshold?: number;
  scaleInThreshold?: number;
  scaleBy?: string;
  fixedSize?: number;
  schedules?: string[];
  port?: number;
  instancePort?: number;
  protocol?: "http" | "tcp";
  healthPath?: string;
  tlsPort?: number;
  onlyTls?: boolean;
  drainSeconds?: number;
  requestTimeoutSeconds?: number;
  maxConnectionsPerClient?: number;
  trustedProxies?: string[];
  responseTimeoutSeconds?: number;
  idleTimeoutSeconds?: number;
  healthHost?: string;
  healthStatus?: string;
  healthIntervalSeconds?: number;
  healthTimeoutSeconds?: number;
  stickySessions?: boolean;
  proxyProtocol?: "off" | "v1" | "v2";
  http2?: boolean;
  compression?: boolean;
  accessLog?: boolean;
  floatingAddress?: string;
  startupTimeoutSeconds?: number;
  unhealthyTimeoutSeconds?: number;
  releaseCommand?: string;
  releaseTimeoutSeconds?: number;
  job?: boolean;
  cron?: string;
  runTimeoutSeconds?: number;
  networkGroups?: string[];
  internalOnly?: boolean;
  networkNames?: string[];
  externalNetworks?: string[];
  aliases?: string[];
  rollout?: {
    mode?: "lazy" | "rolling";
    maxSurge?: number;
    minReady?: number;
    canary?: number;
    maxUnavailable?: number;
  };
  rebalance?: boolean;
  stopped?: boolean;
  dnsName?: string;
  createBastion?: boolean;
  bastionImage?: string;
  bastionPort?: number;
  vpnRoute?: string;
  masquerade?: string;
  blockTorrents?: boolean;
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
  conditions?: HealthCondition[];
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
  incomplete?: boolean;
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

export interface StartRunRequest {
  command?: string[] | null;
  input?: boolean | null;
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
    incomplete?: boolean;
  };
  probes: {
    node: string;
    host: string;
    port: number;
    result: "open" | "refused" | "silent";
  }[];
  clockMillis: number;
}

export interface SubscriptionAddress {
  url: string;
  nodeNames: string[];
  users: number;
  recentUsers: number;
  waitingUsers: number;
}

export interface SubscriptionAddresses {
  items: SubscriptionAddress[];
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
  conditions?: HealthCondition[];
  role: "admin" | "operator" | "support" | "viewer" | "reseller";
  kinds: string[];
  verbs: ("read" | "create" | "update" | "delete")[];
  project: string;
  owner: string;
  createdBy: string;
  expiresAt?: string;
}

export interface TokenList {
  items: Token[];
  continue?: string;
  revision: number;
  incomplete?: boolean;
}

export interface TokenWithSecret {
  id: string;
  name: string;
  generation: number;
  createdAt: string;
  labels: Record<string, string>;
  revision: number;
  conditions?: HealthCondition[];
  role: "admin" | "operator" | "support" | "viewer" | "reseller";
  kinds: string[];
  verbs: ("read" | "create" | "update" | "delete")[];
  project: string;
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

export interface Trash {
  id: string;
  name: string;
  generation: number;
  createdAt: string;
  labels: Record<string, string>;
  revision: number;
  conditions?: HealthCondition[];
  kind: string;
  cause: "deleted"
    | "replaced"
    | "rollback"
    | "newImage"
    | "backupRestore"
    | "migration"
    | "failover"
    | "clusterRestore";
  actor?: string;
  expiresAt?: string;
  awaits: string[];
  bytes: number;
  data: TrashedData[];
}

export interface TrashList {
  items: Trash[];
  continue?: string;
  revision: number;
  incomplete?: boolean;
}

export interface TrashedData {
  form: "volume" | "snapshot" | "root";
  name: string;
  nodeName: string;
  bytes: number;
}

export interface UnreadableRow {
  key: string;
  name?: string;
  why: string;
}

export interface UnreadableRowList {
  items: UnreadableRow[];
  continue?: string;
  revision: number;
  incomplete?: boolean;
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
  at?: string | null;
  keep?: number | null;
  savesData?: boolean | null;
  excluded?: string[] | null;
  passphrase?: string | null;
  endpoint?: string | null;
  region?: string | null;
  accessKey?: string | null;
  secretKey?: string | null;
  second?: {
    to?: string | null;
    endpoint?: string | null;
    region?: string | null;
    accessKey?: string | null;
    secretKey?: string | null;
  } | null;
}

export interface UpdateClusterRequest {
  name?: string | null;
  labels?: Record<string, string | null>;
  provider?: string | null;
  login?: string | null;
  cloud?: string;
  image?: string;
  flavor?: string;
  cpuMillis?: number;
  memoryBytes?: number;
  diskBytes?: number;
  memoryReservationBytes?: number;
  backendNetwork?: string;
  keypair?: string;
  capabilities?: string[];
  maxProcesses?: number;
  droppedCapabilities?: string[];
  entrypoint?: string[];
  runAs?: string;
  workingDirectory?: string;
  sharedMemoryBytes?: number;
  ulimits?: string[];
  init?: boolean;
  readOnlyRoot?: boolean;
  tmpfs?: string[];
  hostname?: string;
  stopSignal?: string;
  openStdin?: boolean;
  extraHosts?: string[];
  extraGroups?: string[];
  command?: string[];
  environment?: Record<string, string | null>;
  secrets?: Record<string, string | null>;
  userData?: string;
  zone?: string;
  shutdownSeconds?: number;
  volumes?: {
    volume: string;
    path?: string | null;
    readOnly?: boolean | null;
    bus?: null | "scsi" | "virtio" | "sata";
    serial?: string | null;
  }[];
  hostPorts?: {
    outside: number;
    inside: number;
    protocol?: "tcp" | "udp";
    address?: string;
  }[];
  hostFolders?: string[];
  stateful?: boolean;
  together?: string;
  protect?: boolean;
  restartPolicy?: "always" | "onFailure" | "never";
  files?: {
    path: string;
    image: string;
    entry?: string;
  }[];
  healthCommand?: string;
  healthCommandIntervalSeconds?: number;
  healthCommandTimeoutSeconds?: number;
  healthCommandRetries?: number;
  minSize?: number;
  maxSize?: number;
  scaleOutThreshold?: number;
  scaleInThreshold?: number;
  scaleBy?: string;
  fixedSize?: number;
  schedules?: string[];
  port?: number;
  instancePort?: number;
  protocol?: "http" | "tcp";
  healthPath?: string;
  tlsPort?: number;
  onlyTls?: boolean;
  drainSeconds?: number;
  requestTimeoutSeconds?: number;
  maxConnectionsPerClient?: number;
  trustedProxies?: string[];
  responseTimeoutSeconds?: number;
  idleTimeoutSeconds?: number;
  healthHost?: string;
  healthStatus?: string;
  healthIntervalSeconds?: number;
  healthTimeoutSeconds?: number;
  stickySessions?: boolean;
  proxyProtocol?: "off" | "v1" | "v2";
  http2?: boolean;
  compression?: boolean;
  accessLog?: boolean;
  floatingAddress?: string;
  startupTimeoutSeconds?: number;
  unhealthyTimeoutSeconds?: number;
  releaseCommand?: string;
  releaseTimeoutSeconds?: number;
  job?: boolean;
  cron?: string;
  runTimeoutSeconds?: number;
  networkGroups?: string[];
  internalOnly?: boolean;
  networkNames?: string[];
  externalNetworks?: string[];
  aliases?: string[];
  rollout?: {
    mode?: "lazy" | "rolling";
    maxSurge?: number;
    minReady?: number;
    canary?: number;
    maxUnavailable?: number;
  };
  rebalance?: boolean;
  stopped?: boolean;
  dnsName?: string;
  createBastion?: boolean;
  bastionImage?: string;
  bastionPort?: number;
  vpnRoute?: string;
  masquerade?: string;
  blockTorrents?: boolean;
  rolloutOverride?: {
    mode?: "lazy" | "rolling";
    maxSurge?: number;
    minReady?: number;
    canary?: number;
    maxUnavailable?: number;
  } | null;
  profileTitle?: string | null;
  supportUrl?: string | null;
  defaultLanguage?: string | null;
  logo?: string | null;
  announcement?: string | null;
  subscriptionHeaders?: string[] | null;
  shopApi?: null | "none" | "marzban" | "remnawave";
  expiryReminders?: string[] | null;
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
  redirectTo?: string | null;
  certificate?: string | null;
  key?: string | null;
}

export interface UpdateExitRequest {
  name?: string;
  proxy?: string;
  username?: string;
  password?: string | null;
  wireguard?: string | null;
  inbound?: string;
  sourceAddress?: string;
  splitList?: string;
  allTraffic?: boolean;
  routes?: string[];
  nodes?: string[];
  whenDown?: "block" | "direct";
  probeUrl?: string;
  labels?: Record<string, string | null>;
}

export interface UpdateFlavorRequest {
  name?: string;
  labels?: Record<string, string | null>;
}

export interface UpdateInboundRequest {
  name?: string;
  route?: string;
  port?: number;
  path?: string;
  masquerade?: string;
  ownSite?: boolean;
  localPort?: number;
  proxyProtocol?: boolean;
  serverNames?: string[];
  selfSigned?: boolean;
  acmeDirectory?: string;
  hops?: string[];
  hopMasquerades?: string[];
  hopPort?: number;
  blockTorrents?: boolean;
  allowSmtp?: boolean;
  blockedPorts?: string[];
  blockedDomains?: string[];
  allowedNetworks?: string[];
  fingerprint?: string;
  alpn?: string[];
  multiplex?: number;
  fragment?: string;
  xhttpMode?: string;
  xhttpPadding?: string;
  xhttpExtra?: string[];
  salamander?: string;
  listed?: boolean;
  displayName?: string;
  position?: number;
  advertise?: string[];
  enabled?: boolean;
  split?: "default" | "all" | "except" | "only";
  splitList?: string;
  fallback?: boolean;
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
  name?: string;
  image?: string;
  flavor?: string | null;
  cpuMillis?: number | null;
  memoryBytes?: number | null;
  diskBytes?: number | null;
  memoryReservationBytes?: number | null;
  running?: boolean;
  backendNetwork?: string;
  keypair?: string;
  capabilities?: string[];
  maxProcesses?: number;
  droppedCapabilities?: string[];
  entrypoint?: string[];
  runAs?: string;
  workingDirectory?: string;
  sharedMemoryBytes?: number;
  ulimits?: string[];
  init?: boolean;
  readOnlyRoot?: boolean;
  tmpfs?: string[];
  hostname?: string;
  stopSignal?: string;
  openStdin?: boolean;
  extraHosts?: string[];
  extraGroups?: string[];
  command?: string[];
  environment?: Record<string, string | null>;
  secrets?: Record<string, string | null>;
  userData?: string | null;
  ports?: {
    outside: number;
    inside: number;
    protocol?: "tcp" | "udp";
    address?: string;
  }[];
  class?: "keep" | "replica" | "singleton";
  disposableDisk?: boolean;
  protect?: boolean;
  sshKey?: string;
  restartPolicy?: "always" | "onFailure" | "never";
  shutdownSeconds?: number;
  bootOrder?: number;
  bootDelaySeconds?: number;
  firmware?: "bios" | "uefi";
  cpuModel?: string | null;
  bridges?: string[] | null;
  interfaces?: {
    bridge?: string;
    mac?: string;
    vlan?: number;
    model?: "virtio" | "e1000" | "e1000e" | "rtl8139" | "vmxnet3";
    slot?: number;
  }[] | null;
  diskBus?: "scsi" | "virtio" | "sata";
  uuid?: string | null;
  noCloudInit?: boolean | null;
  node?: string;
  labels?: Record<string, string | null>;
}

export interface UpdateJobRequest {
  name?: string | null;
  labels?: Record<string, string | null>;
  login?: string | null;
  image?: string;
  flavor?: string;
  cpuMillis?: number;
  memoryBytes?: number;
  diskBytes?: number;
  memoryReservationBytes?: number;
  backendNetwork?: string;
  keypair?: string;
  capabilities?: string[];
  maxProcesses?: number;
  droppedCapabilities?: string[];
  entrypoint?: string[];
  runAs?: string;
  workingDirectory?: string;
  sharedMemoryBytes?: number;
  ulimits?: string[];
  init?: boolean;
  readOnlyRoot?: boolean;
  tmpfs?: string[];
  hostname?: string;
  stopSignal?: string;
  openStdin?: boolean;
  extraHosts?: string[];
  extraGroups?: string[];
  command?: string[];
  environment?: Record<string, string | null>;
  secrets?: Record<string, string | null>;
  userData?: string;
  zone?: string;
  shutdownSeconds?: number;
  volumes?: {
    volume: string;
    path?: string | null;
    readOnly?: boolean | null;
    bus?: null | "scsi" | "virtio" | "sata";
    serial?: string | null;
  }[];
  hostFolders?: string[];
  together?: string;
  files?: {
    path: string;
    image: string;
    entry?: string;
  }[];
  cron?: string;
  runTimeoutSeconds?: number;
  networkGroups?: string[];
  internalOnly?: boolean;
  networkNames?: string[];
  externalNetworks?: string[];
  stopped?: boolean;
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
  name?: string;
  zone?: string;
  links?: {
    number?: number | null;
    address: string;
    priority?: number | null;
    local?: string | null;
    ipv6?: string | null;
  }[];
  publicAddress?: string;
  coefficientMilli?: number;
  availability?: "active" | "drained" | "maintenance";
  standInSeconds?: number;
  purposes?: ("vpn" | "instances" | "balancer")[];
  hostFolders?: string[];
  trafficQuotaBytes?: number;
  trafficResetDay?: number;
  trafficDirection?: "both" | "out" | "larger";
  role?: string | null;
  labels?: Record<string, string | null>;
}

export interface UpdateOwnClusterRequest {
  name?: string | null;
  profileTitle?: string | null;
  supportUrl?: string | null;
  defaultLanguage?: string | null;
  logo?: string | null;
  announcement?: string | null;
  subscriptionHeaders?: string[] | null;
  shopApi?: null | "none" | "marzban" | "remnawave";
  expiryReminders?: string[] | null;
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
  speedLimitMbps?: number | null;
  labels?: Record<string, string | null>;
}

export interface UpdateRouteRequest {
  name?: string;
  algorithm?: "leastLoaded" | "roundRobin" | "all";
  split?: "default" | "all" | "except" | "only";
  splitList?: string;
  labels?: Record<string, string | null>;
}

export interface UpdateSecretRequest {
  name?: string;
  value?: string | null;
  user?: string;
  labels?: Record<string, string | null>;
}

export interface UpdateServiceRequest {
  name?: string | null;
  labels?: Record<string, string | null>;
  login?: string | null;
  image?: string;
  flavor?: string;
  cpuMillis?: number;
  memoryBytes?: number;
  diskBytes?: number;
  memoryReservationBytes?: number;
  backendNetwork?: string;
  keypair?: string;
  capabilities?: string[];
  maxProcesses?: number;
  droppedCapabilities?: string[];
  entrypoint?: string[];
  runAs?: string;
  workingDirectory?: string;
  sharedMemoryBytes?: number;
  ulimits?: string[];
  init?: boolean;
  readOnlyRoot?: boolean;
  tmpfs?: string[];
  hostname?: string;
  stopSignal?: string;
  openStdin?: boolean;
  extraHosts?: string[];
  extraGroups?: string[];
  command?: string[];
  environment?: Record<string, string | null>;
  secrets?: Record<string, string | null>;
  userData?: string;
  zone?: string;
  shutdownSeconds?: number;
  volumes?: {
    volume: string;
    path?: string | null;
    readOnly?: boolean | null;
    bus?: null | "scsi" | "virtio" | "sata";
    serial?: string | null;
  }[];
  hostPorts?: {
    outside: number;
    inside: number;
    protocol?: "tcp" | "udp";
    address?: string;
  }[];
  hostFolders?: string[];
  stateful?: boolean;
  together?: string;
  protect?: boolean;
  restartPolicy?: "always" | "onFailure" | "never";
  files?: {
    path: string;
    image: string;
    entry?: string;
  }[];
  healthCommand?: string;
  healthCommandIntervalSeconds?: number;
  healthCommandTimeoutSeconds?: number;
  healthCommandRetries?: number;
  minSize?: number;
  maxSize?: number;
  scaleOutThreshold?: number;
  scaleInThreshold?: number;
  scaleBy?: string;
  fixedSize?: number;
  schedules?: string[];
  port?: number;
  instancePort?: number;
  protocol?: "http" | "tcp";
  healthPath?: string;
  tlsPort?: number;
  onlyTls?: boolean;
  drainSeconds?: number;
  requestTimeoutSeconds?: number;
  maxConnectionsPerClient?: number;
  trustedProxies?: string[];
  responseTimeoutSeconds?: number;
  idleTimeoutSeconds?: number;
  healthHost?: string;
  healthStatus?: string;
  healthIntervalSeconds?: number;
  healthTimeoutSeconds?: number;
  stickySessions?: boolean;
  proxyProtocol?: "off" | "v1" | "v2";
  http2?: boolean;
  compression?: boolean;
  accessLog?: boolean;
  floatingAddress?: string;
  startupTimeoutSeconds?: number;
  unhealthyTimeoutSeconds?: number;
  releaseCommand?: string;
  releaseTimeoutSeconds?: number;
  runTimeoutSeconds?: number;
  networkGroups?: string[];
  internalOnly?: boolean;
  networkNames?: string[];
  externalNetworks?: string[];
  aliases?: string[];
  rollout?: {
    mode?: "lazy" | "rolling";
    maxSurge?: number;
    minReady?: number;
    canary?: number;
    maxUnavailable?: number;
  };
  rebalance?: boolean;
  stopped?: boolean;
  dnsName?: string;
  createBastion?: boolean;
  bastionImage?: string;
  bastionPort?: number;
  rolloutOverride?: {
    mode?: "lazy" | "rolling";
    maxSurge?: number;
    minReady?: number;
    canary?: number;
    maxUnavailable?: number;
  } | null;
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
  speedLimitMbps?: number | null;
  telegramId?: number | null;
  labels?: Record<string, string | null>;
}

export interface UpdateVolumeRequest {
  name?: string;
  bytes?: number | null;
  replicateTo?: string;
  replicateEverySeconds?: number | null;
  replicateEveryMinutes?: number | null;
  maxDataLossMinutes?: number | null;
  labels?: Record<string, string | null>;
}

export interface UpdateWebhookRequest {
  name?: string;
  url?: string | null;
  secret?: string | null;
  events?: boolean;
  severity?: "notice" | "warning" | "alarm";
  audit?: boolean;
  users?: boolean;
  types?: string[];
  telegramChat?: string;
  telegramTopic?: number;
  labels?: Record<string, string | null>;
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

export interface UploadPosition {
  position: number;
  digest: string;
}

export interface User {
  id: string;
  name: string;
  generation: number;
  createdAt: string;
  labels: Record<string, string>;
  revision: number;
  conditions?: HealthCondition[];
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
  speedLimitMbps?: number;
  telegramId?: number;
  addedBytes: number;
  topUpBytes: number;
  lifted: string[];
  usedBytes: number;
  upBytes: number;
  downBytes: number;
  routeNames: string[];
  planName?: string;
  ownerName?: string;
  online: number;
  fetchedFrom?: string;
  lastFetch?: LastFetch;
  lastConnection?: LastConnection;
  refusals: {
    reason: "disabled" | "expired" | "dataLimit" | "deviceLimit" | "noDeviceId" | "addressLimit";
    at: string;
  }[];
  imported?: Imported;
  status: UserStatus;
}

export interface UserCounts {
  total: number;
  online: number;
  states: Record<string, number>;
}

export interface UserList {
  items: User[];
  continue?: string;
  revision: number;
  incomplete?: boolean;
}

export interface UserPlan {
  id: string;
  name: string;
  generation: number;
  createdAt: string;
  labels: Record<string, string>;
  revision: number;
  conditions?: HealthCondition[];
  dataLimitBytes: number;
  reset?: string;
  durationSeconds: number;
  onHold: boolean;
  routes: string[];
  deviceLimit?: number;
  addressLimit?: number;
  speedLimitMbps?: number;
  routeNames: string[];
}

export interface UserPlanList {
  items: UserPlan[];
  continue?: string;
  revision: number;
  incomplete?: boolean;
}

export interface UserStatus {
  state: "active" | "disabled" | "limited" | "expired" | "onHold";
  since: string;
  nextResetAt?: string;
}

export interface Version {
  number: number;
  createdAt: string;
  state: "Pending" | "Current" | "Replaced" | "Skipped" | "Failed";
  image: string;
  digest: string;
  changes: string[];
  rollbackTo: number | null;
  why: string;
}

export interface Volume {
  id: string;
  name: string;
  generation: number;
  createdAt: string;
  labels: Record<string, string>;
  revision: number;
  conditions?: HealthCondition[];
  bytes: number;
  grows: boolean;
  usedBytes?: number;
  maxBytes?: number;
  pool: string;
  shared: boolean;
  instance: string;
  instanceName: string;
  path: string;
  sharedWith?: string[];
  automatic?: boolean;
  holdsData: boolean;
  replication: null | Replication;
  snapshots: Snapshot[];
  status: VolumeState;
}

export interface VolumeList {
  items: Volume[];
  continue?: string;
  revision: number;
  incomplete?: boolean;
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
  id: string;
  name: string;
  generation: number;
  createdAt: string;
  labels: Record<string, string>;
  revision: number;
  conditions?: HealthCondition[];
  host: string;
  events: boolean;
  severity: "notice" | "warning" | "alarm";
  audit: boolean;
  users: boolean;
  types: string[];
  telegramChat: string;
  telegramTopic: number;
  shopFormat: "none" | "marzban" | "remnawave";
  delivery: {
    failures: number;
    error: string;
    deliveredAt: string | null;
    waitingUserEvents: number;
  };
}

export interface WebhookAnswer {
  answer: string;
}

export interface WebhookList {
  items: Webhook[];
  continue?: string;
  revision: number;
  incomplete?: boolean;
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
  incomplete?: boolean;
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
  "/v1/clusters/{name}/{id}:password": {
    POST: { query: { plan?: boolean; destroyData?: boolean }; answer: InitialPassword };
  };
  "discovery": {
    GET: { answer: ClusterAddresses };
  };
  "/v1/masters:locate": {
    POST: { body: LocateMastersRequest; answer: MasterLocations };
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
  "webhooks": {
    GET: {
      query: {
        filter?: string;
        sort?: string;
        limit?: number;
        continue?: string;
        q?: string;
        watch?: boolean;
      };
      answer: WebhookList;
    };
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: CreateWebhookRequest;
      answer: Webhook;
    };
  };
  "webhooks/{webhook}": {
    GET: { answer: Webhook };
    PATCH: {
      query: { plan?: boolean; destroyData?: boolean };
      body: UpdateWebhookRequest;
      answer: Webhook;
    };
    DELETE: { query: { plan?: boolean; destroyData?: boolean }; answer: undefined };
  };
  "webhooks:bulk": {
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: BulkRequest;
      answer: BulkResult;
    };
  };
  "webhooks/{webhook}:test": {
    POST: { query: { plan?: boolean; destroyData?: boolean }; answer: WebhookAnswer };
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
  "nodes/{node}:prepare": {
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: PrepareNodeRequest;
      answer: Operation;
    };
  };
  "nodes:shutdown": {
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: ShutdownRequest;
      answer: Operation;
    };
  };
  "nodes:reboot": {
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: RebootRequest;
      answer: Operation;
    };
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
  "operations/{operation}/results": {
    GET: { answer: BulkResult };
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
  "unreadable-rows": {
    GET: { query: { filter?: string; sort?: string }; answer: UnreadableRowList };
  };
  "unreadable-rows/{row}": {
    GET: { answer: RowContent };
    PUT: { query: { destroyData?: boolean }; body: ReplaceRowRequest; answer: undefined };
    DELETE: { query: { destroyData?: boolean }; answer: undefined };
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
  "metrics": {
    GET: { query: { filter?: string; sort?: string }; answer: MetricsList };
  };
  "nodes/{node}/history": {
    GET: { query: { seconds?: number }; answer: NodeHistory };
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
  "trash": {
    GET: {
      query: {
        filter?: string;
        sort?: string;
        limit?: number;
        continue?: string;
        q?: string;
        watch?: boolean;
      };
      answer: TrashList;
    };
  };
  "trash/{entry}": {
    GET: { answer: Trash };
  };
  "trash/{entry}/matches": {
    GET: { query: { filter?: string; sort?: string }; answer: TrashList };
  };
  "trash/{entry}:restore": {
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: RestoreFromTrashRequest;
      answer: RestoredFromTrash;
    };
  };
  "trash:empty": {
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: EmptyTrashRequest;
      answer: EmptiedTrash;
    };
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
  "split-lists/{splitList}": {
    GET: { answer: SplitList };
    PATCH: {
      query: { plan?: boolean; destroyData?: boolean };
      body: UpdateSplitListRequest;
      answer: SplitList;
    };
    DELETE: { query: { plan?: boolean; destroyData?: boolean }; answer: undefined };
  };
  "split-lists/{splitList}:refresh": {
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
  "exits": {
    GET: {
      query: {
        filter?: string;
        sort?: string;
        limit?: number;
        continue?: string;
        q?: string;
        watch?: boolean;
      };
      answer: ExitList;
    };
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: CreateExitRequest;
      answer: Exit;
    };
  };
  "exits/{exit}": {
    GET: { answer: Exit };
    PATCH: {
      query: { plan?: boolean; destroyData?: boolean };
      body: UpdateExitRequest;
      answer: Exit;
    };
    DELETE: { query: { plan?: boolean; destroyData?: boolean }; answer: undefined };
  };
  "exits:bulk": {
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
  "plans/{userPlan}": {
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
  "users/{user}:shorten": {
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: ShortenRequest;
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
      query: { background?: boolean; plan?: boolean; destroyData?: boolean };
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
  "user-counts": {
    GET: { query: { filter?: string }; answer: UserCounts };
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
  "topology": {
    GET: { answer: Topology };
  };
  "nodes/{node}/connections": {
    GET: {
      query: { to?: string; at?: string; withinSeconds?: number };
      answer: ConnectionSearch;
    };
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
  "users/{user}/link": {
    GET: { answer: CheckedLinks };
  };
  "users/{user}/qr": {
    GET: { query: { of?: string; revision?: number }; answer: Blob };
  };
  "subscription-addresses": {
    GET: { answer: SubscriptionAddresses };
  };
  "/sub/{token}": {
    GET: { query: { format?: string; route?: string; lang?: string }; answer: Blob };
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
  "instances/{instance}/connections": {
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: ConnectRequest;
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
  "instances/{instance}/logs": {
    GET: {
      query: {
        since?: string;
        until?: string;
        grep?: string;
        ignoreCase?: boolean;
        lines?: number;
        follow?: boolean;
      };
      answer: ReadableStream;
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
  "volumes/{volume}:verify": {
    POST: { query: { plan?: boolean; destroyData?: boolean }; answer: Operation };
  };
  "instances/{instance}/volume-snapshots": {
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: VolumeSnapshotRequest;
      answer: Operation;
    };
  };
  "instances/{instance}/volume-snapshots/{snapshot}:rollback": {
    POST: { query: { plan?: boolean; destroyData?: boolean }; answer: Operation };
  };
  "instances/{instance}/volume-snapshots/{snapshot}": {
    DELETE: { query: { plan?: boolean; destroyData?: boolean }; answer: Operation };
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
  "volumes:upload": {
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: BeginUploadRequest;
      answer: Volume;
    };
  };
  "volumes/{volume}/upload": {
    GET: { answer: UploadPosition };
  };
  "volumes/{volume}:upload": {
    PUT: {
      query: { offset?: number; after?: string };
      body: Blob;
      answer: UploadPosition;
    };
  };
  "volumes/{volume}:complete": {
    POST: { body: FinishUploadRequest; answer: Volume };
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
  "pool-usage": {
    GET: { query: { filter?: string; sort?: string }; answer: PoolUsageList };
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
  "backup-repositories/{repository}/contents": {
    GET: { query: { filter?: string; sort?: string }; answer: RepositoryItemList };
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
  "instances/{instance}:restore": {
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: RestoreInstanceRequest;
      answer: Operation;
    };
  };
  "volumes/{volume}:restore": {
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: RestoreVolumeRequest;
      answer: Operation;
    };
  };
  "/v1/clusters/{name}/{id}:simulate": {
    POST: { body: SimulateScalingRequest; answer: Simulation };
  };
  "/v1/clusters/{name}/{id}:rollback": {
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: RollbackRequest;
      answer: Cluster | Operation;
    };
  };
  "/v1/clusters/{name}/{id}:run": {
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: StartRunRequest;
      answer: Instance;
    };
  };
  "services": {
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
      body: CreateServiceRequest;
      answer: Operation;
    };
  };
  "services/{service}": {
    GET: { answer: Cluster };
    PATCH: {
      query: { plan?: boolean; destroyData?: boolean };
      body: UpdateServiceRequest;
      answer: Cluster | Operation;
    };
    DELETE: { query: { plan?: boolean; destroyData?: boolean }; answer: undefined };
  };
  "services/{service}:rollback": {
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: RollbackRequest;
      answer: Cluster | Operation;
    };
  };
  "services/{service}:run": {
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: StartRunRequest;
      answer: Instance;
    };
  };
  "jobs": {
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
      body: CreateJobRequest;
      answer: Operation;
    };
  };
  "jobs/{job}": {
    GET: { answer: Cluster };
    PATCH: {
      query: { plan?: boolean; destroyData?: boolean };
      body: UpdateJobRequest;
      answer: Cluster | Operation;
    };
    DELETE: { query: { plan?: boolean; destroyData?: boolean }; answer: undefined };
  };
  "jobs/{job}:rollback": {
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: RollbackRequest;
      answer: Cluster | Operation;
    };
  };
  "jobs/{job}:run": {
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: StartRunRequest;
      answer: Instance;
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
  "clouds/{cloud}/inventory": {
    GET: { answer: ProjectInventory };
  };
  "/v1/clusters/{name}/{id}/logs": {
    GET: {
      query: {
        since?: string;
        until?: string;
        grep?: string;
        ignoreCase?: boolean;
        lines?: number;
        follow?: boolean;
      };
      answer: ReadableStream;
    };
  };
  "projects/{project}/logs": {
    GET: {
      query: {
        since?: string;
        until?: string;
        grep?: string;
        ignoreCase?: boolean;
        lines?: number;
        follow?: boolean;
        services?: string;
      };
      answer: ReadableStream;
    };
  };
  "services/{service}/logs": {
    GET: {
      query: {
        since?: string;
        until?: string;
        grep?: string;
        ignoreCase?: boolean;
        lines?: number;
        follow?: boolean;
      };
      answer: ReadableStream;
    };
  };
  "jobs/{job}/logs": {
    GET: {
      query: {
        since?: string;
        until?: string;
        grep?: string;
        ignoreCase?: boolean;
        lines?: number;
        follow?: boolean;
      };
      answer: ReadableStream;
    };
  };
  "projects": {
    GET: {
      query: {
        filter?: string;
        sort?: string;
        limit?: number;
        continue?: string;
        q?: string;
        watch?: boolean;
      };
      answer: ProjectList;
    };
  };
  "projects/{project}": {
    GET: { answer: Project };
    DELETE: {
      query: { volumes?: boolean; plan?: boolean; destroyData?: boolean };
      answer: Operation;
    };
  };
  "projects/{project}:deploy": {
    POST: {
      query: { destroyData?: boolean };
      body: DeployProjectRequest;
      answer: Operation;
    };
  };
  "projects/{project}:plan": {
    POST: { body: DeployProjectRequest; answer: ProjectPlan };
  };
  "projects/{project}:rollback": {
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: RollBackProjectRequest;
      answer: Operation;
    };
  };
  "projects/{project}:stop": {
    POST: { body: ControlProjectRequest; answer: Operation };
  };
  "projects/{project}:restart": {
    POST: { body: ControlProjectRequest; answer: Operation };
  };
  "projects/{project}:start": {
    POST: { answer: Operation };
  };
  "projects/{project}/inputs": {
    GET: { answer: ProjectInputs };
  };
  "projects/{project}/uploads": {
    POST: { body: ProjectUploadRequest; answer: ProjectUpload };
  };
  "projects/{project}/uploads/{upload}/{file}": {
    PUT: { query: { offset?: number }; body: Blob; answer: ProjectUploadProgress };
  };
  "projects/{project}/backups": {
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: BackUpProjectRequest;
      answer: Operation;
    };
    GET: {
      query: { filter?: string; sort?: string; repository?: string };
      answer: ProjectBackupList;
    };
  };
  "projects/{project}/files": {
    GET: { answer: DeployedFiles };
  };
  "projects/{project}:restore": {
    POST: {
      query: { plan?: boolean; destroyData?: boolean };
      body: RestoreProjectRequest;
      answer: Operation;
    };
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
  "loadbalancers/{loadBalancer}": {
    GET: { answer: LoadBalancer };
  };
  "loadbalancers/{loadBalancer}/log": {
    GET: { query: { lines?: number; follow?: boolean }; answer: ReadableStream };
  };
}

export interface Requests {
  CreateClusterRequest: CreateClusterRequest;
  UpdateClusterRequest: UpdateClusterRequest;
  UpdateOwnClusterRequest: UpdateOwnClusterRequest;
  LocateMastersRequest: LocateMastersRequest;
  ConfigWriteRequest: ConfigWriteRequest;
  ConfigRuleRequest: ConfigRuleRequest;
  SetMailServerRequest: SetMailServerRequest;
  CreateWebhookRequest: CreateWebhookRequest;
  UpdateWebhookRequest: UpdateWebhookRequest;
  BulkRequest: BulkRequest;
  SetSyslogRequest: SetSyslogRequest;
  SetTimeRequest: SetTimeRequest;
  SetVirtualIpRequest: SetVirtualIpRequest;
  SetDnsNameRequest: SetDnsNameRequest;
  SetBalancerAddressRequest: SetBalancerAddressRequest;
  SetDnsZoneRequest: SetDnsZoneRequest;
  ApplyFirewallRequest: ApplyFirewallRequest;
  ConfirmFirewallRequest: ConfirmFirewallRequest;
  ConnectNodeRequest: ConnectNodeRequest;
  UpdateNodeRequest: UpdateNodeRequest;
  PrepareNodeRequest: PrepareNodeRequest;
  ShutdownRequest: ShutdownRequest;
  RebootRequest: RebootRequest;
  AddMasterRequest: AddMasterRequest;
  CreateJoinStringRequest: CreateJoinStringRequest;
  DecideJoinRequest: DecideJoinRequest;
  RetryOperationRequest: RetryOperationRequest;
  ConfirmOperationRequest: ConfirmOperationRequest;
  UpdateBackupScheduleRequest: UpdateBackupScheduleRequest;
  StartBackupRequest: StartBackupRequest;
  StartRotationRequest: StartRotationRequest;
  SetAcmeServerRequest: SetAcmeServerRequest;
  ReplaceRowRequest: ReplaceRowRequest;
  UpgradeRequest: UpgradeRequest;
  CreateSessionRequest: CreateSessionRequest;
  ChangePasswordRequest: ChangePasswordRequest;
  StartOidcLoginRequest: StartOidcLoginRequest;
  FinishOidcLoginRequest: FinishOidcLoginRequest;
  SetOidcRequest: SetOidcRequest;
  ReadmitOidcUserRequest: ReadmitOidcUserRequest;
  SetUpTotpRequest: SetUpTotpRequest;
  RemoveTotpRequest: RemoveTotpRequest;
  SetLoginPolicyRequest: SetLoginPolicyRequest;
  CreateAdminRequest: CreateAdminRequest;
  UpdateAdminRequest: UpdateAdminRequest;
  CreateTokenRequest: CreateTokenRequest;
  RestoreFromTrashRequest: RestoreFromTrashRequest;
  EmptyTrashRequest: EmptyTrashRequest;
  CreateInboundRequest: CreateInboundRequest;
  UpdateInboundRequest: UpdateInboundRequest;
  CreateSplitListRequest: CreateSplitListRequest;
  UpdateSplitListRequest: UpdateSplitListRequest;
  CreateRouteRequest: CreateRouteRequest;
  UpdateRouteRequest: UpdateRouteRequest;
  AddFallbackRequest: AddFallbackRequest;
  CreateExitRequest: CreateExitRequest;
  UpdateExitRequest: UpdateExitRequest;
  CreatePlanRequest: CreatePlanRequest;
  UpdatePlanRequest: UpdatePlanRequest;
  CreateUserRequest: CreateUserRequest;
  UpdateUserRequest: UpdateUserRequest;
  ExtendRequest: ExtendRequest;
  ShortenRequest: ShortenRequest;
  AddDataRequest: AddDataRequest;
  ImportUserRequest: ImportUserRequest;
  PanelRequest: PanelRequest;
  RunImportRequest: RunImportRequest;
  CreateImageRequest: CreateImageRequest;
  PullImageRequest: PullImageRequest;
  DownloadImageRequest: DownloadImageRequest;
  CreateFlavorRequest: CreateFlavorRequest;
  UpdateFlavorRequest: UpdateFlavorRequest;
  CreateKeypairRequest: CreateKeypairRequest;
  UpdateKeypairRequest: UpdateKeypairRequest;
  CreateSecretRequest: CreateSecretRequest;
  UpdateSecretRequest: UpdateSecretRequest;
  CreateNetworkRequest: CreateNetworkRequest;
  UpdateNetworkRequest: UpdateNetworkRequest;
  CreateInstanceRequest: CreateInstanceRequest;
  UpdateInstanceRequest: UpdateInstanceRequest;
  RecoverInstanceRequest: RecoverInstanceRequest;
  RunCommandRequest: RunCommandRequest;
  TerminalInputRequest: TerminalInputRequest;
  OpenConsoleRequest: OpenConsoleRequest;
  ConnectRequest: ConnectRequest;
  CreateSnapshotRequest: CreateSnapshotRequest;
  CreateVolumeRequest: CreateVolumeRequest;
  UpdateVolumeRequest: UpdateVolumeRequest;
  AttachVolumeRequest: AttachVolumeRequest;
  RecoverVolumeRequest: RecoverVolumeRequest;
  VolumeSnapshotRequest: VolumeSnapshotRequest;
  BeginUploadRequest: BeginUploadRequest;
  FinishUploadRequest: FinishUploadRequest;
  CreatePoolRequest: CreatePoolRequest;
  ExtendPoolRequest: ExtendPoolRequest;
  MigrateInstanceRequest: MigrateInstanceRequest;
  CopyInstanceRequest: CopyInstanceRequest;
  ImportInstanceRequest: ImportInstanceRequest;
  AddRepositoryRequest: AddRepositoryRequest;
  ScheduleRepositoryRequest: ScheduleRepositoryRequest;
  SaveInstancesRequest: SaveInstancesRequest;
  BackupFileRequest: BackupFileRequest;
  RestoreInstanceRequest: RestoreInstanceRequest;
  RestoreVolumeRequest: RestoreVolumeRequest;
  SimulateScalingRequest: SimulateScalingRequest;
  RollbackRequest: RollbackRequest;
  StartRunRequest: StartRunRequest;
  CreateServiceRequest: CreateServiceRequest;
  UpdateServiceRequest: UpdateServiceRequest;
  CreateJobRequest: CreateJobRequest;
  UpdateJobRequest: UpdateJobRequest;
  AddDomainRequest: AddDomainRequest;
  UpdateDomainRequest: UpdateDomainRequest;
  CreateCloudRequest: CreateCloudRequest;
  DeployProjectRequest: DeployProjectRequest;
  RollBackProjectRequest: RollBackProjectRequest;
  ControlProjectRequest: ControlProjectRequest;
  ProjectUploadRequest: ProjectUploadRequest;
  BackUpProjectRequest: BackUpProjectRequest;
  RestoreProjectRequest: RestoreProjectRequest;
}

export interface FieldSchema {
  type?: string;
  required?: true;
  minimum?: number;
  maximum?: number;
  default?: unknown;
  enum?: string[];
  description?: string;
}

export const REQUESTS: Record<keyof Requests, Record<string, FieldSchema>> = {
  CreateClusterRequest: {
    "name": {"type":"string","description":"The cluster's name."},
    "labels": {"type":"object","description":"Labels to set; null removes one."},
    "provider": {
      type: "string",
      description: "workers or openstack. Default: openstack if a cloud is named.",
    },
    "login": {
      type: "string",
      description: "The secret with the user name and password for the image's registry; empty for anonymous access. Default: the login of the present image, if that is from the same registry.",
    },
    "cloud": {
      type: "string",
      default: "",
      description: "Name or id of the cloud to run in; empty for the cluster's own workers.",
    },
    "image": {
      type: "string",
      description: "The image of each instance, by name or id, or as a reference to a registry such as nginx:stable.",
    },
    "flavor": {
      type: "string",
      default: "",
      description: "A named size of each instance; empty for none. The processors, memory and disk override parts of it.",
    },
    "cpuMillis": {
      type: "integer",
      description: "The processor limit of each instance. Without a flavor a container has none, as with 0. In thousandths.",
    },
    "memoryBytes": {
      type: "integer",
      description: "The memory limit of each instance. Without a flavor a container has none, as with 0. In bytes.",
    },
    "diskBytes": {
      type: "integer",
      description: "What each instance may write. Without a flavor there is no limit. In bytes.",
    },
    "memoryReservationBytes": {
      type: "integer",
      description: "The memory that a worker keeps for each container; 0 for its limit, or else 64 MiB. In bytes.",
    },
    "backendNetwork": {
      type: "string",
      default: "",
      description: "The network to attach to. Empty stands for none, and in a cloud for the cloud's default network.",
    },
    "keypair": {
      type: "string",
      default: "",
      description: "The keypair that can log in as root; empty for none.",
    },
    "capabilities": {
      type: "array",
      default: [],
      description: "Linux capabilities that a container keeps beyond the default: MKNOD, NET_RAW, or NEW_PRIVILEGES for sudo.",
    },
    "maxProcesses": {
      type: "integer",
      minimum: 1,
      maximum: 4194304,
      default: 2048,
      description: "The limit on the processes and threads of a container.",
    },
    "droppedCapabilities": {
      type: "array",
      default: [],
      description: "Linux capabilities that a container loses although it has them by default, such as CHOWN.",
    },
    "entrypoint": {
      type: "array",
      default: [],
      description: "The program that gets the command as its arguments; empty for the image's.",
    },
    "runAs": {
      type: "string",
      default: "",
      description: "The user of a container's process, such as www-data or 1000:1000; empty for the image's.",
    },
    "workingDirectory": {
      type: "string",
      default: "",
      description: "The directory in which a container's process starts; empty for the image's.",
    },
    "sharedMemoryBytes": {
      type: "integer",
      default: 0,
      description: "The size of a container's /dev/shm, which counts as its memory; 0 for 64 MiB. In bytes.",
    },
    "ulimits": {
      type: "array",
      default: [],
      description: "Limits on nofile, nproc, memlock or stack, such as nofile=1024:4096. -1 stands for no limit.",
    },
    "init": {
      type: "boolean",
      default: false,
      description: "Whether an init process forwards signals to a container's process and reaps its orphans.",
    },
    "readOnlyRoot": {
      type: "boolean",
      default: false,
      description: "Whether a container can write only to its volumes and its tmpfs mounts.",
    },
    "tmpfs": {
      type: "array",
      default: [],
      description: "Directories in a container's memory, each with optional mount options, such as /tmp:size=64m,mode=1777.",
    },
    "hostname": {
      type: "string",
      default: "",
      description: "A container's own host name; empty for the instance's name.",
    },
    "stopSignal": {
      type: "string",
      default: "",
      description: "The signal that asks a container to stop, such as SIGINT; empty for the image's.",
    },
    "openStdin": {
      type: "boolean",
      default: false,
      description: "Whether a container's standard input stays open, which keeps a shell from exiting.",
    },
    "extraHosts": {
      type: "array",
      default: [],
      description: "Further lines for a container's /etc/hosts, such as printer=192.0.2.7. The address host-gateway stands for its worker.",
    },
    "extraGroups": {
      type: "array",
      default: [],
      description: "Further groups of a container's process, by name or number.",
    },
    "command": {
      type: "array",
      default: [],
      description: "What a container runs; empty for its image's command.",
    },
    "environment": {"type":"object","description":"Variables of a container; null removes one."},
    "secrets": {
      type: "object",
      description: "Names of secrets by the variable or the absolute file path that holds them in a container; null removes one.",
    },
    "userData": {
      type: "string",
      description: "A start-up script if it begins with #!, otherwise configuration for cloud-init; empty for none.",
    },
    "zone": {
      type: "string",
      default: "",
      description: "Only workers of this zone run the instances; empty for any zone.",
    },
    "shutdownSeconds": {
      type: "integer",
      default: 10,
      description: "How long a drained instance has between SIGTERM and SIGKILL.",
    },
    "volumes": {
      type: "array",
      default: [],
      description: "The volumes to mount. They make a service stateful.",
    },
    "hostPorts": {
      type: "array",
      default: [],
      description: "Ports that the instance publishes on its worker, without a load balancer, such as UDP ports. They make a service stateful.",
    },
    "hostFolders": {
      type: "array",
      default: [],
      description: "Folders of a worker to mount, which an administrator has allowed there. They make a service stateful, and keep it on that worker. Covey neither backs them up nor replicates them.",
    },
    "stateful": {
      type: "boolean",
      default: false,
      description: "Whether it has one instance that stays on its worker and is updated in place, keeping its volumes. Each VOLUME of its image gets one. A new service of one instance is stateful by default if its image has a VOLUME.",
    },
    "together": {
      type: "string",
      default: "",
      description: "Affinity group: its instances share a worker.",
    },
    "protect": {
      type: "boolean",
      default: false,
      description: "Whether its volumes are replicated to another worker, where it starts if its own worker is lost. Like any singleton, it stops while its worker reaches no master.",
    },
    "restartPolicy": {
      type: "string",
      default: "always",
      enum: ["always","onFailure","never"],
      description: "Whether an instance starts again after each exit (always), only after a failure (onFailure), or not (never).",
    },
    "files": {
      type: "array",
      default: [],
      description: "Archives that are mounted read-only, or that fill the new volume at their path.",
    },
    "healthCommand": {
      type: "string",
      default: "",
      description: "A command that exits with 0 while an instance is healthy. If it is empty, a service without a port uses the HEALTHCHECK of a pulled image; 'none' turns that off.",
    },
    "healthCommandIntervalSeconds": {
      type: "integer",
      minimum: 1,
      maximum: 3600,
      default: 10,
      description: "The time between its runs in a healthy instance.",
    },
    "healthCommandTimeoutSeconds": {
      type: "integer",
      minimum: 1,
      maximum: 3600,
      default: 30,
      description: "How long the health command may take.",
    },
    "healthCommandRetries": {
      type: "integer",
      minimum: 1,
      maximum: 1000,
      default: 3,
      description: "How many failures in a row make an instance unhealthy.",
    },
    "minSize": {
      type: "integer",
      minimum: 1,
      maximum: 100,
      default: 1,
      description: "The fewest instances.",
    },
    "maxSize": {
      type: "integer",
      minimum: 0,
      maximum: 100,
      default: 0,
      description: "The most instances; 0 for the same as the minimum.",
    },
    "scaleOutThreshold": {
      type: "number",
      default: 0.7,
      description: "The utilization, from 0.05 to 1, above which instances are added.",
    },
    "scaleInThreshold": {
      type: "number",
      default: 0.2,
      description: "The utilization below which instances are removed.",
    },
    "scaleBy": {
      type: "string",
      default: "cpu",
      description: "The scaling metric: cpu, or the capacity of one instance, such as requests:100 (per second) or connections:500.",
    },
    "fixedSize": {
      type: "integer",
      default: 0,
      description: "A fixed number of instances; 0 to scale with the load.",
    },
    "schedules": {
      type: "array",
      default: [],
      description: "Minimum sizes by time, such as 'mon-fri 08:00-18:00 6 Europe/Berlin'.",
    },
    "port": {
      type: "integer",
      minimum: 0,
      maximum: 65535,
      default: 0,
      description: "The port that the load balancers listen on; 0 for no load balancer, as for a background worker or a job.",
    },
    "instancePort": {
      type: "integer",
      minimum: 0,
      maximum: 65535,
      default: 0,
      description: "The port that each instance listens on; 0 for the load balancers' port.",
    },
    "protocol": {
      type: "string",
      default: "http",
      enum: ["http","tcp"],
      description: "Whether each request (http) or each connection (tcp) is balanced.",
    },
    "healthPath": {
      type: "string",
      default: "",
      description: "The HTTP path of health checks, such as /health; empty to only connect.",
    },
    "tlsPort": {
      type: "integer",
      minimum: 1,
      maximum: 65535,
      default: 443,
      description: "The port that serves TLS once there is a domain with a certificate.",
    },
    "onlyTls": {
      type: "boolean",
      default: false,
      description: "Whether plain HTTP is redirected to the TLS port.",
    },
    "drainSeconds": {
      type: "integer",
      minimum: 0,
      maximum: 3600,
      default: 60,
      description: "How long requests may take to finish before an instance or a load balancer stops.",
    },
    "requestTimeoutSeconds": {
      type: "integer",
      minimum: 1,
      maximum: 3600,
      default: 10,
      description: "How long a client may take to send the headers of an HTTP request and the first 32 KB of its body.",
    },
    "maxConnectionsPerClient": {
      type: "integer",
      minimum: 0,
      maximum: 1000000,
      default: 500,
      description: "How many connections one IPv4 address or IPv6 /64 may keep open; 0 for no limit.",
    },
    "trustedProxies": {
      type: "array",
      default: [],
      description: "Addresses or ranges whose X-Forwarded headers are kept. They are exempt from the connection limit.",
    },
    "responseTimeoutSeconds": {
      type: "integer",
      minimum: 1,
      maximum: 604800,
      default: 300,
      description: "How long an instance may stay silent before or during an HTTP response.",
    },
    "idleTimeoutSeconds": {
      type: "integer",
      minimum: 1,
      maximum: 604800,
      default: 3600,
      description: "How long a WebSocket or a TCP connection may stay without traffic.",
    },
    "healthHost": {
      type: "string",
      default: "",
      description: "The Host header of health checks; empty for the first domain.",
    },
    "healthStatus": {
      type: "string",
      default: "200-399",
      description: "The statuses that pass a health check, such as 200-399,401.",
    },
    "healthIntervalSeconds": {
      type: "integer",
      minimum: 1,
      maximum: 300,
      default: 1,
      description: "The time between the checks of a healthy instance.",
    },
    "healthTimeoutSeconds": {
      type: "integer",
      minimum: 1,
      maximum: 60,
      default: 5,
      description: "How long an instance may take to answer a check.",
    },
    "stickySessions": {
      type: "boolean",
      default: false,
      description: "Whether a cookie keeps each browser on one instance. Only for HTTP.",
    },
    "proxyProtocol": {
      type: "string",
      default: "off",
      enum: ["off","v1","v2"],
      description: "The PROXY header that gives instances the client's address. Only for TCP.",
    },
    "http2": {
      type: "boolean",
      default: false,
      description: "Whether the instances speak HTTP/2 without TLS, as gRPC servers do.",
    },
    "compression": {
      type: "boolean",
      default: false,
      description: "Whether text responses are compressed with gzip. Only for HTTP.",
    },
    "accessLog": {
      type: "boolean",
      default: false,
      description: "Whether the logs include each request. Only for HTTP.",
    },
    "floatingAddress": {
      type: "string",
      default: "",
      description: "A free IPv4 address in the workers' subnet that one load balancer holds, and that another takes over when it fails; empty for none.",
    },
    "startupTimeoutSeconds": {
      type: "integer",
      default: 0,
      description: "How long an instance may take from its start to its first passed health check; 0 for the default of 120 seconds, or 600 in a cloud.",
    },
    "unhealthyTimeoutSeconds": {
      type: "integer",
      default: 0,
      description: "How long an instance that was healthy may fail its checks before it is replaced; 0 for the default of 120 seconds, or 600 in a cloud.",
    },
    "releaseCommand": {
      type: "string",
      default: "",
      description: "A command, such as a migration, that runs once in a container of each new version before its first instance starts; empty for none.",
    },
    "releaseTimeoutSeconds": {
      type: "integer",
      minimum: 5,
      maximum: 86400,
      default: 600,
      description: "How long the release command may take, including the download of its image.",
    },
    "job": {
      type: "boolean",
      default: false,
      description: "Whether the cluster has no lasting instances, and runs only on request or on its schedule.",
    },
    "cron": {
      type: "string",
      default: "",
      description: "When the command runs, such as '30 2 * * *', in the cluster's time zone; empty for never. Only a job has a schedule.",
    },
    "runTimeoutSeconds": {
      type: "integer",
      minimum: 5,
      maximum: 604800,
      default: 21600,
      description: "How long a run may take, including the download of its image.",
    },
    "networkGroups": {
      type: "array",
      default: [],
      description: "It exchanges traffic only with the services and jobs that share one of these groups with it. Whatever names no group is in all groups of the network.",
    },
    "internalOnly": {
      type: "boolean",
      default: false,
      description: "Whether it reaches nothing outside its private network.",
    },
    "networkNames": {
      type: "array",
      default: [],
      description: "Names under which services in other private networks can join it. A project's services have the names that Docker gives their networks.",
    },
    "externalNetworks": {
      type: "array",
      default: [],
      description: "It exchanges traffic with all services and jobs that have one of these names, as a network name or an external network, whichever private network they are in.",
    },
    "aliases": {"type":"array","default":[],"description":"Further host names in its network."},
    "rollout.mode": {
      type: "string",
      default: "lazy",
      enum: ["lazy","rolling"],
      description: "Whether an update keeps the running instances (lazy) or replaces them (rolling).",
    },
    "rollout.maxSurge": {
      type: "integer",
      minimum: 0,
      maximum: 100,
      default: 1,
      description: "How many extra instances may run during an update.",
    },
    "rollout.minReady": {
      type: "integer",
      minimum: 0,
      maximum: 3600,
      default: 10,
      description: "For how many seconds a new instance must be healthy before an old one stops.",
    },
    "rollout.canary": {
      type: "integer",
      minimum: 0,
      maximum: 100,
      default: 0,
      description: "How many instances are replaced before the update pauses; 0 for all.",
    },
    "rollout.maxUnavailable": {
      type: "integer",
      minimum: 0,
      maximum: 100,
      default: 0,
      description: "How many instances may be missing during a rolling update. It must be at least 1 if the surge is 0.",
    },
    "rebalance": {
      type: "boolean",
      default: true,
      description: "Whether instances are moved to keep them spread over zones and workers.",
    },
    "stopped": {
      type: "boolean",
      default: false,
      description: "Whether it runs no instance and no command. It keeps its settings and its volumes.",
    },
    "dnsName": {
      type: "string",
      default: "",
      description: "A full DNS name, or a label in Covey's or the cloud's DNS zone; empty for its own name.",
    },
    "createBastion": {
      type: "boolean",
      default: false,
      description: "Whether the network gets an SSH bastion.",
    },
    "bastionImage": {
      type: "string",
      default: "",
      description: "The bastion's image, which needs OpenSSH; empty for the instances' image.",
    },
    "bastionPort": {
      type: "integer",
      minimum: 0,
      maximum: 65535,
      default: 0,
      description: "The worker's port for the bastion; 0 for a free port.",
    },
    "vpnRoute": {
      type: "string",
      default: "",
      description: "The route in which each instance, as a worker, gets an inbound; empty for none.",
    },
    "masquerade": {
      type: "string",
      default: "",
      description: "The site that these inbounds masquerade as.",
    },
    "blockTorrents": {
      type: "boolean",
      default: false,
      description: "Whether these inbounds block BitTorrent.",
    },
    "server.host": {"type":"string","required":true,"description":"Its address or host name."},
    "server.port": {"type":"integer","minimum":1,"maximum":65535,"description":"Default: 22."},
    "server.user": {
      type: "string",
      description: "root, the default, or a user who may use sudo.",
    },
    "server.password": {
      type: "string",
      description: "The user's password, unless privateKey is given.",
    },
    "server.privateKey": {
      type: "string",
      description: "The user's private key, unless password is given.",
    },
    "server.hostKey": {
      type: "string",
      description: "The fingerprint, SHA256:…. Without it the request is refused with the fingerprint that the server presents.",
    },
    "link.address": {
      type: "string",
      required: true,
      description: "HOST[:PORT] of one of its masters.",
    },
    "link.otherAddresses": {"type":"array","description":"Up to seven more addresses."},
    "link.caDigest": {
      type: "string",
      required: true,
      description: "The SHA-256 of its CA, as 'covey cluster show' prints it there.",
    },
    "link.token": {"type":"string","required":true,"description":"An API token of that cluster."},
    "link.adminPassword": {
      type: "string",
      description: "The first password of a new cluster, which the action password then shows once.",
    },
  },
  UpdateClusterRequest: {
    "name": {"type":"string","description":"The cluster's name."},
    "labels": {"type":"object","description":"Labels to set; null removes one."},
    "provider": {
      type: "string",
      description: "workers or openstack. Default: openstack if a cloud is named.",
    },
    "login": {
      type: "string",
      description: "The secret with the user name and password for the image's registry; empty for anonymous access. Default: the login of the present image, if that is from the same registry.",
    },
    "cloud": {
      type: "string",
      description: "Name or id of the cloud to run in; empty for the cluster's own workers.",
    },
    "image": {
      type: "string",
      description: "The image of each instance, by name or id, or as a reference to a registry such as nginx:stable.",
    },
    "flavor": {
      type: "string",
      description: "A named size of each instance; empty for none. The processors, memory and disk override parts of it.",
    },
    "cpuMillis": {
      type: "integer",
      description: "The processor limit of each instance. Without a flavor a container has none, as with 0. In thousandths.",
    },
    "memoryBytes": {
      type: "integer",
      description: "The memory limit of each instance. Without a flavor a container has none, as with 0. In bytes.",
    },
    "diskBytes": {
      type: "integer",
      description: "What each instance may write. Without a flavor there is no limit. In bytes.",
    },
    "memoryReservationBytes": {
      type: "integer",
      description: "The memory that a worker keeps for each container; 0 for its limit, or else 64 MiB. In bytes.",
    },
    "backendNetwork": {
      type: "string",
      description: "The network to attach to. Empty stands for none, and in a cloud for the cloud's default network.",
    },
    "keypair": {
      type: "string",
      description: "The keypair that can log in as root; empty for none.",
    },
    "capabilities": {
      type: "array",
      description: "Linux capabilities that a container keeps beyond the default: MKNOD, NET_RAW, or NEW_PRIVILEGES for sudo.",
    },
    "maxProcesses": {
      type: "integer",
      minimum: 1,
      maximum: 4194304,
      description: "The limit on the processes and threads of a container.",
    },
    "droppedCapabilities": {
      type: "array",
      description: "Linux capabilities that a container loses although it has them by default, such as CHOWN.",
    },
    "entrypoint": {
      type: "array",
      description: "The program that gets the command as its arguments; empty for the image's.",
    },
    "runAs": {
      type: "string",
      description: "The user of a container's process, such as www-data or 1000:1000; empty for the image's.",
    },
    "workingDirectory": {
      type: "string",
      description: "The directory in which a container's process starts; empty for the image's.",
    },
    "sharedMemoryBytes": {
      type: "integer",
      description: "The size of a container's /dev/shm, which counts as its memory; 0 for 64 MiB. In bytes.",
    },
    "ulimits": {
      type: "array",
      description: "Limits on nofile, nproc, memlock or stack, such as nofile=1024:4096. -1 stands for no limit.",
    },
    "init": {
      type: "boolean",
      description: "Whether an init process forwards signals to a container's process and reaps its orphans.",
    },
    "readOnlyRoot": {
      type: "boolean",
      description: "Whether a container can write only to its volumes and its tmpfs mounts.",
    },
    "tmpfs": {
      type: "array",
      description: "Directories in a container's memory, each with optional mount options, such as /tmp:size=64m,mode=1777.",
    },
    "hostname": {
      type: "string",
      description: "A container's own host name; empty for the instance's name.",
    },
    "stopSignal": {
      type: "string",
      description: "The signal that asks a container to stop, such as SIGINT; empty for the image's.",
    },
    "openStdin": {
      type: "boolean",
      description: "Whether a container's standard input stays open, which keeps a shell from exiting.",
    },
    "extraHosts": {
      type: "array",
      description: "Further lines for a container's /etc/hosts, such as printer=192.0.2.7. The address host-gateway stands for its worker.",
    },
    "extraGroups": {
      type: "array",
      description: "Further groups of a container's process, by name or number.",
    },
    "command": {
      type: "array",
      description: "What a container runs; empty for its image's command.",
    },
    "environment": {"type":"object","description":"Variables of a container; null removes one."},
    "secrets": {
      type: "object",
      description: "Names of secrets by the variable or the absolute file path that holds them in a container; null removes one.",
    },
    "userData": {
      type: "string",
      description: "A start-up script if it begins with #!, otherwise configuration for cloud-init; empty for none.",
    },
    "zone": {
      type: "string",
      description: "Only workers of this zone run the instances; empty for any zone.",
    },
    "shutdownSeconds": {
      type: "integer",
      description: "How long a drained instance has between SIGTERM and SIGKILL.",
    },
    "volumes": {
      type: "array",
      description: "The volumes to mount. They make a service stateful.",
    },
    "hostPorts": {
      type: "array",
      description: "Ports that the instance publishes on its worker, without a load balancer, such as UDP ports. They make a service stateful.",
    },
    "hostFolders": {
      type: "array",
      description: "Folders of a worker to mount, which an administrator has allowed there. They make a service stateful, and keep it on that worker. Covey neither backs them up nor replicates them.",
    },
    "stateful": {
      type: "boolean",
      description: "Whether it has one instance that stays on its worker and is updated in place, keeping its volumes. Each VOLUME of its image gets one. A new service of one instance is stateful by default if its image has a VOLUME.",
    },
    "together": {"type":"string","description":"Affinity group: its instances share a worker."},
    "protect": {
      type: "boolean",
      description: "Whether its volumes are replicated to another worker, where it starts if its own worker is lost. Like any singleton, it stops while its worker reaches no master.",
    },
    "restartPolicy": {
      type: "string",
      enum: ["always","onFailure","never"],
      description: "Whether an instance starts again after each exit (always), only after a failure (onFailure), or not (never).",
    },
    "files": {
      type: "array",
      description: "Archives that are mounted read-only, or that fill the new volume at their path.",
    },
    "healthCommand": {
      type: "string",
      description: "A command that exits with 0 while an instance is healthy. If it is empty, a service without a port uses the HEALTHCHECK of a pulled image; 'none' turns that off.",
    },
    "healthCommandIntervalSeconds": {
      type: "integer",
      minimum: 1,
      maximum: 3600,
      description: "The time between its runs in a healthy instance.",
    },
    "healthCommandTimeoutSeconds": {
      type: "integer",
      minimum: 1,
      maximum: 3600,
      description: "How long the health command may take.",
    },
    "healthCommandRetries": {
      type: "integer",
      minimum: 1,
      maximum: 1000,
      description: "How many failures in a row make an instance unhealthy.",
    },
    "minSize": {"type":"integer","minimum":1,"maximum":100,"description":"The fewest instances."},
    "maxSize": {
      type: "integer",
      minimum: 0,
      maximum: 100,
      description: "The most instances; 0 for the same as the minimum.",
    },
    "scaleOutThreshold": {
      type: "number",
      description: "The utilization, from 0.05 to 1, above which instances are added.",
    },
    "scaleInThreshold": {
      type: "number",
      description: "The utilization below which instances are removed.",
    },
    "scaleBy": {
      type: "string",
      description: "The scaling metric: cpu, or the capacity of one instance, such as requests:100 (per second) or connections:500.",
    },
    "fixedSize": {
      type: "integer",
      description: "A fixed number of instances; 0 to scale with the load.",
    },
    "schedules": {
      type: "array",
      description: "Minimum sizes by time, such as 'mon-fri 08:00-18:00 6 Europe/Berlin'.",
    },
    "port": {
      type: "integer",
      minimum: 0,
      maximum: 65535,
      description: "The port that the load balancers listen on; 0 for no load balancer, as for a background worker or a job.",
    },
    "instancePort": {
      type: "integer",
      minimum: 0,
      maximum: 65535,
      description: "The port that each instance listens on; 0 for the load balancers' port.",
    },
    "protocol": {
      type: "string",
      enum: ["http","tcp"],
      description: "Whether each request (http) or each connection (tcp) is balanced.",
    },
    "healthPath": {
      type: "string",
      description: "The HTTP path of health checks, such as /health; empty to only connect.",
    },
    "tlsPort": {
      type: "integer",
      minimum: 1,
      maximum: 65535,
      description: "The port that serves TLS once there is a domain with a certificate.",
    },
    "onlyTls": {
      type: "boolean",
      description: "Whether plain HTTP is redirected to the TLS port.",
    },
    "drainSeconds": {
      type: "integer",
      minimum: 0,
      maximum: 3600,
      description: "How long requests may take to finish before an instance or a load balancer stops.",
    },
    "requestTimeoutSeconds": {
      type: "integer",
      minimum: 1,
      maximum: 3600,
      description: "How long a client may take to send the headers of an HTTP request and the first 32 KB of its body.",
    },
    "maxConnectionsPerClient": {
      type: "integer",
      minimum: 0,
      maximum: 1000000,
      description: "How many connections one IPv4 address or IPv6 /64 may keep open; 0 for no limit.",
    },
    "trustedProxies": {
      type: "array",
      description: "Addresses or ranges whose X-Forwarded headers are kept. They are exempt from the connection limit.",
    },
    "responseTimeoutSeconds": {
      type: "integer",
      minimum: 1,
      maximum: 604800,
      description: "How long an instance may stay silent before or during an HTTP response.",
    },
    "idleTimeoutSeconds": {
      type: "integer",
      minimum: 1,
      maximum: 604800,
      description: "How long a WebSocket or a TCP connection may stay without traffic.",
    },
    "healthHost": {
      type: "string",
      description: "The Host header of health checks; empty for the first domain.",
    },
    "healthStatus": {
      type: "string",
      description: "The statuses that pass a health check, such as 200-399,401.",
    },
    "healthIntervalSeconds": {
      type: "integer",
      minimum: 1,
      maximum: 300,
      description: "The time between the checks of a healthy instance.",
    },
    "healthTimeoutSeconds": {
      type: "integer",
      minimum: 1,
      maximum: 60,
      description: "How long an instance may take to answer a check.",
    },
    "stickySessions": {
      type: "boolean",
      description: "Whether a cookie keeps each browser on one instance. Only for HTTP.",
    },
    "proxyProtocol": {
      type: "string",
      enum: ["off","v1","v2"],
      description: "The PROXY header that gives instances the client's address. Only for TCP.",
    },
    "http2": {
      type: "boolean",
      description: "Whether the instances speak HTTP/2 without TLS, as gRPC servers do.",
    },
    "compression": {
      type: "boolean",
      description: "Whether text responses are compressed with gzip. Only for HTTP.",
    },
    "accessLog": {
      type: "boolean",
      description: "Whether the logs include each request. Only for HTTP.",
    },
    "floatingAddress": {
      type: "string",
      description: "A free IPv4 address in the workers' subnet that one load balancer holds, and that another takes over when it fails; empty for none.",
    },
    "startupTimeoutSeconds": {
      type: "integer",
      description: "How long an instance may take from its start to its first passed health check; 0 for the default of 120 seconds, or 600 in a cloud.",
    },
    "unhealthyTimeoutSeconds": {
      type: "integer",
      description: "How long an instance that was healthy may fail its checks before it is replaced; 0 for the default of 120 seconds, or 600 in a cloud.",
    },
    "releaseCommand": {
      type: "string",
      description: "A command, such as a migration, that runs once in a container of each new version before its first instance starts; empty for none.",
    },
    "releaseTimeoutSeconds": {
      type: "integer",
      minimum: 5,
      maximum: 86400,
      description: "How long the release command may take, including the download of its image.",
    },
    "job": {
      type: "boolean",
      description: "Whether the cluster has no lasting instances, and runs only on request or on its schedule.",
    },
    "cron": {
      type: "string",
      description: "When the command runs, such as '30 2 * * *', in the cluster's time zone; empty for never. Only a job has a schedule.",
    },
    "runTimeoutSeconds": {
      type: "integer",
      minimum: 5,
      maximum: 604800,
      description: "How long a run may take, including the download of its image.",
    },
    "networkGroups": {
      type: "array",
      description: "It exchanges traffic only with the services and jobs that share one of these groups with it. Whatever names no group is in all groups of the network.",
    },
    "internalOnly": {
      type: "boolean",
      description: "Whether it reaches nothing outside its private network.",
    },
    "networkNames": {
      type: "array",
      description: "Names under which services in other private networks can join it. A project's services have the names that Docker gives their networks.",
    },
    "externalNetworks": {
      type: "array",
      description: "It exchanges traffic with all services and jobs that have one of these names, as a network name or an external network, whichever private network they are in.",
    },
    "aliases": {"type":"array","description":"Further host names in its network."},
    "rollout.mode": {
      type: "string",
      enum: ["lazy","rolling"],
      description: "Whether an update keeps the running instances (lazy) or replaces them (rolling).",
    },
    "rollout.maxSurge": {
      type: "integer",
      minimum: 0,
      maximum: 100,
      description: "How many extra instances may run during an update.",
    },
    "rollout.minReady": {
      type: "integer",
      minimum: 0,
      maximum: 3600,
      description: "For how many seconds a new instance must be healthy before an old one stops.",
    },
    "rollout.canary": {
      type: "integer",
      minimum: 0,
      maximum: 100,
      description: "How many instances are replaced before the update pauses; 0 for all.",
    },
    "rollout.maxUnavailable": {
      type: "integer",
      minimum: 0,
      maximum: 100,
      description: "How many instances may be missing during a rolling update. It must be at least 1 if the surge is 0.",
    },
    "rebalance": {
      type: "boolean",
      description: "Whether instances are moved to keep them spread over zones and workers.",
    },
    "stopped": {
      type: "boolean",
      description: "Whether it runs no instance and no command. It keeps its settings and its volumes.",
    },
    "dnsName": {
      type: "string",
      description: "A full DNS name, or a label in Covey's or the cloud's DNS zone; empty for its own name.",
    },
    "createBastion": {"type":"boolean","description":"Whether the network gets an SSH bastion."},
    "bastionImage": {
      type: "string",
      description: "The bastion's image, which needs OpenSSH; empty for the instances' image.",
    },
    "bastionPort": {
      type: "integer",
      minimum: 0,
      maximum: 65535,
      description: "The worker's port for the bastion; 0 for a free port.",
    },
    "vpnRoute": {
      type: "string",
      description: "The route in which each instance, as a worker, gets an inbound; empty for none.",
    },
    "masquerade": {"type":"string","description":"The site that these inbounds masquerade as."},
    "blockTorrents": {"type":"boolean","description":"Whether these inbounds block BitTorrent."},
    "rolloutOverride.mode": {
      type: "string",
      enum: ["lazy","rolling"],
      description: "Whether an update keeps the running instances (lazy) or replaces them (rolling).",
    },
    "rolloutOverride.maxSurge": {
      type: "integer",
      minimum: 0,
      maximum: 100,
      description: "How many extra instances may run during an update.",
    },
    "rolloutOverride.minReady": {
      type: "integer",
      minimum: 0,
      maximum: 3600,
      description: "For how many seconds a new instance must be healthy before an old one stops.",
    },
    "rolloutOverride.canary": {
      type: "integer",
      minimum: 0,
      maximum: 100,
      description: "How many instances are replaced before the update pauses; 0 for all.",
    },
    "rolloutOverride.maxUnavailable": {
      type: "integer",
      minimum: 0,
      maximum: 100,
      description: "How many instances may be missing during a rolling update. It must be at least 1 if the surge is 0.",
    },
    "profileTitle": {"type":"string","description":"The title that users' apps show."},
    "supportUrl": {"type":"string","description":"Where users are sent for help; empty for none."},
    "defaultLanguage": {
      type: "string",
      description: "The language for apps and browsers that ask for none that Covey has, such as ru; empty for English.",
    },
    "logo": {
      type: "string",
      description: "The image on the subscription page, as a base64 data URL: PNG, JPEG, WebP or SVG of at most 32 KiB; empty for none.",
    },
    "announcement": {
      type: "string",
      description: "Up to 200 characters that the subscription page and apps such as Happ show; empty for none.",
    },
    "subscriptionHeaders": {
      type: "array",
      description: "Extra response headers for users' apps, each as 'Name: value'.",
    },
    "shopApi": {
      type: "string",
      enum: ["none","marzban","remnawave"],
      description: "The other panel's API that is served below /api, for shops that are written for it.",
    },
    "expiryReminders": {
      type: "array",
      description: "How long before a user expires the webhooks are told, each such as 3d or 12h.",
    },
    "timeZone": {
      type: "string",
      description: "The time zone of users' dates and resets, such as Europe/Berlin.",
    },
    "guestAllowedNetworks": {
      type: "array",
      description: "Private address ranges (CIDR) that every instance can reach.",
    },
    "operatorAddresses": {
      type: "array",
      description: "The ranges (CIDR) in which operators may choose floating addresses and ranges of networks.",
    },
    "electionTimeoutMillis": {
      type: "integer",
      description: "How long the active master may be unresponsive before the others elect a new one: 500 to 30000.",
    },
    "nodeTimeoutMillis": {
      type: "integer",
      description: "How long a node may be unresponsive before it is lost: 12000 to 300000. A slow node gets five times as long.",
    },
    "singletonLeaseMillis": {
      type: "integer",
      description: "How long a singleton keeps running while its worker reaches no master: 8000 to 300000. It starts elsewhere a few seconds later.",
    },
    "restartTimeoutMillis": {
      type: "integer",
      description: "How long a node may stay offline after it has announced a restart or a shutdown: 30000 to 3600000.",
    },
    "shutdownPolicy": {
      type: "string",
      enum: ["migrate","wait"],
      description: "Whether singletons migrate before their worker reboots or powers off, or wait for it.",
    },
    "subscriptionUrls": {
      type: "array",
      description: "The only addresses that users are given, such as https://example.org/path. New subscription URLs use the first address. Empty for the masters' own address.",
    },
    "subscriptionPort": {
      type: "integer",
      minimum: 0,
      maximum: 65535,
      description: "A port that serves nothing but subscriptions, on masters and on the nodes that a subscription URL names; 0 for none.",
    },
    "consoleNetworks": {
      type: "array",
      description: "The only networks that masters serve the console and the API to; empty for all.",
    },
  },
  UpdateOwnClusterRequest: {
    "name": {"type":"string","description":"A new name."},
    "profileTitle": {"type":"string","description":"The title that users' apps show."},
    "supportUrl": {"type":"string","description":"Where users are sent for help; empty for none."},
    "defaultLanguage": {
      type: "string",
      description: "The language for apps and browsers that ask for none that Covey has, such as ru; empty for English.",
    },
    "logo": {
      type: "string",
      description: "The image on the subscription page, as a base64 data URL: PNG, JPEG, WebP or SVG of at most 32 KiB; empty for none.",
    },
    "announcement": {
      type: "string",
      description: "Up to 200 characters that the subscription page and apps such as Happ show; empty for none.",
    },
    "subscriptionHeaders": {
      type: "array",
      description: "Extra response headers for users' apps, each as 'Name: value'.",
    },
    "shopApi": {
      type: "string",
      enum: ["none","marzban","remnawave"],
      description: "The other panel's API that is served below /api, for shops that are written for it.",
    },
    "expiryReminders": {
      type: "array",
      description: "How long before a user expires the webhooks are told, each such as 3d or 12h.",
    },
    "timeZone": {
      type: "string",
      description: "The time zone of users' dates and resets, such as Europe/Berlin.",
    },
    "guestAllowedNetworks": {
      type: "array",
      description: "Private address ranges (CIDR) that every instance can reach.",
    },
    "operatorAddresses": {
      type: "array",
      description: "The ranges (CIDR) in which operators may choose floating addresses and ranges of networks.",
    },
    "electionTimeoutMillis": {
      type: "integer",
      description: "How long the active master may be unresponsive before the others elect a new one: 500 to 30000.",
    },
    "nodeTimeoutMillis": {
      type: "integer",
      description: "How long a node may be unresponsive before it is lost: 12000 to 300000. A slow node gets five times as long.",
    },
    "singletonLeaseMillis": {
      type: "integer",
      description: "How long a singleton keeps running while its worker reaches no master: 8000 to 300000. It starts elsewhere a few seconds later.",
    },
    "restartTimeoutMillis": {
      type: "integer",
      description: "How long a node may stay offline after it has announced a restart or a shutdown: 30000 to 3600000.",
    },
    "shutdownPolicy": {
      type: "string",
      enum: ["migrate","wait"],
      description: "Whether singletons migrate before their worker reboots or powers off, or wait for it.",
    },
    "subscriptionUrls": {
      type: "array",
      description: "The only addresses that users are given, such as https://example.org/path. New subscription URLs use the first address. Empty for the masters' own address.",
    },
    "subscriptionPort": {
      type: "integer",
      minimum: 0,
      maximum: 65535,
      description: "A port that serves nothing but subscriptions, on masters and on the nodes that a subscription URL names; 0 for none.",
    },
    "consoleNetworks": {
      type: "array",
      description: "The only networks that masters serve the console and the API to; empty for all.",
    },
    "trustedProxies": {
      type: "array",
      description: "The networks of proxies whose X-Forwarded-For header names the client.",
    },
    "labels": {"type":"object","description":"Labels to set; null removes one."},
  },
  LocateMastersRequest: {
    "credentialHash": {
      type: "string",
      required: true,
      description: "The SHA-256 of a valid API token or session cookie, in hex.",
    },
  },
  ConfigWriteRequest: {
    "action": {
      type: "string",
      required: true,
      enum: ["put","mkdir","update","rename","delete","revert","append"],
      description: "The kind of change.",
    },
    "path": {
      type: "string",
      required: true,
      description: "Relative to the root of the configuration files.",
    },
    "content": {
      type: "string",
      description: "For put: the whole file in base64, at most 1 MiB before encoding. For append: what is added to its current end.",
    },
    "expectedDigest": {
      type: "string",
      description: "Refuses the change unless the file has this SHA-256. An empty string requires that the path does not exist. For rename, it applies to the target.",
    },
    "target": {"type":"string","description":"For rename: the new path."},
    "version": {
      type: "integer",
      description: "For revert: the version to restore. Defaults to the last different content.",
    },
    "mode": {"type":"integer","description":"Permission bits, at most octal 777."},
    "owner": {"type":"string","enum":["root","covey"],"description":"The user who owns it."},
    "group": {"type":"string","enum":["root","covey"],"description":"The group that owns it."},
    "modifiedAt": {"type":"string","description":"Its modification time."},
  },
  ConfigRuleRequest: {
    "path": {
      type: "string",
      required: true,
      description: "A file or directory; empty for the root directory.",
    },
    "readers": {"type":"string","enum":["all","masters"],"description":"Defaults to all."},
    "writers": {"type":"string","enum":["all","masters"],"description":"Defaults to masters."},
    "suffix": {
      type: "string",
      description: "Limits both commands to file names with this ending.",
    },
    "check": {
      type: "string",
      description: "Shell command that must accept $FILE. It runs as root on the active master.",
    },
    "onChange": {
      type: "string",
      description: "Shell command that nodes run as root after a change.",
    },
    "nodes": {
      type: "array",
      description: "Where onChange runs: masters, workers, LABEL=VALUE or node names. Defaults to all.",
    },
  },
  SetMailServerRequest: {
    "server": {"type":"string","required":true,"description":"The SMTP server's host name."},
    "port": {
      type: "integer",
      minimum: 1,
      maximum: 65535,
      description: "Default: the usual one for the security setting.",
    },
    "security": {
      type: "string",
      enum: ["starttls","tls","none"],
      description: "Default: STARTTLS.",
    },
    "user": {"type":"string","description":"The name to log in with, if any."},
    "password": {
      type: "string",
      description: "Default: the stored one, if server and user are unchanged.",
    },
    "from": {"type":"string","required":true,"description":"The sender's address."},
    "to": {"type":"array","required":true,"description":"The recipients."},
    "oauth.tokenUrl": {
      type: "string",
      required: true,
      description: "Such as https://login.microsoftonline.com/TENANT/oauth2/v2.0/token.",
    },
    "oauth.clientId": {"type":"string","required":true,"description":"The application's id."},
  },
  CreateWebhookRequest: {
    "name": {
      type: "string",
      required: true,
      description: "Its name: up to 128 printable characters.",
    },
    "url": {
      type: "string",
      description: "Where messages are posted. Only its host is shown afterwards, because the rest is often secret. For Telegram, the address of the Bot API, which defaults to https://api.telegram.org.",
    },
    "secret": {
      type: "string",
      description: "What messages are signed with: whsec_ and 24-64 bytes in base64. For Telegram, the bot's token.",
    },
    "events": {
      type: "boolean",
      default: true,
      description: "Whether it receives the cluster's events.",
    },
    "severity": {
      type: "string",
      default: "warning",
      enum: ["notice","warning","alarm"],
      description: "The lowest severity of the cluster's events that it receives.",
    },
    "audit": {
      type: "boolean",
      default: false,
      description: "Whether it receives the entries of the audit log.",
    },
    "users": {
      type: "boolean",
      default: false,
      description: "Whether it receives users' events: first connected, near the limit, limited, expiring and expired.",
    },
    "types": {
      type: "array",
      default: [],
      description: "The only types of message that it receives, such as node_lost or audit.user.*. Empty for all.",
    },
    "telegramChat": {
      type: "string",
      default: "",
      description: "The Telegram chat to which a bot sends the messages: its numeric id, or a public @name.",
    },
    "telegramTopic": {
      type: "integer",
      minimum: 0,
      maximum: 2147483647,
      default: 0,
      description: "The id of a topic in that Telegram chat; 0 for none.",
    },
    "shopFormat": {
      type: "string",
      default: "none",
      enum: ["none","marzban","remnawave"],
      description: "Writes users' events as this panel does, for a shop that expects it. It then gets nothing else.",
    },
    "labels": {"type":"object","description":"Labels to set; null removes one."},
  },
  UpdateWebhookRequest: {
    "name": {"type":"string","description":"Its name: up to 128 printable characters."},
    "url": {
      type: "string",
      description: "Where messages are posted. Only its host is shown afterwards, because the rest is often secret. For Telegram, the address of the Bot API, which defaults to https://api.telegram.org.",
    },
    "secret": {
      type: "string",
      description: "What messages are signed with: whsec_ and 24-64 bytes in base64. For Telegram, the bot's token.",
    },
    "events": {"type":"boolean","description":"Whether it receives the cluster's events."},
    "severity": {
      type: "string",
      enum: ["notice","warning","alarm"],
      description: "The lowest severity of the cluster's events that it receives.",
    },
    "audit": {"type":"boolean","description":"Whether it receives the entries of the audit log."},
    "users": {
      type: "boolean",
      description: "Whether it receives users' events: first connected, near the limit, limited, expiring and expired.",
    },
    "types": {
      type: "array",
      description: "The only types of message that it receives, such as node_lost or audit.user.*. Empty for all.",
    },
    "telegramChat": {
      type: "string",
      description: "The Telegram chat to which a bot sends the messages: its numeric id, or a public @name.",
    },
    "telegramTopic": {
      type: "integer",
      minimum: 0,
      maximum: 2147483647,
      description: "The id of a topic in that Telegram chat; 0 for none.",
    },
    "labels": {"type":"object","description":"Labels to set; null removes one."},
  },
  BulkRequest: {
    "action": {
      type: "string",
      required: true,
      description: "'create', 'update', 'delete', or the verb of an action.",
    },
    "items": {"type":"array","description":"The resources, each with a result of its own."},
    "filter": {"type":"string","description":"Selects existing resources, as it does in a list."},
    "revision": {
      type: "integer",
      description: "With a filter: the revision of a dry run. A resource that was written since is refused.",
    },
    "body": {
      type: "object",
      description: "The body that a single write would have, for each resource whose item has none.",
    },
    "csv": {
      type: "string",
      description: "For the action 'csv', instead of items: a file of up to 1.5 MB whose rows are created, or updated by name.",
    },
    "rowsBefore": {
      type: "integer",
      description: "If 'csv' is a part of a file, under the names of its columns: how many rows the earlier parts had.",
    },
    "more": {
      type: "boolean",
      description: "With background=true: another part follows, and nothing is written before the last.",
    },
    "operation": {
      type: "string",
      description: "With background=true: the operation that the first part has started.",
    },
  },
  SetSyslogRequest: {
    "url": {
      type: "string",
      required: true,
      description: "tls://HOST[:PORT], by default port 6514, or tcp://HOST[:PORT], by default port 514.",
    },
  },
  SetTimeRequest: {
    "time": {
      type: "string",
      description: "The right time. The request is refused if the active master's clock differs from it by more than five minutes.",
    },
  },
  SetVirtualIpRequest: {
    "address": {
      type: "string",
      required: true,
      description: "An IPv4 address in every master's subnet.",
    },
    "interface": {"type":"string","description":"Default: the interface in that subnet."},
  },
  SetDnsNameRequest: {
    "secret": {"type":"string","required":true,"description":"The TSIG key in base64."},
    "name": {
      type: "string",
      required: true,
      description: "The fully qualified name to keep current.",
    },
    "server": {
      type: "string",
      required: true,
      description: "HOST[:PORT] of its zone's primary server.",
    },
    "keyName": {"type":"string","required":true,"description":"The key's name on that server."},
    "algorithm": {"type":"string","description":"Default: hmac-sha256."},
  },
  SetBalancerAddressRequest: {
    "address": {"type":"string","required":true,"description":"HOST[:PORT] of the load balancer."},
  },
  SetDnsZoneRequest: {
    "name": {"type":"string","required":true,"description":"The zone's fully qualified name."},
    "port": {
      type: "integer",
      minimum: 1,
      maximum: 65535,
      description: "For UDP and TCP. Default: 53.",
    },
  },
  ApplyFirewallRequest: {
    "text": {"type":"string","required":true,"description":"the whole configuration"},
    "baseVersion": {
      type: "string",
      description: "refuse the change unless this is still the confirmed version",
    },
    "timeoutSeconds": {
      type: "integer",
      minimum: 5,
      maximum: 60,
      description: "time to confirm; 60 if it is left out",
    },
    "force": {"type":"boolean","description":"apply despite the plan's blockers"},
    "ssh.client": {"type":"string","required":true,"description":"the client's IP address"},
    "ssh.server": {"type":"string","required":true,"description":"the server's IP address"},
    "ssh.port": {
      type: "integer",
      required: true,
      minimum: 1,
      maximum: 65535,
      description: "the server's port",
    },
    "ssh.ageMillis": {
      type: "integer",
      required: true,
      description: "how long ago the session began",
    },
  },
  ConfirmFirewallRequest: {
    "version": {"type":"string","description":"refuse unless this is the pending version"},
    "force": {"type":"boolean","description":"skip the checks of the connection and of the nodes"},
    "ssh.client": {"type":"string","required":true,"description":"the client's IP address"},
    "ssh.server": {"type":"string","required":true,"description":"the server's IP address"},
    "ssh.port": {
      type: "integer",
      required: true,
      minimum: 1,
      maximum: 65535,
      description: "the server's port",
    },
    "ssh.ageMillis": {
      type: "integer",
      required: true,
      description: "how long ago the session began",
    },
  },
  ConnectNodeRequest: {
    "role": {
      type: "string",
      description: "worker (the default), master, master,worker, witness or observer.",
    },
    "purposes": {
      type: "array",
      enum: ["vpn","instances","balancer"],
      description: "What it may be given as a worker. Default: all.",
    },
    "installPackages": {
      type: "boolean",
      description: "Whether to install the distribution's packages for these purposes. Default: true.",
    },
    "name": {"type":"string","description":"Default: the server's host name."},
    "zone": {"type":"string","description":"Its failure domain."},
    "server.host": {"type":"string","required":true,"description":"Its address or host name."},
    "server.port": {"type":"integer","minimum":1,"maximum":65535,"description":"Default: 22."},
    "server.user": {
      type: "string",
      description: "root, the default, or a user who may use sudo.",
    },
    "server.password": {
      type: "string",
      description: "The user's password, unless privateKey is given.",
    },
    "server.privateKey": {
      type: "string",
      description: "The user's private key, unless password is given.",
    },
    "server.hostKey": {
      type: "string",
      description: "The fingerprint, SHA256:…. Without it the request is refused with the fingerprint that the server presents.",
    },
  },
  UpdateNodeRequest: {
    "name": {"type":"string","description":"Its name: up to 128 printable characters."},
    "zone": {"type":"string","description":"Its failure domain; empty for none."},
    "links": {"type":"array","description":"The addresses at which other nodes reach it."},
    "publicAddress": {"type":"string","description":"The address that VPN users connect to."},
    "coefficientMilli": {
      type: "integer",
      minimum: 0,
      maximum: 1000000,
      description: "The multiplier for users' traffic through it. In thousandths.",
    },
    "availability": {
      type: "string",
      enum: ["active","drained","maintenance"],
      description: "Whether it takes users and instances.",
    },
    "standInSeconds": {
      type: "integer",
      minimum: 0,
      maximum: 604800,
      description: "How long a master must be lost, at least 10 seconds, before this worker takes its place; 0 for never. In seconds.",
    },
    "purposes": {
      type: "array",
      enum: ["vpn","instances","balancer"],
      description: "What it may be given as a worker. A purpose that is in use cannot be removed.",
    },
    "hostFolders": {
      type: "array",
      description: "The folders of its machine that services may mount, with everything below them. Every operator can then read and write their files as root.",
    },
    "trafficQuotaBytes": {
      type: "integer",
      minimum: 0,
      maximum: 1000000000000000,
      description: "The monthly traffic after which its inbounds are left out of subscriptions; 0 for no quota. In bytes.",
    },
    "trafficResetDay": {
      type: "integer",
      minimum: 1,
      maximum: 31,
      description: "The day of the month on which the quota starts again. A shorter month uses its last day.",
    },
    "trafficDirection": {
      type: "string",
      enum: ["both","out","larger"],
      description: "The direction of the traffic that counts against the quota.",
    },
    "role": {
      type: "string",
      description: "Gives a master the worker role or takes it away: master,worker or master. Other changes of role have operations of their own.",
    },
    "labels": {"type":"object","description":"Labels to set; null removes one."},
  },
  PrepareNodeRequest: {
    "programs": {
      type: "array",
      enum: ["vpn","instances","balancer","machines","backups"],
      description: "The work to install programs for. Default: the worker's purposes.",
    },
  },
  ShutdownRequest: {
    "force": {
      type: "boolean",
      description: "Whether to leave out the nodes that are not ready or cannot power off. Default: to refuse.",
    },
  },
  RebootRequest: {
    "nodes": {"type":"array","description":"The nodes to reboot. Give this or all."},
    "all": {
      type: "boolean",
      description: "Reboot all nodes, except those that are instances of elastic clusters.",
    },
    "skip": {"type":"array","description":"Not these nodes."},
    "update": {
      type: "boolean",
      description: "Install the distribution's updates on each machine first.",
    },
    "ifNeeded": {
      type: "boolean",
      description: "Reboot only the machines on which an installed update waits for that.",
    },
    "nodeTimeoutSeconds": {
      type: "integer",
      minimum: 10,
      maximum: 86400,
      description: "How long a node may take to shut down and return, and its workloads after that. Defaults to 1800.",
    },
  },
  AddMasterRequest: {
    "node": {"type":"string","required":true,"description":"Name or id of a worker."},
  },
  CreateJoinStringRequest: {
    "role": {
      type: "string",
      description: "worker (the default), master, master,worker, witness or observer.",
    },
    "ttlSeconds": {
      type: "integer",
      minimum: 60,
      maximum: 2592000,
      description: "How long it is valid. Default: an hour.",
    },
    "uses": {
      type: "integer",
      minimum: 1,
      maximum: 1000,
      description: "How many machines may join with it. Default: 1.",
    },
    "cidr": {"type":"string","description":"The range that they must come from. Default: any."},
    "approval": {
      type: "boolean",
      description: "Whether an administrator must approve each machine.",
    },
    "purposes": {
      type: "array",
      enum: ["vpn","instances","balancer"],
      description: "What a worker that joins with it may be given. Default: all.",
    },
  },
  DecideJoinRequest: {
    "request": {
      type: "string",
      required: true,
      description: "Identifies one of the join string's pending requests.",
    },
  },
  RetryOperationRequest: {
    "server.host": {"type":"string","required":true,"description":"Its address or host name."},
    "server.port": {"type":"integer","minimum":1,"maximum":65535,"description":"Default: 22."},
    "server.user": {
      type: "string",
      description: "root, the default, or a user who may use sudo.",
    },
    "server.password": {
      type: "string",
      description: "The user's password, unless privateKey is given.",
    },
    "server.privateKey": {
      type: "string",
      description: "The user's private key, unless password is given.",
    },
    "server.hostKey": {
      type: "string",
      description: "The fingerprint, SHA256:…. Without it the request is refused with the fingerprint that the server presents.",
    },
  },
  ConfirmOperationRequest: {
    "code": {
      type: "string",
      required: true,
      description: "From the email, or from 'covey operation show --code'.",
    },
  },
  UpdateBackupScheduleRequest: {
    "to": {
      type: "string",
      description: "A directory on the active master, or s3://BUCKET/PREFIX.",
    },
    "everyHours": {
      type: "integer",
      minimum: 0,
      maximum: 336,
      description: "0 for on demand only.",
    },
    "at": {
      type: "string",
      description: "A time of day at which a backup begins, such as 03:30, in the cluster's time zone; empty for any.",
    },
    "keep": {
      type: "integer",
      minimum: 1,
      maximum: 1000,
      description: "How many of the newest backups of the cluster's records stay, and for how many days the last one.",
    },
    "savesData": {
      type: "boolean",
      description: "Whether projects, instances, volumes and images are saved too. Default: true.",
    },
    "excluded": {
      type: "array",
      description: "Names of projects, instances, detached volumes and images that are not saved.",
    },
    "passphrase": {"type":"string","description":"Encrypts the backups; a restore needs it."},
    "endpoint": {
      type: "string",
      description: "For a bucket: the URL of its service. Default: Amazon S3.",
    },
    "region": {"type":"string","description":"For a bucket: its region."},
    "accessKey": {"type":"string","description":"For a bucket: the id of the access key."},
    "secretKey": {"type":"string","description":"For a bucket: the secret key."},
    "second.to": {
      type: "string",
      description: "A directory on the active master, or s3://BUCKET/PREFIX; empty removes the second destination.",
    },
    "second.endpoint": {
      type: "string",
      description: "For a bucket: the URL of its service. Default: Amazon S3.",
    },
    "second.region": {"type":"string","description":"For a bucket: its region."},
    "second.accessKey": {"type":"string","description":"For a bucket: the id of the access key."},
    "second.secretKey": {"type":"string","description":"For a bucket: the secret key."},
  },
  StartBackupRequest: {
    "to": {"type":"string","description":"Default: the scheduled destination."},
  },
  StartRotationRequest: {
    "what": {
      type: "string",
      required: true,
      enum: ["nodes","authority","database"],
      description: "The nodes' keys, the CA, or the key that encrypts the database and its secrets.",
    },
    "node": {"type":"string","description":"Only this node's key. Default: all."},
  },
  SetAcmeServerRequest: {
    "directory": {
      type: "string",
      description: "The ACME service's directory URL. Default: Let's Encrypt.",
    },
    "email": {"type":"string","description":"Where the service sends notices."},
    "agree": {"type":"boolean","description":"Must be true, to accept the service's terms."},
  },
  ReplaceRowRequest: {
    "content": {"type":"string","required":true,"description":"The row's new JSON, as text."},
  },
  UpgradeRequest: {
    "source": {
      type: "string",
      description: "A directory on the active master, a URL, 'deb URL SUITE COMPONENT', or 'package' for the Debian package on the active master. Defaults to that package if it is newer, or else to the source of the last upgrade.",
    },
    "version": {"type":"string","description":"Defaults to the newest version of the source."},
    "back": {
      type: "boolean",
      description: "Go to an older version. Without a source, nodes use the version that they kept.",
    },
    "nodes": {"type":"array","description":"Only these nodes."},
    "skip": {"type":"array","description":"Not these nodes."},
    "nodeTimeoutSeconds": {
      type: "integer",
      minimum: 10,
      maximum: 3600,
      description: "How long a node may take to be healthy again. Defaults to 180.",
    },
  },
  CreateSessionRequest: {
    "name": {"type":"string","required":true,"description":"The administrator's name."},
    "password": {"type":"string","required":true,"description":"The administrator's password."},
    "code": {
      type: "string",
      description: "From their authenticator app, or a recovery code. If it is needed, the refusal is totp_required.",
    },
  },
  ChangePasswordRequest: {
    "old": {"type":"string","required":true,"description":"The present password."},
    "new": {"type":"string","required":true,"description":"The new one."},
  },
  StartOidcLoginRequest: {
    "origin": {
      type: "string",
      required: true,
      description: "The console's scheme, host and port. The provider sends the browser back to /oidc there.",
    },
  },
  FinishOidcLoginRequest: {
    "origin": {"type":"string","required":true,"description":"As at the start."},
    "code": {
      type: "string",
      required: true,
      description: "From the query with which the browser came back.",
    },
    "state": {"type":"string","required":true,"description":"From the same query."},
  },
  SetOidcRequest: {
    "issuer": {
      type: "string",
      required: true,
      description: "The provider's URL, exactly as it names itself.",
    },
    "clientId": {
      type: "string",
      required: true,
      description: "The id of this cluster's client at the provider.",
    },
    "clientSecret": {
      type: "string",
      description: "Its secret. Default: the stored one, if the issuer and the client stay the same.",
    },
    "groupsClaim": {
      type: "string",
      description: "The claim that lists a user's groups. Default: groups; for Google, which sends none, email.",
    },
    "roles": {"type":"array","required":true,"description":"Who may log in, and with which role."},
  },
  ReadmitOidcUserRequest: {
    "name": {"type":"string","required":true,"description":"The name that their account had."},
  },
  SetUpTotpRequest: {
    "password": {"type":"string","required":true,"description":"The caller's password."},
    "key": {"type":"string","required":true,"description":"The generated key."},
    "code": {"type":"string","required":true,"description":"What the app shows for it now."},
  },
  RemoveTotpRequest: {
    "password": {"type":"string","required":true,"description":"The caller's password."},
    "code": {
      type: "string",
      required: true,
      description: "What the app shows now, or a recovery code.",
    },
  },
  SetLoginPolicyRequest: {
    "requireTotp": {
      type: "boolean",
      required: true,
      description: "Whether every administrator needs a second factor.",
    },
  },
  CreateAdminRequest: {
    "name": {
      type: "string",
      required: true,
      description: "Its name: up to 128 printable characters.",
    },
    "role": {
      type: "string",
      enum: ["admin","operator","support","viewer","reseller"],
      description: "Default: admin.",
    },
    "password": {
      type: "string",
      description: "Default: a temporary one, which the response shows once.",
    },
    "maxUsers": {
      type: "integer",
      description: "How many users a reseller may have; 0 for any number.",
    },
    "maxDataBytes": {
      type: "integer",
      description: "The most traffic of all a reseller's users in a period, and the largest sum of their data limits; 0 for any.",
    },
    "quotaReset": {
      type: "string",
      description: "When a period of that traffic ends, such as monthly:15, 30d or never. Default: monthly.",
    },
    "plans": {
      type: "array",
      description: "The only plans that a reseller may sell, on those plans' terms; none for any settings.",
    },
  },
  UpdateAdminRequest: {
    "name": {"type":"string","description":"A new name."},
    "role": {
      type: "string",
      enum: ["admin","operator","support","viewer","reseller"],
      description: "Also limits the tokens that they own.",
    },
    "maxUsers": {
      type: "integer",
      description: "How many users a reseller may have; 0 for any number.",
    },
    "maxDataBytes": {
      type: "integer",
      description: "The most traffic of all a reseller's users in a period, and the largest sum of their data limits; 0 for any.",
    },
    "quotaReset": {
      type: "string",
      description: "When a period of that traffic ends, such as monthly:15, 30d or never. Default: monthly.",
    },
    "plans": {
      type: "array",
      description: "The only plans that a reseller may sell, on those plans' terms; none for any settings.",
    },
  },
  CreateTokenRequest: {
    "name": {
      type: "string",
      required: true,
      description: "Its name: up to 128 printable characters.",
    },
    "role": {
      type: "string",
      enum: ["admin","operator","support","viewer","reseller"],
      description: "Default: viewer.",
    },
    "kinds": {
      type: "array",
      description: "Kinds of resources in the plural, such as users, to which it is limited. Default: all.",
    },
    "verbs": {
      type: "array",
      enum: ["read","create","update","delete"],
      description: "What it may do. Actions such as a reset count as update. Default: all.",
    },
    "project": {
      type: "string",
      description: "The only project that it can see, deploy, roll back and back up. It need not exist yet.",
    },
    "owner": {
      type: "string",
      description: "The administrator whose role limits it and with whom it ends. Default: the caller; root has none.",
    },
    "expiresAt": {"type":"string","description":"Default: never."},
  },
  RestoreFromTrashRequest: {
    "name": {"type":"string","description":"The name that it gets. Default: the one that it had."},
  },
  EmptyTrashRequest: {
    "name": {
      type: "string",
      description: "An entry's id, or the name of entries. Default: all entries.",
    },
    "forever": {
      type: "boolean",
      description: "Must be true. It confirms that nothing can bring them back.",
    },
  },
  CreateInboundRequest: {
    "name": {
      type: "string",
      required: true,
      description: "Its name: up to 128 printable characters.",
    },
    "node": {
      type: "string",
      required: true,
      description: "Its worker. By id; a request may give names.",
    },
    "route": {
      type: "string",
      default: "",
      description: "Its route; empty for none. By id; a request may give names.",
    },
    "port": {
      type: "integer",
      minimum: 1,
      maximum: 65535,
      description: "The port that it listens on. A new inbound gets the first free port from 8446. Inbounds can share one.",
    },
    "protocol": {
      type: "string",
      default: "vless",
      enum: ["vless","trojan","shadowsocks","vmess","hysteria2"],
      description: "Its protocol. VMess is legacy.",
    },
    "transport": {
      type: "string",
      enum: ["tcp","xhttp","grpc","ws","httpupgrade","quic"],
      description: "What carries the protocol; ws is WebSocket. The default is quic for Hysteria2, otherwise tcp.",
    },
    "security": {
      type: "string",
      enum: ["reality","tls","none"],
      description: "Its encryption. The default is none for Shadowsocks, reality for VLESS where possible, otherwise tls.",
    },
    "path": {
      type: "string",
      description: "The HTTP path, or the name of the gRPC service. The default is hard to guess.",
    },
    "cipher": {
      type: "string",
      description: "The cipher of Shadowsocks. The default is 2022-blake3-aes-128-gcm; those without 2022 are legacy.",
    },
    "masquerade": {
      type: "string",
      default: "",
      description: "HOST[:PORT] of the TLS 1.3 site that it looks like. Reality needs one.",
    },
    "ownSite": {
      type: "boolean",
      default: false,
      description: "Whether the masquerade is a domain of this cluster. The inbound then shares port 443 with all sites.",
    },
    "localPort": {
      type: "integer",
      minimum: 0,
      maximum: 65535,
      default: 0,
      description: "The port at 127.0.0.1 of a web server on its worker that serves the masquerade site; 0 for none.",
    },
    "proxyProtocol": {
      type: "boolean",
      default: false,
      description: "Whether the web server at the local port gets each visitor's address in a PROXY header.",
    },
    "serverNames": {
      type: "array",
      default: [],
      description: "The names that apps may ask for; they are given the first. TLS needs one. Reality defaults to the masquerade site.",
    },
    "selfSigned": {
      type: "boolean",
      default: false,
      description: "Whether Covey signs its certificate itself, instead of ordering one by ACME.",
    },
    "acmeDirectory": {
      type: "string",
      default: "",
      description: "The ACME directory to order from, which accepts its terms. Defaults to that of the masters, or to Let's Encrypt.",
    },
    "hops": {
      type: "array",
      default: [],
      description: "Up to four more workers that traffic passes, in order. It leaves at the last. By id; a request may give names.",
    },
    "hopMasquerades": {
      type: "array",
      default: [],
      description: "The sites that the hops look like: one for all, or one for each. Defaults to the masquerade.",
    },
    "hopPort": {
      type: "integer",
      minimum: 0,
      maximum: 65535,
      default: 0,
      description: "The TCP port on which hops listen; 0 lets each take a free one.",
    },
    "blockTorrents": {
      type: "boolean",
      default: false,
      description: "Whether it blocks BitTorrent.",
    },
    "allowSmtp": {
      type: "boolean",
      default: false,
      description: "Whether users can reach TCP port 25. Hosters close servers that send spam.",
    },
    "blockedPorts": {
      type: "array",
      default: [],
      description: "Ports and ranges, such as 6881-6889, that users cannot reach over TCP or UDP.",
    },
    "blockedDomains": {
      type: "array",
      default: [],
      description: "Domains that users cannot reach, with their subdomains.",
    },
    "allowedNetworks": {
      type: "array",
      default: [],
      description: "Private address ranges (CIDR) that every user of this inbound can reach.",
    },
    "fingerprint": {
      type: "string",
      default: "chrome",
      description: "The browser whose TLS handshake apps imitate: chrome, firefox, safari, ios, edge, qq or random. With Reality also randomized.",
    },
    "alpn": {
      type: "array",
      default: [],
      description: "The protocols that apps offer in TLS: h2, http/1.1 or h3. By default the transport decides.",
    },
    "multiplex": {
      type: "integer",
      minimum: 0,
      maximum: 128,
      default: 0,
      description: "How many connections may share one tunnel; 0 for no multiplexing.",
    },
    "fragment": {
      type: "string",
      default: "",
      description: "Makes apps send the TLS ClientHello in pieces, such as 100-200,10-20 for their bytes and the milliseconds between them. A third part, such as 1-3, splits those writes instead.",
    },
    "xhttpMode": {
      type: "string",
      default: "auto",
      description: "How XHTTP uploads: auto, packet-up, stream-up or stream-one.",
    },
    "xhttpPadding": {
      type: "string",
      default: "",
      description: "The bytes that pad each XHTTP request, such as 200-2000; empty for 100-1000.",
    },
    "xhttpExtra": {
      type: "array",
      default: [],
      description: "Further XHTTP settings under Xray's names, such as sessionPlacement=header or xmux.maxConnections=2.",
    },
    "salamander": {
      type: "string",
      default: "",
      description: "The key with which Hysteria2 disguises its packets as random data; empty to look like HTTP/3. All its users get the key.",
    },
    "listed": {
      type: "boolean",
      default: true,
      description: "Whether subscriptions have it. An unlisted inbound still serves the apps that know it.",
    },
    "displayName": {
      type: "string",
      default: "",
      description: "What apps call it, if not its name. It may contain {USERNAME}, {DATA_USAGE}, {DATA_LIMIT}, {DATA_LEFT}, {DAYS_LEFT} and {EXPIRE_DATE}.",
    },
    "position": {
      type: "integer",
      minimum: 0,
      maximum: 100000,
      default: 0,
      description: "Its place in apps, from 1. Inbounds with 0 come last.",
    },
    "advertise": {
      type: "array",
      default: [],
      description: "Addresses of a CDN or relay that apps get instead of the worker's, with optional ?sni=NAME, host=NAME and security=tls as in a URL. Further parameters, such as displayName or fingerprint, override those settings for one address.",
    },
    "enabled": {"type":"boolean","default":true,"description":"Whether its worker runs it."},
    "split": {
      type: "string",
      default: "default",
      enum: ["default","all","except","only"],
      description: "What apps send through it: all, all except the split list, or only that. By default its route decides.",
    },
    "splitList": {
      type: "string",
      default: "",
      description: "The split list for the modes except and only; empty for none. By id; a request may give names.",
    },
    "fallback": {
      type: "boolean",
      default: false,
      description: "Whether users get it in addition to their usual inbound of the route.",
    },
    "idleTimeoutSeconds": {
      type: "integer",
      minimum: 10,
      maximum: 86400,
      default: 600,
      description: "A silent connection is closed within this time, and not before half of it. In seconds.",
    },
    "connectionLogSeconds": {
      type: "integer",
      minimum: 0,
      maximum: 604800,
      default: 0,
      description: "How long its worker remembers which user reached which address, up to 7 days; 0 for no log. In seconds.",
    },
    "certificate": {"type":"string","description":"Your own certificate chain, in PEM."},
    "key": {"type":"string","description":"The key of your own certificate, in PEM."},
    "privateKey": {"type":"string","description":"An existing Reality key, in base64url."},
    "shortIds": {
      type: "array",
      description: "Existing Reality short ids, each 0-16 hexadecimal digits.",
    },
    "serverKey": {
      type: "string",
      description: "An existing server key of Shadowsocks 2022, in base64.",
    },
    "labels": {"type":"object","description":"Labels to set; null removes one."},
  },
  UpdateInboundRequest: {
    "name": {"type":"string","description":"Its name: up to 128 printable characters."},
    "route": {
      type: "string",
      description: "Its route; empty for none. By id; a request may give names.",
    },
    "port": {
      type: "integer",
      minimum: 1,
      maximum: 65535,
      description: "The port that it listens on. A new inbound gets the first free port from 8446. Inbounds can share one.",
    },
    "path": {
      type: "string",
      description: "The HTTP path, or the name of the gRPC service. The default is hard to guess.",
    },
    "masquerade": {
      type: "string",
      description: "HOST[:PORT] of the TLS 1.3 site that it looks like. Reality needs one.",
    },
    "ownSite": {
      type: "boolean",
      description: "Whether the masquerade is a domain of this cluster. The inbound then shares port 443 with all sites.",
    },
    "localPort": {
      type: "integer",
      minimum: 0,
      maximum: 65535,
      description: "The port at 127.0.0.1 of a web server on its worker that serves the masquerade site; 0 for none.",
    },
    "proxyProtocol": {
      type: "boolean",
      description: "Whether the web server at the local port gets each visitor's address in a PROXY header.",
    },
    "serverNames": {
      type: "array",
      description: "The names that apps may ask for; they are given the first. TLS needs one. Reality defaults to the masquerade site.",
    },
    "selfSigned": {
      type: "boolean",
      description: "Whether Covey signs its certificate itself, instead of ordering one by ACME.",
    },
    "acmeDirectory": {
      type: "string",
      description: "The ACME directory to order from, which accepts its terms. Defaults to that of the masters, or to Let's Encrypt.",
    },
    "hops": {
      type: "array",
      description: "Up to four more workers that traffic passes, in order. It leaves at the last. By id; a request may give names.",
    },
    "hopMasquerades": {
      type: "array",
      description: "The sites that the hops look like: one for all, or one for each. Defaults to the masquerade.",
    },
    "hopPort": {
      type: "integer",
      minimum: 0,
      maximum: 65535,
      description: "The TCP port on which hops listen; 0 lets each take a free one.",
    },
    "blockTorrents": {"type":"boolean","description":"Whether it blocks BitTorrent."},
    "allowSmtp": {
      type: "boolean",
      description: "Whether users can reach TCP port 25. Hosters close servers that send spam.",
    },
    "blockedPorts": {
      type: "array",
      description: "Ports and ranges, such as 6881-6889, that users cannot reach over TCP or UDP.",
    },
    "blockedDomains": {
      type: "array",
      description: "Domains that users cannot reach, with their subdomains.",
    },
    "allowedNetworks": {
      type: "array",
      description: "Private address ranges (CIDR) that every user of this inbound can reach.",
    },
    "fingerprint": {
      type: "string",
      description: "The browser whose TLS handshake apps imitate: chrome, firefox, safari, ios, edge, qq or random. With Reality also randomized.",
    },
    "alpn": {
      type: "array",
      description: "The protocols that apps offer in TLS: h2, http/1.1 or h3. By default the transport decides.",
    },
    "multiplex": {
      type: "integer",
      minimum: 0,
      maximum: 128,
      description: "How many connections may share one tunnel; 0 for no multiplexing.",
    },
    "fragment": {
      type: "string",
      description: "Makes apps send the TLS ClientHello in pieces, such as 100-200,10-20 for their bytes and the milliseconds between them. A third part, such as 1-3, splits those writes instead.",
    },
    "xhttpMode": {
      type: "string",
      description: "How XHTTP uploads: auto, packet-up, stream-up or stream-one.",
    },
    "xhttpPadding": {
      type: "string",
      description: "The bytes that pad each XHTTP request, such as 200-2000; empty for 100-1000.",
    },
    "xhttpExtra": {
      type: "array",
      description: "Further XHTTP settings under Xray's names, such as sessionPlacement=header or xmux.maxConnections=2.",
    },
    "salamander": {
      type: "string",
      description: "The key with which Hysteria2 disguises its packets as random data; empty to look like HTTP/3. All its users get the key.",
    },
    "listed": {
      type: "boolean",
      description: "Whether subscriptions have it. An unlisted inbound still serves the apps that know it.",
    },
    "displayName": {
      type: "string",
      description: "What apps call it, if not its name. It may contain {USERNAME}, {DATA_USAGE}, {DATA_LIMIT}, {DATA_LEFT}, {DAYS_LEFT} and {EXPIRE_DATE}.",
    },
    "position": {
      type: "integer",
      minimum: 0,
      maximum: 100000,
      description: "Its place in apps, from 1. Inbounds with 0 come last.",
    },
    "advertise": {
      type: "array",
      description: "Addresses of a CDN or relay that apps get instead of the worker's, with optional ?sni=NAME, host=NAME and security=tls as in a URL. Further parameters, such as displayName or fingerprint, override those settings for one address.",
    },
    "enabled": {"type":"boolean","description":"Whether its worker runs it."},
    "split": {
      type: "string",
      enum: ["default","all","except","only"],
      description: "What apps send through it: all, all except the split list, or only that. By default its route decides.",
    },
    "splitList": {
      type: "string",
      description: "The split list for the modes except and only; empty for none. By id; a request may give names.",
    },
    "fallback": {
      type: "boolean",
      description: "Whether users get it in addition to their usual inbound of the route.",
    },
    "idleTimeoutSeconds": {
      type: "integer",
      minimum: 10,
      maximum: 86400,
      description: "A silent connection is closed within this time, and not before half of it. In seconds.",
    },
    "connectionLogSeconds": {
      type: "integer",
      minimum: 0,
      maximum: 604800,
      description: "How long its worker remembers which user reached which address, up to 7 days; 0 for no log. In seconds.",
    },
    "certificate": {"type":"string","description":"Your own certificate chain, in PEM."},
    "key": {"type":"string","description":"The key of your own certificate, in PEM."},
    "privateKey": {"type":"string","description":"An existing Reality key, in base64url."},
    "shortIds": {
      type: "array",
      description: "Existing Reality short ids, each 0-16 hexadecimal digits.",
    },
    "serverKey": {
      type: "string",
      description: "An existing server key of Shadowsocks 2022, in base64.",
    },
    "labels": {"type":"object","description":"Labels to set; null removes one."},
  },
  CreateSplitListRequest: {
    "name": {
      type: "string",
      required: true,
      description: "Its name: up to 128 printable characters.",
    },
    "domains": {"type":"array","default":[],"description":"Domains, each with its subdomains."},
    "networks": {"type":"array","default":[],"description":"Addresses and address ranges (CIDR)."},
    "countries": {
      type: "array",
      default: [],
      description: "Two-letter country codes (ISO 3166). Each replaces {country} in the sources.",
    },
    "sources": {
      type: "array",
      default: [],
      description: "URLs of text files with one domain or address range on each line. Viewers can read the URLs.",
    },
    "refreshMinutes": {
      type: "integer",
      minimum: 10,
      maximum: 43200,
      default: 1440,
      description: "How often the sources are downloaded. In minutes.",
    },
    "labels": {"type":"object","description":"Labels to set; null removes one."},
  },
  UpdateSplitListRequest: {
    "name": {"type":"string","description":"Its name: up to 128 printable characters."},
    "domains": {"type":"array","description":"Domains, each with its subdomains."},
    "networks": {"type":"array","description":"Addresses and address ranges (CIDR)."},
    "countries": {
      type: "array",
      description: "Two-letter country codes (ISO 3166). Each replaces {country} in the sources.",
    },
    "sources": {
      type: "array",
      description: "URLs of text files with one domain or address range on each line. Viewers can read the URLs.",
    },
    "refreshMinutes": {
      type: "integer",
      minimum: 10,
      maximum: 43200,
      description: "How often the sources are downloaded. In minutes.",
    },
    "labels": {"type":"object","description":"Labels to set; null removes one."},
  },
  CreateRouteRequest: {
    "name": {
      type: "string",
      required: true,
      description: "Its name: up to 128 printable characters.",
    },
    "algorithm": {
      type: "string",
      default: "leastLoaded",
      enum: ["leastLoaded","roundRobin","all"],
      description: "How users are spread over its inbounds. With all, apps list each as a location of its own.",
    },
    "split": {
      type: "string",
      default: "default",
      enum: ["default","all","except","only"],
      description: "What apps send through it: all (the default), all except the split list, or only that.",
    },
    "splitList": {
      type: "string",
      default: "",
      description: "The split list for the modes except and only; empty for none. By id; a request may give names.",
    },
    "labels": {"type":"object","description":"Labels to set; null removes one."},
  },
  UpdateRouteRequest: {
    "name": {"type":"string","description":"Its name: up to 128 printable characters."},
    "algorithm": {
      type: "string",
      enum: ["leastLoaded","roundRobin","all"],
      description: "How users are spread over its inbounds. With all, apps list each as a location of its own.",
    },
    "split": {
      type: "string",
      enum: ["default","all","except","only"],
      description: "What apps send through it: all (the default), all except the split list, or only that.",
    },
    "splitList": {
      type: "string",
      description: "The split list for the modes except and only; empty for none. By id; a request may give names.",
    },
    "labels": {"type":"object","description":"Labels to set; null removes one."},
  },
  AddFallbackRequest: {
    "protocol": {
      type: "string",
      enum: ["vless","trojan","shadowsocks","vmess","hysteria2"],
      description: "Its protocol: vless (the default), trojan, shadowsocks or hysteria2.",
    },
    "transport": {
      type: "string",
      enum: ["tcp","xhttp","grpc","ws","httpupgrade","quic"],
      description: "Its transport. The default is grpc for VLESS, quic for Hysteria2, otherwise tcp.",
    },
    "security": {
      type: "string",
      enum: ["reality","tls","none"],
      description: "Either reality, tls or none. The default is reality where possible.",
    },
    "serverName": {
      type: "string",
      description: "The DNS name for TLS, in which {node} stands for a worker's name. Defaults to that of the inbound or its worker.",
    },
    "selfSigned": {
      type: "boolean",
      description: "Signs certificates instead of ordering them by ACME.",
    },
    "port": {
      type: "integer",
      description: "Its port. By default, Reality takes a free one. An advertised address, an own site and TLS keep the inbound's port if they can share it.",
    },
    "masquerade": {
      type: "string",
      description: "The site that it looks like with Reality. The default is the inbound's.",
    },
  },
  CreateExitRequest: {
    "name": {
      type: "string",
      required: true,
      description: "Its name: up to 128 printable characters.",
    },
    "proxy": {
      type: "string",
      default: "",
      description: "A proxy to leave through: socks5://HOST:PORT or http://HOST:PORT.",
    },
    "username": {"type":"string","default":"","description":"The user name at the proxy."},
    "password": {"type":"string","description":"The password at the proxy."},
    "wireguard": {
      type: "string",
      description: "A WireGuard peer to leave through, such as WARP, as a configuration of wg-quick.",
    },
    "inbound": {
      type: "string",
      default: "",
      description: "An inbound of another worker to leave through. By id; a request may give names.",
    },
    "sourceAddress": {
      type: "string",
      default: "",
      description: "Another IP address of the worker to leave from.",
    },
    "splitList": {
      type: "string",
      default: "",
      description: "The destinations that it takes. By id; a request may give names.",
    },
    "allTraffic": {
      type: "boolean",
      default: false,
      description: "Whether it takes all that no exit with a split list takes.",
    },
    "routes": {
      type: "array",
      default: [],
      description: "The routes whose traffic it takes; none for all. By id; a request may give names.",
    },
    "nodes": {
      type: "array",
      default: [],
      description: "The workers that use it; none for all. Of a chain, the last worker counts. By id; a request may give names.",
    },
    "whenDown": {
      type: "string",
      default: "block",
      enum: ["block","direct"],
      description: "Whether its traffic is blocked while it is down, or goes on as if the exit did not exist.",
    },
    "probeUrl": {
      type: "string",
      default: "http://www.gstatic.com/generate_204",
      description: "The URL on the internet that workers fetch through it. Any HTTP response counts.",
    },
    "labels": {"type":"object","description":"Labels to set; null removes one."},
  },
  UpdateExitRequest: {
    "name": {"type":"string","description":"Its name: up to 128 printable characters."},
    "proxy": {
      type: "string",
      description: "A proxy to leave through: socks5://HOST:PORT or http://HOST:PORT.",
    },
    "username": {"type":"string","description":"The user name at the proxy."},
    "password": {"type":"string","description":"The password at the proxy."},
    "wireguard": {
      type: "string",
      description: "A WireGuard peer to leave through, such as WARP, as a configuration of wg-quick.",
    },
    "inbound": {
      type: "string",
      description: "An inbound of another worker to leave through. By id; a request may give names.",
    },
    "sourceAddress": {
      type: "string",
      description: "Another IP address of the worker to leave from.",
    },
    "splitList": {
      type: "string",
      description: "The destinations that it takes. By id; a request may give names.",
    },
    "allTraffic": {
      type: "boolean",
      description: "Whether it takes all that no exit with a split list takes.",
    },
    "routes": {
      type: "array",
      description: "The routes whose traffic it takes; none for all. By id; a request may give names.",
    },
    "nodes": {
      type: "array",
      description: "The workers that use it; none for all. Of a chain, the last worker counts. By id; a request may give names.",
    },
    "whenDown": {
      type: "string",
      enum: ["block","direct"],
      description: "Whether its traffic is blocked while it is down, or goes on as if the exit did not exist.",
    },
    "probeUrl": {
      type: "string",
      description: "The URL on the internet that workers fetch through it. Any HTTP response counts.",
    },
    "labels": {"type":"object","description":"Labels to set; null removes one."},
  },
  CreatePlanRequest: {
    "name": {
      type: "string",
      required: true,
      description: "Its name: up to 128 printable characters.",
    },
    "dataLimitBytes": {
      type: "integer",
      minimum: 0,
      default: 0,
      description: "The data limit; 0 for none. In bytes.",
    },
    "reset": {
      type: "string",
      description: "When the usage returns to zero: never, daily, weekly, weekly:sunday, monthly, monthly:15, anniversary (on the user's own day of the month), or every so many days, such as 30d.",
    },
    "durationSeconds": {
      type: "integer",
      minimum: 0,
      maximum: 3155760000,
      default: 0,
      description: "How long an account lasts from when it is put on the plan; 0 to leave its expiry alone. In seconds.",
    },
    "onHold": {
      type: "boolean",
      default: false,
      description: "Whether the duration only starts with the first use.",
    },
    "routes": {
      type: "array",
      default: [],
      description: "The routes that its users may use; none for all. By id; a request may give names.",
    },
    "deviceLimit": {
      type: "integer",
      minimum: 0,
      maximum: 1000,
      description: "How many devices may fetch the subscription; 0 for any number.",
    },
    "addressLimit": {
      type: "integer",
      minimum: 0,
      maximum: 1000,
      description: "From how many addresses a user may connect at once; 0 for any number.",
    },
    "speedLimitMbps": {
      type: "integer",
      minimum: 0,
      maximum: 10000,
      description: "The whole megabits per second that a user gets in each direction on each worker; 0 for no limit.",
    },
    "labels": {"type":"object","description":"Labels to set; null removes one."},
  },
  UpdatePlanRequest: {
    "name": {"type":"string","description":"Its name: up to 128 printable characters."},
    "dataLimitBytes": {
      type: "integer",
      minimum: 0,
      description: "The data limit; 0 for none. In bytes.",
    },
    "reset": {
      type: "string",
      description: "When the usage returns to zero: never, daily, weekly, weekly:sunday, monthly, monthly:15, anniversary (on the user's own day of the month), or every so many days, such as 30d.",
    },
    "durationSeconds": {
      type: "integer",
      minimum: 0,
      maximum: 3155760000,
      description: "How long an account lasts from when it is put on the plan; 0 to leave its expiry alone. In seconds.",
    },
    "onHold": {
      type: "boolean",
      description: "Whether the duration only starts with the first use.",
    },
    "routes": {
      type: "array",
      description: "The routes that its users may use; none for all. By id; a request may give names.",
    },
    "deviceLimit": {
      type: "integer",
      minimum: 0,
      maximum: 1000,
      description: "How many devices may fetch the subscription; 0 for any number.",
    },
    "addressLimit": {
      type: "integer",
      minimum: 0,
      maximum: 1000,
      description: "From how many addresses a user may connect at once; 0 for any number.",
    },
    "speedLimitMbps": {
      type: "integer",
      minimum: 0,
      maximum: 10000,
      description: "The whole megabits per second that a user gets in each direction on each worker; 0 for no limit.",
    },
    "labels": {"type":"object","description":"Labels to set; null removes one."},
  },
  CreateUserRequest: {
    "name": {
      type: "string",
      required: true,
      description: "Its name: up to 128 printable characters.",
    },
    "enabled": {
      type: "boolean",
      default: true,
      description: "Whether the user may connect. Disabling closes their connections and keeps the account.",
    },
    "dataLimitBytes": {
      type: "integer",
      minimum: 0,
      default: 0,
      description: "The data limit; 0 for none. In bytes.",
    },
    "expiresAt": {"type":"string","description":"When the account expires, by cluster time."},
    "routes": {
      type: "array",
      default: [],
      description: "The routes that the user may use; none for all. By id; a request may give names.",
    },
    "note": {
      type: "string",
      default: "",
      description: "Up to 4,000 characters, for administrators.",
    },
    "plan": {
      type: "string",
      description: "The plan that supplies the settings that are not given; empty for none. By id; a request may give names.",
    },
    "owner": {
      type: "string",
      description: "The reseller who manages the user; empty for none. By id; a request may give names.",
    },
    "reset": {
      type: "string",
      description: "When the usage returns to zero: never, daily, weekly, weekly:sunday, monthly, monthly:15, anniversary (on the user's own day of the month), or every so many days, such as 30d.",
    },
    "resetAnchor": {
      type: "string",
      description: "From when 'anniversary' and periods of days count. Defaults to the user's creation, or to the end of the hold.",
    },
    "holdSeconds": {
      type: "integer",
      minimum: 0,
      maximum: 3155760000,
      description: "Keeps a user without an expiry date on hold: they expire this long after their first use. In seconds.",
    },
    "holdUntil": {"type":"string","description":"When the hold ends even without use."},
    "deviceLimit": {
      type: "integer",
      minimum: 0,
      maximum: 1000,
      description: "How many devices may fetch the subscription; 0 for any number.",
    },
    "addressLimit": {
      type: "integer",
      minimum: 0,
      maximum: 1000,
      description: "From how many addresses a user may connect at once; 0 for any number.",
    },
    "speedLimitMbps": {
      type: "integer",
      minimum: 0,
      maximum: 10000,
      description: "The whole megabits per second that a user gets in each direction on each worker; 0 for no limit.",
    },
    "telegramId": {
      type: "integer",
      minimum: 0,
      maximum: 4503599627370496,
      description: "The number of the user's Telegram account, by which shops find them; 0 for none.",
    },
    "labels": {"type":"object","description":"Labels to set; null removes one."},
  },
  UpdateUserRequest: {
    "name": {"type":"string","description":"Its name: up to 128 printable characters."},
    "enabled": {
      type: "boolean",
      description: "Whether the user may connect. Disabling closes their connections and keeps the account.",
    },
    "dataLimitBytes": {
      type: "integer",
      minimum: 0,
      description: "The data limit; 0 for none. In bytes.",
    },
    "expiresAt": {"type":"string","description":"When the account expires, by cluster time."},
    "routes": {
      type: "array",
      description: "The routes that the user may use; none for all. By id; a request may give names.",
    },
    "note": {"type":"string","description":"Up to 4,000 characters, for administrators."},
    "plan": {
      type: "string",
      description: "The plan that supplies the settings that are not given; empty for none. By id; a request may give names.",
    },
    "owner": {
      type: "string",
      description: "The reseller who manages the user; empty for none. By id; a request may give names.",
    },
    "reset": {
      type: "string",
      description: "When the usage returns to zero: never, daily, weekly, weekly:sunday, monthly, monthly:15, anniversary (on the user's own day of the month), or every so many days, such as 30d.",
    },
    "resetAnchor": {
      type: "string",
      description: "From when 'anniversary' and periods of days count. Defaults to the user's creation, or to the end of the hold.",
    },
    "holdSeconds": {
      type: "integer",
      minimum: 0,
      maximum: 3155760000,
      description: "Keeps a user without an expiry date on hold: they expire this long after their first use. In seconds.",
    },
    "holdUntil": {"type":"string","description":"When the hold ends even without use."},
    "deviceLimit": {
      type: "integer",
      minimum: 0,
      maximum: 1000,
      description: "How many devices may fetch the subscription; 0 for any number.",
    },
    "addressLimit": {
      type: "integer",
      minimum: 0,
      maximum: 1000,
      description: "From how many addresses a user may connect at once; 0 for any number.",
    },
    "speedLimitMbps": {
      type: "integer",
      minimum: 0,
      maximum: 10000,
      description: "The whole megabits per second that a user gets in each direction on each worker; 0 for no limit.",
    },
    "telegramId": {
      type: "integer",
      minimum: 0,
      maximum: 4503599627370496,
      description: "The number of the user's Telegram account, by which shops find them; 0 for none.",
    },
    "labels": {"type":"object","description":"Labels to set; null removes one."},
  },
  ExtendRequest: {
    "seconds": {"type":"integer","required":true,"description":"From one second to ten years."},
  },
  ShortenRequest: {
    "seconds": {"type":"integer","required":true,"description":"From one second to ten years."},
  },
  AddDataRequest: {
    "bytes": {"type":"integer","required":true,"description":"From one byte to 1 PB."},
    "once": {
      type: "boolean",
      description: "Whether it lasts only until the usage is next reset. Otherwise it raises the limit of every period.",
    },
  },
  ImportUserRequest: {
    "panel": {"type":"string","required":true,"description":"The panel's name or id."},
    "id": {
      type: "string",
      required: true,
      description: "Identifies the user in the panel, in every import.",
    },
    "settings": {
      type: "object",
      description: "The fields of a new user; null for none. A repeated import writes those that differ from the last one.",
    },
    "upBytes": {
      type: "integer",
      description: "The upload that the panel counts against the limit.",
    },
    "downBytes": {
      type: "integer",
      description: "The download that the panel counts against the limit.",
    },
    "secrets": {"type":"array","description":"Up to 64 secrets."},
    "link.token": {"type":"string","description":"The token, if the panel stored it."},
    "link.name": {"type":"string","description":"The name in signed tokens."},
    "link.number": {"type":"integer","description":"The number in signed tokens."},
    "link.notBefore": {
      type: "string",
      description: "Signed tokens that were issued earlier are refused.",
    },
    "devices": {"type":"array","description":"The devices that the panel knows."},
  },
  PanelRequest: {
    "name": {"type":"string","description":"Its name; required for a new panel."},
    "labels": {"type":"object","description":"Labels to set; null removes one."},
    "software": {
      type: "string",
      enum: ["marzban","pasarguard","remnawave","xui"],
      description: "The program that issued the subscription URLs; required for a new panel.",
    },
    "enabled": {
      type: "boolean",
      description: "Whether nodes serve the imported subscription URLs. They free the ports if not.",
    },
    "urls": {
      type: "array",
      description: "An imported subscription URL without the token, such as https://panel.example.org:8000/sub.",
    },
    "nodes": {
      type: "array",
      description: "A node that serves the imported subscription URLs. Default: the masters, and the nodes that a URL names.",
    },
    "signingSecrets": {
      type: "array",
      description: "Up to eight secrets with which the panel signed tokens. They are never returned.",
    },
    "certificate": {
      type: "string",
      description: "The certificate of the URLs' hosts, in PEM; empty to present each node's own.",
    },
    "privateKey": {"type":"string","description":"The certificate's key, in PEM."},
  },
  RunImportRequest: {
    "software": {
      type: "string",
      required: true,
      description: "The panel: marzban, pasarguard, remnawave or 3x-ui.",
    },
    "apply": {
      type: "boolean",
      required: true,
      description: "Whether to import. Otherwise the report is a plan.",
    },
    "name": {"type":"string","description":"The panel's name in Covey; default: the software's."},
    "nodes": {
      type: "array",
      description: "The workers that get the inbounds; default: those of the last import, or the only one.",
    },
    "urls": {
      type: "array",
      description: "Imported subscription URLs without their tokens; default: what the panel's settings say.",
    },
    "start": {
      type: "boolean",
      description: "Whether the inbounds and imported subscription URLs are on; default: on after a first import, and otherwise unchanged.",
    },
    "anyVersion": {
      type: "boolean",
      description: "Whether to read a version of the panel that Covey does not know.",
    },
  },
  CreateImageRequest: {
    "name": {
      type: "string",
      required: true,
      description: "Its name: up to 128 printable characters.",
    },
    "digest": {
      type: "string",
      required: true,
      description: "SHA-256 of the content, in hexadecimal.",
    },
    "bytes": {"type":"integer","required":true,"description":"Size of the content."},
    "layout": {
      type: "string",
      required: true,
      enum: ["archive","layers","root","qcow2","raw","iso"],
      description: "The format of the content.",
    },
  },
  PullImageRequest: {
    "name": {
      type: "string",
      required: true,
      description: "Its name: up to 128 printable characters.",
    },
    "reference": {
      type: "string",
      required: true,
      description: "As docker pull takes it, such as docker.io/library/nginx:stable.",
    },
    "login": {
      type: "string",
      description: "The secret with the user name and password for the registry; empty for anonymous access.",
    },
    "node": {
      type: "string",
      description: "The worker that gets it, by name or id; empty for any.",
    },
  },
  DownloadImageRequest: {
    "name": {
      type: "string",
      required: true,
      description: "Its name: up to 128 printable characters.",
    },
    "url": {
      type: "string",
      required: true,
      description: "An http or https URL. Its query is kept in memory only, until it is used.",
    },
    "checksum": {
      type: "string",
      required: true,
      description: "The publisher's checksum, as sha256:HEX or sha512:HEX.",
    },
  },
  CreateFlavorRequest: {
    "name": {
      type: "string",
      required: true,
      description: "Its name: up to 128 printable characters.",
    },
    "cpuMillis": {
      type: "integer",
      minimum: 0,
      maximum: 1024000,
      default: 1000,
      description: "The processor limit; 0 for none. In thousandths.",
    },
    "memoryBytes": {
      type: "integer",
      required: true,
      minimum: 0,
      maximum: 17592186044416,
      description: "The memory limit; 0 for none. In bytes.",
    },
    "diskBytes": {
      type: "integer",
      minimum: 0,
      maximum: 17592186044416,
      default: 0,
      description: "Disk space to reserve. In bytes.",
    },
    "memoryReservationBytes": {
      type: "integer",
      minimum: 0,
      maximum: 17592186044416,
      default: 0,
      description: "The memory that a worker keeps for a container; 0 for its limit, or else 64 MiB. In bytes.",
    },
    "labels": {"type":"object","description":"Labels to set; null removes one."},
  },
  UpdateFlavorRequest: {
    "name": {"type":"string","description":"Its name: up to 128 printable characters."},
    "labels": {"type":"object","description":"Labels to set; null removes one."},
  },
  CreateKeypairRequest: {
    "name": {
      type: "string",
      required: true,
      description: "Its name: up to 128 printable characters.",
    },
    "publicKey": {
      type: "string",
      required: true,
      description: "The public key: one line as in authorized_keys, without options.",
    },
    "labels": {"type":"object","description":"Labels to set; null removes one."},
  },
  UpdateKeypairRequest: {
    "name": {"type":"string","description":"Its name: up to 128 printable characters."},
    "labels": {"type":"object","description":"Labels to set; null removes one."},
  },
  CreateSecretRequest: {
    "name": {
      type: "string",
      required: true,
      description: "Its name: up to 128 printable characters.",
    },
    "value": {
      type: "string",
      description: "Text of up to 32 KiB. It is never returned. A new value restarts the instances that use the secret, and rolls out the elastic clusters.",
    },
    "generate": {
      type: "boolean",
      description: "Whether Covey chooses a value of 43 random letters and digits.",
    },
    "user": {
      type: "string",
      default: "",
      description: "The user name, if the value is a registry's password or token.",
    },
    "labels": {"type":"object","description":"Labels to set; null removes one."},
  },
  UpdateSecretRequest: {
    "name": {"type":"string","description":"Its name: up to 128 printable characters."},
    "value": {
      type: "string",
      description: "Text of up to 32 KiB. It is never returned. A new value restarts the instances that use the secret, and rolls out the elastic clusters.",
    },
    "user": {
      type: "string",
      description: "The user name, if the value is a registry's password or token.",
    },
    "labels": {"type":"object","description":"Labels to set; null removes one."},
  },
  CreateNetworkRequest: {
    "name": {
      type: "string",
      required: true,
      description: "Its name: up to 128 printable characters.",
    },
    "range": {
      type: "string",
      description: "Its address range, such as 10.200.0.0/16. Default: an unused one.",
    },
    "labels": {"type":"object","description":"Labels to set; null removes one."},
  },
  UpdateNetworkRequest: {
    "name": {"type":"string","description":"Its name: up to 128 printable characters."},
    "labels": {"type":"object","description":"Labels to set; null removes one."},
  },
  CreateInstanceRequest: {
    "name": {
      type: "string",
      required: true,
      description: "Its name: up to 128 printable characters.",
    },
    "image": {
      type: "string",
      default: "",
      description: "Its image. A disk image or an ISO makes a virtual machine. For a virtual machine, an empty value ejects an ISO or releases the image that it came from. A new instance needs one, unless a volume with the path / is its root disk.",
    },
    "flavor": {
      type: "string",
      description: "A named size. The processors, memory and disk override parts of it.",
    },
    "cpuMillis": {"type":"integer","description":"The number of processors. In thousandths."},
    "memoryBytes": {"type":"integer","description":"Memory limit. In bytes."},
    "diskBytes": {
      type: "integer",
      description: "The size of a virtual machine's root disk, or what a container may write. In bytes.",
    },
    "memoryReservationBytes": {
      type: "integer",
      description: "The memory that its worker keeps for a container; 0 for its limit, or else 64 MiB. In bytes.",
    },
    "running": {"type":"boolean","default":true,"description":"Whether it should run."},
    "backendNetwork": {
      type: "string",
      default: "",
      description: "The network to attach to. Empty stands for none, and in a cloud for the cloud's default network.",
    },
    "keypair": {
      type: "string",
      default: "",
      description: "The keypair that can log in as root; empty for none.",
    },
    "capabilities": {
      type: "array",
      default: [],
      description: "Linux capabilities that a container keeps beyond the default: MKNOD, NET_RAW, or NEW_PRIVILEGES for sudo.",
    },
    "maxProcesses": {
      type: "integer",
      minimum: 1,
      maximum: 4194304,
      default: 2048,
      description: "The limit on the processes and threads of a container.",
    },
    "droppedCapabilities": {
      type: "array",
      default: [],
      description: "Linux capabilities that a container loses although it has them by default, such as CHOWN.",
    },
    "entrypoint": {
      type: "array",
      default: [],
      description: "The program that gets the command as its arguments; empty for the image's.",
    },
    "runAs": {
      type: "string",
      default: "",
      description: "The user of a container's process, such as www-data or 1000:1000; empty for the image's.",
    },
    "workingDirectory": {
      type: "string",
      default: "",
      description: "The directory in which a container's process starts; empty for the image's.",
    },
    "sharedMemoryBytes": {
      type: "integer",
      default: 0,
      description: "The size of a container's /dev/shm, which counts as its memory; 0 for 64 MiB. In bytes.",
    },
    "ulimits": {
      type: "array",
      default: [],
      description: "Limits on nofile, nproc, memlock or stack, such as nofile=1024:4096. -1 stands for no limit.",
    },
    "init": {
      type: "boolean",
      default: false,
      description: "Whether an init process forwards signals to a container's process and reaps its orphans.",
    },
    "readOnlyRoot": {
      type: "boolean",
      default: false,
      description: "Whether a container can write only to its volumes and its tmpfs mounts.",
    },
    "tmpfs": {
      type: "array",
      default: [],
      description: "Directories in a container's memory, each with optional mount options, such as /tmp:size=64m,mode=1777.",
    },
    "hostname": {
      type: "string",
      default: "",
      description: "A container's own host name; empty for the instance's name.",
    },
    "stopSignal": {
      type: "string",
      default: "",
      description: "The signal that asks a container to stop, such as SIGINT; empty for the image's.",
    },
    "openStdin": {
      type: "boolean",
      default: false,
      description: "Whether a container's standard input stays open, which keeps a shell from exiting.",
    },
    "extraHosts": {
      type: "array",
      default: [],
      description: "Further lines for a container's /etc/hosts, such as printer=192.0.2.7. The address host-gateway stands for its worker.",
    },
    "extraGroups": {
      type: "array",
      default: [],
      description: "Further groups of a container's process, by name or number.",
    },
    "command": {
      type: "array",
      default: [],
      description: "What a container runs; empty for its image's command.",
    },
    "environment": {"type":"object","description":"Variables of a container; null removes one."},
    "secrets": {
      type: "object",
      description: "Names of secrets by the variable or the absolute file path that holds them in a container; null removes one.",
    },
    "userData": {
      type: "string",
      description: "A start-up script if it begins with #!, otherwise configuration for cloud-init; empty for none.",
    },
    "ports": {"type":"array","default":[],"description":"The ports to publish on its worker."},
    "class": {
      type: "string",
      default: "keep",
      enum: ["keep","replica","singleton"],
      description: "What happens to it when its worker is lost.",
    },
    "disposableDisk": {
      type: "boolean",
      default: false,
      description: "Whether a singleton container may fail over without the data that is outside its volumes. Otherwise it waits for its worker if it has such data.",
    },
    "protect": {
      type: "boolean",
      default: false,
      description: "Whether it should survive the loss of its worker. It becomes a singleton, each VOLUME of its image gets a volume, and all of its volumes are replicated to another worker every five seconds.",
    },
    "sshKey": {
      type: "string",
      default: "",
      description: "A public key that can log in, as a line of authorized_keys; empty for none.",
    },
    "restartPolicy": {
      type: "string",
      enum: ["always","onFailure","never"],
      description: "When it starts again after it exits.",
    },
    "shutdownSeconds": {
      type: "integer",
      minimum: 0,
      maximum: 3600,
      default: 0,
      description: "How long it may take to shut down before it is killed; 0 for 10 seconds, or 60 for a virtual machine. In seconds.",
    },
    "bootOrder": {
      type: "integer",
      minimum: 0,
      maximum: 1000,
      default: 0,
      description: "It starts after the instances on its worker that have a lower number; 0 if it waits for none.",
    },
    "bootDelaySeconds": {
      type: "integer",
      minimum: 0,
      maximum: 3600,
      default: 0,
      description: "How long instances with a higher boot order wait after its start. In seconds.",
    },
    "firmware": {
      type: "string",
      enum: ["bios","uefi"],
      description: "How a virtual machine boots.",
    },
    "cpuModel": {
      type: "string",
      description: "Processor of a virtual machine. Default: the best that all workers have.",
    },
    "bridges": {
      type: "array",
      description: "Linux bridges of the worker; a virtual machine gets a network interface in each.",
    },
    "interfaces": {
      type: "array",
      description: "The network interfaces of a virtual machine, instead of the routed one. Those of bridges come after them.",
    },
    "diskBus": {
      type: "string",
      enum: ["scsi","virtio","sata"],
      description: "How a virtual machine sees its disks. Use sata for a system without virtio drivers.",
    },
    "uuid": {
      type: "string",
      description: "The SMBIOS UUID of a virtual machine. Default: derived from the instance's id.",
    },
    "noCloudInit": {
      type: "boolean",
      description: "Whether a virtual machine gets no cloud-init drive, so that it keeps its host name, keys and network settings.",
    },
    "node": {
      type: "string",
      default: "",
      description: "The worker that it is pinned to; empty for none. An update can name only its current worker. By id; a request may give names.",
    },
    "zone": {"type":"string","default":"","description":"Only workers of this zone."},
    "apart": {
      type: "string",
      default: "",
      description: "Anti-affinity group: its instances run on different workers.",
    },
    "together": {
      type: "string",
      default: "",
      description: "Affinity group: its instances share a worker.",
    },
    "prefer": {
      type: "string",
      default: "",
      description: "The preferred worker. By id; a request may give names.",
    },
    "vm": {
      type: "boolean",
      description: "Whether it must be a virtual machine. Default: its image decides.",
    },
    "pool": {
      type: "string",
      description: "The pool of a virtual machine's root volume. Default: the worker's data directory.",
    },
    "volumes": {"type":"array","description":"Existing volumes to attach."},
    "labels": {"type":"object","description":"Labels to set; null removes one."},
  },
  UpdateInstanceRequest: {
    "name": {"type":"string","description":"Its name: up to 128 printable characters."},
    "image": {
      type: "string",
      description: "Its image. A disk image or an ISO makes a virtual machine. For a virtual machine, an empty value ejects an ISO or releases the image that it came from. A new instance needs one, unless a volume with the path / is its root disk.",
    },
    "flavor": {
      type: "string",
      description: "A named size. The processors, memory and disk override parts of it.",
    },
    "cpuMillis": {"type":"integer","description":"The number of processors. In thousandths."},
    "memoryBytes": {"type":"integer","description":"Memory limit. In bytes."},
    "diskBytes": {
      type: "integer",
      description: "The size of a virtual machine's root disk, or what a container may write. In bytes.",
    },
    "memoryReservationBytes": {
      type: "integer",
      description: "The memory that its worker keeps for a container; 0 for its limit, or else 64 MiB. In bytes.",
    },
    "running": {"type":"boolean","description":"Whether it should run."},
    "backendNetwork": {
      type: "string",
      description: "The network to attach to. Empty stands for none, and in a cloud for the cloud's default network.",
    },
    "keypair": {
      type: "string",
      description: "The keypair that can log in as root; empty for none.",
    },
    "capabilities": {
      type: "array",
      description: "Linux capabilities that a container keeps beyond the default: MKNOD, NET_RAW, or NEW_PRIVILEGES for sudo.",
    },
    "maxProcesses": {
      type: "integer",
      minimum: 1,
      maximum: 4194304,
      description: "The limit on the processes and threads of a container.",
    },
    "droppedCapabilities": {
      type: "array",
      description: "Linux capabilities that a container loses although it has them by default, such as CHOWN.",
    },
    "entrypoint": {
      type: "array",
      description: "The program that gets the command as its arguments; empty for the image's.",
    },
    "runAs": {
      type: "string",
      description: "The user of a container's process, such as www-data or 1000:1000; empty for the image's.",
    },
    "workingDirectory": {
      type: "string",
      description: "The directory in which a container's process starts; empty for the image's.",
    },
    "sharedMemoryBytes": {
      type: "integer",
      description: "The size of a container's /dev/shm, which counts as its memory; 0 for 64 MiB. In bytes.",
    },
    "ulimits": {
      type: "array",
      description: "Limits on nofile, nproc, memlock or stack, such as nofile=1024:4096. -1 stands for no limit.",
    },
    "init": {
      type: "boolean",
      description: "Whether an init process forwards signals to a container's process and reaps its orphans.",
    },
    "readOnlyRoot": {
      type: "boolean",
      description: "Whether a container can write only to its volumes and its tmpfs mounts.",
    },
    "tmpfs": {
      type: "array",
      description: "Directories in a container's memory, each with optional mount options, such as /tmp:size=64m,mode=1777.",
    },
    "hostname": {
      type: "string",
      description: "A container's own host name; empty for the instance's name.",
    },
    "stopSignal": {
      type: "string",
      description: "The signal that asks a container to stop, such as SIGINT; empty for the image's.",
    },
    "openStdin": {
      type: "boolean",
      description: "Whether a container's standard input stays open, which keeps a shell from exiting.",
    },
    "extraHosts": {
      type: "array",
      description: "Further lines for a container's /etc/hosts, such as printer=192.0.2.7. The address host-gateway stands for its worker.",
    },
    "extraGroups": {
      type: "array",
      description: "Further groups of a container's process, by name or number.",
    },
    "command": {
      type: "array",
      description: "What a container runs; empty for its image's command.",
    },
    "environment": {"type":"object","description":"Variables of a container; null removes one."},
    "secrets": {
      type: "object",
      description: "Names of secrets by the variable or the absolute file path that holds them in a container; null removes one.",
    },
    "userData": {
      type: "string",
      description: "A start-up script if it begins with #!, otherwise configuration for cloud-init; empty for none.",
    },
    "ports": {"type":"array","description":"The ports to publish on its worker."},
    "class": {
      type: "string",
      enum: ["keep","replica","singleton"],
      description: "What happens to it when its worker is lost.",
    },
    "disposableDisk": {
      type: "boolean",
      description: "Whether a singleton container may fail over without the data that is outside its volumes. Otherwise it waits for its worker if it has such data.",
    },
    "protect": {
      type: "boolean",
      description: "Whether it should survive the loss of its worker. It becomes a singleton, each VOLUME of its image gets a volume, and all of its volumes are replicated to another worker every five seconds.",
    },
    "sshKey": {
      type: "string",
      description: "A public key that can log in, as a line of authorized_keys; empty for none.",
    },
    "restartPolicy": {
      type: "string",
      enum: ["always","onFailure","never"],
      description: "When it starts again after it exits.",
    },
    "shutdownSeconds": {
      type: "integer",
      minimum: 0,
      maximum: 3600,
      description: "How long it may take to shut down before it is killed; 0 for 10 seconds, or 60 for a virtual machine. In seconds.",
    },
    "bootOrder": {
      type: "integer",
      minimum: 0,
      maximum: 1000,
      description: "It starts after the instances on its worker that have a lower number; 0 if it waits for none.",
    },
    "bootDelaySeconds": {
      type: "integer",
      minimum: 0,
      maximum: 3600,
      description: "How long instances with a higher boot order wait after its start. In seconds.",
    },
    "firmware": {
      type: "string",
      enum: ["bios","uefi"],
      description: "How a virtual machine boots.",
    },
    "cpuModel": {
      type: "string",
      description: "Processor of a virtual machine. Default: the best that all workers have.",
    },
    "bridges": {
      type: "array",
      description: "Linux bridges of the worker; a virtual machine gets a network interface in each.",
    },
    "interfaces": {
      type: "array",
      description: "The network interfaces of a virtual machine, instead of the routed one. Those of bridges come after them.",
    },
    "diskBus": {
      type: "string",
      enum: ["scsi","virtio","sata"],
      description: "How a virtual machine sees its disks. Use sata for a system without virtio drivers.",
    },
    "uuid": {
      type: "string",
      description: "The SMBIOS UUID of a virtual machine. Default: derived from the instance's id.",
    },
    "noCloudInit": {
      type: "boolean",
      description: "Whether a virtual machine gets no cloud-init drive, so that it keeps its host name, keys and network settings.",
    },
    "node": {
      type: "string",
      description: "The worker that it is pinned to; empty for none. An update can name only its current worker. By id; a request may give names.",
    },
    "labels": {"type":"object","description":"Labels to set; null removes one."},
  },
  RecoverInstanceRequest: {
    "from": {
      type: "string",
      required: true,
      description: "The worker that has the instance's disk, or its own worker to start it with a new or outdated disk.",
    },
  },
  RunCommandRequest: {
    "command": {"type":"array","required":true,"description":"The program and its arguments."},
    "columns": {
      type: "integer",
      minimum: 1,
      maximum: 1000,
      description: "Width of the terminal. With rows, it gives the command a terminal or resizes it.",
    },
    "rows": {"type":"integer","minimum":1,"maximum":1000,"description":"Height of the terminal."},
  },
  TerminalInputRequest: {
    "input": {"type":"string","description":"base64"},
    "end": {"type":"boolean","description":"Closes the command's input."},
    "columns": {
      type: "integer",
      minimum: 1,
      maximum: 1000,
      description: "Width of the terminal. With rows, it gives the command a terminal or resizes it.",
    },
    "rows": {"type":"integer","minimum":1,"maximum":1000,"description":"Height of the terminal."},
  },
  OpenConsoleRequest: {
    "type": {
      type: "string",
      required: true,
      enum: ["serial","vnc"],
      description: "The serial port, which a later viewer takes over, or the display as RFB.",
    },
  },
  ConnectRequest: {
    "port": {
      type: "integer",
      minimum: 1,
      maximum: 65535,
      description: "Its TCP port. Without one, the connection leads to the input of a run that takes input.",
    },
  },
  CreateSnapshotRequest: {
    "name": {"type":"string","required":true,"description":"The name of the new image."},
  },
  CreateVolumeRequest: {
    "name": {
      type: "string",
      required: true,
      description: "Its name: up to 128 printable characters.",
    },
    "bytes": {
      type: "integer",
      description: "Its size, rounded up to a multiple of 4 MiB. It cannot shrink. Without one, it grows by itself while its pool and its replica's pool have room. In bytes.",
    },
    "pool": {
      type: "string",
      default: "",
      description: "Its storage pool; empty for the worker's data directory. By id; a request may give names.",
    },
    "node": {
      type: "string",
      default: "",
      description: "Its first worker; empty for the worker of the first instance that uses it. By id; a request may give names.",
    },
    "image": {
      type: "string",
      default: "",
      description: "A qcow2 or raw image with its initial content; empty for none. By id; a request may give names.",
    },
    "replicateTo": {
      type: "string",
      default: "",
      description: "The worker that keeps a replica; empty for no replication. By id; a request may give names.",
    },
    "replicateEverySeconds": {
      type: "integer",
      minimum: 5,
      maximum: 604800,
      description: "The time between replications, from 5 seconds. Default: 15 minutes. In seconds.",
    },
    "replicateEveryMinutes": {
      type: "integer",
      minimum: 1,
      maximum: 10080,
      description: "The time between replications, as an alternative to replicateEverySeconds. In minutes.",
    },
    "maxDataLossMinutes": {
      type: "integer",
      minimum: 0,
      maximum: 525600,
      description: "The longest span of writes that a failover may lose without a confirmation. Default: twice the interval, and at least 2 minutes. In minutes.",
    },
    "labels": {"type":"object","description":"Labels to set; null removes one."},
  },
  UpdateVolumeRequest: {
    "name": {"type":"string","description":"Its name: up to 128 printable characters."},
    "bytes": {
      type: "integer",
      description: "Its size, rounded up to a multiple of 4 MiB. It cannot shrink. Without one, it grows by itself while its pool and its replica's pool have room. In bytes.",
    },
    "replicateTo": {
      type: "string",
      description: "The worker that keeps a replica; empty for no replication. By id; a request may give names.",
    },
    "replicateEverySeconds": {
      type: "integer",
      minimum: 5,
      maximum: 604800,
      description: "The time between replications, from 5 seconds. Default: 15 minutes. In seconds.",
    },
    "replicateEveryMinutes": {
      type: "integer",
      minimum: 1,
      maximum: 10080,
      description: "The time between replications, as an alternative to replicateEverySeconds. In minutes.",
    },
    "maxDataLossMinutes": {
      type: "integer",
      minimum: 0,
      maximum: 525600,
      description: "The longest span of writes that a failover may lose without a confirmation. Default: twice the interval, and at least 2 minutes. In minutes.",
    },
    "labels": {"type":"object","description":"Labels to set; null removes one."},
  },
  AttachVolumeRequest: {
    "instance": {"type":"string","required":true,"description":"Name or id of the instance."},
    "path": {"type":"string","description":"The mount point in a container."},
    "readOnly": {"type":"boolean","description":"Whether the container can only read it."},
    "bus": {
      type: "string",
      enum: ["scsi","virtio","sata"],
      description: "How a virtual machine sees it. Default: as its other disks.",
    },
  },
  RecoverVolumeRequest: {
    "from": {
      type: "string",
      required: true,
      description: "The worker whose copy the volume continues from.",
    },
  },
  VolumeSnapshotRequest: {
    "name": {"type":"string","required":true,"description":"The snapshot's name."},
  },
  BeginUploadRequest: {
    "name": {"type":"string","required":true,"description":"The name of the volume."},
    "bytes": {"type":"integer","required":true,"description":"The size of the disk."},
    "node": {"type":"string","description":"Its worker. Default: the one with the most room."},
    "pool": {"type":"string","description":"Its pool. Default: the worker's data directory."},
  },
  FinishUploadRequest: {
    "digest": {
      type: "string",
      required: true,
      description: "That of the position after the last chunk, which must be less than 1 GiB from the volume's end.",
    },
    "firmwareVariables": {
      type: "string",
      description: "The UEFI variables of the machine that boots from this disk, in base64.",
    },
  },
  CreatePoolRequest: {
    "name": {
      type: "string",
      required: true,
      description: "Its name: up to 128 printable characters.",
    },
    "driver": {
      type: "string",
      required: true,
      enum: ["directory","btrfs","lvmThin","zfs","shared"],
      description: "The kind of storage.",
    },
    "source": {
      type: "string",
      required: true,
      description: "An absolute path, VG/THINPOOL for LVM, or a ZFS dataset.",
    },
    "nodes": {
      type: "array",
      description: "The workers that must have it. Default: all that can use it.",
    },
  },
  ExtendPoolRequest: {
    "nodes": {"type":"array","description":"The workers to add. Default: all that can use it."},
  },
  MigrateInstanceRequest: {
    "node": {"type":"string","description":"The target. Default: the scheduler chooses."},
    "maxBytesPerSecond": {
      type: "integer",
      description: "Limits the copy of each disk, and that of the memory.",
    },
    "maxPauseSeconds": {
      type: "integer",
      minimum: 1,
      maximum: 86400,
      description: "The migration of a container fails instead of stopping it for longer.",
    },
  },
  CopyInstanceRequest: {
    "name": {"type":"string","required":true,"description":"The new instance's name."},
    "node": {
      type: "string",
      description: "The worker that gets its volumes. Default: the worker that has the data, or else the one with the most room.",
    },
    "pool": {
      type: "string",
      description: "The pool of its volumes. Default: the pool of the same name if that worker has one.",
    },
    "running": {
      type: "boolean",
      description: "Whether it starts. Default: yes, unless one of its ports is taken.",
    },
  },
  ImportInstanceRequest: {
    "target.name": {"type":"string","required":true,"description":"The new instance's name."},
    "target.node": {
      type: "string",
      description: "The worker that gets its volumes. Default: the worker that has the data, or else the one with the most room.",
    },
    "target.pool": {
      type: "string",
      description: "The pool of its volumes. Default: the pool of the same name if that worker has one.",
    },
    "target.running": {
      type: "boolean",
      description: "Whether it starts. Default: yes, unless one of its ports is taken.",
    },
    "bytes": {"type":"integer","required":true,"description":"The size of the archive."},
  },
  AddRepositoryRequest: {
    "name": {
      type: "string",
      required: true,
      description: "Its name: up to 128 printable characters.",
    },
    "to": {"type":"string","required":true,"description":"A directory, or s3://BUCKET/PREFIX."},
    "passphrase": {
      type: "string",
      required: true,
      description: "Encrypts the backups; at least 8 characters.",
    },
    "node": {
      type: "string",
      description: "The worker that has the directory, or through which the bucket is reached. No other worker gets the passphrase. Default: the only worker for instances.",
    },
    "shared": {
      type: "boolean",
      description: "Whether every worker for instances opens it, and so can read and delete all its backups. They must all have mounted a directory.",
    },
    "endpoint": {
      type: "string",
      description: "For a bucket: the URL of its service. Default: Amazon S3.",
    },
    "region": {"type":"string","description":"For a bucket: its region."},
    "accessKey": {"type":"string","description":"For a bucket: the id of the access key."},
    "secretKey": {"type":"string","description":"For a bucket: the secret key."},
    "labels": {"type":"object","description":"Labels to set."},
  },
  ScheduleRepositoryRequest: {
    "everyHours": {"type":"integer","description":"0 for on demand only."},
    "verifyEveryHours": {
      type: "integer",
      description: "Between checks, which read all data; 0 for on demand only.",
    },
    "instances": {
      type: "array",
      description: "Names or ids, with the projects that these belong to; empty for all instances and projects.",
    },
    "keepLast": {
      type: "integer",
      description: "Keeps so many of each instance's and each project's newest backups.",
    },
    "keepHourly": {
      type: "integer",
      description: "Keeps the last backup of so many hours that have one.",
    },
    "keepDaily": {
      type: "integer",
      description: "Keeps the last backup of so many days that have one.",
    },
    "keepWeekly": {
      type: "integer",
      description: "Keeps the last backup of so many weeks that have one.",
    },
    "keepMonthly": {
      type: "integer",
      description: "Keeps the last backup of so many months that have one.",
    },
    "labels": {"type":"object","description":"Labels to set; null removes one."},
  },
  SaveInstancesRequest: {
    "instances": {
      type: "array",
      description: "Names or ids. Default: what the schedule saves, which is all instances and projects unless it names instances.",
    },
  },
  BackupFileRequest: {
    "path": {
      type: "string",
      required: true,
      description: "In a container, or within a virtual machine's file system. A final slash lists a directory.",
    },
    "volume": {
      type: "string",
      description: "The volume's name when it was saved. Default: the root disk, or the volume that a container had mounted there.",
    },
    "partition": {
      type: "integer",
      minimum: 1,
      maximum: 128,
      description: "Default: the first that has the path.",
    },
  },
  RestoreInstanceRequest: {
    "backup": {
      type: "string",
      description: "A backup's id, or an instance's name for its newest backup. Default: its own newest backup.",
    },
    "repository": {"type":"string","description":"Default: the first that has such a backup."},
  },
  RestoreVolumeRequest: {
    "backup": {
      type: "string",
      description: "The id of a backup of the volume, its instance or its project. Default: the newest that has it.",
    },
    "repository": {"type":"string","description":"Default: the first that has such a backup."},
    "name": {
      type: "string",
      description: "The name of the new volume. Default: the name in the path.",
    },
    "inPlace": {
      type: "boolean",
      description: "Whether the volume gets the data, instead of a new one. Its present data goes to the trash.",
    },
  },
  SimulateScalingRequest: {
    "load": {"type":"array","required":true,"description":"The total load over time, in steps."},
    "minutes": {
      type: "integer",
      minimum: 1,
      maximum: 10080,
      description: "Length of the simulation; default: 60.",
    },
    "cloud": {
      type: "string",
      description: "Name or id of the cloud to run in; empty for the cluster's own workers.",
    },
    "image": {
      type: "string",
      description: "The image of each instance, by name or id, or as a reference to a registry such as nginx:stable.",
    },
    "flavor": {
      type: "string",
      description: "A named size of each instance; empty for none. The processors, memory and disk override parts of it.",
    },
    "cpuMillis": {
      type: "integer",
      description: "The processor limit of each instance. Without a flavor a container has none, as with 0. In thousandths.",
    },
    "memoryBytes": {
      type: "integer",
      description: "The memory limit of each instance. Without a flavor a container has none, as with 0. In bytes.",
    },
    "diskBytes": {
      type: "integer",
      description: "What each instance may write. Without a flavor there is no limit. In bytes.",
    },
    "memoryReservationBytes": {
      type: "integer",
      description: "The memory that a worker keeps for each container; 0 for its limit, or else 64 MiB. In bytes.",
    },
    "backendNetwork": {
      type: "string",
      description: "The network to attach to. Empty stands for none, and in a cloud for the cloud's default network.",
    },
    "keypair": {
      type: "string",
      description: "The keypair that can log in as root; empty for none.",
    },
    "capabilities": {
      type: "array",
      description: "Linux capabilities that a container keeps beyond the default: MKNOD, NET_RAW, or NEW_PRIVILEGES for sudo.",
    },
    "maxProcesses": {
      type: "integer",
      minimum: 1,
      maximum: 4194304,
      description: "The limit on the processes and threads of a container.",
    },
    "droppedCapabilities": {
      type: "array",
      description: "Linux capabilities that a container loses although it has them by default, such as CHOWN.",
    },
    "entrypoint": {
      type: "array",
      description: "The program that gets the command as its arguments; empty for the image's.",
    },
    "runAs": {
      type: "string",
      description: "The user of a container's process, such as www-data or 1000:1000; empty for the image's.",
    },
    "workingDirectory": {
      type: "string",
      description: "The directory in which a container's process starts; empty for the image's.",
    },
    "sharedMemoryBytes": {
      type: "integer",
      description: "The size of a container's /dev/shm, which counts as its memory; 0 for 64 MiB. In bytes.",
    },
    "ulimits": {
      type: "array",
      description: "Limits on nofile, nproc, memlock or stack, such as nofile=1024:4096. -1 stands for no limit.",
    },
    "init": {
      type: "boolean",
      description: "Whether an init process forwards signals to a container's process and reaps its orphans.",
    },
    "readOnlyRoot": {
      type: "boolean",
      description: "Whether a container can write only to its volumes and its tmpfs mounts.",
    },
    "tmpfs": {
      type: "array",
      description: "Directories in a container's memory, each with optional mount options, such as /tmp:size=64m,mode=1777.",
    },
    "hostname": {
      type: "string",
      description: "A container's own host name; empty for the instance's name.",
    },
    "stopSignal": {
      type: "string",
      description: "The signal that asks a container to stop, such as SIGINT; empty for the image's.",
    },
    "openStdin": {
      type: "boolean",
      description: "Whether a container's standard input stays open, which keeps a shell from exiting.",
    },
    "extraHosts": {
      type: "array",
      description: "Further lines for a container's /etc/hosts, such as printer=192.0.2.7. The address host-gateway stands for its worker.",
    },
    "extraGroups": {
      type: "array",
      description: "Further groups of a container's process, by name or number.",
    },
    "command": {
      type: "array",
      description: "What a container runs; empty for its image's command.",
    },
    "environment": {"type":"object","description":"Variables of a container; null removes one."},
    "secrets": {
      type: "object",
      description: "Names of secrets by the variable or the absolute file path that holds them in a container; null removes one.",
    },
    "userData": {
      type: "string",
      description: "A start-up script if it begins with #!, otherwise configuration for cloud-init; empty for none.",
    },
    "zone": {
      type: "string",
      description: "Only workers of this zone run the instances; empty for any zone.",
    },
    "shutdownSeconds": {
      type: "integer",
      description: "How long a drained instance has between SIGTERM and SIGKILL.",
    },
    "volumes": {
      type: "array",
      description: "The volumes to mount. They make a service stateful.",
    },
    "hostPorts": {
      type: "array",
      description: "Ports that the instance publishes on its worker, without a load balancer, such as UDP ports. They make a service stateful.",
    },
    "hostFolders": {
      type: "array",
      description: "Folders of a worker to mount, which an administrator has allowed there. They make a service stateful, and keep it on that worker. Covey neither backs them up nor replicates them.",
    },
    "stateful": {
      type: "boolean",
      description: "Whether it has one instance that stays on its worker and is updated in place, keeping its volumes. Each VOLUME of its image gets one. A new service of one instance is stateful by default if its image has a VOLUME.",
    },
    "together": {"type":"string","description":"Affinity group: its instances share a worker."},
    "protect": {
      type: "boolean",
      description: "Whether its volumes are replicated to another worker, where it starts if its own worker is lost. Like any singleton, it stops while its worker reaches no master.",
    },
    "restartPolicy": {
      type: "string",
      enum: ["always","onFailure","never"],
      description: "Whether an instance starts again after each exit (always), only after a failure (onFailure), or not (never).",
    },
    "files": {
      type: "array",
      description: "Archives that are mounted read-only, or that fill the new volume at their path.",
    },
    "healthCommand": {
      type: "string",
      description: "A command that exits with 0 while an instance is healthy. If it is empty, a service without a port uses the HEALTHCHECK of a pulled image; 'none' turns that off.",
    },
    "healthCommandIntervalSeconds": {
      type: "integer",
      minimum: 1,
      maximum: 3600,
      description: "The time between its runs in a healthy instance.",
    },
    "healthCommandTimeoutSeconds": {
      type: "integer",
      minimum: 1,
      maximum: 3600,
      description: "How long the health command may take.",
    },
    "healthCommandRetries": {
      type: "integer",
      minimum: 1,
      maximum: 1000,
      description: "How many failures in a row make an instance unhealthy.",
    },
    "minSize": {"type":"integer","minimum":1,"maximum":100,"description":"The fewest instances."},
    "maxSize": {
      type: "integer",
      minimum: 0,
      maximum: 100,
      description: "The most instances; 0 for the same as the minimum.",
    },
    "scaleOutThreshold": {
      type: "number",
      description: "The utilization, from 0.05 to 1, above which instances are added.",
    },
    "scaleInThreshold": {
      type: "number",
      description: "The utilization below which instances are removed.",
    },
    "scaleBy": {
      type: "string",
      description: "The scaling metric: cpu, or the capacity of one instance, such as requests:100 (per second) or connections:500.",
    },
    "fixedSize": {
      type: "integer",
      description: "A fixed number of instances; 0 to scale with the load.",
    },
    "schedules": {
      type: "array",
      description: "Minimum sizes by time, such as 'mon-fri 08:00-18:00 6 Europe/Berlin'.",
    },
    "port": {
      type: "integer",
      minimum: 0,
      maximum: 65535,
      description: "The port that the load balancers listen on; 0 for no load balancer, as for a background worker or a job.",
    },
    "instancePort": {
      type: "integer",
      minimum: 0,
      maximum: 65535,
      description: "The port that each instance listens on; 0 for the load balancers' port.",
    },
    "protocol": {
      type: "string",
      enum: ["http","tcp"],
      description: "Whether each request (http) or each connection (tcp) is balanced.",
    },
    "healthPath": {
      type: "string",
      description: "The HTTP path of health checks, such as /health; empty to only connect.",
    },
    "tlsPort": {
      type: "integer",
      minimum: 1,
      maximum: 65535,
      description: "The port that serves TLS once there is a domain with a certificate.",
    },
    "onlyTls": {
      type: "boolean",
      description: "Whether plain HTTP is redirected to the TLS port.",
    },
    "drainSeconds": {
      type: "integer",
      minimum: 0,
      maximum: 3600,
      description: "How long requests may take to finish before an instance or a load balancer stops.",
    },
    "requestTimeoutSeconds": {
      type: "integer",
      minimum: 1,
      maximum: 3600,
      description: "How long a client may take to send the headers of an HTTP request and the first 32 KB of its body.",
    },
    "maxConnectionsPerClient": {
      type: "integer",
      minimum: 0,
      maximum: 1000000,
      description: "How many connections one IPv4 address or IPv6 /64 may keep open; 0 for no limit.",
    },
    "trustedProxies": {
      type: "array",
      description: "Addresses or ranges whose X-Forwarded headers are kept. They are exempt from the connection limit.",
    },
    "responseTimeoutSeconds": {
      type: "integer",
      minimum: 1,
      maximum: 604800,
      description: "How long an instance may stay silent before or during an HTTP response.",
    },
    "idleTimeoutSeconds": {
      type: "integer",
      minimum: 1,
      maximum: 604800,
      description: "How long a WebSocket or a TCP connection may stay without traffic.",
    },
    "healthHost": {
      type: "string",
      description: "The Host header of health checks; empty for the first domain.",
    },
    "healthStatus": {
      type: "string",
      description: "The statuses that pass a health check, such as 200-399,401.",
    },
    "healthIntervalSeconds": {
      type: "integer",
      minimum: 1,
      maximum: 300,
      description: "The time between the checks of a healthy instance.",
    },
    "healthTimeoutSeconds": {
      type: "integer",
      minimum: 1,
      maximum: 60,
      description: "How long an instance may take to answer a check.",
    },
    "stickySessions": {
      type: "boolean",
      description: "Whether a cookie keeps each browser on one instance. Only for HTTP.",
    },
    "proxyProtocol": {
      type: "string",
      enum: ["off","v1","v2"],
      description: "The PROXY header that gives instances the client's address. Only for TCP.",
    },
    "http2": {
      type: "boolean",
      description: "Whether the instances speak HTTP/2 without TLS, as gRPC servers do.",
    },
    "compression": {
      type: "boolean",
      description: "Whether text responses are compressed with gzip. Only for HTTP.",
    },
    "accessLog": {
      type: "boolean",
      description: "Whether the logs include each request. Only for HTTP.",
    },
    "floatingAddress": {
      type: "string",
      description: "A free IPv4 address in the workers' subnet that one load balancer holds, and that another takes over when it fails; empty for none.",
    },
    "startupTimeoutSeconds": {
      type: "integer",
      description: "How long an instance may take from its start to its first passed health check; 0 for the default of 120 seconds, or 600 in a cloud.",
    },
    "unhealthyTimeoutSeconds": {
      type: "integer",
      description: "How long an instance that was healthy may fail its checks before it is replaced; 0 for the default of 120 seconds, or 600 in a cloud.",
    },
    "releaseCommand": {
      type: "string",
      description: "A command, such as a migration, that runs once in a container of each new version before its first instance starts; empty for none.",
    },
    "releaseTimeoutSeconds": {
      type: "integer",
      minimum: 5,
      maximum: 86400,
      description: "How long the release command may take, including the download of its image.",
    },
    "job": {
      type: "boolean",
      description: "Whether the cluster has no lasting instances, and runs only on request or on its schedule.",
    },
    "cron": {
      type: "string",
      description: "When the command runs, such as '30 2 * * *', in the cluster's time zone; empty for never. Only a job has a schedule.",
    },
    "runTimeoutSeconds": {
      type: "integer",
      minimum: 5,
      maximum: 604800,
      description: "How long a run may take, including the download of its image.",
    },
    "networkGroups": {
      type: "array",
      description: "It exchanges traffic only with the services and jobs that share one of these groups with it. Whatever names no group is in all groups of the network.",
    },
    "internalOnly": {
      type: "boolean",
      description: "Whether it reaches nothing outside its private network.",
    },
    "networkNames": {
      type: "array",
      description: "Names under which services in other private networks can join it. A project's services have the names that Docker gives their networks.",
    },
    "externalNetworks": {
      type: "array",
      description: "It exchanges traffic with all services and jobs that have one of these names, as a network name or an external network, whichever private network they are in.",
    },
    "aliases": {"type":"array","description":"Further host names in its network."},
    "rollout.mode": {
      type: "string",
      enum: ["lazy","rolling"],
      description: "Whether an update keeps the running instances (lazy) or replaces them (rolling).",
    },
    "rollout.maxSurge": {
      type: "integer",
      minimum: 0,
      maximum: 100,
      description: "How many extra instances may run during an update.",
    },
    "rollout.minReady": {
      type: "integer",
      minimum: 0,
      maximum: 3600,
      description: "For how many seconds a new instance must be healthy before an old one stops.",
    },
    "rollout.canary": {
      type: "integer",
      minimum: 0,
      maximum: 100,
      description: "How many instances are replaced before the update pauses; 0 for all.",
    },
    "rollout.maxUnavailable": {
      type: "integer",
      minimum: 0,
      maximum: 100,
      description: "How many instances may be missing during a rolling update. It must be at least 1 if the surge is 0.",
    },
    "rebalance": {
      type: "boolean",
      description: "Whether instances are moved to keep them spread over zones and workers.",
    },
    "stopped": {
      type: "boolean",
      description: "Whether it runs no instance and no command. It keeps its settings and its volumes.",
    },
    "dnsName": {
      type: "string",
      description: "A full DNS name, or a label in Covey's or the cloud's DNS zone; empty for its own name.",
    },
    "createBastion": {"type":"boolean","description":"Whether the network gets an SSH bastion."},
    "bastionImage": {
      type: "string",
      description: "The bastion's image, which needs OpenSSH; empty for the instances' image.",
    },
    "bastionPort": {
      type: "integer",
      minimum: 0,
      maximum: 65535,
      description: "The worker's port for the bastion; 0 for a free port.",
    },
    "vpnRoute": {
      type: "string",
      description: "The route in which each instance, as a worker, gets an inbound; empty for none.",
    },
    "masquerade": {"type":"string","description":"The site that these inbounds masquerade as."},
    "blockTorrents": {"type":"boolean","description":"Whether these inbounds block BitTorrent."},
  },
  RollbackRequest: {
    "version": {
      type: "integer",
      description: "A kept version. Default: the last healthy one before the current version.",
    },
  },
  StartRunRequest: {
    "command": {
      type: "array",
      description: "The program and its arguments. Default: a job's own command.",
    },
    "input": {
      type: "boolean",
      description: "Whether its standard input stays open until a connection to it has ended.",
    },
  },
  CreateServiceRequest: {
    "name": {
      type: "string",
      required: true,
      description: "A name that no other service, job or cluster has.",
    },
    "labels": {"type":"object","description":"Labels to set; null removes one."},
    "login": {
      type: "string",
      description: "The secret with the user name and password for the image's registry; empty for anonymous access. Default: the login of the present image, if that is from the same registry.",
    },
    "image": {
      type: "string",
      description: "The image of each instance, by name or id, or as a reference to a registry such as nginx:stable.",
    },
    "flavor": {
      type: "string",
      default: "",
      description: "A named size of each instance; empty for none. The processors, memory and disk override parts of it.",
    },
    "cpuMillis": {
      type: "integer",
      description: "The processor limit of each instance. Without a flavor a container has none, as with 0. In thousandths.",
    },
    "memoryBytes": {
      type: "integer",
      description: "The memory limit of each instance. Without a flavor a container has none, as with 0. In bytes.",
    },
    "diskBytes": {
      type: "integer",
      description: "What each instance may write. Without a flavor there is no limit. In bytes.",
    },
    "memoryReservationBytes": {
      type: "integer",
      description: "The memory that a worker keeps for each container; 0 for its limit, or else 64 MiB. In bytes.",
    },
    "backendNetwork": {
      type: "string",
      default: "",
      description: "The network to attach to. Empty stands for none, and in a cloud for the cloud's default network.",
    },
    "keypair": {
      type: "string",
      default: "",
      description: "The keypair that can log in as root; empty for none.",
    },
    "capabilities": {
      type: "array",
      default: [],
      description: "Linux capabilities that a container keeps beyond the default: MKNOD, NET_RAW, or NEW_PRIVILEGES for sudo.",
    },
    "maxProcesses": {
      type: "integer",
      minimum: 1,
      maximum: 4194304,
      default: 2048,
      description: "The limit on the processes and threads of a container.",
    },
    "droppedCapabilities": {
      type: "array",
      default: [],
      description: "Linux capabilities that a container loses although it has them by default, such as CHOWN.",
    },
    "entrypoint": {
      type: "array",
      default: [],
      description: "The program that gets the command as its arguments; empty for the image's.",
    },
    "runAs": {
      type: "string",
      default: "",
      description: "The user of a container's process, such as www-data or 1000:1000; empty for the image's.",
    },
    "workingDirectory": {
      type: "string",
      default: "",
      description: "The directory in which a container's process starts; empty for the image's.",
    },
    "sharedMemoryBytes": {
      type: "integer",
      default: 0,
      description: "The size of a container's /dev/shm, which counts as its memory; 0 for 64 MiB. In bytes.",
    },
    "ulimits": {
      type: "array",
      default: [],
      description: "Limits on nofile, nproc, memlock or stack, such as nofile=1024:4096. -1 stands for no limit.",
    },
    "init": {
      type: "boolean",
      default: false,
      description: "Whether an init process forwards signals to a container's process and reaps its orphans.",
    },
    "readOnlyRoot": {
      type: "boolean",
      default: false,
      description: "Whether a container can write only to its volumes and its tmpfs mounts.",
    },
    "tmpfs": {
      type: "array",
      default: [],
      description: "Directories in a container's memory, each with optional mount options, such as /tmp:size=64m,mode=1777.",
    },
    "hostname": {
      type: "string",
      default: "",
      description: "A container's own host name; empty for the instance's name.",
    },
    "stopSignal": {
      type: "string",
      default: "",
      description: "The signal that asks a container to stop, such as SIGINT; empty for the image's.",
    },
    "openStdin": {
      type: "boolean",
      default: false,
      description: "Whether a container's standard input stays open, which keeps a shell from exiting.",
    },
    "extraHosts": {
      type: "array",
      default: [],
      description: "Further lines for a container's /etc/hosts, such as printer=192.0.2.7. The address host-gateway stands for its worker.",
    },
    "extraGroups": {
      type: "array",
      default: [],
      description: "Further groups of a container's process, by name or number.",
    },
    "command": {
      type: "array",
      default: [],
      description: "What a container runs; empty for its image's command.",
    },
    "environment": {"type":"object","description":"Variables of a container; null removes one."},
    "secrets": {
      type: "object",
      description: "Names of secrets by the variable or the absolute file path that holds them in a container; null removes one.",
    },
    "userData": {
      type: "string",
      description: "A start-up script if it begins with #!, otherwise configuration for cloud-init; empty for none.",
    },
    "zone": {
      type: "string",
      default: "",
      description: "Only workers of this zone run the instances; empty for any zone.",
    },
    "shutdownSeconds": {
      type: "integer",
      default: 10,
      description: "How long a drained instance has between SIGTERM and SIGKILL.",
    },
    "volumes": {
      type: "array",
      default: [],
      description: "The volumes to mount. They make a service stateful.",
    },
    "hostPorts": {
      type: "array",
      default: [],
      description: "Ports that the instance publishes on its worker, without a load balancer, such as UDP ports. They make a service stateful.",
    },
    "hostFolders": {
      type: "array",
      default: [],
      description: "Folders of a worker to mount, which an administrator has allowed there. They make a service stateful, and keep it on that worker. Covey neither backs them up nor replicates them.",
    },
    "stateful": {
      type: "boolean",
      default: false,
      description: "Whether it has one instance that stays on its worker and is updated in place, keeping its volumes. Each VOLUME of its image gets one. A new service of one instance is stateful by default if its image has a VOLUME.",
    },
    "together": {
      type: "string",
      default: "",
      description: "Affinity group: its instances share a worker.",
    },
    "protect": {
      type: "boolean",
      default: false,
      description: "Whether its volumes are replicated to another worker, where it starts if its own worker is lost. Like any singleton, it stops while its worker reaches no master.",
    },
    "restartPolicy": {
      type: "string",
      default: "always",
      enum: ["always","onFailure","never"],
      description: "Whether an instance starts again after each exit (always), only after a failure (onFailure), or not (never).",
    },
    "files": {
      type: "array",
      default: [],
      description: "Archives that are mounted read-only, or that fill the new volume at their path.",
    },
    "healthCommand": {
      type: "string",
      default: "",
      description: "A command that exits with 0 while an instance is healthy. If it is empty, a service without a port uses the HEALTHCHECK of a pulled image; 'none' turns that off.",
    },
    "healthCommandIntervalSeconds": {
      type: "integer",
      minimum: 1,
      maximum: 3600,
      default: 10,
      description: "The time between its runs in a healthy instance.",
    },
    "healthCommandTimeoutSeconds": {
      type: "integer",
      minimum: 1,
      maximum: 3600,
      default: 30,
      description: "How long the health command may take.",
    },
    "healthCommandRetries": {
      type: "integer",
      minimum: 1,
      maximum: 1000,
      default: 3,
      description: "How many failures in a row make an instance unhealthy.",
    },
    "minSize": {
      type: "integer",
      minimum: 1,
      maximum: 100,
      default: 1,
      description: "The fewest instances.",
    },
    "maxSize": {
      type: "integer",
      minimum: 0,
      maximum: 100,
      default: 0,
      description: "The most instances; 0 for the same as the minimum.",
    },
    "scaleOutThreshold": {
      type: "number",
      default: 0.7,
      description: "The utilization, from 0.05 to 1, above which instances are added.",
    },
    "scaleInThreshold": {
      type: "number",
      default: 0.2,
      description: "The utilization below which instances are removed.",
    },
    "scaleBy": {
      type: "string",
      default: "cpu",
      description: "The scaling metric: cpu, or the capacity of one instance, such as requests:100 (per second) or connections:500.",
    },
    "fixedSize": {
      type: "integer",
      default: 0,
      description: "A fixed number of instances; 0 to scale with the load.",
    },
    "schedules": {
      type: "array",
      default: [],
      description: "Minimum sizes by time, such as 'mon-fri 08:00-18:00 6 Europe/Berlin'.",
    },
    "port": {
      type: "integer",
      minimum: 0,
      maximum: 65535,
      default: 0,
      description: "The port that the load balancers listen on; 0 for no load balancer, as for a background worker or a job.",
    },
    "instancePort": {
      type: "integer",
      minimum: 0,
      maximum: 65535,
      default: 0,
      description: "The port that each instance listens on; 0 for the load balancers' port.",
    },
    "protocol": {
      type: "string",
      default: "http",
      enum: ["http","tcp"],
      description: "Whether each request (http) or each connection (tcp) is balanced.",
    },
    "healthPath": {
      type: "string",
      default: "",
      description: "The HTTP path of health checks, such as /health; empty to only connect.",
    },
    "tlsPort": {
      type: "integer",
      minimum: 1,
      maximum: 65535,
      default: 443,
      description: "The port that serves TLS once there is a domain with a certificate.",
    },
    "onlyTls": {
      type: "boolean",
      default: false,
      description: "Whether plain HTTP is redirected to the TLS port.",
    },
    "drainSeconds": {
      type: "integer",
      minimum: 0,
      maximum: 3600,
      default: 60,
      description: "How long requests may take to finish before an instance or a load balancer stops.",
    },
    "requestTimeoutSeconds": {
      type: "integer",
      minimum: 1,
      maximum: 3600,
      default: 10,
      description: "How long a client may take to send the headers of an HTTP request and the first 32 KB of its body.",
    },
    "maxConnectionsPerClient": {
      type: "integer",
      minimum: 0,
      maximum: 1000000,
      default: 500,
      description: "How many connections one IPv4 address or IPv6 /64 may keep open; 0 for no limit.",
    },
    "trustedProxies": {
      type: "array",
      default: [],
      description: "Addresses or ranges whose X-Forwarded headers are kept. They are exempt from the connection limit.",
    },
    "responseTimeoutSeconds": {
      type: "integer",
      minimum: 1,
      maximum: 604800,
      default: 300,
      description: "How long an instance may stay silent before or during an HTTP response.",
    },
    "idleTimeoutSeconds": {
      type: "integer",
      minimum: 1,
      maximum: 604800,
      default: 3600,
      description: "How long a WebSocket or a TCP connection may stay without traffic.",
    },
    "healthHost": {
      type: "string",
      default: "",
      description: "The Host header of health checks; empty for the first domain.",
    },
    "healthStatus": {
      type: "string",
      default: "200-399",
      description: "The statuses that pass a health check, such as 200-399,401.",
    },
    "healthIntervalSeconds": {
      type: "integer",
      minimum: 1,
      maximum: 300,
      default: 1,
      description: "The time between the checks of a healthy instance.",
    },
    "healthTimeoutSeconds": {
      type: "integer",
      minimum: 1,
      maximum: 60,
      default: 5,
      description: "How long an instance may take to answer a check.",
    },
    "stickySessions": {
      type: "boolean",
      default: false,
      description: "Whether a cookie keeps each browser on one instance. Only for HTTP.",
    },
    "proxyProtocol": {
      type: "string",
      default: "off",
      enum: ["off","v1","v2"],
      description: "The PROXY header that gives instances the client's address. Only for TCP.",
    },
    "http2": {
      type: "boolean",
      default: false,
      description: "Whether the instances speak HTTP/2 without TLS, as gRPC servers do.",
    },
    "compression": {
      type: "boolean",
      default: false,
      description: "Whether text responses are compressed with gzip. Only for HTTP.",
    },
    "accessLog": {
      type: "boolean",
      default: false,
      description: "Whether the logs include each request. Only for HTTP.",
    },
    "floatingAddress": {
      type: "string",
      default: "",
      description: "A free IPv4 address in the workers' subnet that one load balancer holds, and that another takes over when it fails; empty for none.",
    },
    "startupTimeoutSeconds": {
      type: "integer",
      default: 0,
      description: "How long an instance may take from its start to its first passed health check; 0 for the default of 120 seconds, or 600 in a cloud.",
    },
    "unhealthyTimeoutSeconds": {
      type: "integer",
      default: 0,
      description: "How long an instance that was healthy may fail its checks before it is replaced; 0 for the default of 120 seconds, or 600 in a cloud.",
    },
    "releaseCommand": {
      type: "string",
      default: "",
      description: "A command, such as a migration, that runs once in a container of each new version before its first instance starts; empty for none.",
    },
    "releaseTimeoutSeconds": {
      type: "integer",
      minimum: 5,
      maximum: 86400,
      default: 600,
      description: "How long the release command may take, including the download of its image.",
    },
    "runTimeoutSeconds": {
      type: "integer",
      minimum: 5,
      maximum: 604800,
      default: 21600,
      description: "How long a run may take, including the download of its image.",
    },
    "networkGroups": {
      type: "array",
      default: [],
      description: "It exchanges traffic only with the services and jobs that share one of these groups with it. Whatever names no group is in all groups of the network.",
    },
    "internalOnly": {
      type: "boolean",
      default: false,
      description: "Whether it reaches nothing outside its private network.",
    },
    "networkNames": {
      type: "array",
      default: [],
      description: "Names under which services in other private networks can join it. A project's services have the names that Docker gives their networks.",
    },
    "externalNetworks": {
      type: "array",
      default: [],
      description: "It exchanges traffic with all services and jobs that have one of these names, as a network name or an external network, whichever private network they are in.",
    },
    "aliases": {"type":"array","default":[],"description":"Further host names in its network."},
    "rollout.mode": {
      type: "string",
      default: "lazy",
      enum: ["lazy","rolling"],
      description: "Whether an update keeps the running instances (lazy) or replaces them (rolling).",
    },
    "rollout.maxSurge": {
      type: "integer",
      minimum: 0,
      maximum: 100,
      default: 1,
      description: "How many extra instances may run during an update.",
    },
    "rollout.minReady": {
      type: "integer",
      minimum: 0,
      maximum: 3600,
      default: 10,
      description: "For how many seconds a new instance must be healthy before an old one stops.",
    },
    "rollout.canary": {
      type: "integer",
      minimum: 0,
      maximum: 100,
      default: 0,
      description: "How many instances are replaced before the update pauses; 0 for all.",
    },
    "rollout.maxUnavailable": {
      type: "integer",
      minimum: 0,
      maximum: 100,
      default: 0,
      description: "How many instances may be missing during a rolling update. It must be at least 1 if the surge is 0.",
    },
    "rebalance": {
      type: "boolean",
      default: true,
      description: "Whether instances are moved to keep them spread over zones and workers.",
    },
    "stopped": {
      type: "boolean",
      default: false,
      description: "Whether it runs no instance and no command. It keeps its settings and its volumes.",
    },
    "dnsName": {
      type: "string",
      default: "",
      description: "A full DNS name, or a label in Covey's or the cloud's DNS zone; empty for its own name.",
    },
    "createBastion": {
      type: "boolean",
      default: false,
      description: "Whether the network gets an SSH bastion.",
    },
    "bastionImage": {
      type: "string",
      default: "",
      description: "The bastion's image, which needs OpenSSH; empty for the instances' image.",
    },
    "bastionPort": {
      type: "integer",
      minimum: 0,
      maximum: 65535,
      default: 0,
      description: "The worker's port for the bastion; 0 for a free port.",
    },
  },
  UpdateServiceRequest: {
    "name": {"type":"string","description":"A new name."},
    "labels": {"type":"object","description":"Labels to set; null removes one."},
    "login": {
      type: "string",
      description: "The secret with the user name and password for the image's registry; empty for anonymous access. Default: the login of the present image, if that is from the same registry.",
    },
    "image": {
      type: "string",
      description: "The image of each instance, by name or id, or as a reference to a registry such as nginx:stable.",
    },
    "flavor": {
      type: "string",
      description: "A named size of each instance; empty for none. The processors, memory and disk override parts of it.",
    },
    "cpuMillis": {
      type: "integer",
      description: "The processor limit of each instance. Without a flavor a container has none, as with 0. In thousandths.",
    },
    "memoryBytes": {
      type: "integer",
      description: "The memory limit of each instance. Without a flavor a container has none, as with 0. In bytes.",
    },
    "diskBytes": {
      type: "integer",
      description: "What each instance may write. Without a flavor there is no limit. In bytes.",
    },
    "memoryReservationBytes": {
      type: "integer",
      description: "The memory that a worker keeps for each container; 0 for its limit, or else 64 MiB. In bytes.",
    },
    "backendNetwork": {
      type: "string",
      description: "The network to attach to. Empty stands for none, and in a cloud for the cloud's default network.",
    },
    "keypair": {
      type: "string",
      description: "The keypair that can log in as root; empty for none.",
    },
    "capabilities": {
      type: "array",
      description: "Linux capabilities that a container keeps beyond the default: MKNOD, NET_RAW, or NEW_PRIVILEGES for sudo.",
    },
    "maxProcesses": {
      type: "integer",
      minimum: 1,
      maximum: 4194304,
      description: "The limit on the processes and threads of a container.",
    },
    "droppedCapabilities": {
      type: "array",
      description: "Linux capabilities that a container loses although it has them by default, such as CHOWN.",
    },
    "entrypoint": {
      type: "array",
      description: "The program that gets the command as its arguments; empty for the image's.",
    },
    "runAs": {
      type: "string",
      description: "The user of a container's process, such as www-data or 1000:1000; empty for the image's.",
    },
    "workingDirectory": {
      type: "string",
      description: "The directory in which a container's process starts; empty for the image's.",
    },
    "sharedMemoryBytes": {
      type: "integer",
      description: "The size of a container's /dev/shm, which counts as its memory; 0 for 64 MiB. In bytes.",
    },
    "ulimits": {
      type: "array",
      description: "Limits on nofile, nproc, memlock or stack, such as nofile=1024:4096. -1 stands for no limit.",
    },
    "init": {
      type: "boolean",
      description: "Whether an init process forwards signals to a container's process and reaps its orphans.",
    },
    "readOnlyRoot": {
      type: "boolean",
      description: "Whether a container can write only to its volumes and its tmpfs mounts.",
    },
    "tmpfs": {
      type: "array",
      description: "Directories in a container's memory, each with optional mount options, such as /tmp:size=64m,mode=1777.",
    },
    "hostname": {
      type: "string",
      description: "A container's own host name; empty for the instance's name.",
    },
    "stopSignal": {
      type: "string",
      description: "The signal that asks a container to stop, such as SIGINT; empty for the image's.",
    },
    "openStdin": {
      type: "boolean",
      description: "Whether a container's standard input stays open, which keeps a shell from exiting.",
    },
    "extraHosts": {
      type: "array",
      description: "Further lines for a container's /etc/hosts, such as printer=192.0.2.7. The address host-gateway stands for its worker.",
    },
    "extraGroups": {
      type: "array",
      description: "Further groups of a container's process, by name or number.",
    },
    "command": {
      type: "array",
      description: "What a container runs; empty for its image's command.",
    },
    "environment": {"type":"object","description":"Variables of a container; null removes one."},
    "secrets": {
      type: "object",
      description: "Names of secrets by the variable or the absolute file path that holds them in a container; null removes one.",
    },
    "userData": {
      type: "string",
      description: "A start-up script if it begins with #!, otherwise configuration for cloud-init; empty for none.",
    },
    "zone": {
      type: "string",
      description: "Only workers of this zone run the instances; empty for any zone.",
    },
    "shutdownSeconds": {
      type: "integer",
      description: "How long a drained instance has between SIGTERM and SIGKILL.",
    },
    "volumes": {
      type: "array",
      description: "The volumes to mount. They make a service stateful.",
    },
    "hostPorts": {
      type: "array",
      description: "Ports that the instance publishes on its worker, without a load balancer, such as UDP ports. They make a service stateful.",
    },
    "hostFolders": {
      type: "array",
      description: "Folders of a worker to mount, which an administrator has allowed there. They make a service stateful, and keep it on that worker. Covey neither backs them up nor replicates them.",
    },
    "stateful": {
      type: "boolean",
      description: "Whether it has one instance that stays on its worker and is updated in place, keeping its volumes. Each VOLUME of its image gets one. A new service of one instance is stateful by default if its image has a VOLUME.",
    },
    "together": {"type":"string","description":"Affinity group: its instances share a worker."},
    "protect": {
      type: "boolean",
      description: "Whether its volumes are replicated to another worker, where it starts if its own worker is lost. Like any singleton, it stops while its worker reaches no master.",
    },
    "restartPolicy": {
      type: "string",
      enum: ["always","onFailure","never"],
      description: "Whether an instance starts again after each exit (always), only after a failure (onFailure), or not (never).",
    },
    "files": {
      type: "array",
      description: "Archives that are mounted read-only, or that fill the new volume at their path.",
    },
    "healthCommand": {
      type: "string",
      description: "A command that exits with 0 while an instance is healthy. If it is empty, a service without a port uses the HEALTHCHECK of a pulled image; 'none' turns that off.",
    },
    "healthCommandIntervalSeconds": {
      type: "integer",
      minimum: 1,
      maximum: 3600,
      description: "The time between its runs in a healthy instance.",
    },
    "healthCommandTimeoutSeconds": {
      type: "integer",
      minimum: 1,
      maximum: 3600,
      description: "How long the health command may take.",
    },
    "healthCommandRetries": {
      type: "integer",
      minimum: 1,
      maximum: 1000,
      description: "How many failures in a row make an instance unhealthy.",
    },
    "minSize": {"type":"integer","minimum":1,"maximum":100,"description":"The fewest instances."},
    "maxSize": {
      type: "integer",
      minimum: 0,
      maximum: 100,
      description: "The most instances; 0 for the same as the minimum.",
    },
    "scaleOutThreshold": {
      type: "number",
      description: "The utilization, from 0.05 to 1, above which instances are added.",
    },
    "scaleInThreshold": {
      type: "number",
      description: "The utilization below which instances are removed.",
    },
    "scaleBy": {
      type: "string",
      description: "The scaling metric: cpu, or the capacity of one instance, such as requests:100 (per second) or connections:500.",
    },
    "fixedSize": {
      type: "integer",
      description: "A fixed number of instances; 0 to scale with the load.",
    },
    "schedules": {
      type: "array",
      description: "Minimum sizes by time, such as 'mon-fri 08:00-18:00 6 Europe/Berlin'.",
    },
    "port": {
      type: "integer",
      minimum: 0,
      maximum: 65535,
      description: "The port that the load balancers listen on; 0 for no load balancer, as for a background worker or a job.",
    },
    "instancePort": {
      type: "integer",
      minimum: 0,
      maximum: 65535,
      description: "The port that each instance listens on; 0 for the load balancers' port.",
    },
    "protocol": {
      type: "string",
      enum: ["http","tcp"],
      description: "Whether each request (http) or each connection (tcp) is balanced.",
    },
    "healthPath": {
      type: "string",
      description: "The HTTP path of health checks, such as /health; empty to only connect.",
    },
    "tlsPort": {
      type: "integer",
      minimum: 1,
      maximum: 65535,
      description: "The port that serves TLS once there is a domain with a certificate.",
    },
    "onlyTls": {
      type: "boolean",
      description: "Whether plain HTTP is redirected to the TLS port.",
    },
    "drainSeconds": {
      type: "integer",
      minimum: 0,
      maximum: 3600,
      description: "How long requests may take to finish before an instance or a load balancer stops.",
    },
    "requestTimeoutSeconds": {
      type: "integer",
      minimum: 1,
      maximum: 3600,
      description: "How long a client may take to send the headers of an HTTP request and the first 32 KB of its body.",
    },
    "maxConnectionsPerClient": {
      type: "integer",
      minimum: 0,
      maximum: 1000000,
      description: "How many connections one IPv4 address or IPv6 /64 may keep open; 0 for no limit.",
    },
    "trustedProxies": {
      type: "array",
      description: "Addresses or ranges whose X-Forwarded headers are kept. They are exempt from the connection limit.",
    },
    "responseTimeoutSeconds": {
      type: "integer",
      minimum: 1,
      maximum: 604800,
      description: "How long an instance may stay silent before or during an HTTP response.",
    },
    "idleTimeoutSeconds": {
      type: "integer",
      minimum: 1,
      maximum: 604800,
      description: "How long a WebSocket or a TCP connection may stay without traffic.",
    },
    "healthHost": {
      type: "string",
      description: "The Host header of health checks; empty for the first domain.",
    },
    "healthStatus": {
      type: "string",
      description: "The statuses that pass a health check, such as 200-399,401.",
    },
    "healthIntervalSeconds": {
      type: "integer",
      minimum: 1,
      maximum: 300,
      description: "The time between the checks of a healthy instance.",
    },
    "healthTimeoutSeconds": {
      type: "integer",
      minimum: 1,
      maximum: 60,
      description: "How long an instance may take to answer a check.",
    },
    "stickySessions": {
      type: "boolean",
      description: "Whether a cookie keeps each browser on one instance. Only for HTTP.",
    },
    "proxyProtocol": {
      type: "string",
      enum: ["off","v1","v2"],
      description: "The PROXY header that gives instances the client's address. Only for TCP.",
    },
    "http2": {
      type: "boolean",
      description: "Whether the instances speak HTTP/2 without TLS, as gRPC servers do.",
    },
    "compression": {
      type: "boolean",
      description: "Whether text responses are compressed with gzip. Only for HTTP.",
    },
    "accessLog": {
      type: "boolean",
      description: "Whether the logs include each request. Only for HTTP.",
    },
    "floatingAddress": {
      type: "string",
      description: "A free IPv4 address in the workers' subnet that one load balancer holds, and that another takes over when it fails; empty for none.",
    },
    "startupTimeoutSeconds": {
      type: "integer",
      description: "How long an instance may take from its start to its first passed health check; 0 for the default of 120 seconds, or 600 in a cloud.",
    },
    "unhealthyTimeoutSeconds": {
      type: "integer",
      description: "How long an instance that was healthy may fail its checks before it is replaced; 0 for the default of 120 seconds, or 600 in a cloud.",
    },
    "releaseCommand": {
      type: "string",
      description: "A command, such as a migration, that runs once in a container of each new version before its first instance starts; empty for none.",
    },
    "releaseTimeoutSeconds": {
      type: "integer",
      minimum: 5,
      maximum: 86400,
      description: "How long the release command may take, including the download of its image.",
    },
    "runTimeoutSeconds": {
      type: "integer",
      minimum: 5,
      maximum: 604800,
      description: "How long a run may take, including the download of its image.",
    },
    "networkGroups": {
      type: "array",
      description: "It exchanges traffic only with the services and jobs that share one of these groups with it. Whatever names no group is in all groups of the network.",
    },
    "internalOnly": {
      type: "boolean",
      description: "Whether it reaches nothing outside its private network.",
    },
    "networkNames": {
      type: "array",
      description: "Names under which services in other private networks can join it. A project's services have the names that Docker gives their networks.",
    },
    "externalNetworks": {
      type: "array",
      description: "It exchanges traffic with all services and jobs that have one of these names, as a network name or an external network, whichever private network they are in.",
    },
    "aliases": {"type":"array","description":"Further host names in its network."},
    "rollout.mode": {
      type: "string",
      enum: ["lazy","rolling"],
      description: "Whether an update keeps the running instances (lazy) or replaces them (rolling).",
    },
    "rollout.maxSurge": {
      type: "integer",
      minimum: 0,
      maximum: 100,
      description: "How many extra instances may run during an update.",
    },
    "rollout.minReady": {
      type: "integer",
      minimum: 0,
      maximum: 3600,
      description: "For how many seconds a new instance must be healthy before an old one stops.",
    },
    "rollout.canary": {
      type: "integer",
      minimum: 0,
      maximum: 100,
      description: "How many instances are replaced before the update pauses; 0 for all.",
    },
    "rollout.maxUnavailable": {
      type: "integer",
      minimum: 0,
      maximum: 100,
      description: "How many instances may be missing during a rolling update. It must be at least 1 if the surge is 0.",
    },
    "rebalance": {
      type: "boolean",
      description: "Whether instances are moved to keep them spread over zones and workers.",
    },
    "stopped": {
      type: "boolean",
      description: "Whether it runs no instance and no command. It keeps its settings and its volumes.",
    },
    "dnsName": {
      type: "string",
      description: "A full DNS name, or a label in Covey's or the cloud's DNS zone; empty for its own name.",
    },
    "createBastion": {"type":"boolean","description":"Whether the network gets an SSH bastion."},
    "bastionImage": {
      type: "string",
      description: "The bastion's image, which needs OpenSSH; empty for the instances' image.",
    },
    "bastionPort": {
      type: "integer",
      minimum: 0,
      maximum: 65535,
      description: "The worker's port for the bastion; 0 for a free port.",
    },
    "rolloutOverride.mode": {
      type: "string",
      enum: ["lazy","rolling"],
      description: "Whether an update keeps the running instances (lazy) or replaces them (rolling).",
    },
    "rolloutOverride.maxSurge": {
      type: "integer",
      minimum: 0,
      maximum: 100,
      description: "How many extra instances may run during an update.",
    },
    "rolloutOverride.minReady": {
      type: "integer",
      minimum: 0,
      maximum: 3600,
      description: "For how many seconds a new instance must be healthy before an old one stops.",
    },
    "rolloutOverride.canary": {
      type: "integer",
      minimum: 0,
      maximum: 100,
      description: "How many instances are replaced before the update pauses; 0 for all.",
    },
    "rolloutOverride.maxUnavailable": {
      type: "integer",
      minimum: 0,
      maximum: 100,
      description: "How many instances may be missing during a rolling update. It must be at least 1 if the surge is 0.",
    },
  },
  CreateJobRequest: {
    "name": {
      type: "string",
      required: true,
      description: "A name that no other service, job or cluster has.",
    },
    "labels": {"type":"object","description":"Labels to set; null removes one."},
    "login": {
      type: "string",
      description: "The secret with the user name and password for the image's registry; empty for anonymous access. Default: the login of the present image, if that is from the same registry.",
    },
    "image": {
      type: "string",
      description: "The image of each instance, by name or id, or as a reference to a registry such as nginx:stable.",
    },
    "flavor": {
      type: "string",
      default: "",
      description: "A named size of each instance; empty for none. The processors, memory and disk override parts of it.",
    },
    "cpuMillis": {
      type: "integer",
      description: "The processor limit of each instance. Without a flavor a container has none, as with 0. In thousandths.",
    },
    "memoryBytes": {
      type: "integer",
      description: "The memory limit of each instance. Without a flavor a container has none, as with 0. In bytes.",
    },
    "diskBytes": {
      type: "integer",
      description: "What each instance may write. Without a flavor there is no limit. In bytes.",
    },
    "memoryReservationBytes": {
      type: "integer",
      description: "The memory that a worker keeps for each container; 0 for its limit, or else 64 MiB. In bytes.",
    },
    "backendNetwork": {
      type: "string",
      default: "",
      description: "The network to attach to. Empty stands for none, and in a cloud for the cloud's default network.",
    },
    "keypair": {
      type: "string",
      default: "",
      description: "The keypair that can log in as root; empty for none.",
    },
    "capabilities": {
      type: "array",
      default: [],
      description: "Linux capabilities that a container keeps beyond the default: MKNOD, NET_RAW, or NEW_PRIVILEGES for sudo.",
    },
    "maxProcesses": {
      type: "integer",
      minimum: 1,
      maximum: 4194304,
      default: 2048,
      description: "The limit on the processes and threads of a container.",
    },
    "droppedCapabilities": {
      type: "array",
      default: [],
      description: "Linux capabilities that a container loses although it has them by default, such as CHOWN.",
    },
    "entrypoint": {
      type: "array",
      default: [],
      description: "The program that gets the command as its arguments; empty for the image's.",
    },
    "runAs": {
      type: "string",
      default: "",
      description: "The user of a container's process, such as www-data or 1000:1000; empty for the image's.",
    },
    "workingDirectory": {
      type: "string",
      default: "",
      description: "The directory in which a container's process starts; empty for the image's.",
    },
    "sharedMemoryBytes": {
      type: "integer",
      default: 0,
      description: "The size of a container's /dev/shm, which counts as its memory; 0 for 64 MiB. In bytes.",
    },
    "ulimits": {
      type: "array",
      default: [],
      description: "Limits on nofile, nproc, memlock or stack, such as nofile=1024:4096. -1 stands for no limit.",
    },
    "init": {
      type: "boolean",
      default: false,
      description: "Whether an init process forwards signals to a container's process and reaps its orphans.",
    },
    "readOnlyRoot": {
      type: "boolean",
      default: false,
      description: "Whether a container can write only to its volumes and its tmpfs mounts.",
    },
    "tmpfs": {
      type: "array",
      default: [],
      description: "Directories in a container's memory, each with optional mount options, such as /tmp:size=64m,mode=1777.",
    },
    "hostname": {
      type: "string",
      default: "",
      description: "A container's own host name; empty for the instance's name.",
    },
    "stopSignal": {
      type: "string",
      default: "",
      description: "The signal that asks a container to stop, such as SIGINT; empty for the image's.",
    },
    "openStdin": {
      type: "boolean",
      default: false,
      description: "Whether a container's standard input stays open, which keeps a shell from exiting.",
    },
    "extraHosts": {
      type: "array",
      default: [],
      description: "Further lines for a container's /etc/hosts, such as printer=192.0.2.7. The address host-gateway stands for its worker.",
    },
    "extraGroups": {
      type: "array",
      default: [],
      description: "Further groups of a container's process, by name or number.",
    },
    "command": {
      type: "array",
      default: [],
      description: "What a container runs; empty for its image's command.",
    },
    "environment": {"type":"object","description":"Variables of a container; null removes one."},
    "secrets": {
      type: "object",
      description: "Names of secrets by the variable or the absolute file path that holds them in a container; null removes one.",
    },
    "userData": {
      type: "string",
      description: "A start-up script if it begins with #!, otherwise configuration for cloud-init; empty for none.",
    },
    "zone": {
      type: "string",
      default: "",
      description: "Only workers of this zone run the instances; empty for any zone.",
    },
    "shutdownSeconds": {
      type: "integer",
      default: 10,
      description: "How long a drained instance has between SIGTERM and SIGKILL.",
    },
    "volumes": {
      type: "array",
      default: [],
      description: "The volumes to mount. They make a service stateful.",
    },
    "hostFolders": {
      type: "array",
      default: [],
      description: "Folders of a worker to mount, which an administrator has allowed there. They make a service stateful, and keep it on that worker. Covey neither backs them up nor replicates them.",
    },
    "together": {
      type: "string",
      default: "",
      description: "Affinity group: its instances share a worker.",
    },
    "files": {
      type: "array",
      default: [],
      description: "Archives that are mounted read-only, or that fill the new volume at their path.",
    },
    "cron": {
      type: "string",
      default: "",
      description: "When the command runs, such as '30 2 * * *', in the cluster's time zone; empty for never. Only a job has a schedule.",
    },
    "runTimeoutSeconds": {
      type: "integer",
      minimum: 5,
      maximum: 604800,
      default: 21600,
      description: "How long a run may take, including the download of its image.",
    },
    "networkGroups": {
      type: "array",
      default: [],
      description: "It exchanges traffic only with the services and jobs that share one of these groups with it. Whatever names no group is in all groups of the network.",
    },
    "internalOnly": {
      type: "boolean",
      default: false,
      description: "Whether it reaches nothing outside its private network.",
    },
    "networkNames": {
      type: "array",
      default: [],
      description: "Names under which services in other private networks can join it. A project's services have the names that Docker gives their networks.",
    },
    "externalNetworks": {
      type: "array",
      default: [],
      description: "It exchanges traffic with all services and jobs that have one of these names, as a network name or an external network, whichever private network they are in.",
    },
    "stopped": {
      type: "boolean",
      default: false,
      description: "Whether it runs no instance and no command. It keeps its settings and its volumes.",
    },
  },
  UpdateJobRequest: {
    "name": {"type":"string","description":"A new name."},
    "labels": {"type":"object","description":"Labels to set; null removes one."},
    "login": {
      type: "string",
      description: "The secret with the user name and password for the image's registry; empty for anonymous access. Default: the login of the present image, if that is from the same registry.",
    },
    "image": {
      type: "string",
      description: "The image of each instance, by name or id, or as a reference to a registry such as nginx:stable.",
    },
    "flavor": {
      type: "string",
      description: "A named size of each instance; empty for none. The processors, memory and disk override parts of it.",
    },
    "cpuMillis": {
      type: "integer",
      description: "The processor limit of each instance. Without a flavor a container has none, as with 0. In thousandths.",
    },
    "memoryBytes": {
      type: "integer",
      description: "The memory limit of each instance. Without a flavor a container has none, as with 0. In bytes.",
    },
    "diskBytes": {
      type: "integer",
      description: "What each instance may write. Without a flavor there is no limit. In bytes.",
    },
    "memoryReservationBytes": {
      type: "integer",
      description: "The memory that a worker keeps for each container; 0 for its limit, or else 64 MiB. In bytes.",
    },
    "backendNetwork": {
      type: "string",
      description: "The network to attach to. Empty stands for none, and in a cloud for the cloud's default network.",
    },
    "keypair": {
      type: "string",
      description: "The keypair that can log in as root; empty for none.",
    },
    "capabilities": {
      type: "array",
      description: "Linux capabilities that a container keeps beyond the default: MKNOD, NET_RAW, or NEW_PRIVILEGES for sudo.",
    },
    "maxProcesses": {
      type: "integer",
      minimum: 1,
      maximum: 4194304,
      description: "The limit on the processes and threads of a container.",
    },
    "droppedCapabilities": {
      type: "array",
      description: "Linux capabilities that a container loses although it has them by default, such as CHOWN.",
    },
    "entrypoint": {
      type: "array",
      description: "The program that gets the command as its arguments; empty for the image's.",
    },
    "runAs": {
      type: "string",
      description: "The user of a container's process, such as www-data or 1000:1000; empty for the image's.",
    },
    "workingDirectory": {
      type: "string",
      description: "The directory in which a container's process starts; empty for the image's.",
    },
    "sharedMemoryBytes": {
      type: "integer",
      description: "The size of a container's /dev/shm, which counts as its memory; 0 for 64 MiB. In bytes.",
    },
    "ulimits": {
      type: "array",
      description: "Limits on nofile, nproc, memlock or stack, such as nofile=1024:4096. -1 stands for no limit.",
    },
    "init": {
      type: "boolean",
      description: "Whether an init process forwards signals to a container's process and reaps its orphans.",
    },
    "readOnlyRoot": {
      type: "boolean",
      description: "Whether a container can write only to its volumes and its tmpfs mounts.",
    },
    "tmpfs": {
      type: "array",
      description: "Directories in a container's memory, each with optional mount options, such as /tmp:size=64m,mode=1777.",
    },
    "hostname": {
      type: "string",
      description: "A container's own host name; empty for the instance's name.",
    },
    "stopSignal": {
      type: "string",
      description: "The signal that asks a container to stop, such as SIGINT; empty for the image's.",
    },
    "openStdin": {
      type: "boolean",
      description: "Whether a container's standard input stays open, which keeps a shell from exiting.",
    },
    "extraHosts": {
      type: "array",
      description: "Further lines for a container's /etc/hosts, such as printer=192.0.2.7. The address host-gateway stands for its worker.",
    },
    "extraGroups": {
      type: "array",
      description: "Further groups of a container's process, by name or number.",
    },
    "command": {
      type: "array",
      description: "What a container runs; empty for its image's command.",
    },
    "environment": {"type":"object","description":"Variables of a container; null removes one."},
    "secrets": {
      type: "object",
      description: "Names of secrets by the variable or the absolute file path that holds them in a container; null removes one.",
    },
    "userData": {
      type: "string",
      description: "A start-up script if it begins with #!, otherwise configuration for cloud-init; empty for none.",
    },
    "zone": {
      type: "string",
      description: "Only workers of this zone run the instances; empty for any zone.",
    },
    "shutdownSeconds": {
      type: "integer",
      description: "How long a drained instance has between SIGTERM and SIGKILL.",
    },
    "volumes": {
      type: "array",
      description: "The volumes to mount. They make a service stateful.",
    },
    "hostFolders": {
      type: "array",
      description: "Folders of a worker to mount, which an administrator has allowed there. They make a service stateful, and keep it on that worker. Covey neither backs them up nor replicates them.",
    },
    "together": {"type":"string","description":"Affinity group: its instances share a worker."},
    "files": {
      type: "array",
      description: "Archives that are mounted read-only, or that fill the new volume at their path.",
    },
    "cron": {
      type: "string",
      description: "When the command runs, such as '30 2 * * *', in the cluster's time zone; empty for never. Only a job has a schedule.",
    },
    "runTimeoutSeconds": {
      type: "integer",
      minimum: 5,
      maximum: 604800,
      description: "How long a run may take, including the download of its image.",
    },
    "networkGroups": {
      type: "array",
      description: "It exchanges traffic only with the services and jobs that share one of these groups with it. Whatever names no group is in all groups of the network.",
    },
    "internalOnly": {
      type: "boolean",
      description: "Whether it reaches nothing outside its private network.",
    },
    "networkNames": {
      type: "array",
      description: "Names under which services in other private networks can join it. A project's services have the names that Docker gives their networks.",
    },
    "externalNetworks": {
      type: "array",
      description: "It exchanges traffic with all services and jobs that have one of these names, as a network name or an external network, whichever private network they are in.",
    },
    "stopped": {
      type: "boolean",
      description: "Whether it runs no instance and no command. It keeps its settings and its volumes.",
    },
  },
  AddDomainRequest: {
    "name": {
      type: "string",
      required: true,
      description: "A DNS name with an optional path, such as www.example.org, *.example.org or example.org/api.",
    },
    "cluster": {
      type: "string",
      description: "The elastic cluster that serves it, unless the URL names one.",
    },
    "instance": {"type":"string","description":"The single instance that serves it."},
    "port": {
      type: "integer",
      description: "The port inside that instance. Defaults to the only one that it publishes.",
    },
    "passthrough": {
      type: "boolean",
      description: "Forwards TLS by server name, for an application that has its own certificate.",
    },
    "allowHttp": {"type":"boolean","description":"Serves plain HTTP instead of redirecting it."},
    "redirectTo": {
      type: "string",
      description: "A host name to which all requests are redirected, with their path and query; empty for none.",
    },
    "directory": {
      type: "string",
      description: "ACME directory URL. Defaults to that of the masters' certificate, or to Let's Encrypt.",
    },
    "email": {"type":"string","description":"Contact address for the ACME account."},
    "agree": {
      type: "boolean",
      description: "Accepts the ACME server's terms of service. A request without a certificate implies it.",
    },
    "certificate": {"type":"string","description":"Certificate chain in PEM format."},
    "key": {"type":"string","description":"Its unencrypted key, in PEM."},
  },
  UpdateDomainRequest: {
    "allowHttp": {"type":"boolean","description":"Serves plain HTTP instead of redirecting it."},
    "redirectTo": {
      type: "string",
      description: "A host name to which all requests are redirected, with their path and query; empty for none.",
    },
    "certificate": {
      type: "string",
      description: "Certificate chain in PEM format, for all paths of the host. It ends renewal by ACME.",
    },
    "key": {"type":"string","description":"Its unencrypted key, in PEM."},
  },
  CreateCloudRequest: {
    "name": {
      type: "string",
      required: true,
      description: "Its name: up to 128 printable characters.",
    },
    "secret": {
      type: "string",
      required: true,
      description: "The user's password, or the application credential's secret.",
    },
    "authUrl": {
      type: "string",
      required: true,
      description: "Keystone URL, such as https://cloud.example.org:5000/v3.",
    },
    "region": {"type":"string","description":"The cloud's region, if it has several."},
    "user": {
      type: "string",
      required: true,
      description: "A user's name, or the id of an application credential.",
    },
    "domain": {
      type: "string",
      description: "Domain of the user and the project; none with an application credential.",
    },
    "project": {
      type: "string",
      description: "The project to work in; none with an application credential.",
    },
    "network": {"type":"string","required":true,"description":"Default network for servers."},
    "publicNetwork": {"type":"string","description":"External network for public addresses."},
    "dnsZone": {"type":"string","description":"DNS zone for cluster names."},
    "caCertificate": {
      type: "string",
      description: "CA certificates in PEM format, if the cloud uses a private CA.",
    },
  },
  DeployProjectRequest: {
    "definition.services": {
      type: "array",
      required: true,
      description: "Its services and jobs, at most 100.",
    },
    "definition.volumes": {"type":"array","description":"The volumes that they mount."},
    "definition.origin.files": {
      type: "array",
      required: true,
      description: "The Compose files. Each overrides those before it.",
    },
    "definition.origin.variables": {
      type: "object",
      required: true,
      description: "The values of their variables. The API never returns them.",
    },
    "compose": {"type":"string","description":"A Compose file that needs no other files."},
    "variables": {
      type: "string",
      description: "The text of that file's .env. A name without a value keeps the value of the last deploy.",
    },
    "source": {
      type: "string",
      required: true,
      description: "Where the files are, such as a host and a directory. A deploy from another source than the last one needs takeOver.",
    },
    "takeOver": {
      type: "boolean",
      description: "Agrees to the takeovers that the plan lists. It confirms no loss of data.",
    },
  },
  RollBackProjectRequest: {
    "version": {
      type: "integer",
      description: "A kept version. Default: the one before the current version.",
    },
  },
  ControlProjectRequest: {
    "services": {"type":"array","description":"The names of some of its services. Default: all."},
  },
  ProjectUploadRequest: {
    "digest": {
      type: "string",
      required: true,
      description: "SHA-256 of a tar archive, or of an image's configuration, in hexadecimal.",
    },
    "bytes": {"type":"integer","required":true,"description":"The size of that file."},
    "service": {
      type: "string",
      description: "The service that an image was built for; absent for an archive.",
    },
    "layers": {"type":"array","description":"The uncompressed layers of an image, lowest first."},
  },
  BackUpProjectRequest: {
    "repository": {"type":"string","description":"Default: the only one."},
  },
  RestoreProjectRequest: {
    "backup": {
      type: "string",
      description: "A backup's id, or a project's name for its newest backup. Default: the name in the path.",
    },
    "repository": {"type":"string","description":"Default: the first that has such a backup."},
    "inPlace": {
      type: "boolean",
      description: "Whether the project exists, and gets the backup's data and version. Its present data goes to the trash. From the backup of a project with another name, it gets only the data.",
    },
    "stopped": {"type":"boolean","description":"Whether its services and jobs stay stopped."},
  },
};
