import { Link } from "react-router";
import { Meter } from "~/platform/ui/Meter";
import styles from "./NotificationsButton.module.css";
import type { Running } from "./useRunning";

export function RunningList({ items }: { items: readonly Running[] }) {
  return (
    <ul aria-label="Running">
      {items.map(({ id, title, to, progress, share }) => (
        <li key={id} className={styles["operation"]}>
          <Link to={to}>{title}</Link>
          <p>{progress}</p>
          {share === undefined ? null : <Meter share={share} label={title} text={progress} />}
        </li>
      ))}
    </ul>
  );
}
