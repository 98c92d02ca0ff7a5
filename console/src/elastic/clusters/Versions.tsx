import { useState } from "react";
import { sender } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import { useWriteReason } from "~/platform/session/useWriteReason";
import { FormDialog } from "~/platform/forms/FormDialog";
import { useAction } from "~/platform/forms/useAction";
import { useShowRollout } from "./useRollout";
import { Button } from "~/platform/ui/Button";
import { State } from "~/platform/ui/State";
import { Head, TableFrame, tableStyles as t } from "~/platform/ui/Table";
import { exact } from "~/platform/util/time";
import { type ElasticCluster, whyNoNewVersion } from "./elastic";

/** Lists a cluster's kept versions, and offers to roll back to those that were healthy. */
export function VersionList({ cluster }: { cluster: ElasticCluster }) {
  const [chosen, choose] = useState<number>();
  const reason = useWriteReason("guests") ?? whyNoNewVersion(cluster.elastic);
  return (
    <>
      <TableFrame label={`Versions of ${cluster.name}`}>
        <Head columns={["Version", "State", "Created", "Image", "Changes", "Action"]} />
        <tbody>
          {cluster.elastic.versions.map(({ number, state, ...version }) => (
            <tr key={number}>
              <td>{number}</td>
              <td data-label="State">
                <State state={state === "Current" ? "Active" : state} label={state} />
              </td>
              <td data-label="Created">{exact(version.createdAt)}</td>
              <td data-label="Image">
                {version.image} <code>{version.digest.slice(0, 12)}</code>
              </td>
              <td data-label="Changes" className={t["grow"]}>
                {version.why ||
                  (version.rollbackTo
                    ? `rollback to ${version.rollbackTo}`
                    : version.changes.join(", "))}
              </td>
              <td>
                {state === "Replaced" ? (
                  <Button reason={reason} onClick={() => choose(number)}>
                    Roll back…
                  </Button>
                ) : null}
              </td>
            </tr>
          ))}
        </tbody>
      </TableFrame>
      {chosen === undefined ? null : (
        <RollBack cluster={cluster} version={chosen} onClose={() => choose(undefined)} />
      )}
    </>
  );
}

function RollBack(props: { cluster: ElasticCluster; version: number; onClose(): void }) {
  const { cluster, version, onClose } = props;
  const showRollout = useShowRollout(onClose);
  const action = useAction(
    sender("POST", apiPath("/v1/clusters/{name}/{id}:rollback", "linked", cluster.id)),
    (answer) => {
      onClose();
      showRollout(answer);
    },
  );
  return (
    <FormDialog
      title={`Roll ${cluster.name} back to version ${version}`}
      submit="Roll back"
      scope="guests"
      action={action}
      onSubmit={() => action.run({ version })}
      onClose={onClose}
    >
      <p>
        The instances are replaced with the image, command, environment and size of that version.
        Secrets keep their present values, and the release command does not run.
      </p>
    </FormDialog>
  );
}
