import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { call, sender } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import type { UnreadableRow } from "~/platform/api/schema";
import { useWriteReason } from "~/platform/session/useWriteReason";
import { FormDialog } from "~/platform/forms/FormDialog";
import { FormProblem } from "~/platform/forms/FormProblem";
import { useAction } from "~/platform/forms/useAction";
import { useForm } from "~/platform/forms/useForm";
import type { Closes } from "~/platform/kinds/kind";
import { useList } from "~/platform/live/useList";
import { Button } from "~/platform/ui/Button";
import { Card, CardHead } from "~/platform/ui/Card";
import { Notice } from "~/platform/ui/Notice";
import { Head, TableFrame, tableStyles as t } from "~/platform/ui/Table";
import { showToast } from "~/platform/ui/toasts";
import { ListState } from "~/platform/kinds/ListState";
import styles from "~/platform/ui/settings.module.css";

const pathOf = (key: string) => apiPath("unreadable-rows/{row}", key);

/** Lists the stored rows that cannot be read. It has no tab: the alarm about them links here. */
export function Repair() {
  const { items, error, again } = useList(apiPath("unreadable-rows"));
  const [editing, setEditing] = useState<UnreadableRow>();
  const reason = useWriteReason();
  // The API asks for a confirmation, which the console's prompt for data loss gets.
  const removal = useAction(
    (key: string, requestId: string) => call(pathOf(key), { method: "DELETE", requestId }),
    again,
  );
  const close = () => {
    setEditing(undefined);
    again();
  };
  return (
    <Card>
      <CardHead
        title="Unreadable rows"
        text="If you have just gone back to an older version, upgrade again. Otherwise make a backup, and correct each row."
      />
      {editing ? <Correct row={editing} onClose={close} /> : null}
      <FormProblem problem={removal.problem} onAgain={() => void removal.again()} />
      <ListState items={items} error={error} empty="No row is unreadable.">
        {(rows) => (
          <TableFrame label="Unreadable rows">
            <Head columns={["Row", "Name", "Why", "Actions"]} />
            <tbody>
              {rows.map((row) => (
                <tr key={row.key}>
                  <td className={t["name"]}>
                    <code>{row.key}</code>
                  </td>
                  <td data-label="Name">{row.name}</td>
                  <td data-label="Why" className={t["grow"]}>
                    {row.why}
                  </td>
                  <td>
                    <div className={styles["buttons"]}>
                      <Button reason={reason} onClick={() => setEditing(row)}>
                        Correct…
                      </Button>
                      <Button reason={reason} onClick={() => void removal.run(row.key)}>
                        Delete…
                      </Button>
                    </div>
                  </td>
                </tr>
              ))}
            </tbody>
          </TableFrame>
        )}
      </ListState>
    </Card>
  );
}

function Correct({ row, onClose }: Closes & { row: UnreadableRow }) {
  const { data, isPending } = useQuery({
    queryKey: ["unreadable-row", row.key],
    queryFn: () => call(pathOf(row.key)),
    gcTime: 0,
    retry: false,
  });
  return isPending ? null : <RowForm row={row} content={data?.content} onClose={onClose} />;
}

function RowForm(props: Closes & { row: UnreadableRow; content: string | undefined }) {
  const { row, content, onClose } = props;
  const form = useForm("ReplaceRowRequest", { content });
  const action = useAction(sender("PUT", pathOf(row.key)), () => {
    showToast("The row is readable again");
    onClose();
  });
  return (
    <FormDialog
      scope="other"
      title={`Correct ${row.name ?? row.key}`}
      submit="Replace the row"
      form={form}
      action={action}
      onClose={onClose}
    >
      <Notice tone="warn">{row.why}</Notice>
      <form.Area
        name="content"
        label="Content"
        hint="JSON. Secrets in it are encrypted."
        rows={12}
      />
    </FormDialog>
  );
}
