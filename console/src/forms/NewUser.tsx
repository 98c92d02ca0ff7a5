import { useCallback, useState } from "react";
import { sender } from "~/api/client";
import { apiPath } from "~/api/paths";
import type { User } from "~/api/types/vpn";
import { useDialog } from "~/app/useDialog";
import { useItems } from "~/live/hooks";
import { useTimeZone } from "~/live/useTimeZone";
import { FormDialog } from "./FormDialog";
import { termsOf } from "./terms";
import { useCreate } from "./useCreate";
import { useFields } from "./useFields";
import {
  LIMIT_ERROR,
  type UserValues,
  dateIn,
  limitOf,
  newUser,
  takesPlan,
  shownFields,
} from "./user";
import { UserFields } from "./UserFields";

export default function NewUser(props: { onClose(): void }) {
  const { show } = useDialog();
  const routes = useItems("routes").items;
  const zone = useTimeZone();
  const [fields, set] = useFields<UserValues>({
    name: "",
    limit: "",
    lastDay: dateIn(30, zone),
    zone,
    routes: [],
    note: "",
    plan: "",
    owner: "",
    holdDays: "",
    ...termsOf(),
  });
  const [limitError, setLimitError] = useState<string>();
  const done = useCallback((user: User) => show("user-link", user.id), [show]);
  const action = useCreate("users", sender("POST", apiPath("users")), done);

  const fromPlan = takesPlan(fields);
  function submit() {
    const limit = limitOf(fields.limit);
    setLimitError(limit === undefined ? LIMIT_ERROR : undefined);
    if (limit !== undefined) {
      void action.run(newUser({ ...fields, zone }, limit));
    }
  }

  return (
    <FormDialog
      title="New user"
      submit="Create user"
      action={action}
      fields={shownFields(fromPlan)}
      onSubmit={submit}
      onClose={props.onClose}
    >
      <UserFields
        values={{ ...fields, zone }}
        set={set}
        fromPlan={fromPlan}
        routes={routes}
        problem={action.problem}
        limitError={limitError}
      />
    </FormDialog>
  );
}
