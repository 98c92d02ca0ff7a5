import { useQuery } from "@tanstack/react-query";
import { type FormEvent, type ReactNode, useState } from "react";
import { call, sender } from "~/api/client";
import { apiPath } from "~/api/paths";
import { asProblem } from "~/api/problem";
import { Button } from "~/ui/Button";
import { CopyLine } from "~/ui/Copy";
import { TextField } from "~/ui/Field";
import { Notice } from "~/ui/Notice";
import { Skeleton } from "~/ui/Skeleton";
import { FormProblem } from "./FormProblem";
import { fieldError, useAction, wrongPassword } from "./useAction";

interface Props {
  className: string | undefined;
  submitClassName: string | undefined;
  onDone(): void;
  children?: ReactNode;
}

/** Sets up the current user's second factor, and then shows their recovery codes. */
export function TotpForm(props: Props) {
  const [made, setMade] = useState<{ recoveryCodes: readonly string[] }>();
  const action = useAction(sender("PUT", apiPath("/v1/session/totp")), setMade);
  const offer = useQuery({
    queryKey: ["totp-key"],
    queryFn: () => call(apiPath("/v1/session/totp:generate"), { method: "POST" }),
    staleTime: Infinity,
    gcTime: 0,
  });
  if (made !== undefined) {
    return (
      <div className={props.className}>
        <CopyLine text={made.recoveryCodes.join(" ")} name="Copy recovery codes" wrap />
        <Notice tone="warn" title="These recovery codes are shown only now.">
          Each replaces the app's code once. Keep them apart from your phone.
        </Notice>
        <Button look="primary" className={props.submitClassName} onClick={props.onDone}>
          I have saved them
        </Button>
      </div>
    );
  }
  if (offer.data === undefined) {
    return offer.isError ? (
      <FormProblem problem={asProblem(offer.error)} fields={[]} />
    ) : (
      <Skeleton rows={3} />
    );
  }
  const { key, qrSvg } = offer.data;
  return (
    <CodeForm
      {...props}
      submit="Turn on"
      action={action}
      onSubmit={(proof) => void action.run({ ...proof, key })}
      above={
        <>
          <p>Scan this with an authenticator app, or type the key into it.</p>
          <img
            src={`data:image/svg+xml,${encodeURIComponent(qrSvg)}`}
            alt="QR code of the key"
            width={176}
            height={176}
          />
          <CopyLine text={key} name="Copy key" wrap />
        </>
      }
    />
  );
}

/** Removes the current user's second factor. */
export function RemoveTotpForm(props: Props) {
  const action = useAction(sender("POST", apiPath("/v1/session/totp:remove")), props.onDone);
  return (
    <CodeForm
      {...props}
      submit="Turn off"
      action={action}
      onSubmit={(proof) => void action.run(proof)}
    />
  );
}

function CodeForm(
  props: Props & {
    submit: string;
    above?: ReactNode;
    action: Pick<ReturnType<typeof useAction>, "busy" | "problem">;
    onSubmit(proof: { password: string; code: string }): void;
  },
) {
  const { problem, busy } = props.action;
  const [password, setPassword] = useState("");
  const [code, setCode] = useState("");

  function submit(event: FormEvent) {
    event.preventDefault();
    props.onSubmit({ password, code });
  }

  return (
    <form className={props.className} onSubmit={submit}>
      {props.above}
      <TextField
        label="Code from the app"
        autoComplete="one-time-code"
        value={code}
        onChange={setCode}
        error={fieldError(problem, "code")}
        required
      />
      <TextField
        label="Your password"
        type="password"
        autoComplete="current-password"
        value={password}
        onChange={setPassword}
        error={wrongPassword(problem)}
        required
      />
      {wrongPassword(problem) === undefined ? (
        <FormProblem problem={problem} fields={["code"]} />
      ) : null}
      <Button look="primary" type="submit" busy={busy} className={props.submitClassName}>
        {props.submit}
      </Button>
      {props.children}
    </form>
  );
}
