import { useCallback, useState } from "react";
import { call, sender } from "~/api/client";
import { apiPath } from "~/api/paths";
import type { Secret } from "~/api/types/instance";
import { useWriteReason } from "~/app/useWriteReason";
import { FormDialog } from "~/forms/FormDialog";
import { fieldError, useAction } from "~/forms/useAction";
import { useFields } from "~/forms/useFields";
import { useList } from "~/live/useList";
import { Button } from "~/ui/Button";
import { Check } from "~/ui/CheckList";
import { TextArea, TextField } from "~/ui/Field";
import { showToast } from "~/ui/toasts";
import { type Column, type Ends, Parts } from "~/pages/parts/Parts";

/** Lists the secrets, and creates, changes and deletes them. No value is ever shown. */
export function Secrets() {
  const list = useList(apiPath("secrets"));
  const reason = useWriteReason("guests");
  const [changing, setChanging] = useState<Secret>();
  const columns: readonly Column<Secret>[] = [
    { name: "Used by", of: usersOf },
    { name: "Registry user", of: ({ user }) => user || "None" },
    { name: "Version", of: ({ version }) => version },
    valueColumn(reason, setChanging),
  ];
  const onClose = () => setChanging(undefined);
  const onDone = () => {
    onClose();
    list.again();
  };
  return (
    <>
      <Parts
        title="Secrets"
        text="Passwords, keys and registry logins. Their values are never shown again."
        add="New secret"
        empty="There is none yet. Containers get secrets as variables or files."
        list={list}
        one={(id) => apiPath("secrets/{secret}", id)}
        columns={columns}
        form={NewSecret}
        removal={DeleteSecret}
      />
      {changing ? <ChangeSecret item={changing} onClose={onClose} onDone={onDone} /> : null}
    </>
  );
}

function valueColumn(reason: string | undefined, change: (secret: Secret) => void): Column<Secret> {
  return {
    name: "Value",
    of: (secret) => (
      <Button reason={reason} onClick={() => change(secret)}>
        Change…
      </Button>
    ),
  };
}

function usersOf({ usedBy }: Secret): string {
  const users = usedBy.map(
    ({ kind, name, current }) => `${kind} ${name}${current ? "" : " (old value)"}`,
  );
  return users.join(", ") || "Nothing";
}

const EMPTY = { name: "", value: "", user: "", generate: false };

/** As on the command line, a value of one line loses the line break that was copied with it. */
const cleaned = (value: string) => value.replace(/^([^\n]*)\n$/, "$1");

function ValueFields(props: {
  fields: typeof EMPTY;
  set<K extends keyof typeof EMPTY>(name: K): (value: (typeof EMPTY)[K]) => void;
  error: string | undefined;
}) {
  const { fields, set } = props;
  return (
    <>
      <Check label="Generate at random" checked={fields.generate} onChange={set("generate")} />
      {fields.generate ? null : (
        <TextArea
          label="Value"
          hint="It is never shown again."
          mono
          value={fields.value}
          onChange={set("value")}
          error={props.error}
        />
      )}
    </>
  );
}

function NewSecret(props: Ends) {
  const { onDone } = props;
  const [fields, set] = useFields(EMPTY);
  const done = useCallback(
    (made: Secret) => {
      showToast(`${made.name} is created`);
      onDone();
    },
    [onDone],
  );
  const action = useAction(sender("POST", apiPath("secrets")), done);
  const value = fields.generate ? { generate: true } : { value: cleaned(fields.value) };
  return (
    <FormDialog
      title="New secret"
      submit="Create secret"
      action={action}
      fields={["name", "value", "user"]}
      onSubmit={() =>
        void action.run({ name: fields.name.trim(), user: fields.user.trim(), ...value })
      }
      onClose={props.onClose}
    >
      <TextField
        label="Name"
        placeholder="db-password"
        value={fields.name}
        onChange={set("name")}
        error={fieldError(action.problem, "name")}
      />
      <ValueFields fields={fields} set={set} error={fieldError(action.problem, "value")} />
      <TextField
        label="Registry user"
        optional
        hint="Only if the value is a registry's password or token."
        autoCapitalize="none"
        value={fields.user}
        onChange={set("user")}
        error={fieldError(action.problem, "user")}
      />
    </FormDialog>
  );
}

function ChangeSecret(props: Ends & { item: Secret }) {
  const { item, onDone } = props;
  const [fields, set] = useFields(EMPTY);
  const send = useCallback(
    ({ generate, value }: typeof EMPTY, requestId: string) =>
      generate
        ? call(apiPath("secrets/{secret}:rotate", item.id), { method: "POST", requestId })
        : call(apiPath("secrets/{secret}", item.id), {
            method: "PATCH",
            body: { value: cleaned(value) },
            requestId,
          }),
    [item.id],
  );
  const done = useCallback(
    ({ name, version }: Secret) => {
      showToast(`${name} ${version === item.version ? "already has this" : "has a new"} value`);
      onDone();
    },
    [item.version, onDone],
  );
  const action = useAction(send, done);
  const effects = item.usedBy.map(({ kind, name }) =>
    kind === "cluster" ? `Cluster ${name} rolls out.` : `Instance ${name} restarts.`,
  );
  return (
    <FormDialog
      title={`Change secret ${item.name}`}
      description={effects.join(" ") || "No instance uses it."}
      submit="Change secret"
      action={action}
      fields={["value"]}
      onSubmit={() => void action.run(fields)}
      onClose={props.onClose}
    >
      <ValueFields fields={fields} set={set} error={fieldError(action.problem, "value")} />
    </FormDialog>
  );
}

function DeleteSecret(props: { item: Secret; onClose(): void }) {
  const { item, onClose } = props;
  const { again } = useList(apiPath("secrets"));
  const action = useAction(
    (id: string, requestId: string) =>
      call(apiPath("secrets/{secret}", id), { method: "DELETE", requestId }),
    () => {
      onClose();
      again();
    },
  );
  return (
    <FormDialog
      title={`Delete secret ${item.name}`}
      submit="Delete secret"
      action={action}
      fields={[]}
      reason={item.usedBy.length === 0 ? undefined : `It is in use by ${usersOf(item)}.`}
      onSubmit={() => void action.run(item.id)}
      onClose={props.onClose}
    >
      <p>Its value cannot be recovered.</p>
    </FormDialog>
  );
}
