import type { ApiProblem } from "~/api/problem";
import { Check } from "~/ui/CheckList";
import { TextArea, TextField } from "~/ui/Field";
import { Switch } from "~/ui/Switch";
import { fieldError } from "./useAction";

interface Fields {
  email: string;
  agree: boolean;
  certificate: string;
  key: string;
}

export const NO_CERTIFICATE: Fields = { email: "", agree: false, certificate: "", key: "" };

/** Fields for a domain's certificate: ACME settings, or a certificate and its key. */
export function CertificateFields(props: {
  /** Whether the certificate is ordered from an ACME service. */
  ordered: boolean;
  fields: Fields;
  set(name: "email" | "certificate" | "key"): (value: string) => void;
  onAgree(agree: boolean): void;
  problem: ApiProblem | undefined;
}) {
  const { fields, set, problem } = props;
  if (props.ordered) {
    return (
      <>
        <TextField
          label="E-mail"
          type="email"
          optional
          hint="Contact address for Let's Encrypt."
          value={fields.email}
          onChange={set("email")}
          error={fieldError(problem, "email")}
        />
        <Check
          label={
            <span>
              I agree to the <AcmeTerms />
            </span>
          }
          checked={fields.agree}
          onChange={props.onAgree}
        />
      </>
    );
  }
  return (
    <>
      <TextArea
        label="Certificate"
        hint="PEM format, including intermediate certificates."
        placeholder="-----BEGIN CERTIFICATE-----"
        mono
        value={fields.certificate}
        onChange={set("certificate")}
        error={fieldError(problem, "certificate")}
      />
      <TextArea
        label="Its key"
        hint="PEM format, without a passphrase. It is never shown again."
        placeholder="-----BEGIN PRIVATE KEY-----"
        mono
        value={fields.key}
        onChange={set("key")}
        error={fieldError(problem, "key")}
      />
    </>
  );
}

export function AllowHttp(props: { checked: boolean; onChange(checked: boolean): void }) {
  return <Switch label="Allow plain HTTP" hint="Otherwise it is redirected to HTTPS." {...props} />;
}

export function AcmeTerms() {
  return (
    <a href="https://letsencrypt.org/repository/" target="_blank" rel="noreferrer">
      terms of Let's Encrypt
    </a>
  );
}
