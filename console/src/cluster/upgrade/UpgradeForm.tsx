import { byId } from "~/platform/forms/choices";
import { useItems } from "~/platform/live/hooks";
import { useState } from "react";
import { sender } from "~/platform/api/client";
import type { BodyOf } from "~/platform/api/operations";
import { apiPath } from "~/platform/api/paths";
import type { UpgradePlan } from "~/platform/api/types/cluster";
import { FormDialog } from "~/platform/forms/FormDialog";
import { FormFrame } from "~/platform/forms/FormFrame";
import { useAction } from "~/platform/forms/useAction";
import { useForm } from "~/platform/forms/useForm";
import { Button } from "~/platform/ui/Button";
import { Notice } from "~/platform/ui/Notice";
import styles from "~/platform/ui/settings.module.css";

interface Planned {
  plan: UpgradePlan;
  request: BodyOf<"upgrade", "POST">;
}

/** Asks for a release, and shows the plan before anything starts. */
export function UpgradeForm(props: { source: string; reason: string | undefined }) {
  const form = useForm("UpgradeRequest", { source: props.source });
  const [planned, setPlanned] = useState<Planned>();
  const action = useAction(sender("POST", apiPath("upgrade:plan")), (plan, request) =>
    setPlanned({ plan, request }),
  );
  const away = useItems("nodes").items.filter((node) => node.status.state !== "Ready");
  const empty = form.values.source === "" ? "Enter a source first." : undefined;
  const buttons = (
    <div className={styles["buttons"]}>
      <Button look="primary" type="submit" busy={action.busy} reason={props.reason ?? empty}>
        Plan the upgrade
      </Button>
      <Button
        reason={props.reason}
        onClick={() => void action.run({ back: true, skip: [...form.values.skip] })}
      >
        Plan a rollback
      </Button>
    </div>
  );
  return (
    <>
      <FormFrame className={styles["form"]} form={form} action={action} footer={buttons}>
        <form.Text
          name="source"
          label="Source"
          placeholder="https://releases.example.org/covey/latest"
          hint="A URL, a directory on the active master, deb URL SUITE COMPONENT, or the word package for the version that apt has installed"
        />
        {away.length > 0 ? (
          <form.Checks name="skip" label="Nodes to leave out" choices={byId(away)} />
        ) : null}
      </FormFrame>
      {planned === undefined ? null : (
        <PlanDialog {...planned} onClose={() => setPlanned(undefined)} />
      )}
    </>
  );
}

function PlanDialog({ plan, request, onClose }: Planned & { onClose(): void }) {
  const action = useAction(sender("POST", apiPath("upgrade")), onClose);
  const nothing = plan.steps.length === 0 ? "All nodes run this version." : undefined;
  return (
    <FormDialog
      title={`${request.back ? "Roll back" : "Upgrade"} to ${plan.version}`}
      description={
        nothing ?? `Nodes restart in this order: ${plan.steps.map((s) => s.name).join(", ")}.`
      }
      submit="Start"
      action={action}
      reason={nothing ?? (plan.obstacles.length > 0 ? "Clear the obstacles first." : undefined)}
      onSubmit={() => void action.run({ ...request, version: plan.version })}
      onClose={onClose}
    >
      {plan.obstacles.map((text) => (
        <Notice key={text} tone="bad">
          {text}
        </Notice>
      ))}
      {plan.notes.map((text) => (
        <Notice key={text} tone="info">
          {text}
        </Notice>
      ))}
    </FormDialog>
  );
}
