import { apiPath } from "~/platform/api/paths";
import { Card, CardHead } from "~/platform/ui/Card";
import { State } from "~/platform/ui/State";
import { exact } from "~/platform/util/time";
import { CellTable } from "./CellTable";
import styles from "./Firewall.module.css";
import { useFirewall } from "./useFirewall";

const MAX_ENTRIES = 100;

const action = (name: string) => (
  <State state={name.toLowerCase()} tone={name === "ACCEPT" ? "ok" : "bad"} />
);

/** One node's rules with their counters, and the packets that it has logged. */
export function NodeActivity({ node }: { node: string }) {
  const { data, error } = useFirewall(apiPath("firewall/nodes/{node}", node));
  return (
    <>
      <Card>
        <CardHead
          title={`Counters of ${node}`}
          text="In each chain, the first matching rule decides."
        />
        <div className={styles["body"]}>
          <CellTable
            label="Counters"
            empty="The node has no rules."
            error={error}
            columns={["Chain", "Rule", "Section", "Action", "Packets"]}
            rows={data?.rules.map(({ rule, packets }) => ({
              key: rule.id,
              cells: [
                rule.chain,
                rule.text,
                rule.line === null ? rule.section : `${rule.section}, line ${rule.line}`,
                action(rule.action),
                packets?.toLocaleString() ?? "–",
              ],
            }))}
          />
        </div>
      </Card>
      <Card>
        <CardHead
          title={`Log of ${node}`}
          text={`The last ${MAX_ENTRIES} logged packets, newest first.`}
        />
        <div className={styles["body"]}>
          <CellTable
            label="Log"
            empty="Nothing is logged. The option “log_level_in: info” logs what the policy drops."
            error={error}
            columns={["Time", "Action", "Protocol", "From", "To", "Rule"]}
            rows={data?.log
              .slice(-MAX_ENTRIES)
              .toReversed()
              .map((entry, index) => ({
                key: String(index),
                cells: [
                  exact(entry.at),
                  action(entry.action),
                  entry.protocol,
                  entry.source,
                  entry.destination,
                  entry.rule,
                ],
              }))}
          />
        </div>
      </Card>
    </>
  );
}
