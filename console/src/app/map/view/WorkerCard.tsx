import { UserRound } from "lucide-react";
import type { ReactNode } from "react";
import type { Inbound } from "~/platform/api/types/vpn";
import { useStale } from "~/platform/live/hooks";
import { Dot } from "~/platform/ui/State";
import { cx } from "~/platform/util/cx";
import { sentence } from "~/platform/util/words";
import type { Worker } from "~/vpn/topology/graph";
import styles from "./Card.module.css";
import { Figures, Online } from "./Figures";
import { HopRow } from "./HopRow";
import type { CardProps } from "./MasterCard";
import { nodeState } from "~/cluster/servers/nodeState";

/** A worker's card: its state, metrics and inbounds. */
export function WorkerCard(
  props: CardProps & {
    worker: Worker;
    anchors?(inbound: Inbound): ReactNode;
    children(inbound: Inbound): ReactNode;
  },
) {
  const { node, inbounds, hops } = props.worker;
  const { word, tone } = nodeState(node, useStale());
  const plain = word === "Ready";
  return (
    <article className={cx(styles["card"], props.selected && styles["selected"])}>
      <div className={styles["head"]}>
        <Dot tone={tone} />
        <button type="button" className={styles["name"]} onClick={props.onSelect}>
          {node.name}
        </button>
        <span className={styles["zone"]}>{node.zone}</span>
        {plain ? null : <span className={cx(styles["word"], styles[tone])}>{shortWord(word)}</span>}
        <span className={styles["online"]} title="Users online">
          <UserRound size={12} aria-hidden />
          <Online node={node.id} />
          <span className="visually-hidden"> users online</span>
        </span>
      </div>
      <div className={styles["figures"]}>
        <Figures node={node.id} />
      </div>
      {inbounds.length + hops.length === 0 ? (
        <p className={styles["bare"]}>No inbound yet: it carries no traffic</p>
      ) : (
        <ul className={styles["inbounds"]}>
          {inbounds.map((inbound) => (
            <li key={inbound.id}>{props.children(inbound)}</li>
          ))}
          {hops.map((hop) => (
            <li key={hop.inbound.id}>
              <HopRow hop={hop}>{props.anchors?.(hop.inbound)}</HopRow>
            </li>
          ))}
        </ul>
      )}
    </article>
  );
}

function shortWord(word: string): string {
  return word === "Ready, with a warning" ? "Warning" : sentence(word);
}
