import type { ApiProblem } from "~/api/problem";
import { TextField } from "~/ui/Field";
import { More } from "~/ui/More";
import { Notice } from "~/ui/Notice";
import { Switch } from "~/ui/Switch";
import { AcmeTerms, CertificateFields, NO_CERTIFICATE } from "./CertificateFields";
import { fieldError } from "./useAction";
import type { Way, WayValues } from "./way";

/** An inbound's names, certificate and addresses, as far as its way has them. */
export function WayFields(props: {
  way: Way;
  value: WayValues;
  problem: ApiProblem | undefined;
  onChange(value: WayValues): void;
}) {
  const { way, value, problem } = props;
  const set = (name: string) => (next: string | boolean) =>
    props.onChange({ ...value, [name]: next });
  const text = (name: "serverNames" | "advertise" | "path") => ({
    value: value[name],
    onChange: set(name),
    error: fieldError(problem, name),
  });
  const wrong = (...names: string[]) => names.includes(problem?.field ?? "");
  return (
    <>
      {way.security === "tls" ? (
        <>
          <TextField label="Domain" placeholder="vpn.example.org" {...text("serverNames")} />
          <AcmeNotice />
          <More label="Another certificate" wrong={wrong("certificate", "key")}>
            <Switch
              label="Self-signed"
              hint="For a CDN. Older apps refuse it."
              checked={value.selfSigned}
              onChange={set("selfSigned")}
            />
            <CertificateFields
              ordered={false}
              fields={{ ...NO_CERTIFICATE, ...value }}
              set={set}
              onAgree={() => undefined}
              problem={problem}
            />
          </More>
        </>
      ) : null}
      <More label="Addresses and availability" wrong={wrong("serverNames", "advertise", "path")}>
        <TextField
          label="Advertised addresses"
          optional
          hint="A CDN or relay that apps get instead of the worker. Separate several by commas."
          placeholder="cdn.example.org:443"
          {...text("advertise")}
        />
        {way.security === "reality" ? (
          <TextField
            label="SNI"
            optional
            hint="What apps may ask for, if not the site itself."
            {...text("serverNames")}
          />
        ) : null}
        {way.transport === "tcp" ? null : (
          <TextField
            label={way.transport === "grpc" ? "gRPC service" : "Path"}
            optional
            {...text("path")}
          />
        )}
        <Switch
          label="Fallback"
          hint="Users get it in addition to their usual inbound."
          checked={value.fallback}
          onChange={set("fallback")}
        />
        <Switch label="Enabled" checked={value.enabled} onChange={set("enabled")} />
      </More>
    </>
  );
}

export function AcmeNotice() {
  return (
    <Notice tone="info">
      By default, Covey orders a certificate under the <AcmeTerms />. The domain must lead to port
      80 of the worker.
    </Notice>
  );
}
