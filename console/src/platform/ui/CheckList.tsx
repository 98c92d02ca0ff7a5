import { type ReactNode, useId } from "react";
import styles from "./CheckList.module.css";

/** A list of checkboxes. With `all`, the label of one more, an empty selection means all items. */
export function CheckList(props: {
  label: string;
  all?: string;
  items: readonly { value: string; label: string }[];
  chosen: readonly string[];
  onChange(chosen: readonly string[]): void;
  error?: string | undefined;
}) {
  const { chosen, onChange } = props;
  const id = useId();
  return (
    <fieldset className={styles["list"]} aria-describedby={props.error ? id : undefined}>
      <legend className={styles["label"]}>{props.label}</legend>
      {props.all === undefined ? null : (
        <Check label={props.all} checked={chosen.length === 0} onChange={() => onChange([])} />
      )}
      {props.items.map((item) => (
        <Check
          key={item.value}
          label={item.label}
          checked={chosen.includes(item.value)}
          onChange={(on) =>
            onChange(on ? [...chosen, item.value] : chosen.filter((v) => v !== item.value))
          }
        />
      ))}
      {props.error ? (
        <p id={id} role="alert" className={styles["error"]}>
          {props.error}
        </p>
      ) : null}
    </fieldset>
  );
}

/** A checkbox with its label. */
export function Check(props: { label: ReactNode; checked: boolean; onChange(on: boolean): void }) {
  return (
    <label className={styles["check"]}>
      <input
        type="checkbox"
        checked={props.checked}
        onChange={(event) => props.onChange(event.target.checked)}
      />
      {props.label}
    </label>
  );
}
