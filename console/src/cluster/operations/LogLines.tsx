import { useEffect, useRef } from "react";
import { cx } from "~/platform/util/cx";
import styles from "./LogLines.module.css";

/** An operation's log. It follows the end unless the user has scrolled up. */
export function LogLines(props: { lines: readonly string[]; tall?: boolean }) {
  const box = useRef<HTMLPreElement>(null);
  const { lines } = props;
  useEffect(() => {
    const element = box.current;
    let height = 0;
    const watch = new MutationObserver(() => {
      if (element !== null) {
        follow(element, height);
        height = element.scrollHeight;
      }
    });
    if (element !== null) {
      watch.observe(element, { characterData: true, childList: true, subtree: true });
    }
    return () => watch.disconnect();
  }, []);
  return (
    <pre
      ref={box}
      className={
        lines.length === 0 ? styles["none"] : cx(styles["log"], props.tall && styles["tall"])
      }
      role="log"
      aria-label="Log"
      tabIndex={0}
    >
      {lines.join("\n")}
    </pre>
  );
}

/** Judges by the height before the change, since many lines may arrive at once. */
function follow(element: HTMLElement, height: number): void {
  if (height - element.scrollTop - element.clientHeight < 120) {
    element.scrollTop = element.scrollHeight;
  }
}
