import { AppWindow, Boxes, CalendarClock, Layers } from "lucide-react";
import { PROJECTS_PAGE, SELF, linked } from "~/platform/api/paths";
import { type Section, about, dialog, page } from "~/platform/navigation/product";

const PAGES = {
  List: page(() => import("./clusters/ElasticListPage")),
  Item: page(() => import("./clusters/ElasticPage")),
};

const WORKLOADS: Section[] = [
  {
    to: PROJECTS_PAGE,
    nav: { label: "Projects", icon: Layers },
    List: page(() => import("./projects/ProjectsPage")),
    Item: page(() => import("./projects/ProjectPage")),
  },
  { to: "/services", nav: { label: "Services", icon: AppWindow }, ...PAGES },
  { to: "/jobs", nav: { label: "Jobs", icon: CalendarClock }, ...PAGES },
  { to: "/elastic", nav: { label: "Elastic clusters", icon: Boxes }, ...PAGES },
];

/** The pages of projects, services, jobs and elastic clusters. */
export const sections: Section[] = [
  // A linked cluster's elastic clusters are managed in its own console.
  ...(linked === undefined ? WORKLOADS : []),
  { to: `${SELF}/instances`, Item: page(() => import("./domains/InstanceWithDomains")) },
  { to: `${SELF}/domains`, Item: page(() => import("./domains/DomainList"), "Item") },
  { to: "/settings/clouds", Item: page(() => import("./clouds/Clouds"), "Item") },
];

/** The dialogs that a URL can name. */
export const dialogs = {
  "deploy-project": dialog(() => import("./projects/DeployProject")),
  "restore-project": dialog(() => import("./projects/RestoreProject")),
  "backup-project": about("projects", () => import("./projects/BackUpProject")),
  "stop-project": about("projects", async () => ({
    default: (await import("./projects/ControlProject")).StopProject,
  })),
  "restart-project": about("projects", async () => ({
    default: (await import("./projects/ControlProject")).RestartProject,
  })),
  "connect-project": about("projects", () => import("./projects/ConnectToProject")),
  "delete-project": about("projects", () => import("./projects/DeleteProject")),
  "new-elastic": dialog(() => import("./clusters/NewElastic")),
  "new-service": dialog(() => import("./clusters/NewService")),
  "new-job": dialog(() => import("./clusters/NewJob")),
  "size-elastic": about("clusters", () => import("./clusters/SizeElastic")),
  "workload-elastic": about("clusters", () => import("./clusters/WorkloadElastic")),
  "access-elastic": about("clusters", () => import("./clusters/AccessElastic")),
  "balancer-elastic": about("clusters", () => import("./clusters/BalancerSettings")),
  "rollout-cluster": about("clusters", () => import("./clusters/RolloutCluster")),
  "snapshot-elastic": about("clusters", () => import("./clusters/SnapshotRollout")),
  "delete-elastic": about("clusters", () => import("./clusters/DeleteElastic")),
  "domains-elastic": about("clusters", () => import("./domains/AddDomain")),
  "domains-instance": about("instances", () => import("./domains/AddDomain")),
};
