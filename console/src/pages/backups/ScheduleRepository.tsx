import { sender } from "~/api/client";
import { apiPath } from "~/api/paths";
import type { Repository } from "~/api/types/instance";
import { FormDialog } from "~/forms/FormDialog";
import { fieldError, useAction } from "~/forms/useAction";
import { useFields } from "~/forms/useFields";
import { useItems } from "~/live/hooks";
import { CheckList } from "~/ui/CheckList";
import { FieldRow, TextField } from "~/ui/Field";

const NUMBERS = {
  everyHours: "Hours between backups",
  verifyEveryHours: "Hours between verifications",
  keepLast: "Keep the newest",
  keepHourly: "Keep hourly",
  keepDaily: "Keep daily",
  keepWeekly: "Keep weekly",
  keepMonthly: "Keep monthly",
} as const;

type Name = keyof typeof NUMBERS;

const NAMES = Object.keys(NUMBERS) as Name[];

function byName<T>(valueOf: (key: Name) => T): Record<Name, T> {
  return Object.fromEntries(NAMES.map((key) => [key, valueOf(key)])) as Record<Name, T>;
}

export function ScheduleRepository(props: {
  repository: Repository;
  onChange(): void;
  onClose(): void;
}) {
  const { name, schedule } = props.repository;
  const [fields, set] = useFields({
    ...byName((key) => String(schedule[key])),
    instances: schedule.instances as readonly string[],
  });
  const standalone = useItems("instances").items.filter(({ cluster }) => cluster === "");
  const names = new Set([...standalone.map((each) => each.name), ...schedule.instances]);
  const action = useAction(
    sender("PATCH", apiPath("backup-repositories/{repository}", name)),
    () => {
      props.onChange();
      props.onClose();
    },
  );
  const number = (key: Name) => (
    <TextField
      label={NUMBERS[key]}
      inputMode="numeric"
      value={fields[key]}
      onChange={set(key)}
      error={fieldError(action.problem, key)}
    />
  );
  return (
    <FormDialog
      title={`Schedule of ${name}`}
      description="0 hours means on demand only. A verification reads all data. A backup stays if any rule keeps it."
      submit="Save"
      action={action}
      fields={NAMES}
      reason={NAMES.every((key) => /^\d+$/.test(fields[key])) ? undefined : "Enter whole numbers."}
      onSubmit={() =>
        void action.run({
          ...byName((key) => Number(fields[key])),
          instances: fields.instances,
        })
      }
      onClose={props.onClose}
    >
      <FieldRow>
        {number("everyHours")}
        {number("verifyEveryHours")}
      </FieldRow>
      {number("keepLast")}
      <FieldRow>
        {number("keepHourly")}
        {number("keepDaily")}
      </FieldRow>
      <FieldRow>
        {number("keepWeekly")}
        {number("keepMonthly")}
      </FieldRow>
      <CheckList
        label="Instances"
        all="All, including new ones"
        items={[...names].map((value) => ({ value, label: value }))}
        chosen={fields.instances}
        onChange={set("instances")}
      />
    </FormDialog>
  );
}
