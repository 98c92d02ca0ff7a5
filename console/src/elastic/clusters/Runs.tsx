import { useState } from "react";
import { sender } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import { useWriteReason } from "~/platform/session/useWriteReason";
import { COMMAND } from "~/platform/forms/codecs";
import { FormDialog } from "~/platform/forms/FormDialog";
import { useAction } from "~/platform/forms/useAction";
import { useForm } from "~/platform/forms/useForm";
import InstanceLog from "~/guests/instances/InstanceLog";
import { Button } from "~/platform/ui/Button";
import { Empty } from "~/platform/ui/Empty";
import { State } from "~/platform/ui/State";
import { Head, TableFrame, tableStyles as t } from "~/platform/ui/Table";
import { exact } from "~/platform/util/time";
import type { ElasticCluster } from "./elastic";

const STATES = { running: "Running", succeeded: "Succeeded", failed: "Failed" };

/** Lists the latest runs of a cluster's commands with their logs, and starts another. */
export function RunList({ cluster }: { cluster: ElasticCluster }) {
  const { runs, cloud, vpnRoute } = cluster.elastic;
  const [starting, setStarting] = useState(false);
  const [chosen, choose] = useState<string>();
  const reason = useWriteReason("guests");
  const shown = runs.find(({ instance }) => instance === chosen);
  return (
    <>
      <div>
        <Button
          reason={cloud || vpnRoute ? "Only applications on workers run commands." : reason}
          onClick={() => setStarting(true)}
        >
          Run…
        </Button>
      </div>
      {runs.length === 0 ? (
        <Empty title="No runs yet">A run is one command in a new container of this cluster.</Empty>
      ) : (
        <TableFrame label={`Runs of ${cluster.name}`}>
          <Head columns={["Run", "State", "Started", "Trigger", "Result", "Action"]} />
          <tbody>
            {runs.map((run) => (
              <tr key={run.instance}>
                <td>
                  {run.name} {run.command ? <code>{run.command}</code> : null}
                </td>
                <td data-label="State">
                  <State state={STATES[run.state]} />
                </td>
                <td data-label="Started">{exact(run.startedAt)}</td>
                <td data-label="Trigger">{run.trigger}</td>
                <td data-label="Result" className={t["grow"]}>
                  {run.message}
                </td>
                <td>
                  <Button onClick={() => choose(run.instance)}>Log</Button>
                </td>
              </tr>
            ))}
          </tbody>
        </TableFrame>
      )}
      {starting ? <StartRun cluster={cluster} onClose={() => setStarting(false)} /> : null}
      {shown ? (
        <InstanceLog
          key={shown.state}
          item={{ id: shown.instance, name: shown.name }}
          ended={shown.state !== "running"}
          onClose={() => choose(undefined)}
        />
      ) : null}
    </>
  );
}

function StartRun({ cluster, onClose }: { cluster: ElasticCluster; onClose(): void }) {
  const form = useForm("StartRunRequest", { command: [] });
  const action = useAction(
    sender("POST", apiPath("/v1/clusters/{name}/{id}:run", "linked", cluster.id)),
    onClose,
  );
  return (
    <FormDialog
      title={`Run a command in ${cluster.name}`}
      description="A new container gets the cluster's image, environment, network and volumes."
      submit="Run"
      scope="guests"
      form={form}
      action={action}
      onClose={onClose}
    >
      <form.Text
        name="command"
        label="Command"
        as={COMMAND}
        placeholder={cluster.elastic.job ? "the job's own command" : "python manage.py check"}
      />
    </FormDialog>
  );
}
