import type { ReactNode } from "react";
import { asProblem } from "~/platform/api/problem";
import { Notice } from "~/platform/ui/Notice";
import { Skeleton } from "~/platform/ui/Skeleton";
import styles from "~/platform/ui/settings.module.css";

/** Renders a list, or its loading, error or empty state. */
export function ListState<T>(props: {
  items: readonly T[] | undefined;
  error: unknown;
  empty: ReactNode;
  children(items: readonly T[]): ReactNode;
}) {
  const { items, error } = props;
  if (items !== undefined && items.length > 0) {
    return <div className={styles["table"]}>{props.children(items)}</div>;
  }
  return (
    <div className={styles["pad"]}>
      {error ? (
        <Notice tone="bad">{asProblem(error).detail}</Notice>
      ) : items === undefined ? (
        <Skeleton rows={3} />
      ) : (
        <Notice tone="info">{props.empty}</Notice>
      )}
    </div>
  );
}
