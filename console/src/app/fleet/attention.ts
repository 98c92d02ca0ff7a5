import type { Cluster, JoinString, Node } from "~/platform/api/types/cluster";
import type { Instance, Volume } from "~/platform/api/types/instance";
import type { Inbound, Route, SplitList } from "~/platform/api/types/vpn";
import type { Event, Operation } from "~/platform/api/types/work";
import { commandsIn } from "~/platform/navigation/places";
import { ELASTIC_PAGE, pagesOf } from "~/platform/api/paths";
import { askedWith, rolesOf, titleOf } from "~/cluster/joining/joining";
import { operationTitle } from "~/platform/operations/words";
import { nodeWarnings } from "~/cluster/servers/nodeState";
import type { Tone } from "~/platform/ui/tone";

/** What a group of each kind says after its count. */
const KINDS = {
  cluster: "clusters have problems",
  warning: "warnings about this cluster",
  lostNode: "nodes are lost",
  node: "warnings about nodes",
  inbound: "inbounds do not serve",
  route: "routes are not offered",
  splitList: "split lists are not refreshed",
  instance: "instances are not running",
  volume: "volumes have failed",
  degradedVolume: "volumes are degraded",
  operation: "operations have failed",
  progress: "operations are running",
  join: "machines ask to join",
  masters: "masters are missing",
  outOfService: "inbounds are out of service",
} as const;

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
  kind: keyof typeof KINDS;
  tone: Tone;
  title: string;
  text: string;
  to: string;
  /** Whether `to` is a linked cluster's page, which is outside this router. */
  linked?: true;
}

const MAP = "/clusters/self";
const FRESH_MILLIS = 24 * 3_600_000;
const WEIGHT: Record<Tone, number> = { bad: 0, warn: 1, busy: 2, idle: 3, ok: 4 };

/** Lists the current problems, worst first. */
export function concernsOf(
  of: {
    clusters: readonly Cluster[];
    nodes: readonly Node[];
    inbounds: readonly Inbound[];
    routes: readonly Route[];
    splitLists: readonly SplitList[];
    instances: readonly Instance[];
    volumes: readonly Volume[];
    events: readonly Event[];
    operations: readonly Operation[];
    strings: readonly JoinString[];
  },
  now: number,
): Concern[] {
  const lost = new Set(of.nodes.filter((n) => n.status.state === "Lost").map((n) => n.id));
  const resting = new Set(of.nodes.filter((n) => n.availability !== "active").map((n) => n.id));
  return [
    ...of.clusters.flatMap((c) => (c.self ? ownConcerns(c, of.events) : clusterConcern(c))),
    ...of.nodes.flatMap(nodeConcerns),
    // A lost node is reported once, not again for each thing on it.
    ...of.inbounds
      .filter((i) => !lost.has(i.node))
      .flatMap((i) => inboundConcern(i, resting.has(i.node))),
    ...of.instances.filter((i) => !lost.has(i.status.node)).flatMap(instanceConcern),
    ...of.volumes.flatMap(volumeConcern),
    ...of.splitLists.flatMap(splitListConcern),
    ...of.routes.flatMap(routeConcern),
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
    const all = { id: kind, tone, title: `${members.length} ${KINDS[kind]}`, members };
    return members[0] === concern ? [all] : [];
  });
}

function ownConcerns(cluster: Cluster, events: readonly Event[]): Concern[] {
  const { name, status, address } = cluster;
  const concern = (text: string, to: string): Concern => ({
    id: text,
    kind: "warning",
    // Only its event says how serious a warning is.
    tone: events.some((e) => e.severity === "alarm" && e.text === text) ? "bad" : "warn",
    title: `Cluster ${name}`,
    text,
    to,
  });
  return [
    // A warning that only points to the events repeats what the nodes say.
    ...status.warnings.filter((w) => !commandsIn(w).includes("events")).map((w) => concern(w, "/")),
    ...[address?.virtualIp, address?.dnsName].flatMap((each) =>
      each?.problem
        ? [concern(`Its stable address fails. ${each.problem}`, "/settings/cluster")]
        : [],
    ),
  ];
}

