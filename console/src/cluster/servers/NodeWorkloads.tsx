import { useQuery } from "@tanstack/react-query";
import { call } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import type { Node } from "~/platform/api/types/cluster";
import { Fact, Facts } from "~/platform/ui/Facts";
import { More } from "~/platform/ui/More";
import styles from "~/platform/ui/panel.module.css";

/** What a node runs, and what each operation on the node does to it. */
export function NodeWorkloads(props: { node: Node }) {
  const { id, revision } = props.node;
  const { data } = useQuery({
    queryKey: ["workloads", id, revision],
    queryFn: ({ signal }) => call(apiPath("nodes/{node}/workloads", id), { signal }),
    gcTime: 0,
    retry: false,
  });
  return data === undefined || data.items.length === 0 ? null : (
    <section className={styles["section"]}>
      <h3>What happens to its workloads</h3>
      {data.items.map(({ kind, names, outcomes }) => (
        <More key={kind} label={`${kind} (${names.length})`}>
          <p>{names.join(", ")}</p>
          <Facts>
            <Fact name="Agent restarts">{outcomes.agentRestart}</Fact>
            <Fact name="Node reboots">{outcomes.reboot}</Fact>
            <Fact name="Node is drained">{outcomes.drain}</Fact>
            <Fact name="Node is removed">{outcomes.removal}</Fact>
            <Fact name="Node is lost">{outcomes.loss}</Fact>
            <Fact name="Cluster is restored">{outcomes.restore}</Fact>
          </Facts>
        </More>
      ))}
    </section>
  );
}
