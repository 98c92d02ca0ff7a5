import { apiPath } from "~/platform/api/paths";
import type { FirewallNode } from "~/platform/api/schema";
import { Card, CardHead } from "~/platform/ui/Card";
import { State } from "~/platform/ui/State";
import { tableStyles } from "~/platform/ui/Table";
import type { Tone } from "~/platform/ui/tone";
import { CellTable } from "./CellTable";
import styles from "./Firewall.module.css";
import { useFirewall } from "./useFirewall";

const TONES: Record<FirewallNode["state"], Tone> = {
  active: "ok",
  trial: "busy",
  disabled: "idle",
  stopped: "warn",
  unsupported: "warn",
  failed: "bad",
  unreachable: "bad",
};

/** Shows whether each node enforces its rules. */
export function NodeStates({ onSelect }: { onSelect(node: string): void }) {
  const { data, error } = useFirewall(apiPath("firewall/nodes"));
  return (
    <Card>
      <CardHead title="Nodes" text="Select a node to see its counters and dropped packets." />
      <div className={styles["body"]}>
        <CellTable
          label="Nodes"
          empty="There are no nodes."
          error={error}
          columns={["Node", "State", "Note"]}
          rows={data?.items.map(({ name, state, message }) => ({
            key: name,
            cells: [
              <button
                key="name"
                type="button"
                className={tableStyles["nameButton"]}
                onClick={() => onSelect(name)}
              >
                {name}
              </button>,
              <State key="state" state={state} tone={TONES[state]} />,
              message,
            ],
          }))}
        />
      </div>
    </Card>
  );
}
