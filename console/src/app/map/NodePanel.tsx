import type { Node } from "~/platform/api/types/cluster";
import type { Inbound } from "~/platform/api/types/vpn";
import { purposeNames } from "~/cluster/servers/PurposeField";
import { useStale } from "~/platform/live/hooks";
import { isEmulating } from "~/guests/instances/guest";
import { useMap } from "./view/mapContext";
import { masterState, nodeState, nodeWarnings } from "~/cluster/servers/nodeState";
import { CopyButton } from "~/platform/ui/Copy";
import { Fact, Facts } from "~/platform/ui/Facts";
import { Notice } from "~/platform/ui/Notice";
import { Dot, State } from "~/platform/ui/State";
import { toneOf } from "~/platform/ui/tone";
import { bytes } from "~/platform/util/bytes";
import { duration, exact, relative } from "~/platform/util/time";
import { useNow } from "~/platform/util/useNow";
import { coefficient, sentence } from "~/platform/util/words";
import { NodeActions } from "~/cluster/servers/NodeActions";
import { NodeCharts } from "~/cluster/servers/NodeCharts";
import { NodeClaims } from "~/cluster/servers/NodeClaims";
import { NodeLinks } from "~/cluster/servers/NodeLinks";
import { DrainProgress, NodeWorkloads } from "~/cluster/servers/NodeWorkloads";
import styles from "~/platform/ui/panel.module.css";

export function NodePanel(props: { node: Node; inbounds: readonly Inbound[] }) {
  const { node, inbounds } = props;
  const worker = node.roles.includes("worker");

  return (
    <>
      <h2 className={styles["title"]}>
        <span>{node.name}</span>
        <NodeCondition node={node} pill />
      </h2>
      <p className={styles["sub"]}>
        {node.roles.map(sentence).join(" and ")}
        {node.active ? ", active now" : ""}
      </p>
      <NodeWarnings node={node} />
      <NodeActions node={node} />
      <NodeCharts node={node.id} worker={worker} />
      <NodeLinks node={node.id} />
      <NodeFacts node={node} />
      {worker ? <NodeInbounds inbounds={inbounds} /> : null}
      {worker ? <NodeWorkloads node={node} /> : null}
      <NodeClaims node={node} />
    </>
  );
}

export function NodeCondition({ node, pill }: { node: Node; pill?: boolean }) {
  const stateOf = node.roles.includes("worker") ? nodeState : masterState;
  const { word, tone } = stateOf(node, useStale());
  return <State state={word} tone={tone} label={sentence(word)} pill={pill} />;
}

export function NodeWarnings(props: { node: Node }) {
  const { status, availability } = props.node;
  const warnings = nodeWarnings(props.node);
  const hasProblem = status.state !== "Ready" && Boolean(status.why);
  if (!hasProblem && availability !== "drained" && warnings.length === 0) {
    return null;
  }
  return (
    <div className={styles["notices"]}>
      {hasProblem ? (
        <Notice tone={status.state === "Lost" ? "bad" : "info"}>{status.why}</Notice>
      ) : null}
      {availability === "drained" ? <DrainProgress node={props.node} /> : null}
      {warnings.map((warning) => (
        <Notice key={warning} tone={warning === props.node.degraded ? "bad" : "warn"}>
          {warning}
        </Notice>
      ))}
    </div>
  );
}

export function NodeFacts(props: { node: Node }) {
  const { node } = props;
  const usage = node.trafficQuotaUsage;
  const now = useNow();
  const link = node.links.reduce(
    (a, b) => (b.priority > a.priority ? b : a),
    node.links[0] ?? NONE,
  );
  return (
    <section className={styles["section"]}>
      <h3>Details</h3>
      <Facts>
        <Fact name="Public address">
          <span className={styles["mono"]}>{node.publicAddress}</span>
        </Fact>
        {link.address === node.publicAddress ? null : (
          <Fact name="Network link address">
            <span className={styles["mono"]}>{link.address}</span>
          </Fact>
        )}
        {link.local ? (
          <Fact name="Private address behind NAT">
            <span className={styles["mono"]}>{link.local}</span>
          </Fact>
        ) : null}
        {link.ipv6 ? (
          <Fact name="IPv6 address">
            <span className={styles["mono"]}>{link.ipv6}</span>
          </Fact>
        ) : null}
        {node.roles.includes("worker") ? (
          <Fact name="Purposes">{purposeNames(node.purposes)}</Fact>
        ) : null}
        <Fact name="Zone">{node.zone || "None"}</Fact>
        <Fact name="Load coefficient">{coefficient(node.coefficientMilli)}</Fact>
        {node.standInSeconds === null || node.roles.includes("master") ? null : (
          <Fact name="Stands in for a lost master">after {duration(node.standInSeconds)}</Fact>
        )}
        <Fact name="Traffic so far">{bytes(node.trafficBytes)}</Fact>
        {usage ? (
          <Fact name="Traffic quota">
            {bytes(usage.usedBytes)} of {bytes(node.trafficQuotaBytes)} until{" "}
            {exact(usage.resetsAt)}
            {usage.networkInterface ? "" : ". Not counted yet: no default route is reported."}
          </Fact>
        ) : null}
        <Fact name={sentence(node.status.state)}>
          <span title={exact(node.status.since)}>since {relative(node.status.since, now)}</span>
        </Fact>
        {node.machines ? (
          <Fact name="Virtual machines">
            {isEmulating(node) ? "Software emulation only, without KVM" : "KVM"}, QEMU{" "}
            {node.machines.version}
          </Fact>
        ) : null}
        <Fact name="Version">{node.status.version || "Unknown"}</Fact>
        <Fact name="Id">
          <Long text={node.id} name="Copy id" />
        </Fact>
        <Fact name="Key">
          <Long text={node.keyPin} name="Copy key digest" />
        </Fact>
      </Facts>
    </section>
  );
}

const NONE = { number: 0, address: "", priority: 0, local: null, ipv6: null };

function Long(props: { text: string; name: string }) {
  return (
    <span className={styles["row"]}>
      <span className={`${styles["rowName"]} ${styles["mono"]}`}>{props.text}</span>
      <CopyButton text={props.text} name={props.name} />
    </span>
  );
}

function NodeInbounds(props: { inbounds: readonly Inbound[] }) {
  const { choose } = useMap();
  return (
    <section className={styles["section"]}>
      <h3>Inbounds</h3>
      {props.inbounds.length === 0 ? (
        <p className={styles["muted"]}>None yet. Without one this server carries no traffic.</p>
      ) : (
        <div className={styles["rows"]}>
          {props.inbounds.map((inbound) => (
            <button
              key={inbound.id}
              type="button"
              className={styles["row"]}
              onClick={() => choose({ kind: "inbound", id: inbound.id })}
            >
              <Dot tone={toneOf(inbound.status.state)} />
              <span className={styles["rowName"]}>{inbound.name}</span>
              <span className={styles["muted"]} style={{ marginLeft: "auto" }}>
                {inbound.routeName || "no route"}
              </span>
            </button>
          ))}
        </div>
      )}
    </section>
  );
}
