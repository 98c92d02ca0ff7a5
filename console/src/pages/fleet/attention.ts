import type { Cluster, JoinString, Node } from "~/api/types/cluster";
import type { Inbound, Route } from "~/api/types/vpn";
import type { Operation } from "~/api/types/work";
import { ELASTIC_PAGE } from "~/pages/elastic/elastic";
import { pagesOf } from "~/api/paths";
import { askedWith, rolesOf, titleOf } from "~/forms/joining";
import { operationTitle } from "~/pages/operations/words";
import { nodeWarnings } from "~/topology/view/nodeState";
import type { Tone } from "~/ui/tone";

/** A problem that needs attention, with the page that shows it. */
export interface Concern {
  id: string;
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
    operations: readonly Operation[];
    strings: readonly JoinString[];
  },
  now: number,
): Concern[] {
  const lost = new Set(of.nodes.filter((n) => n.status.state === "Lost").map((n) => n.id));
  return [
    ...of.clusters.flatMap(clusterConcern),
    ...of.nodes.flatMap(nodeConcerns),
    // A lost node is reported once, not again for each of its inbounds.
    ...of.inbounds.filter((i) => !lost.has(i.node)).flatMap(inboundConcern),
    ...of.routes.flatMap(routeConcern),
    ...of.operations.flatMap((o) => operationConcern(o, of.operations, now)),
    ...askingConcerns(of.strings, now),
    ...mastersConcern(of.nodes),
  ].toSorted((a, b) => WEIGHT[a.tone] - WEIGHT[b.tone]);
}

/** For linked and elastic clusters. This cluster's own problems are listed individually. */
function clusterConcern(cluster: Cluster): Concern[] {
  const { id, name, link, status } = cluster;
  if (cluster.self || (status.state !== "Degraded" && status.state !== "Unavailable")) {
    return [];
  }
  const word = link?.awaySince ? "unreachable" : status.state.toLowerCase();
  const where =
    link === undefined
      ? { to: `${ELASTIC_PAGE}/${id}` }
      : { to: `${pagesOf(id)}${MAP}`, linked: true as const };
  const tone = word === "degraded" ? "warn" : "bad";
  return [{ id, tone, title: `Cluster ${name} is ${word}`, text: status.why, ...where }];
}

function nodeConcerns(node: Node): Concern[] {
  const to = `${MAP}?inspect=node/${node.id}`;
  const lost: Concern[] =
    node.status.state === "Lost"
      ? [
          {
            id: node.id,
            tone: "bad",
            title: `${node.name} is lost`,
            text: node.status.why ?? "",
            to,
          },
        ]
      : [];
  const warnings = nodeWarnings(node).map((text, i): Concern => ({
    id: `${node.id}/${i}`,
    tone: "warn",
    title: node.name,
    text,
    to,
  }));
  return [...lost, ...warnings];
}

function inboundConcern(inbound: Inbound): Concern[] {
  const { state, why } = inbound.status;
  if (state !== "Unavailable" && state !== "Failed") {
    return [];
  }
  const title = `${inbound.name} is ${state === "Failed" ? "failing" : "unavailable"}`;
  const to = `${MAP}?inspect=inbound/${inbound.id}`;
  return [
    { id: inbound.id, tone: state === "Failed" ? "bad" : "warn", title, text: why ?? "", to },
  ];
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
  return [{ id: route.id, tone, title: `Route ${route.name}`, text, to }];
}

function operationConcern(operation: Operation, all: readonly Operation[], now: number): Concern[] {
  const { state, result, stages } = operation.status;
  const title = operationTitle(operation);
  const at = { id: operation.id, to: `/clusters/self/operations?dialog=operation:${operation.id}` };
  if (state === "Running" || state === "Pending" || state === "AwaitingCode") {
    const stage = stages.find((s) => s.state === "Running")?.name ?? "Waiting";
    return [{ ...at, tone: "busy", title, text: stage }];
  }
  const old = now - Date.parse(operation.createdAt) > FRESH_MILLIS;
  const repeated = all.some(
    (o) =>
      o.type === operation.type &&
      o.subject === operation.subject &&
      o.createdAt > operation.createdAt,
  );
  return state === "Failed" && !old && !repeated
    ? [{ ...at, tone: "bad", title: `${title}: failed`, text: result }]
    : [];
}

/** Machines that wait for approval. */
function askingConcerns(strings: readonly JoinString[], now: number): Concern[] {
  return askedWith(strings, now)
    .filter(({ request }) => request.decision === "waiting")
    .map(({ request }) => ({
      id: request.id,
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
      tone: "idle",
      title: voters === 1 ? "There is one master" : "There are two masters",
      text: "Three survive the loss of one: connect more servers as masters.",
      to: `${MAP}?dialog=connect`,
    },
  ];
}
