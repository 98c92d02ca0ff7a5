import { useCallback } from "react";
import { sender } from "~/api/client";
import { apiPath } from "~/api/paths";
import type { Operation } from "~/api/types/work";
import { useLive } from "~/live/hooks";
import { TextField } from "~/ui/Field";
import { showToast } from "~/ui/toasts";
import { FormDialog } from "./FormDialog";
import { fieldError, useAction } from "./useAction";
import { useFields } from "./useFields";

const FIELDS = ["name", "link.address", "link.caDigest", "link.token"];

/** Links an existing cluster to this console. */
export default function LinkCluster(props: { onClose(): void }) {
  const { onClose } = props;
  const { store } = useLive();
  const [fields, set] = useFields({ address: "", caDigest: "", token: "", name: "" });
  const done = useCallback(
    (operation: Operation) => {
      store.put("operations", operation);
      showToast(`${operation.subject} is linked`);
      onClose();
    },
    [store, onClose],
  );
  const action = useAction(sender("POST", apiPath("/v1/clusters")), done);
  const { problem } = action;

  function submit() {
    const { address, caDigest, token, name } = fields;
    void action.run({
      ...(name.trim() === "" ? {} : { name: name.trim() }),
      link: { address: address.trim(), caDigest: caDigest.trim(), token: token.trim() },
    });
  }

  return (
    <FormDialog
      title="Link a cluster"
      description="The linked cluster keeps running independently."
      submit="Link"
      action={action}
      fields={FIELDS}
      onSubmit={submit}
      onClose={onClose}
    >
      <TextField
        label="Address of a master"
        placeholder="https://203.0.113.5:8443"
        mono
        value={fields.address}
        onChange={set("address")}
        error={fieldError(problem, "link.address")}
      />
      <TextField
        label="CA digest"
        placeholder="sha256:…"
        hint="In its own console under Settings, Cluster."
        mono
        value={fields.caDigest}
        onChange={set("caDigest")}
        error={fieldError(problem, "link.caDigest")}
      />
      <TextField
        label="API token"
        type="password"
        autoComplete="new-password"
        hint="Create one in its own console under Settings, API tokens."
        value={fields.token}
        onChange={set("token")}
        error={fieldError(problem, "link.token")}
      />
      <TextField
        label="Name here"
        optional
        hint="Defaults to the cluster's own name."
        value={fields.name}
        onChange={set("name")}
        error={fieldError(problem, "name")}
      />
    </FormDialog>
  );
}
