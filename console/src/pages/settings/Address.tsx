import { useItems } from "~/live/hooks";
import { Card, CardHead } from "~/ui/Card";
import { Fact, Facts } from "~/ui/Facts";
import { Notice } from "~/ui/Notice";
import styles from "./SettingsPage.module.css";

const UNSET = "No stable address is set. On a master, run: covey address set --help";

/** What leads to the cluster whichever master is active. */
export function Address() {
  const address = useItems("clusters").items.find((c) => c.self)?.address;
  return (
    <Card>
      <CardHead title="Address" text="Reaches the cluster whichever master is active." />
      <div className={styles["pad"]}>
        {address === undefined ? (
          <Notice tone="info">{UNSET}</Notice>
        ) : (
          <Facts>
            <Way name="Virtual IP" to={address.virtualIp?.address} />
            <Way name="DNS name" to={address.dnsName?.name} />
            <Way name="DNS zone" to={address.dnsZone?.name} />
            <Way name="Load balancer" to={address.balancer} />
          </Facts>
        )}
      </div>
    </Card>
  );
}

function Way(props: { name: string; to: string | undefined }) {
  return props.to === undefined ? null : (
    <Fact name={props.name}>
      <code>{props.to}</code>
    </Fact>
  );
}
