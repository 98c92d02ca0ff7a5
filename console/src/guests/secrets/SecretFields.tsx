import { useState } from "react";
import { apiPath } from "~/platform/api/paths";
import { useList } from "~/platform/live/useList";
import { Button } from "~/platform/ui/Button";
import { FieldRow, TextField } from "~/platform/ui/Field";
import { SelectField } from "~/platform/ui/SelectField";
import { useEnclosingForm } from "~/platform/forms/useForm";

/** A secret's name, and the variable or file that holds it in a container. */
interface SecretUse {
  target: string;
  secret: string;
}

/** Chooses the secrets of a container, one row for each. */
export function SecretFields() {
  const form = useEnclosingForm<"UpdateInstanceRequest" | "UpdateClusterRequest">();
  const before = form.initial.secrets;
  const [uses, onChange] = useState<readonly SecretUse[]>(() =>
    Object.entries(before).map(([target, secret]) => ({ target, secret: secret ?? "" })),
  );
  const names = (useList(apiPath("secrets")).items ?? []).map(({ name }) => name);
  const choices = [
    { value: "", label: "None" },
    ...names.map((name) => ({ value: name, label: name })),
  ];
  const replace = (index: number, use: SecretUse) =>
    onChange(uses.map((each, at) => (at === index ? use : each)));
  return (
    <>
      <form.Fixed name="secrets" value={secretsPatch(uses, before)} showsError={uses.length > 0} />
      {uses.map((use, index) => (
        // Rows are only appended: choosing "None" removes a secret.
        // oxlint-disable-next-line react/no-array-index-key
        <FieldRow key={index}>
          <SelectField
            label={`Secret ${index + 1}`}
            value={use.secret}
            choices={choices}
            onChange={(secret) => replace(index, { ...use, secret })}
          />
          <TextField
            label={`Variable or file ${index + 1}`}
            placeholder="DB_PASSWORD or /run/secrets/key"
            mono
            value={use.target}
            onChange={(target) => replace(index, { ...use, target })}
            error={index === uses.length - 1 ? form.error("secrets") : undefined}
          />
        </FieldRow>
      ))}
      <div>
        <Button
          reason={names.length === 0 ? "Create one under Secrets and keys first." : undefined}
          onClick={() => onChange([...uses, { target: "", secret: names[0] ?? "" }])}
        >
          Use a secret
        </Button>
      </div>
    </>
  );
}

/** Returns the request's field for what differs from `before`, or nothing. */
function secretsPatch(uses: readonly SecretUse[], before: Record<string, string | null>) {
  const patch = new Map<string, string | null>(Object.keys(before).map((target) => [target, null]));
  for (const use of uses.filter(({ secret }) => secret !== "")) {
    const target = use.target.trim();
    if (before[target] === use.secret) {
      patch.delete(target);
    } else {
      patch.set(target, use.secret);
    }
  }
  return patch.size === 0 ? undefined : Object.fromEntries(patch);
}

/** Returns the request's field for what differs from `before`, or nothing. */
