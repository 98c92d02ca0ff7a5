import { useState } from "react";
import { callUnchecked } from "~/api/client";
import { apiPath } from "~/api/paths";
import { useWriteReason } from "~/app/useWriteReason";
import { FormDialog } from "~/forms/FormDialog";
import { fieldError, useAction } from "~/forms/useAction";
import { useFields } from "~/forms/useFields";
import { useItems } from "~/live/hooks";
import { Button } from "~/ui/Button";
import { Card, CardHead } from "~/ui/Card";
import { TextField } from "~/ui/Field";
import { Notice } from "~/ui/Notice";
import { Head, TableFrame, tableStyles as t } from "~/ui/Table";
import { showToast } from "~/ui/toasts";
import { ADDRESS_KINDS, type AddressKind } from "./addressKinds";
import styles from "./SettingsPage.module.css";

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
  const [values, set] = useFields(
    Object.fromEntries(kind.fields.map(({ name }) => [name, String(saved?.[name] ?? "")])),
  );
  const reason = useWriteReason();
  const action = useAction(
    // AddressKind ties the names of the fields to the path.
    (body: Record<string, unknown> | undefined, requestId: string) =>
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

  function submit() {
    const given = kind.fields.map(({ name, type, optional }) => {
      const text = values[name]?.trim() ?? "";
      return [name, optional && text === "" ? undefined : type === "number" ? Number(text) : text];
    });
    void action.run(Object.fromEntries(given));
  }

  return (
    <FormDialog
      title={kind.name}
      description={kind.text}
      submit="Save"
      action={action}
      fields={kind.fields.map(({ name }) => name)}
      aside={
        saved ? (
          <Button look="danger" reason={reason} onClick={() => void action.run(undefined)}>
            Remove
          </Button>
        ) : null
      }
      onSubmit={submit}
      onClose={onClose}
    >
      {kind.fields.map(({ name, ...field }) => (
        <TextField
          key={name}
          {...field}
          value={values[name] ?? ""}
          onChange={set(name)}
          error={fieldError(action.problem, name)}
        />
      ))}
    </FormDialog>
  );
}
