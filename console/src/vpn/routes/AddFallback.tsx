import { sender } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import type { Route } from "~/platform/api/types/vpn";
import { FormDialog } from "~/platform/forms/FormDialog";
import { AcmeNotice, ProtocolField, REALITY } from "~/vpn/inbounds/ProtocolFields";
import { useAction } from "~/platform/forms/useAction";
import { useForm } from "~/platform/forms/useForm";

export default function AddFallback({ item, onClose }: { item: Route; onClose(): void }) {
  const form = useForm("AddFallbackRequest", { ...REALITY, transport: "grpc" });
  const action = useAction(
    sender("POST", apiPath("routes/{route}:add-fallback", item.id)),
    onClose,
  );
  return (
    <FormDialog
      scope="topology"
      title={`Add a fallback to ${item.name}`}
      description="Each server of the route gets a second inbound with another protocol or transport. It also has another TLS fingerprint, and usually another port, which your provider's firewall must allow. Apps with a sing-box, Mihomo or Xray profile switch by themselves. Other apps show one more line."
      submit="Add fallback"
      form={form}
      action={action}
      onClose={onClose}
    >
      <ProtocolField />
      {form.values.security === "reality" ? (
        <form.Text name="masquerade" label="Masquerade site" optional help />
      ) : null}
      {form.values.security === "tls" ? (
        <>
          <form.Text
            name="serverName"
            label="Domain"
            optional
            hint="{node} stands for each worker's name."
            placeholder="{node}.example.org"
          />
          <AcmeNotice />
        </>
      ) : null}
    </FormDialog>
  );
}
