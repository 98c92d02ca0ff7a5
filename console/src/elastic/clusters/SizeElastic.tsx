import { useState } from "react";
import { clusterPath } from "~/platform/api/paths";
import type { Cluster } from "~/platform/api/types/cluster";
import { FieldRow } from "~/platform/ui/Field";
import { SelectField } from "~/platform/ui/SelectField";
import { listOf } from "~/platform/forms/codecs";
import { useElasticForm } from "./useElasticForm";
import { FormDialog } from "~/platform/forms/FormDialog";
import { measureOf } from "./size";
import { SizeFields } from "./SizeFields";
import { TryLoad } from "./TryLoad";
import { useEdit } from "~/platform/forms/useEdit";

const EXAMPLE = "mon-fri 08:00-18:00 6 Europe/Berlin";

/** Edits an elastic cluster's scaling settings. */
export default function SizeElastic({ item, onClose }: { item: Cluster; onClose(): void }) {
  const form = useElasticForm(item);
  const edit = useEdit("clusters", item, clusterPath(item.id), onClose);
  const [by, setBy] = useState(form.initial.fixedSize ? "number" : "load");
  const { cloud, vpnRoute, minSize, maxSize, scaleBy, fixedSize, schedules } = form.values;

  function choose(next: string) {
    setBy(next);
    form.set("fixedSize", next === "load" ? 0 : fixedSize || (item.elastic?.size ?? 1));
  }

  return (
    <FormDialog
      title={`Scaling of ${item.name}`}
      submit="Save"
      form={form}
      action={edit}
      onClose={onClose}
    >
      <FieldRow>
        <SelectField label="There are" value={by} choices={WAYS} onChange={choose} />
        {by === "load" ? (
          <form.Fixed name="fixedSize" value={0} />
        ) : (
          <form.Text name="fixedSize" label="Instances" />
        )}
      </FieldRow>
      <SizeFields />
      <form.Area
        name="schedules"
        label="Schedules"
        as={listOf("\n", /\n/)}
        optional
        hint={`One per line: days, hours, minimum size, time zone. For example: ${EXAMPLE}`}
        placeholder={EXAMPLE}
        mono
      />
      {cloud === "" && vpnRoute === "" ? (
        <form.Switch
          name="rebalance"
          label="Rebalance"
          hint="When a worker joins or returns, move instances to it one at a time."
        />
      ) : null}
      <TryLoad
        cluster={item.id}
        measure={measureOf(scaleBy).measure}
        settings={{
          minSize: minSize ?? 0,
          maxSize: maxSize ?? 0,
          fixedSize: fixedSize ?? 0,
          scaleBy,
          schedules,
        }}
      />
    </FormDialog>
  );
}

const WAYS = [
  { value: "load", label: "Scale with load" },
  { value: "number", label: "A fixed number" },
];
