import { ListChecks, Plus } from "lucide-react";
import { useMemo } from "react";
import type { Operation } from "~/platform/api/types/work";
import { useDialog } from "~/platform/navigation/useDialog";
import { useWriteReason } from "~/platform/session/useWriteReason";
import { useItems } from "~/platform/live/hooks";
import { Button } from "~/platform/ui/Button";
import { Empty } from "~/platform/ui/Empty";
import { Page } from "~/platform/ui/Page";
import { Skeleton } from "~/platform/ui/Skeleton";
import { State } from "~/platform/ui/State";
import { Head, TableFrame, tableStyles as t } from "~/platform/ui/Table";
import { exact, relative } from "~/platform/util/time";
import { useNow } from "~/platform/util/useNow";
import { who } from "~/platform/util/words";
import { StageDots } from "./StageDots";
import { operationTitle, resultText } from "~/platform/operations/words";

export default function OperationsPage() {
  const { items, synced } = useItems("operations");
  const { show } = useDialog();
  const reason = useWriteReason("topology");
  const sorted = useMemo(
    () => items.toSorted((a, b) => (a.createdAt < b.createdAt ? 1 : -1)),
    [items],
  );
  return (
    <Page title="Operations" text="Long-running jobs with their progress and results.">
      {!synced ? <Skeleton rows={4} /> : null}
      {synced && sorted.length === 0 ? (
        <Empty
          title="No operation yet"
          icon={<ListChecks size={18} />}
          action={
            <Button
              look="primary"
              icon={<Plus size={15} />}
              reason={reason}
              onClick={() => show("connect")}
            >
              Connect a server
            </Button>
          }
        >
          Long-running tasks, such as connecting a server, appear here with their stages.
        </Empty>
      ) : null}
      {sorted.length > 0 ? (
        <TableFrame label="Operations">
          <Head columns={["What", "State", "Stages", "Result", "By", "Started"]} />
          <tbody>
            {sorted.map((operation) => (
              <Row
                key={operation.id}
                operation={operation}
                onOpen={() => show("operation", operation.id)}
              />
            ))}
          </tbody>
        </TableFrame>
      ) : null}
    </Page>
  );
}

function Row(props: { operation: Operation; onOpen(): void }) {
  const { operation } = props;
  const now = useNow();
  return (
    <tr>
      <td>
        <button type="button" className={t["nameButton"]} data-row-link onClick={props.onOpen}>
          {operationTitle(operation)}
        </button>
      </td>
      <td data-label="State">
        <State state={operation.status.state} />
      </td>
      <td data-label="Stages">
        <StageDots stages={operation.status.stages} />
      </td>
      <td data-label="Result" className={t["grow"]}>
        <span className={t["muted"]}>{resultText(operation)}</span>
      </td>
      <td data-label="By">{who(operation.actor)}</td>
      <td data-label="Started" title={exact(operation.createdAt)} className={t["muted"]}>
        {relative(operation.createdAt, now)}
      </td>
    </tr>
  );
}
