import type * as api from "~/platform/api/schema";

export type {
  Cluster,
  Elastic,
  ElasticMetrics,
  Domain,
  Project,
  ProjectPlan,
  RestoredFromTrash,
  Trash,
  Time,
  Node,
  NodeHistory,
  Masters,
  JoinRequest,
  JoinString,
  Metrics,
  Upgrade,
  UpgradePlan,
} from "~/platform/api/schema";

export type ClusterState = api.Cluster["status"]["state"];
export type PublicCertificate = api.Acme;
export type StableAddress = api.Address;
export type ClusterLink = api.LinkOfCluster;
export type MailSecurity = api.Mail["security"];
export type MailSettings = api.Mail;
export type Role = api.Node["roles"][number];
export type NodeState = api.Node["status"]["state"];
export type Availability = api.Node["availability"];
export type Link = api.Node["links"][number];
export type LinkReport = api.Metrics["links"][number];
export type NodeMetrics = api.Metrics;
export type MasterState = api.Masters["items"][number]["state"];
export type NewJoinString = api.JoinStringWithSecret;
