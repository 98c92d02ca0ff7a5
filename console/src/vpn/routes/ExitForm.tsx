import { useState } from "react";
import { sender } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import type { Exit } from "~/platform/api/types/vpn";
import { byId } from "~/platform/forms/choices";
import { FormDialog } from "~/platform/forms/FormDialog";
import { useCreate } from "~/platform/forms/useCreate";
import { useEdit } from "~/platform/forms/useEdit";
import { useEditForm, useEnclosingForm, useForm } from "~/platform/forms/useForm";
import { useItems } from "~/platform/live/hooks";
import { FieldRow } from "~/platform/ui/Field";
import { More } from "~/platform/ui/More";
import { SelectField } from "~/platform/ui/SelectField";

const TYPES = [
  { value: "proxy", label: "A SOCKS or HTTP proxy" },
  { value: "wireguard", label: "A WireGuard peer, such as WARP" },
  { value: "inbound", label: "Another worker" },
  { value: "sourceAddress", label: "A second address of a worker" },
] as const;

type ExitType = (typeof TYPES)[number]["value"];

const WHEN_DOWN = {
  block: ["Block its traffic", "Sites never see the worker's address"],
  direct: ["Go direct", "Sites stay reachable"],
} as const;

export function NewExit({ onClose }: { onClose(): void }) {
  const form = useForm("CreateExitRequest");
  const action = useCreate("exits", sender("POST", apiPath("exits")), onClose);
  const [type, setType] = useState<ExitType>("proxy");
  return (
    <FormDialog
      scope="topology"
      title="New exit"
      submit="Create exit"
      form={form}
      action={action}
      onClose={onClose}
    >
      <form.Text name="name" label="Name" placeholder="WARP" />
      <SelectField<ExitType>
        label="Leaves through"
        value={type}
        choices={TYPES}
        onChange={setType}
      />
      <TargetFields type={type} />
      <TrafficFields />
    </FormDialog>
  );
}

export function EditExit({ item, onClose }: { item: Exit; onClose(): void }) {
  const form = useEditForm("UpdateExitRequest", item);
  const edit = useEdit("exits", item, apiPath("exits/{exit}", item.id), onClose);
  const type = (["proxy", "inbound", "sourceAddress"] as const).find((field) => item[field]);
  return (
    <FormDialog
      scope="topology"
      title={`Edit ${item.name}`}
      description="A stored password or configuration stays unless you enter a new one."
      submit="Save"
      form={form}
      action={edit}
      onClose={onClose}
    >
      <form.Text name="name" label="Name" />
      <TargetFields type={type ?? "wireguard"} />
      <TrafficFields />
    </FormDialog>
  );
}

function TargetFields({ type }: { type: ExitType }) {
  const form = useEnclosingForm<"UpdateExitRequest">();
  const inbounds = useItems("inbounds").items.filter((inbound) => inbound.hops.length === 0);
  return {
    proxy: (
      <>
        <form.Text name="proxy" label="Proxy" placeholder="socks5://127.0.0.1:40000" />
        <FieldRow>
          <form.Text name="username" label="User" optional />
          <form.Text name="password" label="Password" type="password" optional />
        </FieldRow>
      </>
    ),
    wireguard: (
      <form.Area
        name="wireguard"
        label="Configuration"
        hint="In the format of wg-quick. Give each worker an exit with a key of its own."
        placeholder="[Interface]"
        mono
      />
    ),
    inbound: <form.Select name="inbound" label="Its inbound" choices={byId(inbounds)} />,
    sourceAddress: <form.Text name="sourceAddress" label="Source address" help />,
  }[type];
}

function TrafficFields() {
  const form = useEnclosingForm<"UpdateExitRequest">();
  const lists = byId(useItems("split-lists").items);
  const routes = byId(useItems("routes").items);
  const workers = byId(useItems("nodes").items.filter((node) => node.roles.includes("worker")));
  return (
    <>
      <form.Switch name="allTraffic" label="Takes all traffic" />
      {form.values.allTraffic ? (
        <form.Fixed name="splitList" value="" />
      ) : (
        <form.Select name="splitList" label="Takes this split list" choices={lists} />
      )}
      <form.Select name="whenDown" label="While it is down" labels={WHEN_DOWN} />
      <form.Checks name="nodes" label="Workers" all="All workers" choices={workers} />
      <More label="Advanced">
        <form.Checks name="routes" label="Routes" all="All routes" choices={routes} />
        <form.Text name="probeUrl" label="Probe URL" help />
      </More>
    </>
  );
}
