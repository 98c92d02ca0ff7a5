import { useQuery } from "@tanstack/react-query";
import { useCallback, useState } from "react";
import { call, sender } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import { useSession } from "~/platform/session/session";
import { useWriteReason } from "~/platform/session/useWriteReason";
import { FormProblem } from "~/platform/forms/FormProblem";
import { RemoveTotpForm, TotpForm } from "~/cluster/login/TotpForm";
import { useAction } from "~/platform/forms/useAction";
import { Button } from "~/platform/ui/Button";
import { Card, CardHead } from "~/platform/ui/Card";
import { Switch } from "~/platform/ui/Switch";
import styles from "~/platform/ui/settings.module.css";

/** The current user's second factor. */
export function SecondFactor() {
  const { session, refresh } = useSession();
  const [open, setOpen] = useState(false);
  const done = useCallback(() => {
    setOpen(false);
    refresh();
  }, [refresh]);
  const Form = session.totp ? RemoveTotpForm : TotpForm;
  return (
    <Card>
      <CardHead
        title="Second factor"
        text={
          session.totp
            ? "Logging in needs a code from your authenticator app."
            : "Your password alone logs you in."
        }
        action={
          open ? null : (
            <Button onClick={() => setOpen(true)}>{session.totp ? "Turn off…" : "Set up…"}</Button>
          )
        }
      />
      {open ? (
        <Form className={styles["form"]} submitClassName={styles["submit"]} onDone={done} />
      ) : null}
    </Card>
  );
}

/** The switch that requires a second factor of everybody. */
export function LoginPolicy() {
  const { data, refetch } = useQuery({
    queryKey: ["login-policy"],
    queryFn: () => call(apiPath("/v1/login-policy")),
  });
  const saved = useCallback(() => void refetch(), [refetch]);
  const action = useAction(sender("PUT", apiPath("/v1/login-policy")), saved);
  const reason = useWriteReason();
  return data === undefined ? null : (
    <Card>
      <CardHead
        title="Logging in"
        text="Root on a master can always get back in with “covey admin reset”."
      />
      <div className={styles["form"]}>
        <Switch
          label="Require a second factor"
          hint="Those who have none are logged out, and set one up at their next login."
          checked={data.requireTotp}
          disabled={action.busy || reason !== undefined}
          onChange={(requireTotp) => void action.run({ requireTotp })}
        />
        <FormProblem problem={action.problem} />
      </div>
    </Card>
  );
}
