import styles from "./QuickPicks.module.css";

/** Buttons that fill the field above with common values. */
export function QuickPicks(props: {
  label: string;
  picks: readonly { label: string; value: string }[];
  /** The label of the button that clears the field. */
  none: string;
  onPick(value: string): void;
}) {
  return (
    <div className={styles["picks"]} role="group" aria-label={`Usual values of ${props.label}`}>
      {[...props.picks, { label: props.none, value: "" }].map((pick) => (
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
