import { ChevronRight } from "lucide-react";
import { type ReactNode, useState } from "react";
import { FieldStack } from "./Field";
import styles from "./More.module.css";

/** A collapsed section for rarely needed fields. */
export function More(props: {
  label: string;
  /** Whether a field inside has an error, which opens the section. */
  wrong: boolean;
  children: ReactNode;
}) {
  const [open, setOpen] = useState(false);
  return (
    <details
      className={styles["more"]}
      open={open || props.wrong}
      onToggle={(event) => setOpen(event.currentTarget.open)}
    >
      <summary className={styles["label"]}>
        <ChevronRight size={14} aria-hidden />
        {props.label}
      </summary>
      <div className={styles["inside"]}>
        <FieldStack>{props.children}</FieldStack>
      </div>
    </details>
  );
}
