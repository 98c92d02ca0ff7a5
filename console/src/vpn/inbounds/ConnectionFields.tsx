import type { Inbound } from "~/platform/api/types/vpn";
import { FieldRow } from "~/platform/ui/Field";
import { More } from "~/platform/ui/More";
import { COUNT_OR_NONE, listOf } from "~/platform/forms/codecs";
import { useEnclosingForm } from "~/platform/forms/useForm";

const FINGERPRINTS = ["chrome", "firefox", "safari", "ios", "edge", "qq", "random"];
const XHTTP_MODES = ["auto", "packet-up", "stream-up", "stream-one"];

function choices(words: readonly string[]) {
  return words.map((value) => ({ value, label: value }));
}

/** An inbound's settings against blocking, as far as its protocol has them. */
export function ConnectionFields(props: Pick<Inbound, "protocol" | "transport" | "security">) {
  const { protocol, transport, security } = props;
  const form = useEnclosingForm<"UpdateInboundRequest">();
  if (protocol === "shadowsocks") {
    return null;
  }
  if (protocol === "hysteria2") {
    return (
      <More label="Advanced">
        <form.Text name="salamander" label="Obfuscation key" optional help />
      </More>
    );
  }
  return (
    <More label="Advanced">
      <FieldRow>
        <form.Select
          name="fingerprint"
          label="TLS fingerprint"
          hint="The browser that apps imitate."
          choices={choices(security === "reality" ? [...FINGERPRINTS, "randomized"] : FINGERPRINTS)}
        />
        <form.Text
          name="fragment"
          label="Fragmentation"
          hint="Bytes, then milliseconds between pieces."
          placeholder="100-200,10-20"
          optional
        />
      </FieldRow>
      {security === "tls" ? <form.Text name="alpn" label="ALPN" optional help /> : null}
      {protocol === "vless" && transport === "tcp" ? null : (
        <form.Text
          name="multiplex"
          label="Connections in one tunnel"
          as={COUNT_OR_NONE}
          placeholder="No multiplexing"
        />
      )}
      {transport === "xhttp" ? (
        <>
          <FieldRow>
            <form.Select name="xhttpMode" label="XHTTP mode" choices={choices(XHTTP_MODES)} />
            <form.Text name="xhttpPadding" label="Padding" placeholder="100-1000" suffix="bytes" />
          </FieldRow>
          <form.Area
            name="xhttpExtra"
            label="Further XHTTP settings"
            as={listOf("\n", /\n/)}
            optional
            mono
            help
          />
        </>
      ) : null}
    </More>
  );
}
