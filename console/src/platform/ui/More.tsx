import { ChevronRight } from "lucide-react";
import { type ReactNode, useLayoutEffect, useRef } from "react";
import { FieldStack } from "./Field";
import styles from "./More.module.css";

/** A collapsed section for rarely needed fields. It opens when one of them has an error. */
export function More(props: { label: string; children: ReactNode }) {
  const details = useRef<HTMLDetailsElement>(null);
  useLayoutEffect(() => {
    if (details.current?.querySelector('[role="alert"]')) {
      details.current.open = true;
    }
  });
  return (
    <details ref={details} className={styles["more"]}>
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
