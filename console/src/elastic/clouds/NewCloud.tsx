import { sender } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import { FormDialog } from "~/platform/forms/FormDialog";
import { useAction } from "~/platform/forms/useAction";
import { useForm } from "~/platform/forms/useForm";
import type { Closes } from "~/platform/kinds/kind";
import { FieldRow } from "~/platform/ui/Field";

/** Adds a cloud from the values in its openrc file. The API tests the login first. */
export function NewCloud({ onClose }: Closes) {
  const form = useForm("CreateCloudRequest", { domain: "default" });
  const action = useAction(sender("POST", apiPath("clouds")), onClose);
  return (
    <FormDialog
      title="Add a cloud"
      description="Enter the values from the cloud's openrc file. Covey verifies them first."
      submit="Add cloud"
      form={form}
      action={action}
      // An application credential is bound to its project, so it needs no project or domain.
      onSubmit={(body) => action.run(body.project ? body : { ...body, domain: "" })}
      onClose={onClose}
    >
      <form.Text name="name" label="Name" placeholder="north" />
      <FieldRow>
        <form.Text
          name="authUrl"
          label="Keystone"
          placeholder="https://cloud.example.org:5000/v3"
        />
        <form.Text name="region" label="Region" optional />
      </FieldRow>
      <FieldRow>
        <form.Text name="user" label="User" hint="Or an application credential's id." />
        <form.Text name="secret" label="Password" type="password" />
      </FieldRow>
      <FieldRow>
        <form.Text name="project" label="Project" optional />
        <form.Text name="domain" label="Domain" optional />
      </FieldRow>
      <form.Text name="network" label="Network" help />
      <FieldRow>
        <form.Text name="publicNetwork" label="Public network" optional />
        <form.Text name="dnsZone" label="DNS zone" optional placeholder="example.org" />
      </FieldRow>
      <form.Area name="caCertificate" label="CA certificate" optional mono rows={2} help />
    </FormDialog>
  );
}
