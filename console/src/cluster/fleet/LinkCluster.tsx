import { sender } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import { useLive } from "~/platform/live/hooks";
import { showToast } from "~/platform/ui/toasts";
import { TRIMMED } from "~/platform/forms/codecs";
import { FormDialog } from "~/platform/forms/FormDialog";
import { useAction } from "~/platform/forms/useAction";
import { useForm } from "~/platform/forms/useForm";

/** Links an existing cluster to this console. */
export default function LinkCluster({ onClose }: { onClose(): void }) {
  const { store } = useLive();
  const form = useForm("CreateClusterRequest");
  const action = useAction(sender("POST", apiPath("/v1/clusters")), (operation) => {
    store.put("operations", operation);
    showToast(`${operation.subject} is linked`);
    onClose();
  });
  return (
    <FormDialog
      title="Link a cluster"
      description="The linked cluster keeps running independently."
      submit="Link"
      form={form}
      action={action}
      onClose={onClose}
    >
      <form.Text
        name="link.address"
        label="Address of a master"
        placeholder="https://203.0.113.5:8443"
        mono
      />
      <form.Text
        name="link.caDigest"
        label="CA digest"
        placeholder="sha256:…"
        hint="In its own console under Settings, Cluster."
        mono
      />
      <form.Text
        name="link.token"
        label="API token"
        as={TRIMMED}
        type="password"
        autoComplete="new-password"
        hint="Create one in its own console under Settings, API tokens."
      />
      <form.Text
        name="name"
        label="Name here"
        optional
        hint="Defaults to the cluster's own name."
      />
    </FormDialog>
  );
}
