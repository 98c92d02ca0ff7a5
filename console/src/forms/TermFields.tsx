import { useState } from "react";
import type { ApiProblem } from "~/api/problem";
import { TextField, FieldRow } from "~/ui/Field";
import { SelectField } from "~/ui/SelectField";
import { RESETS, type TermValues } from "./terms";
import { fieldError } from "./useAction";

/** The reset and the limits on devices, of a user or a plan. */
export function TermFields(props: {
  values: TermValues;
  set: (name: keyof TermValues) => (value: string) => void;
  problem: ApiProblem | undefined;
}) {
  const { values, set, problem } = props;
  const [custom, setCustom] = useState(!RESETS.some((each) => each.value === values.reset));
  return (
    <>
      <SelectField
        label="Reset usage"
        value={custom ? "30d" : values.reset}
        choices={[...RESETS, { value: "30d", label: "Another period" }]}
        onChange={(value) => {
          setCustom(value === "30d");
          set("reset")(value);
        }}
        error={custom ? undefined : fieldError(problem, "reset")}
      />
      {custom ? (
        <TextField
          label="Period"
          hint="Such as 30d, weekly:sunday or monthly:15."
          value={values.reset}
          onChange={set("reset")}
          error={fieldError(problem, "reset")}
        />
      ) : null}
      <FieldRow>
        <TextField
          label="Device limit"
          inputMode="numeric"
          placeholder="No limit"
          value={values.deviceLimit}
          onChange={set("deviceLimit")}
          error={fieldError(problem, "deviceLimit")}
        />
        <TextField
          label="Addresses at once"
          inputMode="numeric"
          placeholder="No limit"
          value={values.addressLimit}
          onChange={set("addressLimit")}
          error={fieldError(problem, "addressLimit")}
        />
      </FieldRow>
    </>
  );
}
