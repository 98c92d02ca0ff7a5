import { apiPath } from "~/platform/api/paths";
import type { Node } from "~/platform/api/types/cluster";
import { FieldRow } from "~/platform/ui/Field";
import { DATA_LIMIT, LINES, SPAN, THOUSANDTHS } from "~/platform/forms/codecs";
import { FormDialog } from "~/platform/forms/FormDialog";
import { PurposeField } from "./PurposeField";
import { useEdit } from "~/platform/forms/useEdit";
import { useEditForm } from "~/platform/forms/useForm";

export default function EditNode({ item, onClose }: { item: Node; onClose(): void }) {
  const form = useEditForm("UpdateNodeRequest", {
    ...item,
    standInSeconds: item.standInSeconds ?? 0,
  });
  const edit = useEdit("nodes", item, apiPath("nodes/{node}", item.id), onClose);
  return (
    <FormDialog
      scope="topology"
      title={`Edit ${item.name}`}
      submit="Save"
      form={form}
      action={edit}
      onClose={onClose}
    >
      <FieldRow>
        <form.Text name="name" label="Name" />
        <form.Text name="zone" label="Zone" optional hint="Rack, data centre or provider." />
      </FieldRow>
      <form.Text
        name="publicAddress"
        label="Public address"
        hint="The address that users and other nodes connect to. It appears in users' share links."
        mono
      />
      <form.Text
        name="coefficientMilli"
        label="Load coefficient"
        as={THOUSANDTHS}
        hint="Multiplies this server's traffic when it is counted against users' limits."
      />
      <form.Text
        name="trafficQuotaBytes"
        label="Monthly traffic quota"
        as={DATA_LIMIT}
        optional
        hint="Covey warns at 80 %. At 100 %, subscriptions leave out this server's inbounds."
      />
      {form.values.trafficQuotaBytes === 0 ? null : (
        <FieldRow>
          <form.Text name="trafficResetDay" label="Resets on day" />
          <form.Select
            name="trafficDirection"
            label="Counted traffic"
            labels={{
              both: "Incoming and outgoing",
              out: "Outgoing",
              larger: "The larger direction",
            }}
          />
        </FieldRow>
      )}
      {item.roles.includes("worker") ? <PurposeField /> : null}
      {item.roles.includes("worker") ? (
        <form.Area
          name="hostFolders"
          label="Host folders"
          as={LINES}
          hint="Folders of this server that services may mount, one on each line. Their data is not protected."
          placeholder="/mnt/media"
          optional
          mono
        />
      ) : null}
      {item.roles.includes("master") ? null : (
        <form.Text
          name="standInSeconds"
          label="Stands in for a master lost for"
          as={SPAN}
          optional
          hint="This worker replaces a master that has been lost for this long, such as 10m."
        />
      )}
    </FormDialog>
  );
}
