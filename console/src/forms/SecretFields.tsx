import { apiPath } from "~/api/paths";
import type { ApiProblem } from "~/api/problem";
import { useList } from "~/live/useList";
import { Button } from "~/ui/Button";
import { FieldRow, TextField } from "~/ui/Field";
import { SelectField } from "~/ui/SelectField";
import { fieldError } from "./useAction";

/** A secret's name, and the variable or file that holds it in a container. */
export interface SecretUse {
  target: string;
  secret: string;
}

/** Chooses the secrets of a container, one row for each. */
export function SecretFields(props: {
  uses: readonly SecretUse[];
  onChange(uses: readonly SecretUse[]): void;
  problem: ApiProblem | undefined;
}) {
  const { uses, onChange } = props;
  const names = (useList(apiPath("secrets")).items ?? []).map(({ name }) => name);
  const choices = [
    { value: "", label: "None" },
    ...names.map((name) => ({ value: name, label: name })),
  ];
  const replace = (index: number, use: SecretUse) =>
    onChange(uses.map((each, at) => (at === index ? use : each)));
  return (
    <>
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
            error={index === uses.length - 1 ? fieldError(props.problem, "secrets") : undefined}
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

/** Returns the rows for the secrets that an instance or a cluster has. */
export function usesOf(secrets: Record<string, string>): readonly SecretUse[] {
  return Object.entries(secrets).map(([target, secret]) => ({ target, secret }));
}

/** Returns the request's field for what differs from `before`, or nothing. */
export function secretsPatch(
  uses: readonly SecretUse[],
  before: Record<string, string> = {},
): { secrets?: Record<string, string | null> } {
  const patch = new Map<string, string | null>(Object.keys(before).map((target) => [target, null]));
  for (const use of uses.filter(({ secret }) => secret !== "")) {
    const target = use.target.trim();
    if (before[target] === use.secret) {
      patch.delete(target);
    } else {
      patch.set(target, use.secret);
    }
  }
  return patch.size === 0 ? {} : { secrets: Object.fromEntries(patch) };
}
