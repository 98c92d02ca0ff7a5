import { withoutOptions } from "~/platform/api/messages";
import type { Cluster, Event, Instance, Operation } from "~/platform/api/schema";
import { useItems } from "~/platform/live/hooks";
import {
  CLUSTER_ROLLOUTS,
  hasEnded,
  isCreation,
  operationTitle,
} from "~/platform/operations/words";
import { plural } from "~/platform/util/words";

/** Work that goes on now. */
export interface Running {
  id: string;
  title: string;
  to: string;
  progress: string;
  /** How much is done, from 0 to 1, if that is known. */
  share?: number;
}

/** The running operations, oldest first, and the deleted clusters whose instances still end. */
export function useRunning(): Running[] {
  const clusters = useItems("clusters").items;
  const instances = useItems("instances").items;
  const events = useItems("events").items;
  const operations = useItems("operations").items.filter((operation) => !hasEnded(operation));
  return [
    ...operations
      .toSorted((a, b) => Date.parse(a.createdAt) - Date.parse(b.createdAt))
      .map((operation) => ({
        id: operation.id,
        title: operationTitle(operation),
        to: `/clusters/self/operations?dialog=operation:${operation.id}`,
        ...(rolloutOf(operation, clusters) ?? stageOf(operation)),
      })),
    ...events.flatMap((event) => deletionOf(event, clusters, instances)),
  ];
}

function rolloutOf(operation: Operation, clusters: readonly Cluster[]) {
  const { type, parameters } = operation;
  const elastic = clusters.find(({ id }) => id === parameters["cluster"])?.elastic;
  // A deploy that still pulls its image has no version yet.
  if (!CLUSTER_ROLLOUTS.includes(type) || !elastic || elastic.job || !parameters["version"]) {
    return undefined;
  }
  const { updated, desired, phase, message } = elastic.rolloutStatus;
  const done = Math.min(updated, desired);
  const count = `${done} of ${plural(desired, "instance")} ${isCreation(operation) ? "healthy" : "updated"}`;
  return {
    progress:
      phase === "Progressing" || message === "" ? count : `${count}. ${withoutOptions(message)}`,
    share: done / Math.max(1, desired),
  };
}

function stageOf({ status: { state, stages, log } }: Operation) {
  const at = stages.findIndex((stage) => stage.state === "Running");
  if (at < 0) {
    return {
      progress: state === "AwaitingCode" ? "Waits for its confirmation code" : "Waits to start",
    };
  }
  const stage = `Step ${at + 1} of ${stages.length}: ${stages[at]?.name}`;
  return { progress: [stage, ...log.slice(-1)].join(". "), share: at / stages.length };
}

/** A cluster is deleted at once, and its instances follow when their requests have finished. */
function deletionOf(
  event: Event,
  clusters: readonly Cluster[],
  instances: readonly Instance[],
): Running[] {
  const id = event.subject.replace("cluster/", "");
  if (event.reason !== "cluster_deleted" || clusters.some((cluster) => cluster.id === id)) {
    return [];
  }
  const left = instances.filter(({ cluster }) => cluster === id).length;
  const title = `Delete ${/'(.*)'/.exec(event.text)?.[1] ?? id}`;
  const progress = `${plural(left, "instance")} left`;
  return left === 0 ? [] : [{ id: event.id, title, to: "/clusters/self/instances", progress }];
}
