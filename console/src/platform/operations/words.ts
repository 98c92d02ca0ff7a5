import { withoutOptions } from "~/platform/api/messages";
import type { Operation } from "~/platform/api/types/work";
import { sentence } from "~/platform/util/words";

export const NODE_CONNECT = "node-connect";
export const BULK_CHANGE = "bulk-change";
export const MIGRATION = "instance-migrate";
export const CLUSTER_CONNECT = "cluster-connect";
export const CLUSTER_DELETE = "cluster-delete";
export const CLUSTER_ROLLOUTS: readonly string[] = ["cluster-rollout", "cluster-deploy"];
export const MASTER_SWAPS: readonly string[] = ["master-swap", "master-stand-in"];

const PROJECT_VERBS: Readonly<Record<string, string>> = {
  "project-deploy": "Deploy",
  "project-late-rollback": "Roll back",
  "project-backup": "Back up",
  "project-restore": "Restore",
  "project-in-place-restore": "Restore",
  "project-stop": "Stop",
  "project-restart": "Restart",
  "project-delete": "Delete",
};

export function hasEnded(operation: Pick<Operation, "status">): boolean {
  return ["Succeeded", "Failed", "Cancelled"].includes(operation.status.state);
}

/** Whether a roll-out is that of a cluster's first version. */
export function isCreation({ parameters = {} }: Pick<Operation, "parameters">): boolean {
  return parameters["version"] === "1";
}

/** An operation's title, such as "Connect fra-1". */
export function operationTitle(
  operation: Pick<Operation, "type" | "subject" | "parameters">,
): string {
  const { type, subject, parameters = {} } = operation;
  if (type === NODE_CONNECT) {
    return `Connect ${parameters["name"] || parameters["host"] || subjectName(subject)}`;
  }
  if (type === CLUSTER_CONNECT) {
    return `Create cluster ${parameters["name"] ?? subject}`;
  }
  if (CLUSTER_ROLLOUTS.includes(type)) {
    return `${isCreation(operation) ? "Create" : "Update"} ${subject}`;
  }
  if (type === BULK_CHANGE) {
    return `Bulk change (${subject})`;
  }
  if (type === "node-prepare") {
    return `Install packages on ${subject}`;
  }
  if (type === "cluster-shutdown") {
    return "Shut the cluster down";
  }
  const verb = PROJECT_VERBS[type];
  if (verb !== undefined) {
    return `${verb} project ${subject}`;
  }
  if (type === "instance-in-place-restore" || type === "volume-restore") {
    return `Restore ${subject}`;
  }
  if (type === "restore-undo") {
    return `Undo the restore of ${subject}`;
  }
  if (type === MIGRATION) {
    return `Migrate ${subject}`;
  }
  if (type === CLUSTER_DELETE) {
    return `Delete cluster ${subject}`;
  }
  return `${sentence(type.replaceAll("-", " "))} ${subjectName(subject)}`.trim();
}

/** Describes an operation's result, with names instead of ids. */
export function resultText(
  operation: Pick<Operation, "type" | "subject" | "parameters" | "status">,
): string {
  const { type, parameters = {}, status } = operation;
  const name = parameters["name"] || parameters["host"];
  if (status.state !== "Succeeded") {
    return withoutOptions(status.result);
  }
  if (MASTER_SWAPS.includes(type) && status.result === parameters["node"]) {
    return `The master has moved from ${operation.subject}.`;
  }
  if (type === CLUSTER_CONNECT && name !== undefined) {
    return `${name} is created and linked.`;
  }
  return type === NODE_CONNECT && name !== undefined ? `${name} is Ready.` : status.result;
}

/** "node/fra-1" or "fra-1" → "fra-1". */
function subjectName(subject: string): string {
  return subject.slice(subject.indexOf("/") + 1);
}
