import { sender } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import type { Repository } from "~/platform/api/types/instance";
import { FormDialog } from "~/platform/forms/FormDialog";
import { useAction } from "~/platform/forms/useAction";
import { useForm } from "~/platform/forms/useForm";
import { useItems } from "~/platform/live/hooks";
import { FieldRow } from "~/platform/ui/Field";

export function ScheduleRepository(props: {
  repository: Repository;
  onChange(): void;
  onClose(): void;
}) {
  const { name, schedule } = props.repository;
  const form = useForm("ScheduleRepositoryRequest", schedule);
  const lasting = useItems("instances").items.filter(
    (each) => each.cluster === "" || each.class === "keep",
  );
  const names = new Set([...lasting.map((each) => each.name), ...schedule.instances]);
  const action = useAction(
    sender("PATCH", apiPath("backup-repositories/{repository}", name)),
    () => {
      props.onChange();
      props.onClose();
    },
  );
  return (
    <FormDialog
      title={`Schedule of ${name}`}
      description="0 hours means on demand only. A verification reads all data. A backup stays if any rule keeps it."
      submit="Save"
      form={form}
      action={action}
      onClose={props.onClose}
    >
      <FieldRow>
        <form.Text name="everyHours" label="Hours between backups" />
        <form.Text name="verifyEveryHours" label="Hours between verifications" />
      </FieldRow>
      <form.Text name="keepLast" label="Keep the newest" />
      <FieldRow>
        <form.Text name="keepHourly" label="Keep hourly" />
        <form.Text name="keepDaily" label="Keep daily" />
      </FieldRow>
      <FieldRow>
        <form.Text name="keepWeekly" label="Keep weekly" />
        <form.Text name="keepMonthly" label="Keep monthly" />
      </FieldRow>
      <form.Checks
        name="instances"
        label="Instances"
        all="All instances and projects, including new ones"
        choices={[...names].map((value) => ({ value, label: value }))}
      />
    </FormDialog>
  );
}
