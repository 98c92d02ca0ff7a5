import { useQuery } from "@tanstack/react-query";
import { type ReactNode, useState } from "react";
import { call, sender } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import { asProblem } from "~/platform/api/problem";
import { Button } from "~/platform/ui/Button";
import { CopyLine } from "~/platform/ui/Copy";
import { Notice } from "~/platform/ui/Notice";
import { Skeleton } from "~/platform/ui/Skeleton";
import { FormFrame } from "~/platform/forms/FormFrame";
import { FormProblem } from "~/platform/forms/FormProblem";
import { type Action, useAction, wrongPassword } from "~/platform/forms/useAction";
import { useForm } from "~/platform/forms/useForm";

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
    return offer.isError ? <FormProblem problem={asProblem(offer.error)} /> : <Skeleton rows={3} />;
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
    action: Action<never>;
    onSubmit(proof: { password: string; code: string }): void;
  },
) {
  const { action } = props;
  const form = useForm("RemoveTotpRequest");
  const wrong = wrongPassword(action.problem);
  const footer = (
    <>
      <Button look="primary" type="submit" busy={action.busy} className={props.submitClassName}>
        {props.submit}
      </Button>
      {props.children}
    </>
  );
  return (
    <FormFrame
      className={props.className}
      form={form}
      action={action}
      onSubmit={props.onSubmit}
      shown={wrong !== undefined}
      footer={footer}
    >
      {props.above}
      <form.Text name="code" label="Code from the app" autoComplete="one-time-code" />
      <form.Text
        name="password"
        label="Your password"
        type="password"
        autoComplete="current-password"
        error={wrong}
      />
    </FormFrame>
  );
}
