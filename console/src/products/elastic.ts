import { Boxes } from "lucide-react";
import { SELF, linked } from "~/api/paths";
import { type Section, about, dialog, page } from "./product";

const CLUSTERS: Section = {
  to: "/elastic",
  nav: { label: "Elastic clusters", icon: Boxes },
  List: page(() => import("~/pages/elastic/ElasticListPage")),
  Item: page(() => import("~/pages/elastic/ElasticPage")),
};

/** The pages of elastic clusters. */
export const sections: Section[] = [
  // A linked cluster's elastic clusters are managed in its own console.
  ...(linked === undefined ? [CLUSTERS] : []),
  { to: `${SELF}/domains`, Item: page(() => import("~/pages/elastic/DomainList"), "Item") },
  { to: "/settings/clouds", Item: page(() => import("~/pages/settings/Clouds"), "Item") },
];

/** The dialogs that a URL can name. */
export const dialogs = {
  "new-elastic": dialog(() => import("~/forms/NewElastic")),
  "size-elastic": about("clusters", () => import("~/forms/SizeElastic")),
  "workload-elastic": about("clusters", () => import("~/forms/WorkloadElastic")),
  "access-elastic": about("clusters", () => import("~/forms/AccessElastic")),
  "balancer-elastic": about("clusters", () => import("~/forms/BalancerSettings")),
  "rollout-cluster": about("clusters", () => import("~/forms/RolloutCluster")),
  "snapshot-elastic": about("clusters", () => import("~/forms/SnapshotRollout")),
  "delete-elastic": about("clusters", () => import("~/forms/Removals"), "DeleteElastic"),
  "domains-elastic": about("clusters", () => import("~/forms/AddDomain")),
  "domains-instance": about("instances", () => import("~/forms/AddDomain")),
};
