import { useState } from "react";
import { sender } from "~/api/client";
import { apiPath } from "~/api/paths";
import type { Route } from "~/api/types/vpn";
import { TextField } from "~/ui/Field";
import { SelectField } from "~/ui/SelectField";
import { FormDialog } from "./FormDialog";
import { AcmeNotice } from "./WayFields";
import { fieldError, useAction } from "./useAction";
import { WAY_CHOICES, wayOf } from "./way";

export default function AddFallback(props: { item: Route; onClose(): void }) {
  const [label, setLabel] = useState("VLESS + gRPC + Reality");
  const [domain, setDomain] = useState("");
  const action = useAction(
    sender("POST", apiPath("routes/{route}:add-fallback", props.item.id)),
    props.onClose,
  );
  const way = wayOf(label);
  const serverName = way.security === "tls" ? domain.trim() : "";
  return (
    <FormDialog
      scope="topology"
      title={`Add a fallback to ${props.item.name}`}
      description="Each of its servers gets a second way in, on the same port where possible. Apps with a sing-box, Mihomo or Xray profile switch by themselves; others show one more line."
      submit="Add fallback"
      action={action}
      fields={["serverName"]}
      onSubmit={() => void action.run({ ...way, ...(serverName ? { serverName } : {}) })}
      onClose={props.onClose}
    >
      <SelectField label="Way in" value={label} choices={WAY_CHOICES} onChange={setLabel} />
      {way.security === "tls" ? (
        <>
          <TextField
            label="Domain"
            optional
            hint="{node} stands for each worker's name."
            placeholder="{node}.example.org"
            value={domain}
            onChange={setDomain}
            error={fieldError(action.problem, "serverName")}
          />
          <AcmeNotice />
        </>
      ) : null}
    </FormDialog>
  );
}
