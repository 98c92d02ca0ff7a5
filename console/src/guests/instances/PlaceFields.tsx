import { useState } from "react";
import { useItems } from "~/platform/live/hooks";
import { FieldRow } from "~/platform/ui/Field";
import { Switch } from "~/platform/ui/Switch";
import { byId } from "~/platform/forms/choices";
import { useEnclosingForm } from "~/platform/forms/useForm";

/** Fields for a new instance's placement constraints. */
export function PlaceFields() {
  const form = useEnclosingForm<"CreateInstanceRequest">();
  // Whether the instance is pinned to the worker instead of only preferring it.
  const [only, setOnly] = useState(false);
  const workers = useItems("nodes").items.filter(
    ({ roles, purposes }) => roles.includes("worker") && purposes.includes("instances"),
  );
  return (
    <>
      <form.Select
        name={only ? "node" : "prefer"}
        label="Runs on"
        none="The worker with the most free capacity"
        choices={byId(workers)}
        value={form.values.prefer}
        onChange={(id) => form.set("prefer", id)}
      />
      {form.values.prefer === "" ? null : (
        <Switch
          label="Only there"
          hint="Otherwise it runs elsewhere when that worker is unavailable or full."
          checked={only}
          onChange={setOnly}
        />
      )}
      <FieldRow>
        <form.Text name="apart" label="Never on one worker with" placeholder="group name" />
        <form.Text name="together" label="On the same worker as" placeholder="group name" />
      </FieldRow>
    </>
  );
}
