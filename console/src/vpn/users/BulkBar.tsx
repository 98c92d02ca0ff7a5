import { X } from "lucide-react";

import { Button } from "~/platform/ui/Button";
import { IconButton } from "~/platform/ui/IconButton";
import { plural } from "~/platform/util/words";
import type { Selection } from "./bulk";
import { CHANGES, type Change } from "./ChangeUsers";
import { exportCsv } from "./csv";
import styles from "./UsersTable.module.css";

/** The toolbar of actions for the selected users. */
export function BulkBar(props: {
  selection: Selection;
  reason: string | undefined;
  onChange(change: Change): void;
  onClear(): void;
}) {
  const { selection, reason } = props;
  return (
    <div className={styles["bulk"]} role="toolbar" aria-label="Selected users">
      <span className={styles["bulkCount"]} role="status">
        {plural(selection.count, "user")} chosen
      </span>
      {CHANGES.map(({ value, label }) => (
        <Button
          key={value}
          size="small"
          {...(value === "delete" ? { look: "danger" } : {})}
          reason={reason}
          onClick={() => props.onChange(value)}
        >
          {label}…
        </Button>
      ))}
      <Button size="small" onClick={() => exportCsv(selection)}>
        Export CSV
      </Button>
      <IconButton
        size="small"
        name="Clear selection"
        icon={<X size={14} />}
        onClick={props.onClear}
      />
    </div>
  );
}
