import { RefreshCw } from "lucide-react";
import { call } from "~/api/client";
import { apiPath } from "~/api/paths";
import { asProblem } from "~/api/problem";
import type { SplitList } from "~/api/types/vpn";
import { useWriteReason } from "~/app/useWriteReason";
import { useStreamed } from "~/live/useList";
import { type Column, Parts } from "~/pages/parts/Parts";
import { IconButton } from "~/ui/IconButton";
import { warn } from "~/ui/toasts";
import { exact } from "~/util/time";
import styles from "./RoutesPage.module.css";
import { EditSplitList, NewSplitList } from "./SplitListForm";

const COLUMNS: readonly Column<SplitList>[] = [
  { name: "Entries", of: (list) => list.entries.toLocaleString("en") },
  { name: "Countries", of: (list) => list.countries.join(", ").toUpperCase() || "–" },
  {
    name: "Downloaded",
    of: (list) => (list.sources.length === 0 ? "No sources" : <Downloaded list={list} />),
  },
];

/** Lists the destinations that routes and inbounds use for split tunnelling. */
export function SplitLists() {
  return (
    <Parts
      title="Split lists"
      text="Sites that bypass the VPN, or that alone use it. Choose a list in a route or an inbound."
      add="New split list"
      empty="There is none yet. All internet traffic goes through the VPN."
      adminsOnly
      list={useStreamed("split-lists")}
      one={(id) => apiPath("split-lists/{splitlist}", id)}
      columns={COLUMNS}
      form={NewSplitList}
      editor={EditSplitList}
    />
  );
}

function Downloaded({ list }: { list: SplitList }) {
  const { downloadedAt, error, skippedLines, runningInEpoch } = list.status;
  const reason = useWriteReason();
  const refresh = () =>
    call(apiPath("split-lists/{splitlist}:refresh", list.id), { method: "POST" }).catch(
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
