import { useState } from "react";
import { apiPath } from "~/api/paths";
import type { Node } from "~/api/types/cluster";
import { FieldRow, TextField } from "~/ui/Field";
import { duration } from "~/util/time";
import { coefficient } from "~/util/words";
import { FormDialog } from "./FormDialog";
import { PurposeField } from "./PurposeField";
import { fieldError } from "./useAction";
import { useEdit } from "./useEdit";
import { changed, useFields } from "./useFields";

const COEFFICIENT_ERROR = "A number from 0 to 1000, for example 1.5.";
const SPAN_ERROR = "A time such as 10m or 2h, or nothing.";

export default function EditNode(props: { item: Node; onClose(): void }) {
  const { item } = props;
  const [before] = useState(() => ({
    name: item.name,
    zone: item.zone,
    purposes: item.purposes,
    publicAddress: item.publicAddress,
    coefficient: coefficient(item.coefficientMilli),
    standIn: duration(item.standInSeconds ?? 0),
  }));
  const [fields, set] = useFields(before);
  const [coefficientError, setCoefficientError] = useState<string>();
  const [spanError, setSpanError] = useState<string>();
  const edit = useEdit("nodes", item, apiPath("nodes/{node}", item.id), props.onClose);
  const { problem } = edit.action;

  function submit() {
    const milli = parseCoefficient(fields.coefficient);
    const standInSeconds = parseSpan(fields.standIn);
    setCoefficientError(milli === undefined ? COEFFICIENT_ERROR : undefined);
    setSpanError(standInSeconds === undefined ? SPAN_ERROR : undefined);
    if (milli !== undefined && standInSeconds !== undefined) {
      const { coefficient: text, standIn, ...rest } = changed(before, fields);
      edit.save({
        ...rest,
        ...(text === undefined ? {} : { coefficientMilli: milli }),
        ...(standIn === undefined ? {} : { standInSeconds }),
      });
    }
  }

  return (
    <FormDialog
      scope="topology"
      title={`Edit ${item.name}`}
      submit="Save"
      action={edit.action}
      fields={["name", "zone", "publicAddress", "coefficientMilli", "standInSeconds"]}
      onSubmit={submit}
      onOverwrite={edit.overwrite}
      onClose={props.onClose}
    >
      <FieldRow>
        <TextField
          label="Name"
          value={fields.name}
          onChange={set("name")}
          error={fieldError(problem, "name")}
        />
        <TextField
          label="Zone"
          optional
          hint="Rack, data centre or provider."
          value={fields.zone}
          onChange={set("zone")}
          error={fieldError(problem, "zone")}
        />
      </FieldRow>
      <TextField
        label="Public address"
        hint="The address that users and other nodes connect to. It appears in users' links."
        mono
        value={fields.publicAddress}
        onChange={set("publicAddress")}
        error={fieldError(problem, "publicAddress")}
      />
      <TextField
        label="Load coefficient"
        hint="Multiplies this server's traffic when it is counted against users' limits."
        inputMode="decimal"
        value={fields.coefficient}
        onChange={set("coefficient")}
        error={coefficientError ?? fieldError(problem, "coefficientMilli")}
      />
      {item.roles.includes("worker") ? (
        <PurposeField value={fields.purposes} onChange={set("purposes")} />
      ) : null}
      {item.roles.includes("master") ? null : (
        <TextField
          label="Stands in for a master lost for"
          optional
          hint="This worker replaces a master that has been lost for this long, such as 10m."
          value={fields.standIn}
          onChange={set("standIn")}
          error={spanError ?? fieldError(problem, "standInSeconds")}
        />
      )}
    </FormDialog>
  );
}

const SECONDS: Readonly<Record<string, number>> = { s: 1, m: 60, h: 3600, d: 86_400 };

/** Parses a duration into seconds: "10m" → 600, "" → 0; undefined if it is invalid. */
export function parseSpan(text: string): number | undefined {
  const [, number, unit] = /^(\d{1,6})([smhd])$/.exec(text.trim()) ?? [];
  if (text.trim() === "") {
    return 0;
  }
  return number && unit ? Number(number) * (SECONDS[unit] ?? 1) : undefined;
}

/** Parses a coefficient into thousandths: "1.5" → 1500; undefined if it is invalid. */
export function parseCoefficient(text: string): number | undefined {
  if (!/^\d{1,4}([.,]\d{1,3})?$/.test(text.trim())) {
    return undefined;
  }
  const milli = Math.round(Number(text.trim().replace(",", ".")) * 1000);
  return milli <= 1_000_000 ? milli : undefined;
}
