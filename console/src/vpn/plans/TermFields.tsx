import { useState } from "react";
import { useItems } from "~/platform/live/hooks";
import { FieldRow } from "~/platform/ui/Field";
import { SelectField } from "~/platform/ui/SelectField";
import { byId } from "~/platform/forms/choices";
import { COUNT_OR_NONE } from "~/platform/forms/codecs";
import { RESETS } from "./terms";
import { useEnclosingForm } from "~/platform/forms/useForm";

const OTHER = { value: "30d", label: "Another period" };

/** The reset and the limits on devices and speed, of a user or a plan. */
export function TermFields() {
  const form = useEnclosingForm<"UpdateUserRequest" | "UpdatePlanRequest">();
  const reset = form.values.reset || "never";
  const [custom, setCustom] = useState(!RESETS.some((each) => each.value === reset));

  function choose(value: string) {
    setCustom(value === OTHER.value);
    form.set("reset", value);
  }

  return (
    <>
      <SelectField
        label="Reset usage"
        value={custom ? OTHER.value : reset}
        choices={[...RESETS, OTHER]}
        onChange={choose}
      />
      {custom ? (
        <form.Text name="reset" label="Period" hint="Such as 30d, weekly:sunday or monthly:15." />
      ) : (
        <form.Fixed name="reset" value={form.values.reset} />
      )}
      <FieldRow>
        <form.Text
          name="deviceLimit"
          label="Device limit"
          as={COUNT_OR_NONE}
          placeholder="No limit"
        />
        <form.Text
          name="addressLimit"
          label="Addresses at once"
          as={COUNT_OR_NONE}
          placeholder="No limit"
        />
      </FieldRow>
      <form.Text
        name="speedLimitMbps"
        label="Speed"
        as={COUNT_OR_NONE}
        placeholder="No limit"
        suffix="Mbit/s"
      />
    </>
  );
}

/** The routes that a user, or the users of a plan, may use. */
export function RoutesField() {
  const form = useEnclosingForm<"UpdateUserRequest" | "UpdatePlanRequest">();
  const routes = byId(useItems("routes").items);
  return (
    <form.Checks
      name="routes"
      label="Routes"
      all="All routes, later ones included"
      choices={routes}
    />
  );
}
