import { apiPath, linked } from "~/platform/api/paths";
import { useSession } from "~/platform/session/session";
import { useList } from "~/platform/live/useList";
import { useTimeZone } from "~/platform/live/useTimeZone";
import { FieldRow } from "~/platform/ui/Field";
import { More } from "~/platform/ui/More";
import { GIGABYTE } from "~/platform/util/bytes";
import { toDateField } from "~/platform/util/time";
import { byId } from "~/platform/forms/choices";
import {
  COUNT_OR_NONE,
  DATA_LIMIT,
  DAYS,
  DAY_SECONDS,
  TRIMMED,
  endOfDay,
} from "~/platform/forms/codecs";
import { QuickPicks } from "~/platform/forms/QuickPicks";
import { RoutesField, TermFields } from "~/vpn/plans/TermFields";
import { planSummary } from "~/vpn/plans/terms";
import { useEnclosingForm } from "~/platform/forms/useForm";

const LIMITS = [50, 100, 500].map((count) => ({ label: `${count} GB`, value: count * GIGABYTE }));

/** The end of the day that is `days` from now. */
export function expiryIn(days: number, zone: string): string {
  const at = new Date(Date.now() + days * DAY_SECONDS * 1000).toISOString();
  return endOfDay(zone).parse(toDateField(at, zone));
}

export function UserFields() {
  const form = useEnclosingForm<"UpdateUserRequest">();
  const { session } = useSession();
  const allowed = session.reseller?.plans ?? [];
  const plans = (useList(apiPath("plans")).items ?? []).filter(
    ({ id }) => allowed.length === 0 || allowed.includes(id) || id === form.initial.plan,
  );
  const plan = plans.find(({ id }) => id === form.values.plan);
  // A newly chosen plan supplies the user's settings.
  const fromPlan = form.values.plan !== "" && form.values.plan !== form.initial.plan;
  return (
    <>
      <form.Text name="name" label="Name" placeholder="alice" autoCapitalize="none" />
      {plans.length === 0 ? null : (
        <form.Select
          name="plan"
          label="Plan"
          hint={plan && planSummary(plan)}
          none="None"
          choices={byId(plans)}
        />
      )}
      {fromPlan ? null : <OwnSettings />}
      {session.role === "admin" && linked === undefined ? <OwnerField /> : null}
      <form.Text name="telegramId" label="Telegram id" as={COUNT_OR_NONE} optional />
      <form.Area name="note" label="Note" as={TRIMMED} optional rows={2} />
    </>
  );
}

/** Chooses a user's reseller, if the cluster has any. Only the role admin may list them. */
function OwnerField() {
  const form = useEnclosingForm<"UpdateUserRequest">();
  const owners = (useList(apiPath("/v1/admins")).items ?? []).filter(
    (admin) => admin.role === "reseller" || admin.id === form.values.owner,
  );
  return owners.length === 0 ? null : (
    <form.Select name="owner" label="Reseller" none="None" choices={byId(owners)} />
  );
}

function OwnSettings() {
  const form = useEnclosingForm<"UpdateUserRequest">();
  const zone = useTimeZone();
  const expiries = [
    { label: "30 days", value: expiryIn(30, zone) },
    { label: "90 days", value: expiryIn(90, zone) },
    { label: "1 year", value: expiryIn(365, zone) },
    { label: "Never", value: "" },
  ];
  return (
    <>
      <FieldRow>
        <div>
          <form.Text
            name="dataLimitBytes"
            label="Data limit"
            as={DATA_LIMIT}
            placeholder="No limit"
          />
          <QuickPicks
            label="Data limit"
            picks={[...LIMITS, { label: "None", value: 0 }]}
            onPick={(limit) => form.set("dataLimitBytes", limit)}
          />
        </div>
        <div>
          <form.Text
            name="expiresAt"
            label="Last day"
            as={endOfDay(zone)}
            type="date"
            hint={`Until 23:59 (${zone}).`}
          />
          <QuickPicks
            label="Last day"
            picks={expiries}
            onPick={(at) => form.set("expiresAt", at)}
          />
        </div>
      </FieldRow>
      <RoutesField />
      <More label="Reset, hold and devices">
        <TermFields />
        <form.Text
          name="holdSeconds"
          label="Days from first use"
          as={DAYS}
          optional
          hint="Keeps the user on hold until they connect, and sets their expiry then."
          onChange={() => form.set("expiresAt", "")}
        />
      </More>
    </>
  );
}
