import { type FormEvent, useState } from "react";
import { MOVED } from "~/platform/api/moved";
import { sender } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import type { Session } from "~/platform/api/types/work";
import { FormProblem } from "~/platform/forms/FormProblem";
import { fieldError, useAction } from "~/platform/forms/useAction";
import { Button } from "~/platform/ui/Button";
import { TextField } from "~/platform/ui/Field";
import { Notice } from "~/platform/ui/Notice";
import { Frame } from "./Frame";
import styles from "./Frame.module.css";
import { OidcButton } from "./OidcLogin";

/** This form does without `useForm`, so that the first page does not load the form library. */
export function LogIn(props: { onDone(session: Session): void }) {
  const [name, setName] = useState("admin");
  const [password, setPassword] = useState("");
  const [code, setCode] = useState<string>();
  const action = useAction(sender("POST", apiPath("/v1/session")), props.onDone);
  const asksForCode = action.problem?.code === "totp_required";
  if (asksForCode && code === undefined) {
    setCode("");
  }

  function submit(event: FormEvent) {
    event.preventDefault();
    void action.run({ name, password, ...(code ? { code } : {}) });
  }

  return (
    <Frame title="Log in" text="to this cluster's console">
      <form className={styles["form"]} onSubmit={submit}>
        {window.location.hash === MOVED ? (
          <Notice tone="info">The master has moved to this address. Log in to continue.</Notice>
        ) : null}
        <TextField
          label="Administrator"
          name="username"
          autoComplete="username"
          autoCapitalize="none"
          value={name}
          onChange={setName}
          error={fieldError(action.problem, "name")}
          required
        />
        <TextField
          label="Password"
          name="password"
          type="password"
          autoComplete="current-password"
          value={password}
          onChange={setPassword}
          error={fieldError(action.problem, "password")}
          required
          // The name is filled in already.
          // eslint-disable-next-line jsx-a11y/no-autofocus
          autoFocus
        />
        {code === undefined ? null : (
          <TextField
            label="Code"
            autoComplete="one-time-code"
            autoCapitalize="none"
            hint="From your authenticator app, or a recovery code."
            value={code}
            onChange={setCode}
            error={fieldError(action.problem, "code")}
            // It appears because the login needs it.
            // eslint-disable-next-line jsx-a11y/no-autofocus
            autoFocus
          />
        )}
        {asksForCode ? null : (
          <FormProblem problem={action.problem} fields={["name", "password", "code"]} />
        )}
        <Button look="primary" type="submit" busy={action.busy} className={styles["submit"]}>
          Log in
        </Button>
        <OidcButton />
        <p className={styles["foot"]}>
          The first password was printed when the cluster was created, or is in the file{" "}
          <code>admin-password</code> of its data directory until the first login. If it is lost,
          run <code>covey admin reset admin</code> on a master.
        </p>
      </form>
    </Frame>
  );
}
