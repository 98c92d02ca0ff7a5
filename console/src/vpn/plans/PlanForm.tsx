import { sender } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import type { UserPlan } from "~/platform/api/schema";
import { DATA_LIMIT, DAYS } from "~/platform/forms/codecs";
import { FormDialog } from "~/platform/forms/FormDialog";
import { RoutesField, TermFields } from "./TermFields";
import { usePost } from "~/platform/forms/useCreate";
import { usePatch } from "~/platform/forms/useEdit";
import { useEditForm, useEnclosingForm, useForm } from "~/platform/forms/useForm";
import type { Closes } from "~/platform/kinds/kind";
import { FieldRow } from "~/platform/ui/Field";

export function NewPlan({ onClose }: Closes) {
  const form = useForm("CreatePlanRequest");
  const action = usePost(sender("POST", apiPath("plans")), onClose);
  return (
    <FormDialog
      scope="other"
      title="New plan"
      submit="Create plan"
      form={form}
      action={action}
      onClose={onClose}
    >
      <PlanFields />
    </FormDialog>
  );
}

export function EditPlan({ item, onClose }: { item: UserPlan; onClose(): void }) {
  const form = useEditForm("UpdatePlanRequest", item);
  const edit = usePatch(item, apiPath("plans/{userPlan}", item.id), onClose);
  return (
    <FormDialog
      scope="other"
      title={`Edit ${item.name}`}
      description="Its users change too, except for their own values and their expiry dates."
      submit="Save"
      form={form}
      action={edit}
      onClose={onClose}
    >
      <PlanFields />
    </FormDialog>
  );
}

function PlanFields() {
  const form = useEnclosingForm<"UpdatePlanRequest">();
  return (
    <>
      <form.Text name="name" label="Name" />
      <FieldRow>
        <form.Text
          name="dataLimitBytes"
          label="Data limit"
          as={DATA_LIMIT}
          placeholder="No limit"
        />
        <form.Text
          name="durationSeconds"
          label="Duration in days"
          as={DAYS}
          placeholder="No limit"
        />
      </FieldRow>
      <form.Check
        name="onHold"
        label="On hold until first use"
        error={form.error("onHold") && "A hold needs a duration."}
      />
      <TermFields />
      <RoutesField />
    </>
  );
}
