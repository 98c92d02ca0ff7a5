import { clusterPath } from "~/platform/api/paths";
import type { Cluster } from "~/platform/api/types/cluster";
import { FieldRow } from "~/platform/ui/Field";
import { useElasticForm } from "./useElasticForm";
import { FormDialog } from "~/platform/forms/FormDialog";
import { useEdit } from "~/platform/forms/useEdit";

const PROXY_VERSIONS = [
  { value: "off", label: "Off" },
  { value: "v1", label: "Version 1" },
  { value: "v2", label: "Version 2" },
] as const;

/** The limits, health checks and floating address of an elastic cluster's load balancers. */
export default function BalancerSettings({ item, onClose }: { item: Cluster; onClose(): void }) {
  const form = useElasticForm(item);
  const edit = useEdit("clusters", item, clusterPath(item.id), onClose);
  const http = form.values.protocol === "http";
  const floating = item.elastic?.floating;
  const holder = floating && (floating.problem || `Held by ${floating.heldBy.join(", ")}.`);
  return (
    <FormDialog
      title={`Load balancer of ${item.name}`}
      submit="Save"
      form={form}
      action={edit}
      onClose={onClose}
    >
      <form.Text name="requestTimeoutSeconds" label="Request time-out" suffix="seconds" help />
      <form.Text name="responseTimeoutSeconds" label="Response time-out" suffix="seconds" help />
      <form.Text name="idleTimeoutSeconds" label="Idle time-out" suffix="seconds" help />
      <form.Text name="maxConnectionsPerClient" label="Connections per client" help />
      <form.Text name="drainSeconds" label="Drain time-out" suffix="seconds" help />
      <form.Area
        name="trustedProxies"
        label="Trusted proxies"
        optional
        hint="One address or range per line. Only these may send X-Forwarded headers, and they have no connection limit."
        placeholder="192.0.2.0/24"
        mono
      />
      <form.Text
        name="floatingAddress"
        label="Floating address"
        hint={
          holder ??
          "A free IPv4 address in the workers' subnet. If its worker fails, another takes it over."
        }
      />
      {http ? (
        <>
          <form.Text name="healthPath" label="Health check path" help />
          <form.Text name="healthHost" label="Health check host" help />
          <form.Text name="healthStatus" label="Healthy statuses" help />
        </>
      ) : null}
      <FieldRow>
        <form.Text name="healthIntervalSeconds" label="Check interval" suffix="seconds" help />
        <form.Text name="healthTimeoutSeconds" label="Check time-out" suffix="seconds" help />
      </FieldRow>
      <form.Switch name="http2" label="HTTP/2 and gRPC" help />
      {http ? (
        <>
          <form.Switch name="compression" label="Compression" help />
          <form.Switch name="accessLog" label="Access log" help />
          <form.Switch
            name="stickySessions"
            label="Sticky sessions"
            hint="A cookie keeps each browser on one instance, until that instance leaves."
          />
        </>
      ) : (
        <form.Select
          name="proxyProtocol"
          label="PROXY protocol"
          hint="Gives instances the client's address. They must expect it, also in health checks."
          choices={PROXY_VERSIONS}
        />
      )}
    </FormDialog>
  );
}
