import { useState } from "react";
import { callUnchecked } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import { useWriteReason } from "~/platform/session/useWriteReason";
import { FormDialog } from "~/platform/forms/FormDialog";
import { useAction } from "~/platform/forms/useAction";
import { useForm } from "~/platform/forms/useForm";
import { useItems } from "~/platform/live/hooks";
import { Button } from "~/platform/ui/Button";
import { Card, CardHead } from "~/platform/ui/Card";
import { Notice } from "~/platform/ui/Notice";
import { Head, TableFrame, tableStyles as t } from "~/platform/ui/Table";
import { showToast } from "~/platform/ui/toasts";
import { ADDRESS_KINDS, type AddressKind } from "./addressKinds";
import styles from "~/platform/ui/settings.module.css";

/** The settings of the stable addresses, which work whichever master is active. */
export function Address() {
  const address = useItems("clusters").items.find((c) => c.self)?.address ?? {};
  const [editing, setEditing] = useState<AddressKind>();
  const reason = useWriteReason();
  return (
    <Card>
      <CardHead title="Stable address" text="Reaches the cluster whichever master is active." />
      <div className={styles["table"]}>
        <TableFrame label="Stable addresses">
          <Head columns={["Kind", "Address", { name: "Actions", hidden: true }]} />
          <tbody>
            {ADDRESS_KINDS.map((kind) => {
              const saved = kind.saved(address);
              const verb = saved ? "Change" : "Set";
              return (
                <tr key={kind.path}>
                  <td className={t["name"]}>{kind.name}</td>
                  <td data-label="Address">
                    {saved ? (
                      <code>{String(saved["address"] ?? saved["name"])}</code>
                    ) : (
                      <span className={t["muted"]}>Not set</span>
                    )}
                    {saved?.["problem"] ? (
                      <Notice tone="warn">{String(saved["problem"])}</Notice>
                    ) : null}
                  </td>
                  <td className={t["actions"]}>
                    <Button
                      size="small"
                      aria-label={`${verb} ${kind.name}`}
                      reason={reason}
                      onClick={() => setEditing(kind)}
                    >
                      {verb}…
                    </Button>
                  </td>
                </tr>
              );
            })}
          </tbody>
        </TableFrame>
      </div>
      {editing ? (
        <AddressForm
          kind={editing}
          saved={editing.saved(address)}
          onClose={() => setEditing(undefined)}
        />
      ) : null}
    </Card>
  );
}

function AddressForm(props: {
  kind: AddressKind;
  saved: ReturnType<AddressKind["saved"]>;
  onClose(): void;
}) {
  const { kind, saved, onClose } = props;
  const form = useForm(kind.request, saved);
  const reason = useWriteReason();
  const action = useAction(
    // AddressKind ties the names of the fields to the path.
    (body: object | undefined, requestId: string) =>
      callUnchecked(apiPath(`address/${kind.path}`), {
        method: body ? "PUT" : "DELETE",
        body,
        requestId,
      }),
    (_, body) => {
      showToast(`${kind.name} is ${body ? "set" : "removed"}`);
      onClose();
    },
  );

  return (
    <FormDialog
      title={kind.name}
      description={kind.text}
      submit="Save"
      action={action}
      form={form}
      aside={
        saved ? (
          <Button look="danger" reason={reason} onClick={() => void action.run(undefined)}>
            Remove
          </Button>
        ) : null
      }

      onClose={onClose}
    >
      {kind.fields.map((field) => (
        <form.Text key={field.name} {...field} />
      ))}
    </FormDialog>
  );
}
