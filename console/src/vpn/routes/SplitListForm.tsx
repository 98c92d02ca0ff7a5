import { sender } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import type { SplitList } from "~/platform/api/types/vpn";
import { listOf } from "~/platform/forms/codecs";
import { FormDialog } from "~/platform/forms/FormDialog";
import { QuickPicks } from "~/platform/forms/QuickPicks";
import { useCreate } from "~/platform/forms/useCreate";
import { useEdit } from "~/platform/forms/useEdit";
import { useEditForm, useEnclosingForm, useForm } from "~/platform/forms/useForm";
import { FieldRow } from "~/platform/ui/Field";

const IPVERSE =
  "https://raw.githubusercontent.com/ipverse/country-ip-blocks/master/country/{country}";
const COUNTRY_SETS = [`${IPVERSE}/ipv4-aggregated.txt`, `${IPVERSE}/ipv6-aggregated.txt`];

export function NewSplitList({ onClose }: { onClose(): void }) {
  const form = useForm("CreateSplitListRequest");
  const action = useCreate("split-lists", sender("POST", apiPath("split-lists")), onClose);
  return (
    <FormDialog
      title="New split list"
      submit="Create list"
      form={form}
      action={action}
      onClose={onClose}
    >
      <SplitListFields />
    </FormDialog>
  );
}

export function EditSplitList({ item, onClose }: { item: SplitList; onClose(): void }) {
  const form = useEditForm("UpdateSplitListRequest", item);
  const edit = useEdit("split-lists", item, apiPath("split-lists/{splitList}", item.id), onClose);
  return (
    <FormDialog
      scope="other"
      title={`Edit ${item.name}`}
      submit="Save"
      form={form}
      action={edit}
      onClose={onClose}
    >
      <SplitListFields />
    </FormDialog>
  );
}

function SplitListFields() {
  const form = useEnclosingForm<"UpdateSplitListRequest">();
  const picks = [
    { label: "Add ipverse's country sets", value: [...form.values.sources, ...COUNTRY_SETS] },
    { label: "None", value: [] },
  ];
  return (
    <>
      <form.Text name="name" label="Name" placeholder="Domestic sites" />
      <FieldRow>
        <form.Area name="domains" label="Domains" optional mono help />
        <form.Area name="networks" label="Networks" optional mono help />
      </FieldRow>
      <div>
        <form.Area name="sources" label="Sources" as={listOf("\n", /\s+/)} optional mono help />
        <QuickPicks label="Sources" picks={picks} onPick={(urls) => form.set("sources", urls)} />
      </div>
      <FieldRow>
        <form.Text name="countries" label="Countries" placeholder="de, at" optional help />
        <form.Text name="refreshMinutes" label="Download every" suffix="minutes" />
      </FieldRow>
    </>
  );
}
