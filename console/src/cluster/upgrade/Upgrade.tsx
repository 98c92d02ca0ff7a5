import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { call, sender } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import type { Upgrade as Versions } from "~/platform/api/types/cluster";
import type { Operation } from "~/platform/api/types/work";
import { useWriteReason } from "~/platform/session/useWriteReason";
import { FormDialog } from "~/platform/forms/FormDialog";
import { useAction } from "~/platform/forms/useAction";
import { useItems } from "~/platform/live/hooks";
import { operationTitle } from "~/platform/operations/words";
import { Button } from "~/platform/ui/Button";
import { Card, CardHead } from "~/platform/ui/Card";
import { Notice } from "~/platform/ui/Notice";
import { Head, TableFrame, tableStyles as t } from "~/platform/ui/Table";
import { sentence } from "~/platform/util/words";
import { ListState } from "~/platform/kinds/ListState";
import styles from "~/platform/ui/settings.module.css";
import { UpgradeForm } from "./UpgradeForm";

/** Shows each node's version and the feature level, and starts upgrades. */
export function Upgrade() {
  const versions = useItems("nodes").items.map((n) => [n.status.version, n.status.state, n.active]);
  const last = useItems("operations")
    .items.filter((o) => o.type === "upgrade")
    .toSorted((a, b) => b.createdAt.localeCompare(a.createdAt))[0];
  const { data, error, refetch } = useQuery({
    queryKey: ["upgrade", versions, last?.id, last?.status.state],
    queryFn: ({ signal }) => call(apiPath("upgrade"), { signal }),
    placeholderData: (before) => before,
    staleTime: 0,
  });
  const running = data?.operation === undefined ? undefined : "An upgrade is running.";
  const reason = useWriteReason("topology") ?? running;
  return (
    <>
      <Card>
        <CardHead title="Upgrade" text="Nodes restart one at a time. Their traffic continues." />
        {last === undefined ? null : <Progress operation={last} />}
        {data === undefined ? null : <UpgradeForm source={data.source ?? ""} reason={reason} />}
        <ListState items={data?.items} error={error} empty="There are no nodes.">
          {(nodes) => <VersionTable nodes={nodes} />}
        </ListState>
      </Card>
      {data === undefined ? null : (
        <FeatureLevel versions={data} reason={reason} onRaised={() => void refetch()} />
      )}
    </>
  );
}

function VersionTable(props: { nodes: Readonly<Versions["items"]> }) {
  return (
    <TableFrame label="Versions">
      <Head columns={["Node", "Role", "State", "Version"]} />
      <tbody>
        {props.nodes.map((node) => (
          <tr key={node.name}>
            <td className={t["name"]}>{node.name}</td>
            <td data-label="Role">{sentence(node.role)}</td>
            <td data-label="State">{node.state}</td>
            <td data-label="Version">{node.version}</td>
          </tr>
        ))}
      </tbody>
    </TableFrame>
  );
}

function Progress({ operation }: { operation: Operation }) {
  const { state, result, log } = operation.status;
  return (
    <div className={styles["pad"]}>
      <Notice
        tone={state === "Failed" ? "bad" : "info"}
        title={`${operationTitle(operation)}: ${state.toLowerCase()}.`}
      >
        {sentence(result || (log.at(-1) ?? ""))}
      </Notice>
    </div>
  );
}

function FeatureLevel(props: { versions: Versions; reason: string | undefined; onRaised(): void }) {
  const { featureLevel, next } = props.versions;
  const [asking, setAsking] = useState(false);
  const action = useAction(sender("POST", apiPath("upgrade:finalize")), props.onRaised);
  const title = `Feature level ${featureLevel}`;
  if (next === undefined) {
    return (
      <Card>
        <CardHead title={title} text="All features are enabled." />
      </Card>
    );
  }
  const waiting =
    next.waitingFor.length === 0 ? undefined : `Upgrade ${next.waitingFor.join(", ")} first.`;
  return (
    <Card>
      <CardHead
        title={title}
        text={`Level ${next.level} adds: ${next.features}.`}
        action={
          <Button reason={props.reason ?? waiting} onClick={() => setAsking(true)}>
            Enable new features
          </Button>
        }
      />
      {asking ? (
        <FormDialog
          title="Enable new features"
          submit="Raise the feature level"
          action={action}
          onClose={() => setAsking(false)}
        >
          <Notice tone="warn" title="This cannot be undone.">
            No node can go back to a version before {next.minVersion} afterwards.
          </Notice>
        </FormDialog>
      ) : null}
    </Card>
  );
}
