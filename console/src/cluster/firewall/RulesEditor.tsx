import { useDraft } from "~/platform/forms/useDraft";
import { useEffect, useState } from "react";
import { call, sender } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import type { Firewall, FirewallPlan } from "~/platform/api/schema";
import { useWriteReason } from "~/platform/session/useWriteReason";
import { FormProblem } from "~/platform/forms/FormProblem";
import { useAction } from "~/platform/forms/useAction";
import { Button } from "~/platform/ui/Button";
import { Card, CardHead } from "~/platform/ui/Card";
import { TextArea } from "~/platform/ui/Field";
import { Notice } from "~/platform/ui/Notice";
import { State } from "~/platform/ui/State";
import { CellTable } from "./CellTable";
import styles from "./Firewall.module.css";
import { useRefresh } from "./useFirewall";

/** Edits the configuration. A change is applied only after its plan was shown. */
export function RulesEditor({ firewall }: { firewall: Firewall }) {
  // The draft outlives a rollback, so that it can be corrected.
  const [draft, setDraft] = useDraft("firewall rules");
  const applied = draft?.text === firewall.text;
  useEffect(() => {
    if (applied) {
      setDraft(undefined);
    }
  });
  const text = firewall.pending?.text ?? draft?.text ?? firewall.text;
  const baseVersion = draft?.digest ?? firewall.version;
  const [reviewed, setReviewed] = useState<{ text: string; plan: FirewallPlan }>();
  const plan = reviewed?.text === text ? reviewed.plan : undefined;
  const force = plan !== undefined && plan.blockers.length > 0;
  const refresh = useRefresh();
  const review = useAction(requestPlan, (result, input) =>
    setReviewed({ text: input, plan: result }),
  );
  const apply = useAction(sender("PUT", apiPath("firewall")), () => {
    setReviewed(undefined);
    refresh();
  });
  const reason =
    useWriteReason() ??
    (firewall.pending ? "Confirm or roll back the pending change first." : undefined);
  function keepEdits() {
    setDraft({ text, digest: firewall.version });
    setReviewed(undefined);
    apply.clear();
  }

  return (
    <Card>
      <CardHead
        title="Rules"
        text="Covey adds the rules that the cluster and its services need."
        action={
          <State
            pill
            state={firewall.pending ? "Pending" : firewall.enabled ? "active" : "disabled"}
          />
        }
      />
      <div className={styles["body"]}>
        <TextArea
          label="Configuration"
          hint="Proxmox VE syntax, such as: IN SSH(ACCEPT) -source 192.0.2.0/24"
          error={review.problem?.detail}
          mono
          rows={12}
          value={text}
          onChange={(next) => setDraft({ text: next, digest: baseVersion })}
        />
        {draft && !applied && baseVersion !== firewall.version ? (
          <>
            <Notice
              tone="warn"
              title="The rules were changed while you edited them."
              action={
                <Button size="small" onClick={keepEdits}>
                  Keep my edits
                </Button>
              }
            >
              Take what you need from the present rules below. Applying your edits replaces them.
            </Notice>
            <TextArea
              label="Present rules"
              mono
              rows={8}
              value={firewall.text}
              onChange={() => {}}
            />
          </>
        ) : null}
        {plan ? <PlanResult plan={plan} /> : null}
        <FormProblem problem={apply.problem} onAgain={() => void apply.again()} />
        <div className={styles["buttons"]}>
          <Button reason={reason} busy={review.busy} onClick={() => void review.run(text)}>
            Show plan
          </Button>
          <Button
            look={force ? "danger" : "primary"}
            reason={reason ?? (plan ? undefined : "Review the plan first.")}
            busy={apply.busy}
            onClick={() => void apply.run({ text, baseVersion, force })}
          >
            {force ? "Apply anyway" : "Apply"}
          </Button>
          {draft && !firewall.pending ? (
            <Button look="quiet" onClick={() => setDraft(undefined)}>
              Discard edits
            </Button>
          ) : null}
        </div>
      </div>
    </Card>
  );
}

function PlanResult({ plan }: { plan: FirewallPlan }) {
  return (
    <>
      <CellTable
        label="Plan"
        empty="Nothing is filtered, before or after."
        columns={["On", "Direction", "Ports", "Before", "After"]}
        rows={plan.access.map((row) => ({
          key: [row.targets, row.direction, row.ports].join(),
          cells: [
            row.targets.join(", "),
            row.direction,
            row.ports,
            row.before,
            row.changed ? <strong key="after">{row.after}</strong> : "unchanged",
          ],
        }))}
      />
      {plan.warnings.map((text) => (
        <Notice key={text} tone="warn">
          {text}
        </Notice>
      ))}
      {plan.blockers.map((text) => (
        <Notice key={text} tone="bad" live>
          {text}
        </Notice>
      ))}
    </>
  );
}

function requestPlan(text: string) {
  return call(apiPath("firewall:plan"), { method: "POST", body: { text } });
}
