import { CornerDownRight } from "lucide-react";
import type { ReactNode } from "react";
import { cx } from "~/platform/util/cx";
import type { Hop } from "~/vpn/topology/hops";
import styles from "./InboundRow.module.css";
import { useMap } from "./mapContext";

/** A later hop of a chain on its worker's card. It selects the chain's inbound. */
export function HopRow(props: { hop: Hop; children?: ReactNode }) {
  const { inbound, number, exit } = props.hop;
  const { choice, choose } = useMap();
  return (
    <div className={cx(styles["row"], choice?.id === inbound.id && styles["selected"])}>
      <CornerDownRight size={12} aria-hidden />
      <button
        type="button"
        className={styles["name"]}
        onClick={() => choose({ kind: "inbound", id: inbound.id })}
      >
        {exit ? "Exit" : `Hop ${number}`} of {inbound.name}
      </button>
      {props.children}
    </div>
  );
}
