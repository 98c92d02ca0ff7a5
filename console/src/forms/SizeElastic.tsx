import { useState } from "react";
import { clusterPath } from "~/api/paths";
import type { Cluster, Elastic } from "~/api/types/cluster";
import { FieldRow, TextArea, TextField } from "~/ui/Field";
import { SelectField } from "~/ui/SelectField";
import { Switch } from "~/ui/Switch";
import { FormDialog } from "./FormDialog";
import { SizeFields } from "./SizeFields";
import { TryLoad } from "./TryLoad";
import { measureOf, sizeOf } from "./size";
import { fieldError } from "./useAction";
import { useEdit } from "./useEdit";
import { changed, useFields } from "./useFields";

const EXAMPLE = "mon-fri 08:00-18:00 6 Europe/Berlin";

/** Edits an elastic cluster's scaling settings. */
export default function SizeElastic(props: { item: Cluster; onClose(): void }) {
  return props.item.elastic === undefined ? null : <Form {...props} elastic={props.item.elastic} />;
}

function Form(props: { item: Cluster; elastic: Elastic; onClose(): void }) {
  const { item, onClose } = props;
  // The form ignores concurrent changes and sends only what differs from its initial values.
  const [elastic] = useState(props.elastic);
  const { cloud, fixedSize } = elastic;
  const [fields, set] = useFields({
    minSize: String(elastic.minSize),
    maxSize: String(elastic.maxSize),
    ...measureOf(elastic.scaleBy),
    by: fixedSize === 0 ? "load" : "number",
    number: String(fixedSize === 0 ? elastic.size : fixedSize),
    schedules: elastic.schedules.join("\n"),
    rebalance: elastic.rebalance,
  });
  const edit = useEdit("clusters", item, clusterPath(item.id), onClose);
  const { problem } = edit.action;

  const next = {
    ...sizeOf(fields),
    fixedSize: fields.by === "number" ? Number(fields.number) : 0,
    schedules: linesOf(fields.schedules),
  };

  function submit() {
    const { minSize, maxSize, scaleBy, schedules, rebalance } = elastic;
    const before = { minSize, maxSize, scaleBy, fixedSize, schedules, rebalance };
    edit.save(changed(before, { ...next, rebalance: fields.rebalance }));
  }

  return (
    <FormDialog
      title={`Scaling of ${item.name}`}
      submit="Save"
      action={edit.action}
      fields={["minSize", "maxSize", "scaleBy", "fixedSize", "schedules"]}
      onSubmit={submit}
      onOverwrite={edit.overwrite}
      onClose={onClose}
    >
      <FieldRow>
        <SelectField
          label="There are"
          value={fields.by}
          choices={WAYS}
          onChange={set("by")}
          error={fields.by === "load" ? fieldError(problem, "fixedSize") : undefined}
        />
        {fields.by === "load" ? null : (
          <TextField
            label="Instances"
            inputMode="numeric"
            value={fields.number}
            onChange={set("number")}
            error={fieldError(problem, "fixedSize")}
          />
        )}
      </FieldRow>

      <SizeFields fields={fields} set={set} problem={problem} cloud={cloud} />

      <TextArea
        label="Schedules"
        optional
        hint={`One per line: days, hours, minimum size, time zone. For example: ${EXAMPLE}`}
        placeholder={EXAMPLE}
        mono
        value={fields.schedules}
        onChange={set("schedules")}
        error={fieldError(problem, "schedules")}
      />

      {cloud === "" && elastic.vpnRoute === "" ? (
        <Switch
          label="Rebalance"
          hint="When a worker joins or returns, move instances to it one at a time."
          checked={fields.rebalance}
          onChange={set("rebalance")}
        />
      ) : null}
      <TryLoad cluster={item.id} measure={fields.measure} settings={next} />
    </FormDialog>
  );
}

const WAYS = [
  { value: "load", label: "Scale with load" },
  { value: "number", label: "A fixed number" },
];

function linesOf(text: string): string[] {
  return text
    .split("\n")
    .map((line) => line.trim())
    .filter((line) => line !== "");
}
