import { sender } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import type { Admin } from "~/platform/api/schema";
import { byId } from "~/platform/forms/choices";
import { COUNT_OR_NONE, DATA_LIMIT } from "~/platform/forms/codecs";
import { FormDialog } from "~/platform/forms/FormDialog";
import { useAction } from "~/platform/forms/useAction";
import { useEnclosingForm, useForm } from "~/platform/forms/useForm";
import type { Closes } from "~/platform/kinds/kind";
import { useList } from "~/platform/live/useList";
import { bytes } from "~/platform/util/bytes";
import { plural } from "~/platform/util/words";

/** Changes what a reseller may hand out. */
export function EditQuota(props: Closes & { admin: Admin }) {
  const { admin } = props;
  const form = useForm("UpdateAdminRequest", admin);
  const action = useAction(sender("PATCH", apiPath("/v1/admins/{admin}", admin.id)), props.onClose);

  return (
    <FormDialog
      title={`Quota of ${admin.name}`}
      description={
        admin.owned &&
        `They have ${plural(admin.owned.users, "user")} with ${bytes(admin.owned.dataBytes)} in limits, ` +
          `and have used ${bytes(admin.owned.trafficBytes)}.`
      }
      submit="Save"
      action={action}
      form={form}
      onClose={props.onClose}
    >
      <QuotaFields />
    </FormDialog>
  );
}

export function QuotaFields() {
  const form = useEnclosingForm<"UpdateAdminRequest">();
  const plans = useList(apiPath("plans")).items ?? [];
  return (
    <>
      <form.Text name="maxUsers" label="Users" as={COUNT_OR_NONE} placeholder="No limit" />
      <form.Text
        name="maxDataBytes"
        label="Data"
        as={DATA_LIMIT}
        hint="Limits their users' traffic in each period, and the sum of their data limits."
        placeholder="No limit"
      />
      <form.Text name="quotaReset" label="Period" help />
      <form.Checks
        name="plans"
        label="Plans that they may sell"
        all="Any plan, and any settings"
        choices={byId(plans)}
      />
    </>
  );
}
