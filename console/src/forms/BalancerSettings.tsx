import { useState } from "react";
import { clusterPath } from "~/api/paths";
import type { Cluster, Elastic } from "~/api/types/cluster";
import { TextArea, TextField } from "~/ui/Field";
import { FormDialog } from "./FormDialog";
import { fieldError } from "./useAction";
import { useEdit } from "./useEdit";
import { changed, useFields } from "./useFields";

const NUMBERS = [
  {
    name: "requestTimeoutSeconds",
    label: "Request time-out",
    hint: "Seconds that a client has to send its HTTP request.",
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

/** The time-outs and client limits of an elastic cluster's load balancers. */
export default function BalancerSettings(props: { item: Cluster; onClose(): void }) {
  return props.item.elastic === undefined ? null : <Form {...props} elastic={props.item.elastic} />;
}

function Form(props: { item: Cluster; elastic: Elastic; onClose(): void }) {
  const { item, onClose } = props;
  const [initial] = useState({
    requestTimeoutSeconds: String(props.elastic.requestTimeoutSeconds),
    maxConnectionsPerClient: String(props.elastic.maxConnectionsPerClient),
    drainSeconds: String(props.elastic.drainSeconds),
    trustedProxies: props.elastic.trustedProxies.join("\n"),
  });
  const [fields, set] = useFields(initial);
  const edit = useEdit("clusters", item, clusterPath(item.id), onClose);
  const { problem } = edit.action;
  const invalid = NUMBERS.find(({ name }) => !/^\d+$/u.test(fields[name].trim()));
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
      {NUMBERS.map(({ name, label, hint }) => (
        <TextField
          key={name}
          label={label}
          hint={hint}
          inputMode="numeric"
          value={fields[name]}
          onChange={set(name)}
          error={fieldError(problem, name)}
        />
      ))}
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
    </FormDialog>
  );
}

function bodyOf(fields: Record<(typeof NUMBERS)[number]["name"] | "trustedProxies", string>) {
  return {
    requestTimeoutSeconds: Number(fields.requestTimeoutSeconds),
    maxConnectionsPerClient: Number(fields.maxConnectionsPerClient),
    drainSeconds: Number(fields.drainSeconds),
    trustedProxies: fields.trustedProxies.split(/[\s,]+/u).filter((range) => range !== ""),
  };
}
