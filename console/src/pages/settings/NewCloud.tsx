import { sender } from "~/api/client";
import { apiPath } from "~/api/paths";
import { FormDialog } from "~/forms/FormDialog";
import { fieldError, useAction } from "~/forms/useAction";
import { useFields } from "~/forms/useFields";
import { FieldRow, TextArea, TextField } from "~/ui/Field";

const FIRST = {
  name: "",
  authUrl: "",
  region: "",
  user: "",
  secret: "",
  domain: "default",
  project: "",
  network: "",
  publicNetwork: "",
  dnsZone: "",
  caCertificate: "",
};

/** Adds a cloud from the values in its openrc file. The API tests the login first. */
export function NewCloud(props: { onClose(): void; onDone(): void }) {
  const [fields, set] = useFields(FIRST);
  const action = useAction(sender("POST", apiPath("clouds")), props.onDone);
  const text = (
    name: keyof typeof FIRST,
    label: string,
    more: { hint?: string; placeholder?: string; optional?: boolean; type?: string } = {},
  ) => (
    <TextField
      label={label}
      value={fields[name]}
      onChange={set(name)}
      error={fieldError(action.problem, name)}
      {...more}
    />
  );
  return (
    <FormDialog
      title="Add a cloud"
      description="Enter the values from the cloud's openrc file. Covey verifies them first."
      submit="Add cloud"
      action={action}
      fields={Object.keys(fields)}
      onSubmit={() => void action.run(bodyOf(fields))}
      onClose={props.onClose}
    >
      {text("name", "Name", { placeholder: "north" })}
      <FieldRow>
        {text("authUrl", "Keystone", { placeholder: "https://cloud.example.org:5000/v3" })}
        {text("region", "Region", { optional: true })}
      </FieldRow>
      <FieldRow>
        {text("user", "User", { hint: "Or an application credential's id." })}
        {text("secret", "Password", { type: "password" })}
      </FieldRow>
      <FieldRow>
        {text("project", "Project", { optional: true })}
        {text("domain", "Domain", { optional: true })}
      </FieldRow>
      {text("network", "Network", { hint: "The network that servers attach to." })}
      <FieldRow>
        {text("publicNetwork", "Public network", { optional: true })}
        {text("dnsZone", "DNS zone", { optional: true, placeholder: "example.org" })}
      </FieldRow>
      <TextArea
        label="CA certificate"
        hint="Only if the cloud uses a private CA."
        optional
        mono
        rows={2}
        value={fields.caCertificate}
        onChange={set("caCertificate")}
        error={fieldError(action.problem, "caCertificate")}
      />
    </FormDialog>
  );
}

/** An application credential is bound to its project, so it needs no project or domain. */
function bodyOf(fields: typeof FIRST) {
  return { ...fields, domain: fields.project === "" ? "" : fields.domain };
}
