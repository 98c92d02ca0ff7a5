import { Archive, EllipsisVertical, Trash2 } from "lucide-react";
import { pagesOf } from "~/platform/api/paths";
import type { Cluster, ClusterLink } from "~/platform/api/types/cluster";
import { useDialog } from "~/platform/navigation/useDialog";
import { useWriteReason } from "~/platform/session/useWriteReason";
import { CopyLine } from "~/platform/ui/Copy";
import { IconButton } from "~/platform/ui/IconButton";
import { Menu, MenuItem } from "~/platform/ui/Menu";
import { Notice } from "~/platform/ui/Notice";
import { State } from "~/platform/ui/State";
import { relative } from "~/platform/util/time";
import { useNow } from "~/platform/util/useNow";
import { Count } from "./ClusterCard";
import styles from "./ClusterCard.module.css";

/** A linked cluster's card: its last reported state and the age of that report. */
export function LinkedCard(props: { cluster: Cluster; link: ClusterLink }) {
  const { cluster, link } = props;
  const { counts, status } = cluster;
  const archived = status.state === "Archived";
  const now = useNow();
  return (
    <article className={styles["card"]}>
      <header className={styles["head"]}>
        <h2 className={styles["name"]}>
          {archived ? (
            cluster.name
          ) : (
            <a href={`${pagesOf(cluster.id)}/clusters/self`}>{cluster.name}</a>
          )}
        </h2>
        {link.awaySince === null ? (
          <State state={status.state} pill />
        ) : (
          <State state={status.state} tone="warn" label="Unreachable" pill />
        )}
        <span className={styles["since"]}>
          {link.seenAt === null ? link.addresses[0] : `seen ${relative(link.seenAt, now)}`}
        </span>
        <Actions cluster={cluster} archived={archived} />
      </header>
      {status.why ? (
        <div className={styles["notice"]}>
          <Notice tone={archived ? "info" : "warn"}>{status.why}</Notice>
        </div>
      ) : null}
      {cluster.deletion ? (
        <div className={styles["notice"]}>
          <CopyLine text={cluster.deletion.restoreCommand} name="Copy the restore command" wrap />
        </div>
      ) : null}
      {link.seenAt === null ? null : (
        <dl className={styles["counts"]}>
          <Count name="Masters" value={counts.masters} />
          <Count name="Workers" value={counts.workers} />
          <Count name="Inbounds" value={counts.inbounds} />
          <Count name="Routes" value={counts.routes} />
          <Count name="Users" value={counts.users} />
          <Count name="Online" value={counts.online} />
        </dl>
      )}
      {(status.warnings ?? []).map((warning) => (
        <div key={warning} className={styles["notice"]}>
          <Notice tone="warn">{warning}</Notice>
        </div>
      ))}
    </article>
  );
}

function Actions(props: { cluster: Cluster; archived: boolean }) {
  const { cluster, archived } = props;
  const { show } = useDialog();
  const reason = useWriteReason();
  return (
    <span className={styles["actions"]}>
      <Menu
        trigger={
          <IconButton name={`Actions for ${cluster.name}`} icon={<EllipsisVertical size={15} />} />
        }
      >
        {archived ? null : (
          <MenuItem
            icon={<Archive size={14} />}
            reason={reason}
            onSelect={() => show("delete-cluster", cluster.id)}
          >
            Unlink…
          </MenuItem>
        )}
        <MenuItem
          danger
          icon={<Trash2 size={14} />}
          reason={reason}
          onSelect={() => show("forget-cluster", cluster.id)}
        >
          Forget…
        </MenuItem>
      </Menu>
    </span>
  );
}
