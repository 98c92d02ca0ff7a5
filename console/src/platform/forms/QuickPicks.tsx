import styles from "./QuickPicks.module.css";

/** Buttons that fill the field above with common values. */
export function QuickPicks<T>(props: {
  label: string;
  picks: readonly { label: string; value: T }[];
  onPick(value: T): void;
}) {
  return (
    <div className={styles["picks"]} role="group" aria-label={`Usual values of ${props.label}`}>
      {props.picks.map((pick) => (
        <button
          key={pick.label}
          type="button"
          className={styles["pick"]}
          onClick={() => props.onPick(pick.value)}
        >
          {pick.label}
        </button>
      ))}
    </div>
  );
}
