import type { Cluster, Elastic } from "~/platform/api/types/cluster";
import { hostPort } from "~/platform/ui/hostPort";

export type ElasticCluster = Cluster & { elastic: Elastic };
export type Member = Elastic["instances"][number];

export function isElastic(cluster: Cluster): cluster is ElasticCluster {
  return cluster.elastic !== undefined;
}

/** The DNS names of a cluster: those that its administrator chose, then the one in a DNS zone. */
export function namesOf({ dnsName, domains, publishedName }: Elastic): string[] {
  const names = [dnsName, ...domains.map(({ name }) => name), publishedName];
  return [...new Set(names.filter((name) => name.includes(".")))];
}

/** The addresses of the load balancers that are in service. */
export function addressesOf({ balancers }: Elastic): string[] {
  return balancers
    .filter(({ serves }) => serves)
    .map(({ address, port }) => hostPort(address, port));
}

export function placeOf({ cloudName }: Elastic): string {
  return cloudName === "" ? "On your workers" : `In ${cloudName}`;
}

export function whyNoDomains({ vpnRoute, port }: Elastic): string | undefined {
  if (vpnRoute !== "") {
    return "VPN clusters have no domains.";
  }
  return port === 0 ? "Only a service with a port has domains." : undefined;
}

/** Why the API refuses a new version: only a deploy of its project makes one. */
export function whyNoNewVersion({ project }: Elastic): string | undefined {
  return project === "" ? undefined : `Deploy or roll back project ${project} to change this.`;
}

/** Whether instances of an earlier version are still in service. */
export function hasOutdated({ instances }: Elastic): boolean {
  return instances.some(({ current, leaving }) => !current && !leaving);
}
