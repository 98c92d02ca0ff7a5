import { call, sender } from "~/platform/api/client";
import { SELF, apiPath } from "~/platform/api/paths";
import type { Secret } from "~/platform/api/types/instance";
import { type Codec, VERBATIM } from "~/platform/forms/codecs";
import { FormDialog } from "~/platform/forms/FormDialog";
import { useAction } from "~/platform/forms/useAction";
import { usePost } from "~/platform/forms/useCreate";
import { useEnclosingForm, useForm } from "~/platform/forms/useForm";
import { type Closes, editAction, removeAction } from "~/platform/kinds/kind";
import { kindPages } from "~/platform/kinds/kindPages";
import { useList } from "~/platform/live/useList";
import { showToast } from "~/platform/ui/toasts";
import { exact } from "~/platform/util/time";

/** The secrets of instances. No value is ever shown. */
export const { List: Secrets, Item } = kindPages<Secret>({
  noun: "Secret",
  title: "Secrets",
  text: "Passwords, keys and registry logins. Their values are never shown again.",
  empty: "There is none yet. Containers get secrets as variables or files.",
  path: `${SELF}/secrets`,
  scope: "guests",
  useList: () => useList(apiPath("secrets")),
  columns: [
    { name: "Used by", of: usersOf },
    { name: "Registry user", of: ({ user }) => user || "None" },
    { name: "Version", of: ({ version }) => version },
  ],
  facts: [{ name: "Changed", of: ({ changedAt }) => exact(changedAt) }],
  create: { label: "New secret", form: NewSecret },
  actions: [{ ...editAction(ChangeSecret), label: "Change…" }, removeAction(DeleteSecret)],
});

function usersOf({ usedBy }: Secret): string {
  const users = usedBy.map(
    ({ noun, name, current }) => `${noun}  ${name}${current ? "" : " (old value)"}`,
  );
  return users.join(", ") || "Nothing";
}

/** As on the command line, a value of one line loses the line break that was copied with it. */
const VALUE: Codec<string> = { ...VERBATIM, parse: (text) => text.replace(/^([^\n]*)\n$/, "$1") };

function ValueFields() {
  const form = useEnclosingForm<"CreateSecretRequest">();
  return (
    <>
      <form.Check name="generate" label="Generate at random" />
      {form.values.generate ? null : <form.Area name="value" label="Value" as={VALUE} help mono />}
    </>
  );
}

function NewSecret({ onClose }: Closes) {
  const form = useForm("CreateSecretRequest");
  const action = usePost(sender("POST", apiPath("secrets")), onClose);
  return (
    <FormDialog
      title="New secret"
      submit="Create secret"
      form={form}
      action={action}
      onClose={onClose}
    >
      <form.Text name="name" label="Name" placeholder="db-password" />
      <ValueFields />
      <form.Text name="user" label="Registry user" optional autoCapitalize="none" help />
    </FormDialog>
  );
}

function ChangeSecret({ item, onClose }: Closes & { item: Secret }) {
  const form = useForm("CreateSecretRequest");
  const { generate, value } = form.values;
  const action = useAction(
    (_: object, requestId) =>
      generate
        ? call(apiPath("secrets/{secret}:rotate", item.id), { method: "POST", requestId })
        : call(apiPath("secrets/{secret}", item.id), {
            method: "PATCH",
            body: { value },
            requestId,
          }),
    ({ name, version }) => {
      showToast(`${name} ${version === item.version ? "already has this" : "has a new"} value`);
      onClose();
    },
  );
  const effects = item.usedBy.map(({ kind, noun, name }) =>
    kind === "cluster" ? `The ${noun} ${name} rolls out.` : `Instance ${name} restarts.`,
  );
  return (
    <FormDialog
      title={`Change secret ${item.name}`}
      description={effects.join(" ") || "No instance uses it."}
      submit="Change secret"
      form={form}
      action={action}
      onClose={onClose}
    >
      <ValueFields />
    </FormDialog>
  );
}

function DeleteSecret({ item, onClose }: Closes & { item: Secret }) {
  const action = useAction(sender("DELETE", apiPath("secrets/{secret}", item.id)), onClose);
  return (
    <FormDialog
      title={`Delete secret ${item.name}`}
      submit="Delete secret"
      action={action}
      reason={item.usedBy.length === 0 ? undefined : `It is in use by ${usersOf(item)}.`}
      onClose={onClose}
    >
      <p>Its value cannot be recovered.</p>
    </FormDialog>
  );
}
