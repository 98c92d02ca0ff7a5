import { apiPath } from "~/platform/api/paths";
import type { Inbound } from "~/platform/api/types/vpn";
import { useItems } from "~/platform/live/hooks";
import { FieldRow } from "~/platform/ui/Field";
import { Notice } from "~/platform/ui/Notice";
import { byId } from "~/platform/forms/choices";
import { FormDialog } from "~/platform/forms/FormDialog";
import { HopFields } from "./HopFields";
import { ProtocolSettings } from "./ProtocolFields";
import { SiteProblem, isSiteProblem } from "./SiteProblem";
import { SplitFields } from "~/vpn/routes/SplitFields";
import { useEdit } from "~/platform/forms/useEdit";
import { useEditForm } from "~/platform/forms/useForm";

export default function EditInbound({ item, onClose }: { item: Inbound; onClose(): void }) {
  const form = useEditForm("UpdateInboundRequest", item);
  const edit = useEdit("inbounds", item, apiPath("inbounds/{inbound}", item.id), onClose);
  const routes = useItems("routes").items;
  const { values, initial } = form;
  return (
    <FormDialog
      scope="topology"
      title={`Edit ${item.name}`}
      description={`${item.stack} on ${item.nodeName}`}
      submit="Save"
      form={form}
      action={edit}
      shown={isSiteProblem(edit.problem)}
      onClose={onClose}
    >
      <FieldRow>
        <form.Text name="name" label="Name" />
        <form.Text name="port" label="Port" />
      </FieldRow>
      <ProtocolSettings {...item} />
      <HopFields entry={item.node} />
      <SiteProblem
        problem={edit.problem}
        onForce={() => form.submit((patch) => edit.save(patch, { force: true }))}
      />
      <form.Select
        name="route"
        label="Route"
        choices={[...byId(routes), { value: "", label: "None", hint: "No user is sent there" }]}
      />
      <SplitFields of="inbound" />
      <form.Switch name="blockTorrents" label="Block torrents" />
      <form.Text
        name="allowedNetworks"
        label="Allowed private networks"
        hint="Address ranges such as 10.20.0.0/16, separated by commas. Empty blocks all."
      />
      {values.allowedNetworks.length > 0 ? (
        <Notice tone="warn">
          Every user of this inbound can reach these networks on all ports, from behind your
          firewall.
        </Notice>
      ) : null}
      {values.port !== initial.port || values.masquerade !== initial.masquerade ? (
        <Notice tone="warn">
          A new port or site changes the share link. {item.online.toLocaleString("en")} connected
          users lose this server until their app has fetched the subscription again.
        </Notice>
      ) : null}
    </FormDialog>
  );
}
