import type { Cluster, JoinString, Node } from "~/platform/api/types/cluster";
import type { Operation } from "~/platform/api/types/work";
import { ELASTIC_PAGE, pagesOf } from "~/platform/api/paths";
import { askedWith, rolesOf, titleOf } from "~/cluster/joining/joining";
import { operationTitle } from "~/platform/operations/words";
import type { Tone } from "~/platform/ui/tone";

/** What a group of each kind says after its count. */
const KINDS: Readonly<Record<string, string>> = {
  cluster: "problems with clusters and services",
  node: "problems with nodes",
  operation: "operations have failed",
  progress: "operations are running",
  join: "machines ask to join",
};

/** From this many on, problems of one kind share a row. */
const GROUPED_FROM = 3;

/** One row of a list: a single problem, or several of one kind. */
export interface ConcernGroup {
  id: string;
  tone: Tone;
  title: string;
  members: readonly Concern[];
}

/** A problem that needs attention, with the page that shows it. It lasts as long as its cause. */
export interface Concern {
  id: string;
  kind: string;
  tone: Tone;
  title: string;
  text: string;
  since?: string;
  to: string;
  /** Whether `to` is a linked cluster's page, which is outside this router. */
  linked?: true;
}

const MAP = "/clusters/self";
const FRESH_MILLIS = 24 * 3_600_000;
const WEIGHT: Record<Tone, number> = { bad: 0, warn: 1, busy: 2, idle: 3, ok: 4 };

const TONES = { fault: "bad", urgent: "bad", warning: "warn", advice: "idle" } as const;

/** The page of each kind of subject, to which its id is added. */
const PAGES: Readonly<Record<string, string>> = {
  node: `${MAP}?inspect=node/`,
  inbound: `${MAP}?inspect=inbound/`,
  route: `${MAP}?inspect=route/`,
  exit: `${MAP}/routes/exits/`,
  "split-list": `${MAP}/routes/split-lists/`,
  instance: `${MAP}/instances/`,
  volume: `${MAP}/volumes/`,
  domain: `${MAP}/domains/`,
  repository: `${MAP}/backups/`,
  project: "/projects/",
  cluster: `${ELASTIC_PAGE}/`,
};

/** Lists the current problems, worst first. The master decides what is wrong with its resources. */
export function concernsOf(
  of: {
    clusters: readonly Cluster[];
    nodes: readonly Node[];
    operations: readonly Operation[];
    strings: readonly JoinString[];
  },
  now: number,
): Concern[] {
  return [
    ...of.clusters.flatMap((cluster) =>
      cluster.self ? ownConcerns(cluster) : linkedConcern(cluster),
    ),
    ...of.operations.flatMap((o) => operationConcern(o, of.operations, now)),
    ...askingConcerns(of.strings, now),
    ...mastersConcern(of.nodes),
  ].toSorted((a, b) => WEIGHT[a.tone] - WEIGHT[b.tone]);
}

/** Folds many problems of one kind into one row, at the place of the worst. */
export function groupsOf(concerns: readonly Concern[]): ConcernGroup[] {
  const kinds = new Map<Concern["kind"], Concern[]>();
  for (const concern of concerns) {
    const members = kinds.get(concern.kind) ?? [];
    members.push(concern);
    kinds.set(concern.kind, members);
  }
  return concerns.flatMap((concern) => {
    const { id, kind, tone, title } = concern;
    const members = kinds.get(kind) ?? [];
    if (members.length < GROUPED_FROM) {
      return [{ id, tone, title, members: [concern] }];
    }
    const all = {
      id: kind,
      tone,
      title: `${members.length} ${KINDS[kind] ?? `problems with ${kind}s`}`,
      members,
    };
    return members[0] === concern ? [all] : [];
  });
}

/** The conditions of all resources. A project's failed operation is listed as an operation. */
export function ownConcerns(cluster: Cluster): Concern[] {
  return (cluster.conditions ?? [])
    .filter(({ type }) => type !== "project_operation_failed")
    .map(({ type, subject, impact, planned, message, cause, remedy, since }) => {
      const [kind = "", id = ""] = subject.split("/");
      const page = id === cluster.id ? undefined : PAGES[kind];
      return {
        id: `${subject}/${type}`,
        kind,
        tone: planned ? "busy" : type === "node_warning" ? "warn" : TONES[impact],
        title: message,
        text: `${cause} ${remedy}`.trim(),
        since,
        to: page ? page + id : kind === "webhook" ? "/settings/alerts" : "/",
      };
    });
}

function linkedConcern({ id, name, link, status }: Cluster): Concern[] {
  if (link === undefined || (status.state !== "Degraded" && status.state !== "Unavailable")) {
    return [];
  }
  const word = link.awaySince ? "unreachable" : status.state.toLowerCase();
  const title = `Cluster ${name} is ${word}`;
  const tone = word === "degraded" ? "warn" : "bad";
  return [
    {
      id,
      kind: "cluster",
      tone,
      title,
      text: status.why,
      to: `${pagesOf(id)}${MAP}`,
      linked: true,
    },
  ];
}

function operationConcern(operation: Operation, all: readonly Operation[], now: number): Concern[] {
  const { state, result, stages } = operation.status;
  const title = operationTitle(operation);
  const at = { id: operation.id, to: `/clusters/self/operations?dialog=operation:${operation.id}` };
  if (state === "Running" || state === "Pending" || state === "AwaitingCode") {
    const stage = stages.find((s) => s.state === "Running")?.name ?? "Waiting";
    return [{ ...at, kind: "progress", tone: "busy", title, text: stage }];
  }
  const old = now - Date.parse(operation.createdAt) > FRESH_MILLIS;
  const repeated = all.some(
    (o) =>
      o.type === operation.type &&
      o.subject === operation.subject &&
      o.createdAt > operation.createdAt,
  );
  return state === "Failed" && !old && !repeated
    ? [{ ...at, kind: "operation", tone: "bad", title: `${title}: failed`, text: result }]
    : [];
}

/** Machines that wait for approval. */
function askingConcerns(strings: readonly JoinString[], now: number): Concern[] {
  return askedWith(strings, now)
    .filter(({ request }) => request.decision === "waiting")
    .map(({ request }) => ({
      id: request.id,
      kind: "join",
      tone: "warn",
      title: `${titleOf(request)} asks to join`,
      text: `As ${rolesOf(request.roles).toLowerCase()}, from ${request.from}. Approve or reject it.`,
      to: "/settings/join-strings",
    }));
}

function mastersConcern(nodes: readonly Node[]): Concern[] {
  const voters = nodes.filter((n) => n.voter).length;
  if (voters === 0 || voters > 2) {
    return [];
  }
  return [
    {
      id: "masters",
      kind: "masters",
      tone: "idle",
      title: voters === 1 ? "There is one master" : "There are two masters",
      text: "Three survive the loss of one: connect more servers as masters.",
      to: `${MAP}?dialog=connect`,
    },
  ];
}
