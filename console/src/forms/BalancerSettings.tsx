import { useState } from "react";
import { clusterPath } from "~/api/paths";
import type { Cluster, Elastic } from "~/api/types/cluster";
import { FieldRow, TextArea, TextField } from "~/ui/Field";
import { SelectField } from "~/ui/SelectField";
import { Switch } from "~/ui/Switch";
import { FormDialog } from "./FormDialog";
import { fieldError } from "./useAction";
import { useEdit } from "./useEdit";
import { changed, useFields } from "./useFields";

const LIMITS = [
  {
    name: "requestTimeoutSeconds",
    label: "Request time-out",
    hint: "Seconds that a client has to send its HTTP request.",
  },
  {
    name: "responseTimeoutSeconds",
    label: "Response time-out",
    hint: "Seconds that an instance may stay silent before or during a response.",
  },
  {
    name: "idleTimeoutSeconds",
    label: "Idle time-out",
    hint: "Seconds that a WebSocket or a TCP connection may stay without traffic.",
  },
  {
    name: "maxConnectionsPerClient",
    label: "Connections per client",
    hint: "How many one address may keep open; 0 for no limit.",
  },
  {
    name: "drainSeconds",
    label: "Drain time-out",
    hint: "Seconds that requests have to finish when an instance or a load balancer stops.",
  },
] as const;

const CHECK_TIMES = [
  { name: "healthIntervalSeconds", label: "Check interval", hint: "Seconds between checks." },
  { name: "healthTimeoutSeconds", label: "Check time-out", hint: "Seconds to answer one." },
] as const;

const CHECK_REQUEST = [
  { name: "healthPath", label: "Health check path", hint: "Without one, checks only connect." },
  { name: "healthHost", label: "Health check host", hint: "Defaults to the first domain." },
  { name: "healthStatus", label: "Healthy statuses", hint: "Such as 200-399,401." },
] as const;

const FLOATING = {
  name: "floatingAddress",
  label: "Floating address",
  hint: "A free IPv4 address in the workers' subnet. If its worker fails, another takes it over.",
} as const;

const PROXY_VERSIONS = [
  { value: "off", label: "Off" },
  { value: "v1", label: "Version 1" },
  { value: "v2", label: "Version 2" },
] as const;

type Fields = ReturnType<typeof fieldsOf>;

interface Input {
  name: Exclude<keyof Fields, "stickySessions" | "proxyProtocol">;
  label: string;
  hint: string;
}

/** The limits, health checks and floating address of an elastic cluster's load balancers. */
export default function BalancerSettings(props: { item: Cluster; onClose(): void }) {
  return props.item.elastic === undefined ? null : <Form {...props} elastic={props.item.elastic} />;
}

function Form(props: { item: Cluster; elastic: Elastic; onClose(): void }) {
  const { item, elastic, onClose } = props;
  const [initial] = useState(fieldsOf(elastic));
  const [fields, set] = useFields(initial);
  const edit = useEdit("clusters", item, clusterPath(item.id), onClose);
  const { problem } = edit.action;
  const invalid = [...LIMITS, ...CHECK_TIMES].find(
    ({ name }) => !/^\d+$/u.test(fields[name].trim()),
  );
  const input = ({ name, label, hint }: Input, inputMode: "numeric" | "text") => (
    <TextField
      key={name}
      label={label}
      hint={hint}
      inputMode={inputMode}
      value={fields[name]}
      onChange={set(name)}
      error={fieldError(problem, name)}
    />
  );
  return (
    <FormDialog
      title={`Load balancer of ${item.name}`}
      submit="Save"
      action={edit.action}
      fields={Object.keys(fields)}
      reason={invalid === undefined ? undefined : `${invalid.label} must be a whole number.`}
      onSubmit={() => edit.save(changed(bodyOf(initial), bodyOf(fields)))}
      onOverwrite={edit.overwrite}
      onClose={onClose}
    >
      {LIMITS.map((each) => input(each, "numeric"))}
      <TextArea
        label="Trusted proxies"
        optional
        hint="One address or range per line. Only these may send X-Forwarded headers, and they have no connection limit."
        placeholder="192.0.2.0/24"
        mono
        value={fields.trustedProxies}
        onChange={set("trustedProxies")}
        error={fieldError(problem, "trustedProxies")}
      />
      {input({ ...FLOATING, hint: holderOf(elastic) ?? FLOATING.hint }, "text")}
      {elastic.protocol === "http" ? CHECK_REQUEST.map((each) => input(each, "text")) : null}
      <FieldRow>{CHECK_TIMES.map((each) => input(each, "numeric"))}</FieldRow>
      {elastic.protocol === "http" ? (
        <Switch
          label="Sticky sessions"
          hint="A cookie keeps each browser on one instance, until that instance leaves."
          checked={fields.stickySessions}
          onChange={set("stickySessions")}
        />
      ) : (
        <SelectField
          label="PROXY protocol"
          hint="Gives instances the client's address. They must expect it, also in health checks."
          value={fields.proxyProtocol}
          choices={PROXY_VERSIONS}
          onChange={set("proxyProtocol")}
          error={fieldError(problem, "proxyProtocol")}
        />
      )}
    </FormDialog>
  );
}

function holderOf({ floating }: Elastic): string | undefined {
  return floating ? floating.problem || `Held by ${floating.heldBy.join(", ")}.` : undefined;
}

function fieldsOf(elastic: Elastic) {
  return {
    requestTimeoutSeconds: String(elastic.requestTimeoutSeconds),
    maxConnectionsPerClient: String(elastic.maxConnectionsPerClient),
    responseTimeoutSeconds: String(elastic.responseTimeoutSeconds),
    idleTimeoutSeconds: String(elastic.idleTimeoutSeconds),
    drainSeconds: String(elastic.drainSeconds),
    trustedProxies: elastic.trustedProxies.join("\n"),
    floatingAddress: elastic.floatingAddress,
    healthPath: elastic.healthPath,
    healthHost: elastic.healthHost,
    healthStatus: elastic.healthStatus,
    healthIntervalSeconds: String(elastic.healthIntervalSeconds),
    healthTimeoutSeconds: String(elastic.healthTimeoutSeconds),
    stickySessions: elastic.stickySessions,
    proxyProtocol: elastic.proxyProtocol,
  };
}

function bodyOf(fields: Fields) {
  return {
    ...fields,
    requestTimeoutSeconds: Number(fields.requestTimeoutSeconds),
    maxConnectionsPerClient: Number(fields.maxConnectionsPerClient),
    responseTimeoutSeconds: Number(fields.responseTimeoutSeconds),
    idleTimeoutSeconds: Number(fields.idleTimeoutSeconds),
    drainSeconds: Number(fields.drainSeconds),
    trustedProxies: fields.trustedProxies.split(/[\s,]+/u).filter((range) => range !== ""),
    floatingAddress: fields.floatingAddress.trim(),
    healthIntervalSeconds: Number(fields.healthIntervalSeconds),
    healthTimeoutSeconds: Number(fields.healthTimeoutSeconds),
  };
}
