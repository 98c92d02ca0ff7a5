import { sender } from "~/api/client";
import { apiPath } from "~/api/paths";
import type { Domain } from "~/api/types/cluster";
import { Switch } from "~/ui/Switch";
import { showToast } from "~/ui/toasts";
import { AllowHttp, CertificateFields, NO_CERTIFICATE } from "./CertificateFields";
import { FormDialog } from "./FormDialog";
import { useAction } from "./useAction";
import { useFields } from "./useFields";

/** Replaces a domain's certificate, or changes its redirect. */
export function EditDomain({ domain, onClose }: { domain: Domain; onClose(): void }) {
  const [fields, set] = useFields({
    ...NO_CERTIFICATE,
    allowHttp: domain.allowHttp,
    replace: false,
  });
  const action = useAction(sender("PATCH", apiPath("domains/{domain}", domain.id)), () => {
    showToast(`${domain.name} is changed`);
    onClose();
  });
  const { allowHttp, replace, certificate, key } = fields;
  const own = replace ? { certificate, key } : {};
  return (
    <FormDialog
      title={`Edit ${domain.name}`}
      submit="Save"
      action={action}
      fields={Object.keys(own)}
      onSubmit={() => void action.run({ allowHttp, ...own })}
      onClose={onClose}
    >
      <AllowHttp checked={allowHttp} onChange={set("allowHttp")} />
      <Switch
        label="Replace the certificate"
        hint={`For all paths of this host. No connection is dropped.${domain.acme ? " Automatic renewal ends." : ""}`}
        checked={replace}
        onChange={set("replace")}
      />
      {replace ? (
        <CertificateFields
          ordered={false}
          fields={fields}
          set={set}
          onAgree={set("agree")}
          problem={action.problem}
        />
      ) : null}
    </FormDialog>
  );
}
