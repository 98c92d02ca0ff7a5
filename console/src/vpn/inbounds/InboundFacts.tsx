import type { Inbound } from "~/platform/api/types/vpn";
import styles from "~/platform/ui/panel.module.css";
import { CopyButton } from "~/platform/ui/Copy";
import { Fact } from "~/platform/ui/Facts";
import { day, span } from "~/platform/util/time";

/** An inbound's settings, for the map's panel and for its own page. */
export function InboundFacts({ inbound }: { inbound: Inbound }) {
  return (
    <>
      <Fact name="Port">{inbound.port}</Fact>
      {inbound.hops.map((hop, at) => (
        <Fact key={hop} name={`Hop ${at + 2}`}>
          {inbound.hopNames[at]}, port {inbound.hopPorts[at]}
        </Fact>
      ))}
      {protocolFacts(inbound).map(([name, value]) => (
        <Fact key={name} name={name}>
          {value}
        </Fact>
      ))}
      <Fact name="Torrents">{inbound.blockTorrents ? "Blocked" : "Allowed"}</Fact>
      <Fact name="Blocked ports">
        {[...(inbound.allowSmtp ? [] : ["25"]), ...inbound.blockedPorts].join(", ") || "None"}
      </Fact>
      <Fact name="Connection log">
        {inbound.connectionLogSeconds === 0 ? "Off" : span(inbound.connectionLogSeconds)}
      </Fact>
      <Fact name="Private networks">{inbound.allowedNetworks.join(", ") || "Blocked"}</Fact>
      {inbound.security === "reality" ? (
        <>
          <Fact name="Short ids">
            <span className={styles["mono"]}>{inbound.shortIds.join(", ")}</span>
          </Fact>
          <Fact name="Public key">
            <span className={styles["row"]}>
              <span className={`${styles["rowName"]} ${styles["mono"]}`}>{inbound.publicKey}</span>
              <CopyButton text={inbound.publicKey} name="Copy public key" />
            </span>
          </Fact>
        </>
      ) : null}
    </>
  );
}

function protocolFacts(inbound: Inbound) {
  return Object.entries({
    "Masquerade site": inbound.masquerade,
    "Server names": inbound.serverNames.join(", "),
    Path: inbound.path,
    Cipher: inbound.cipher,
    "Advertised as": inbound.advertise.join(", "),
    "Certificate until": inbound.certificateExpiresAt && day(inbound.certificateExpiresAt),
  }).filter(([, value]) => value);
}
