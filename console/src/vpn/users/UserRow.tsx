import { QrCode } from "lucide-react";
import { memo } from "react";
import { SELF } from "~/platform/api/paths";
import type { User } from "~/platform/api/types/vpn";
import { DAY_SECONDS } from "~/platform/forms/codecs";
import { useTimeZone } from "~/platform/live/useTimeZone";
import { IconButton } from "~/platform/ui/IconButton";
import { State } from "~/platform/ui/State";
import { RowLink, tableStyles as t } from "~/platform/ui/Table";
import { cx } from "~/platform/util/cx";
import { inZone, relative } from "~/platform/util/time";
import { plural } from "~/platform/util/words";
import { Usage } from "./Usage";
import { UserMenu } from "./UserMenu";
import styles from "./UsersTable.module.css";
import type { UserVerb } from "./useUserVerbs";

export const UserRow = memo(function UserRow(props: {
  user: User;
  chosen: boolean;
  now: number;
  reason: string | undefined;
  /** Why the current account may not see subscription URLs. */
  secret: string | undefined;
  onChoose(user: User): void;
  onOpen(user: User): void;
  onVerb(user: User, verb: UserVerb): void;
}) {
  const { user, chosen, reason } = props;
  const details = [user.planName, user.ownerName, user.note].filter(Boolean).join(" · ");
  return (
    <tr className={cx(styles["row"], chosen && styles["chosen"])}>
      <td className={styles["pick"]}>
        <input
          type="checkbox"
          aria-label={`Choose ${user.name}`}
          checked={chosen}
          onChange={() => props.onChoose(user)}
        />
      </td>
      <td className={styles["who"]}>
        <RowLink to={`${SELF}/users/${user.id}`}>{user.name}</RowLink>
        {details ? <span className={styles["note"]}>{details}</span> : null}
      </td>
      <td data-label="State" className={styles["state"]}>
        <State state={user.status.state} />
      </td>
      <td data-label="Used" className={styles["used"]}>
        <Usage user={user} />
      </td>
      <td data-label="Expires" className={styles["expiry"]}>
        <Expiry user={user} now={props.now} />
      </td>
      <td data-label="Online" className={styles["devices"]}>
        {user.online > 0 ? user.online : <span className={t["muted"]}>–</span>}
      </td>
      <td className={cx(t["actions"], styles["buttonsCell"])}>
        <span className={styles["buttons"]}>
          <IconButton
            name={`Subscription URL and QR code of ${user.name}`}
            icon={<QrCode size={15} />}
            reason={props.secret}
            onClick={() => props.onOpen(user)}
          />
          <UserMenu user={user} reason={reason} secret={props.secret} onVerb={props.onVerb} />
        </span>
      </td>
    </tr>
  );
});

const SOON_MILLIS = 7 * DAY_SECONDS * 1000;

export function Expiry(props: { user: User; now: number }) {
  const zone = useTimeZone();
  const { expiresAt, holdSeconds } = props.user;
  if (!expiresAt && holdSeconds) {
    return <span>{plural(holdSeconds / DAY_SECONDS, "day")} from first use</span>;
  }
  if (!expiresAt) {
    return <span className={t["muted"]}>Never</span>;
  }
  const left = Date.parse(expiresAt) - props.now;
  return (
    <span title={zone}>
      {inZone(expiresAt, zone)}
      {left > 0 && left < SOON_MILLIS ? (
        <span className={styles["soon"]}> {relative(expiresAt, props.now)}</span>
      ) : null}
    </span>
  );
}
