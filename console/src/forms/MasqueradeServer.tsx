import type { ApiProblem } from "~/api/problem";
import { TextField } from "~/ui/Field";
import { SelectField } from "~/ui/SelectField";
import { Switch } from "~/ui/Switch";
import { parsePort } from "./inbound";
import { fieldError } from "./useAction";

/** Who serves an inbound's masquerade site, as the form holds it. */
export interface ServerFields {
  servedBy: string;
  localPort: string;
  proxyProtocol: boolean;
}

interface ServerSettings {
  ownSite: boolean;
  localPort: number;
  proxyProtocol: boolean;
}

/** The form's fields for an inbound's settings, or for a new inbound. */
export function serverFields(item?: ServerSettings): ServerFields {
  const local = item?.localPort ? "local" : "internet";
  return {
    servedBy: item?.ownSite ? "own" : local,
    localPort: item?.localPort ? String(item.localPort) : "",
    proxyProtocol: item?.proxyProtocol ?? false,
  };
}

/** The API's settings. It refuses -1, which stands for a port that is missing or malformed. */
export function serverSettings(fields: ServerFields): ServerSettings {
  const local = fields.servedBy === "local";
  return {
    ownSite: fields.servedBy === "own",
    localPort: local ? (parsePort(fields.localPort) ?? -1) : 0,
    proxyProtocol: local && fields.proxyProtocol,
  };
}

/** Chooses between a site on the internet, one of the cluster's own, and a local web server. */
export function MasqueradeServer(props: {
  value: ServerFields;
  problem: ApiProblem | undefined;
  onChange(value: ServerFields): void;
}) {
  const { value } = props;
  return (
    <>
      <SelectField
        label="Served by"
        value={value.servedBy}
        choices={[
          { value: "internet", label: "The internet" },
          { value: "own", label: "This cluster", hint: "One of its domains; shares port 443" },
          { value: "local", label: "A web server on this worker" },
        ]}
        onChange={(servedBy) => props.onChange({ ...value, servedBy })}
      />
      {value.servedBy === "local" ? (
        <>
          <TextField
            label="Local port"
            hint="Where the web server accepts TLS at 127.0.0.1."
            inputMode="numeric"
            value={value.localPort}
            onChange={(localPort) => props.onChange({ ...value, localPort })}
            error={fieldError(props.problem, "localPort")}
          />
          <Switch
            label="Send visitors' addresses (PROXY protocol)"
            checked={value.proxyProtocol}
            onChange={(proxyProtocol) => props.onChange({ ...value, proxyProtocol })}
          />
        </>
      ) : null}
    </>
  );
}
