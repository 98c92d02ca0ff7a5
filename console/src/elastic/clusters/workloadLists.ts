import { useLocation } from "react-router";
import { ELASTIC_PAGE } from "~/platform/api/paths";
import type { Elastic } from "~/platform/api/types/cluster";

/** The lists that share the pages of elastic clusters. A scaling service is in two of them. */
const LISTS = {
  service: {
    to: "/services",
    noun: "service",
    title: "Services",
    text: "Applications that keep running, with health checks and safe updates.",
    empty: "A service runs a website, a database or a background worker from an image.",
    dialog: "new-service",
    includes: ({ application }: Elastic) => application === "service",
  },
  job: {
    to: "/jobs",
    noun: "job",
    title: "Jobs",
    text: "Commands that run on request or on a schedule.",
    empty: "A job runs a command, such as a nightly report, in a new container each time.",
    dialog: "new-job",
    includes: ({ application }: Elastic) => application === "job",
  },
  cluster: {
    to: ELASTIC_PAGE,
    noun: "elastic cluster",
    title: "Elastic clusters",
    text: "Groups of identical instances that scale with their load.",
    empty:
      "An elastic cluster runs a website from an image, on your workers or in an OpenStack cloud.",
    dialog: "new-elastic",
    includes: ({ application, stateful, port }: Elastic) =>
      application === null || (!stateful && port !== 0),
  },
} as const;

/** The list that the current page belongs to. */
export function useWorkloadList() {
  const { pathname } = useLocation();
  return Object.values(LISTS).find(({ to }) => pathname.startsWith(to)) ?? LISTS.cluster;
}

/** The first list that has a workload. */
export function listOf({ application }: Elastic) {
  return LISTS[application ?? "cluster"];
}