/** For linked and elastic clusters. */
function clusterConcern(cluster: Cluster): Concern[] {
  const { id, name, link, status } = cluster;
  if (status.state !== "Degraded" && status.state !== "Unavailable") {
    return [];
  }
  const word = link?.awaySince ? "unreachable" : status.state.toLowerCase();
  const where =
    link === undefined
      ? { to: `${ELASTIC_PAGE}/${id}` }
      : { to: `${pagesOf(id)}${MAP}`, linked: true as const };
  const tone = word === "degraded" ? "warn" : "bad";
  return [
    { id, kind: "cluster", tone, title: `Cluster ${name} is ${word}`, text: status.why, ...where },
  ];
}

function nodeConcerns(node: Node): Concern[] {
  const to = `${MAP}?inspect=node/${node.id}`;
  const lost: Concern[] =
    node.status.state === "Lost"
      ? [
          {
            id: node.id,
            kind: "lostNode",
            tone: "bad",
            title: `${node.name} is lost`,
            text: node.status.why ?? "",
            to,
          },
        ]
      : [];
  const warnings = nodeWarnings(node).map((text, i): Concern => ({
    id: `${node.id}/${i}`,
    kind: "node",
    tone: text === node.degraded ? "bad" : "warn",
    title: node.name,
    text,
    to,
  }));
  return [...lost, ...warnings];
}

/** An inbound is `resting` while its node is drained or in maintenance, which is no fault. */
function inboundConcern(inbound: Inbound, resting: boolean): Concern[] {
  const { state, why } = inbound.status;
  if (state !== "Unavailable" && state !== "Failed") {
    return [];
  }
  const title = `${inbound.name} is ${state === "Failed" ? "failing" : "unavailable"}`;
  const to = `${MAP}?inspect=inbound/${inbound.id}`;
  const at = { id: inbound.id, title, text: why, to };
  return resting
    ? [{ ...at, kind: "outOfService", tone: "idle" }]
    : [{ ...at, kind: "inbound", tone: state === "Failed" ? "bad" : "warn" }];
}

/** An elastic cluster replaces its instances, and reports when that does not help. */
function instanceConcern({ id, name, cluster, status }: Instance): Concern[] {
  if (cluster !== "" || !["Failed", "Unreachable", "Blocked"].includes(status.state)) {
    return [];
  }
  const title = `Instance ${name} is not running`;
  const to = `${MAP}/instances/${id}`;
  return [{ id, kind: "instance", tone: "bad", title, text: status.why, to }];
}

function volumeConcern({ id, name, status }: Volume): Concern[] {
  const at = { id, text: status.why, to: `${MAP}/volumes/${id}` };
  if (status.state === "Degraded") {
    return [{ ...at, kind: "degradedVolume", tone: "warn", title: `Volume ${name} is degraded` }];
  }
  if (status.state === "Blocked") {
    return [{ ...at, kind: "volume", tone: "bad", title: `Volume ${name} needs a decision` }];
  }
  return status.state === "Failed"
    ? [{ ...at, kind: "volume", tone: "bad", title: `Volume ${name} has failed` }]
    : [];
}

function splitListConcern({ id, name, status }: SplitList): Concern[] {
  const title = `Split list ${name} is not refreshed`;
  return status.error === ""
    ? []
    : [{ id, kind: "splitList", tone: "warn", title, text: status.error, to: `${MAP}/routes` }];
}

function routeConcern(route: Route): Concern[] {
  if (route.status.live > 0) {
    return [];
  }
  const text =
    route.status.inbounds === 0
      ? "It is empty, so users do not see it."
      : "None of its inbounds is live, so users do not see it now.";
  const to = `${MAP}?inspect=route/${route.id}`;
  const tone = route.status.inbounds === 0 ? "idle" : "bad";
  return [{ id: route.id, kind: "route", tone, title: `Route ${route.name}`, text, to }];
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
