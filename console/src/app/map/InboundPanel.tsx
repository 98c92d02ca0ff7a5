import { Pencil, Trash2 } from "lucide-react";
import type { Inbound } from "~/platform/api/types/vpn";
import { useDialog } from "~/platform/navigation/useDialog";
import { useWriteReason } from "~/platform/session/useWriteReason";
import { InboundFacts } from "~/vpn/inbounds/InboundFacts";
import { useMap } from "./view/mapContext";
import { useOnlineOf } from "~/vpn/inbounds/useOnline";
import { Button } from "~/platform/ui/Button";
import { Fact, Facts } from "~/platform/ui/Facts";
import { Menu } from "~/platform/ui/Menu";
import { Notice } from "~/platform/ui/Notice";
import { State } from "~/platform/ui/State";
import { day } from "~/platform/util/time";
import styles from "~/platform/ui/panel.module.css";

export function InboundPanel(props: { inbound: Inbound }) {
  const { inbound } = props;
  const { choose, menuOf } = useMap();
  const { show } = useDialog();
  const reason = useWriteReason("topology");
  const online = useOnlineOf(inbound);
  const { state, why } = inbound.status;
  return (
    <>
      <h2 className={styles["title"]}>
        <span>{inbound.name}</span>
        <State state={state} pill />
      </h2>
      <p className={styles["sub"]}>{inbound.stack}</p>
      {why ? (
        <div className={styles["notices"]}>
          <Notice tone={state === "Failed" ? "bad" : state === "Unavailable" ? "warn" : "info"}>
            {why}
          </Notice>
        </div>
      ) : null}
      <div className={styles["actions"]}>
        <Button
          icon={<Pencil size={14} />}
          reason={reason}
          onClick={() => show("edit-inbound", inbound.id)}
        >
          Edit…
        </Button>
        <Button
          look="danger"
          icon={<Trash2 size={14} />}
          reason={reason}
          onClick={() => show("delete-inbound", inbound.id)}
        >
          Delete…
        </Button>
        <Menu align="start" trigger={<Button className={styles["wide"]}>Move to route…</Button>}>
          {menuOf(inbound)}
        </Menu>
      </div>
      <section className={styles["section"]}>
        <h3>Details</h3>
        <Facts>
          <Fact name="Server">
            <button
              type="button"
              className={styles["link"]}
              onClick={() => choose({ kind: "node", id: inbound.node })}
            >
              {inbound.nodeName}
            </button>
          </Fact>
          <Fact name="Route">{inbound.routeName || "None: no user is sent here"}</Fact>
          <Fact name="Users online">{online.toLocaleString("en")}</Fact>
          <InboundFacts inbound={inbound} />
          <Fact name="Created">{day(inbound.createdAt)}</Fact>
        </Facts>
      </section>
    </>
  );
}
