import { SELF, apiPath } from "~/platform/api/paths";
import type { Exit } from "~/platform/api/types/vpn";
import { editAction, removeConfirmed } from "~/platform/kinds/kind";
import { kindPages } from "~/platform/kinds/kindPages";
import { useStreamed } from "~/platform/live/useList";
import { EditExit, NewExit } from "./ExitForm";
import styles from "./RoutesPage.module.css";

/** The proxies, tunnels and addresses through which chosen VPN traffic leaves. */
export const { List: Exits, Item } = kindPages<Exit>({
  noun: "Exit",
  title: "Exits",
  text: "Send chosen sites through a proxy, WireGuard, another worker or a second address.",
  empty: "There is none yet. Traffic leaves from each worker's own address.",
  path: `${SELF}/routes/exits`,
  home: `${SELF}/routes`,
  scope: "topology",
  useList: () => useStreamed("exits"),
  columns: [
    { name: "Through", of: (exit) => exit.via },
    { name: "Takes", of: (exit) => (exit.allTraffic ? "All traffic" : exit.splitListName) },
    { name: "When down", of: (exit) => (exit.whenDown === "block" ? "Blocks" : "Goes direct") },
    {
      name: "State",
      of: ({ status }) =>
        status.why ? <span className={styles["warn"]}>Down. {status.why}</span> : status.state,
    },
  ],
  facts: [
    { name: "Routes", of: (exit) => exit.routeNames.join(", ") || "All" },
    { name: "Workers", of: (exit) => exit.nodeNames.join(", ") || "All" },
    { name: "Probe URL", of: (exit) => exit.probeUrl },
  ],
  create: { label: "New exit", form: NewExit },
  actions: [editAction(EditExit), removeConfirmed((id) => apiPath("exits/{exit}", id))],
});
