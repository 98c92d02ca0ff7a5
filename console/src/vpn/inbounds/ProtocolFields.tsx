import type { Inbound } from "~/platform/api/types/vpn";
import { More } from "~/platform/ui/More";
import { Notice } from "~/platform/ui/Notice";
import { SelectField } from "~/platform/ui/SelectField";
import { AcmeTerms, CertificateFields } from "~/cluster/certificates/CertificateFields";
import { COUNT_OR_NONE } from "~/platform/forms/codecs";
import { ConnectionFields } from "./ConnectionFields";
import { MasqueradeFields } from "./MasqueradeFields";
import { useEnclosingForm } from "~/platform/forms/useForm";

type Stack = Pick<Inbound, "protocol" | "transport" | "security">;

export const REALITY: Stack = { protocol: "vless", transport: "tcp", security: "reality" };
const TLS: Stack = { ...REALITY, security: "tls" };

/** The combinations that the console offers. The API also takes legacy ones. */
const STACKS: readonly (readonly [label: string, Stack, hint: string])[] = [
  ["VLESS + Reality", REALITY, "Needs no domain"],
  ["VLESS + gRPC + Reality", { ...REALITY, transport: "grpc" }, "Few connections"],
  ["VLESS + XHTTP + Reality", { ...REALITY, transport: "xhttp" }, "Not for sing-box"],
  ["VLESS + WebSocket + TLS", { ...TLS, transport: "ws" }, "For a CDN"],
  ["VLESS + gRPC + TLS", { ...TLS, transport: "grpc" }, "Few connections"],
  ["VLESS + XHTTP + TLS", { ...TLS, transport: "xhttp" }, "Not for sing-box"],
  ["Trojan + TLS", { ...TLS, protocol: "trojan" }, "Needs a domain"],
  ["Hysteria2", { ...TLS, protocol: "hysteria2", transport: "quic" }, "Over UDP; needs a domain"],
  [
    "Shadowsocks 2022",
    { ...TLS, protocol: "shadowsocks", security: "none" },
    "Its own TCP and UDP port",
  ],
];

const PARTS = ["protocol", "transport", "security"] as const;

/** Chooses an inbound's protocol, transport and encryption together. */
export function ProtocolField(props: { onChange?(): void }) {
  const form = useEnclosingForm<"AddFallbackRequest">();
  const chosen = STACKS.find(([, stack]) =>
    PARTS.every((part) => stack[part] === form.values[part]),
  );

  function choose(next: string) {
    const stack = STACKS.find(([label]) => label === next)?.[1] ?? REALITY;
    PARTS.forEach((part) => form.set(part, stack[part]));
    props.onChange?.();
  }

  return (
    <>
      <SelectField
        label="Protocol and transport"
        value={chosen?.[0] ?? ""}
        choices={STACKS.map(([label, , hint]) => ({ value: label, label, hint }))}
        onChange={choose}
      />
      {PARTS.map((part) => (
        <form.Fixed key={part} name={part} value={form.values[part]} />
      ))}
    </>
  );
}

/** An inbound's site, names, certificate and addresses, as far as its protocol has them. */
export function ProtocolSettings({ protocol, security, transport }: Stack) {
  const form = useEnclosingForm<"UpdateInboundRequest">();
  return (
    <>
      {security === "reality" ? <MasqueradeFields /> : null}
      {security === "tls" ? (
        <>
          <form.Text name="serverNames" label="Domain" placeholder="vpn.example.org" />
          <AcmeNotice />
          <More label="Another certificate">
            <form.Switch
              name="selfSigned"
              label="Self-signed"
              hint="For a CDN. Older apps refuse it."
            />
            <CertificateFields />
          </More>
        </>
      ) : null}
      <More label="Addresses and availability">
        <form.Text
          name="advertise"
          label="Advertised addresses"
          optional
          hint="A CDN or relay that apps get instead of the worker. Separate several by commas."
          placeholder="cdn.example.org:443"
        />
        {security === "reality" ? (
          <form.Text
            name="serverNames"
            label="SNI"
            optional
            hint="What apps may ask for, if not the site itself."
          />
        ) : null}
        {transport === "tcp" || transport === "quic" ? null : (
          <form.Text name="path" label={transport === "grpc" ? "gRPC service" : "Path"} optional />
        )}
        <form.Switch name="fallback" label="Fallback" help />
        <form.Switch name="enabled" label="Enabled" />
        <form.Switch name="listed" label="Listed" help />
        <form.Text name="displayName" label="Shown in apps as" optional help />
        <form.Text name="position" label="Position in apps" as={COUNT_OR_NONE} placeholder="Last" />
      </More>
      <ConnectionFields protocol={protocol} transport={transport} security={security} />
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
