import type { User } from "~/platform/api/types/vpn";
import { Meter, loadTone } from "~/platform/ui/Meter";
import { bytes } from "~/platform/util/bytes";
import { allowedBytes, usedShare } from "./filter";
import styles from "./Usage.module.css";

/** Shows a user's traffic against the data limit. */
export function Usage(props: { user: User }) {
  const { user } = props;
  const share = usedShare(user);
  if (share === null) {
    return (
      <span className={styles["usage"]}>
        <span className={styles["text"]}>
          {bytes(user.usedBytes)} <span>no limit</span>
        </span>
      </span>
    );
  }
  const text = `${bytes(user.usedBytes)} of ${bytes(allowedBytes(user))}`;
  return (
    <span className={styles["usage"]}>
      <span className={styles["text"]}>
        {bytes(user.usedBytes)} <span>of {bytes(allowedBytes(user))}</span>
      </span>
      <span className={styles["bar"]}>
        <Meter share={share} label={`Used by ${user.name}`} text={text} tone={loadTone(share)} />
      </span>
    </span>
  );
}
