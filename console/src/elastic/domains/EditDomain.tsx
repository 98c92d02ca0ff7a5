import { sender } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import type { Domain } from "~/platform/api/types/cluster";
import { showToast } from "~/platform/ui/toasts";
import { RedirectFields, CertificateFields } from "~/cluster/certificates/CertificateFields";
import { FormDialog } from "~/platform/forms/FormDialog";
import { useAction } from "~/platform/forms/useAction";
import { useEditForm } from "~/platform/forms/useForm";

/** Replaces a domain's certificate, or changes its redirect. */
export function EditDomain({ item, onClose }: { item: Domain; onClose(): void }) {
  const form = useEditForm(
    "UpdateDomainRequest",
    { allowHttp: item.allowHttp, redirectTo: item.redirectTo },
    { replace: false },
  );
  const action = useAction(sender("PATCH", apiPath("domains/{domain}", item.id)), () => {
    showToast(`${item.name} is changed`);
    onClose();
  });
  const { replace, certificate } = form.values;
  return (
    <FormDialog
      title={`Edit ${item.name}`}
      submit="Save"
      form={form}
      action={action}
      reason={replace && certificate === "" ? "Paste the certificate first." : undefined}
      onClose={onClose}
    >
      <RedirectFields />
      <form.Switch
        name="replace"
        label="Replace the certificate"
        hint={`For all paths of this host. No connection is dropped.${item.acme ? " Automatic renewal ends." : ""}`}
      />
      {replace ? <CertificateFields /> : null}
    </FormDialog>
  );
}
