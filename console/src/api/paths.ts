/**
 * Every path of the API that the console calls; one place, snapshot-tested, so that none drifts.
 */

/**
 * The linked cluster that these pages are about, asked through this console: all of them are below
 * `/fleet/ID` then. Undefined for the console's own cluster.
 */
export const linked = /^\/fleet\/([a-z0-9-]+)/.exec(globalThis.location?.pathname ?? "")?.[1];

/** Where the pages of a linked cluster are. */
export const pagesOf = (id: string) => `/fleet/${id}`;

const self = linked === undefined ? "/v1/clusters/self" : `/v1/clusters/linked/${linked}`;
const part = encodeURIComponent;

export const paths = {
  session: "/v1/session",
  password: "/v1/session:password",
  admins: "/v1/admins",
  admin: (name: string) => `/v1/admins/${part(name)}`,
  adminReset: (name: string) => `/v1/admins/${part(name)}:reset`,
  tokens: "/v1/tokens",
  token: (name: string) => `/v1/tokens/${part(name)}`,
  audit: "/v1/audit",
  clusters: "/v1/clusters",
  linkedCluster: (id: string) => `/v1/clusters/linked/${part(id)}`,
  simulateCluster: (id: string) => `/v1/clusters/linked/${part(id)}:simulate`,
  domains: (cluster: string) => `/v1/clusters/linked/${part(cluster)}/domains`,
  domain: (cluster: string, id: string) =>
    `/v1/clusters/linked/${part(cluster)}/domains/${part(id)}`,
  cluster: self,
  time: `${self}/time`,
  timeSet: `${self}/time:set`,
  mail: `${self}/mail`,
  mailTest: `${self}/mail:test`,
  webhook: `${self}/webhook`,
  webhookTest: `${self}/webhook:test`,
  upgrade: `${self}/upgrade`,
  upgradePlan: `${self}/upgrade:plan`,
  upgradeFinalize: `${self}/upgrade:finalize`,
  watch: (kinds: readonly string[]) => `${self}/watch?kinds=${kinds.join(",")}`,
  nodes: `${self}/nodes`,
  node: (id: string) => `${self}/nodes/${part(id)}`,
  nodePlan: (id: string) => `${self}/nodes/${part(id)}?plan=true`,
  nodeVerb: (id: string, verb: "drain" | "resume" | "makeMaster") =>
    `${self}/nodes/${part(id)}:${verb}`,
  masters: `${self}/masters`,
  master: (id: string) => `${self}/masters/${part(id)}`,
  masterPlan: (id: string) => `${self}/masters/${part(id)}?plan=true`,
  joinStrings: `${self}/join-strings`,
  joinString: (id: string) => `${self}/join-strings/${part(id)}`,
  joinStringVerb: (id: string, verb: "approve" | "reject") =>
    `${self}/join-strings/${part(id)}:${verb}`,
  inbounds: `${self}/inbounds`,
  inbound: (id: string) => `${self}/inbounds/${part(id)}`,
  inboundPlan: (id: string) => `${self}/inbounds/${part(id)}?plan=true`,
  routes: `${self}/routes`,
  route: (id: string) => `${self}/routes/${part(id)}`,
  users: `${self}/users`,
  usersPage: (sought: string, limit: number, after: string) =>
    `${self}/users?limit=${limit}&q=${part(sought)}${after === "" ? "" : `&continue=${part(after)}`}`,
  user: (id: string) => `${self}/users/${part(id)}`,
  userVerb: (id: string, verb: "reset" | "revoke") => `${self}/users/${part(id)}:${verb}`,
  userLink: (id: string) => `${self}/users/${part(id)}/link`,
  userQr: (id: string, of: "subscription" | "link") => `${self}/users/${part(id)}/qr?of=${of}`,
  configFiles: `${self}/config-files`,
  configWrite: `${self}/config-files:write`,
  configContent: (path: string, version: number) =>
    `${self}/config-files/content?path=${part(path)}&version=${version}`,
  configHistory: (path: string) => `${self}/config-files/history?path=${part(path)}`,
  configRules: `${self}/config-rules`,
  backups: `${self}/backups`,
  address: (kind: string) => `${self}/address/${part(kind)}`,
  acme: `${self}/certificates/acme`,
  certificates: `${self}/certificates`,
  certificatesRotate: `${self}/certificates:rotate`,
  firewall: `${self}/firewall`,
  firewallMacros: `${self}/firewall/macros`,
  images: `${self}/images`,
  image: (id: string) => `${self}/images/${part(id)}`,
  imageContent: (id: string) => `${self}/images/${part(id)}/content`,
  pullImage: `${self}/images:pull`,
  downloadImage: `${self}/images:download`,
  flavors: `${self}/flavors`,
  flavor: (id: string) => `${self}/flavors/${part(id)}`,
  flavorRoom: (id: string) => `${self}/flavors/${part(id)}/room`,
  keypairs: `${self}/keypairs`,
  keypair: (id: string) => `${self}/keypairs/${part(id)}`,
  networks: `${self}/networks`,
  network: (id: string) => `${self}/networks/${part(id)}`,
  clouds: `${self}/clouds`,
  cloud: (name: string) => `${self}/clouds/${part(name)}`,
  cloudOffer: (id: string) => `${self}/clouds/${part(id)}/offer`,
  instances: `${self}/instances`,
  instance: (id: string) => `${self}/instances/${part(id)}`,
  instanceFailures: `${self}/instance-failures`,
  instanceFailureLog: (id: string) => `${self}/instances/${part(id)}/log?failed=true`,
  instanceLog: (id: string) => `${self}/instances/${part(id)}/log?follow=true`,
  instanceSnapshots: (id: string) => `${self}/instances/${part(id)}/snapshots`,
  restartInstance: (id: string) => `${self}/instances/${part(id)}:restart`,
  instanceConsole: (id: string) => `${self}/instances/${part(id)}/console`,
  instanceCommands: (id: string) => `${self}/instances/${part(id)}/commands`,
  instanceInput: (id: string, session: string) =>
    `${self}/instances/${part(id)}/commands/${part(session)}`,
  migrateInstance: (id: string) => `${self}/instances/${part(id)}:migrate`,
  cloneInstance: (id: string) => `${self}/instances/${part(id)}:clone`,
  repositories: `${self}/backup-repositories`,
  repository: (name: string) => `${self}/backup-repositories/${part(name)}`,
  verifyRepository: (name: string) => `${self}/backup-repositories/${part(name)}:verify`,
  instanceBackups: (name: string) => `${self}/backup-repositories/${part(name)}/backups`,
  instanceBackup: (name: string, id: string) =>
    `${self}/backup-repositories/${part(name)}/backups/${part(id)}`,
  restoreBackup: (name: string, id: string) =>
    `${self}/backup-repositories/${part(name)}/backups/${part(id)}:restore`,
  volumes: `${self}/volumes`,
  volume: (id: string) => `${self}/volumes/${part(id)}`,
  volumeVerb: (id: string, verb: "attach" | "detach" | "replicate") =>
    `${self}/volumes/${part(id)}:${verb}`,
  volumeSnapshots: (id: string) => `${self}/volumes/${part(id)}/snapshots`,
  volumeSnapshot: (id: string, name: string) =>
    `${self}/volumes/${part(id)}/snapshots/${part(name)}`,
  volumeRollback: (id: string, name: string) =>
    `${self}/volumes/${part(id)}/snapshots/${part(name)}:rollback`,
  pools: `${self}/pools`,
  pool: (id: string) => `${self}/pools/${part(id)}`,
  extendPool: (id: string) => `${self}/pools/${part(id)}:extend`,
  operation: (id: string) => `${self}/operations/${part(id)}`,
  operationVerb: (id: string, verb: "retry" | "cancel" | "confirm") =>
    `${self}/operations/${part(id)}:${verb}`,
} as const;
