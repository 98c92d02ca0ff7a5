import { RefreshCw } from "lucide-react";
import { call } from "~/platform/api/client";
import { SELF, apiPath } from "~/platform/api/paths";
import { asProblem } from "~/platform/api/problem";
import type { SplitList } from "~/platform/api/types/vpn";
import { useWriteReason } from "~/platform/session/useWriteReason";
import { editAction, removeConfirmed } from "~/platform/kinds/kind";
import { kindPages } from "~/platform/kinds/kindPages";
import { useStreamed } from "~/platform/live/useList";
import { IconButton } from "~/platform/ui/IconButton";
import { warn } from "~/platform/ui/toasts";
import { exact } from "~/platform/util/time";
import styles from "./RoutesPage.module.css";
import { EditSplitList, NewSplitList } from "./SplitListForm";

/** The destinations that routes and inbounds use for split tunnelling. */
export const { List: SplitLists, Item } = kindPages<SplitList>({
  noun: "Split list",
  title: "Split lists",
  text: "Sites that bypass the VPN, or that alone use it. Choose a list in a route or an inbound.",
  empty: "There is none yet. All internet traffic goes through the VPN.",
  path: `${SELF}/routes/split-lists`,
  home: `${SELF}/routes`,
  scope: "other",
  useList: () => useStreamed("split-lists"),
  columns: [
    { name: "Entries", of: (list) => list.entries.toLocaleString("en") },
    { name: "Countries", of: (list) => list.countries.join(", ").toUpperCase() || "–" },
    {
      name: "Downloaded",
      of: (list) => (list.sources.length === 0 ? "No sources" : <Downloaded list={list} />),
    },
  ],
  facts: [
    { name: "Domains", of: (list) => list.domains.join(", ") },
    { name: "Networks", of: (list) => list.networks.join(", ") },
    { name: "Sources", of: (list) => list.sources.join(", ") },
  ],
  create: { label: "New split list", form: NewSplitList },
  actions: [
    editAction(EditSplitList),
    removeConfirmed((id) => apiPath("split-lists/{splitList}", id)),
  ],
});

function Downloaded({ list }: { list: SplitList }) {
  const { downloadedAt, error, skippedLines, runningInEpoch } = list.status;
  const reason = useWriteReason();
  const refresh = () =>
    call(apiPath("split-lists/{splitList}:refresh", list.id), { method: "POST" }).catch(
      (problem: unknown) => warn(`${list.name} is not refreshed`, asProblem(problem).detail),
    );
  return (
    <>
      <span className={styles["name"]}>
        {downloadedAt ? exact(downloadedAt) : "Not yet, so it has no effect"}
        {skippedLines > 0 ? ` (unreadable lines: ${skippedLines})` : ""}
        <IconButton
          size="small"
          name={`Download ${list.name} now`}
          icon={<RefreshCw size={14} />}
          reason={reason ?? (runningInEpoch ? "It is being downloaded." : undefined)}
          onClick={() => void refresh()}
        />
      </span>
      {error ? <p className={styles["warn"]}>{error}</p> : null}
    </>
  );
}
