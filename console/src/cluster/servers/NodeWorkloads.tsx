import { useItems } from "~/platform/live/hooks";
import { Notice } from "~/platform/ui/Notice";
import { useSettled } from "~/platform/util/useSettled";
import { useQuery } from "@tanstack/react-query";
import { call } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import type { Node } from "~/platform/api/types/cluster";
import { Fact, Facts } from "~/platform/ui/Facts";
import { More } from "~/platform/ui/More";
import styles from "~/platform/ui/panel.module.css";

const SETTLED_MILLIS = 300;

/** The master's list of what a node runs. It is read again when anything in it may have changed. */
function useWorkloads({ id, revision }: Node) {
  const here = [
    ...useItems("instances").items.filter(({ status }) => status.node === id),
    ...useItems("inbounds").items.filter(({ node }) => node === id),
    ...useItems("volumes").items,
    ...useItems("clusters").items,
  ];
  const changes = useSettled(here.map((each) => each.revision).join(), SETTLED_MILLIS);
  return useQuery({
    queryKey: ["workloads", id, revision, changes],
    queryFn: ({ signal }) => call(apiPath("nodes/{node}/workloads", id), { signal }),
    placeholderData: (last, query) => (query?.queryKey[1] === id ? last : undefined),
    gcTime: 0,
    retry: false,
  }).data;
}

/** Says whether a node's drain is complete. */
export function DrainProgress({ node }: { node: Node }) {
  const leaving = useWorkloads(node)?.items.flatMap((workload) => workload.leaving);
  if (leaving === undefined) {
    return null;
  }
  return leaving.length > 0 ? (
    <Notice tone="warn" title="The drain is not complete.">
      Still on this node: {leaving.join(", ")}. Each moves once another worker has room for it.
    </Notice>
  ) : (
    <Notice tone="warn">
      Drained: connected users stay, new ones are sent elsewhere. All that can move has moved.
    </Notice>
  );
}

/** What a node runs, and what each operation on the node does to it. */
export function NodeWorkloads(props: { node: Node }) {
  const data = useWorkloads(props.node);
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
