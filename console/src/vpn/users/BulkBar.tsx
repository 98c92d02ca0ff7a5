import { X } from "lucide-react";
import { useState } from "react";
import type { User } from "~/platform/api/types/vpn";
import { Button } from "~/platform/ui/Button";
import { IconButton } from "~/platform/ui/IconButton";
import { plural } from "~/platform/util/words";
import { CHANGES, type Change, ChangeUsers } from "./ChangeUsers";
import styles from "./UsersTable.module.css";

/** The toolbar of actions for the selected users. */
export function BulkBar(props: {
  users: readonly User[];
  reason: string | undefined;
  onClear(): void;
}) {
  const { users, reason } = props;
  const [change, setChange] = useState<Change>();
  return (
    <div className={styles["bulk"]} role="toolbar" aria-label="Selected users">
      <span className={styles["bulkCount"]} role="status">
        {plural(users.length, "user")} chosen
      </span>
      {CHANGES.map(({ value, label }) => (
        <Button
          key={value}
          size="small"
          {...(value === "delete" ? { look: "danger" } : {})}
          reason={reason}
          onClick={() => setChange(value)}
        >
          {label}…
        </Button>
      ))}
      <IconButton
        size="small"
        name="Clear selection"
        icon={<X size={14} />}
        onClick={props.onClear}
      />
      {change ? (
        <ChangeUsers users={users} change={change} onClose={() => setChange(undefined)} />
      ) : null}
    </div>
  );
}
