import { apiPath } from "~/api/paths";
import type { Inbound } from "~/api/types/vpn";
import { useItems } from "~/live/hooks";
import { FieldRow } from "~/ui/Field";
import { Notice } from "~/ui/Notice";
import { byId } from "./choices";
import { FormDialog } from "./FormDialog";
import { HopFields } from "./HopFields";
import { ProtocolSettings } from "./ProtocolFields";
import { SiteProblem, isSiteProblem } from "./SiteProblem";
import { SplitFields } from "./SplitFields";
import { useEdit } from "./useEdit";
import { useEditForm } from "./useForm";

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
