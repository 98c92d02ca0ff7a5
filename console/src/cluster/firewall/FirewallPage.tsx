import { RefreshCw } from "lucide-react";
import { useEffect } from "react";
import { apiPath } from "~/platform/api/paths";
import { asProblem } from "~/platform/api/problem";
import { useEvents } from "~/cluster/notifications/useEvents";
import { Button } from "~/platform/ui/Button";
import { Notice } from "~/platform/ui/Notice";
import { Page } from "~/platform/ui/Page";
import { Skeleton } from "~/platform/ui/Skeleton";
import { useParam } from "~/platform/util/useParam";
import { ConnectionTest } from "./ConnectionTest";
import styles from "./Firewall.module.css";
import { Macros } from "./Macros";
import { NodeActivity } from "./NodeActivity";
import { NodeStates } from "./NodeStates";
import { PendingChange } from "./PendingChange";
import { RulesEditor } from "./RulesEditor";
import { useFirewall, useRefresh } from "./useFirewall";

/** The firewall's configuration, and each node's state, counters and log. */
export default function FirewallPage() {
  const { data, error, dataUpdatedAt } = useFirewall(apiPath("firewall"));
  const [node, setNode] = useParam("node");
  const refresh = useRefresh();
  const lastChange = useEvents().events.find((event) => event.reason.startsWith("firewall_"))?.id;
  useEffect(() => {
    if (lastChange !== undefined) {
      refresh();
    }
  }, [lastChange, refresh]);
  return (
    <Page
      title="Firewall"
      text="One set of rules for nodes, instances and elastic clusters."
      actions={
        <>
          <Macros />
          <Button icon={<RefreshCw size={15} />} onClick={refresh}>
            Refresh
          </Button>
        </>
      }
    >
      {error ? <Notice tone="bad">{asProblem(error).detail}</Notice> : null}
      {data?.pending ? (
        <PendingChange key={data.pending.version} change={data.pending} readAt={dataUpdatedAt} />
      ) : null}
      {data?.warnings.map((warning) => (
        <Notice key={warning} tone="warn">
          {warning}
        </Notice>
      ))}
      {data === undefined ? <Skeleton rows={6} /> : <RulesEditor firewall={data} />}
      <div className={styles["columns"]}>
        <NodeStates onSelect={setNode} />
        <ConnectionTest />
      </div>
      {node === null ? null : <NodeActivity node={node} />}
    </Page>
  );
}
