import { type KeyboardEvent, type ReactNode, type Ref, useRef } from "react";
import { Button } from "~/platform/ui/Button";
import { Dot } from "~/platform/ui/State";
import styles from "./Console.module.css";
import type { Connection } from "./useConnection";

/** The area that a console draws into, with its state and buttons below. */
export function Frame(props: {
  label: string;
  screen: Ref<HTMLDivElement>;
  connection: Connection;
  hint?: string;
  children?: ReactNode;
}) {
  const { label, screen, hint, children } = props;
  const { open, text, reconnect } = props.connection;
  const status = useRef<HTMLParagraphElement>(null);

  // The guest gets Tab and Escape, so keyboard users need another way out.
  function release(event: KeyboardEvent) {
    if (event.ctrlKey && (event.key === "]" || event.code === "BracketRight")) {
      event.preventDefault();
      event.stopPropagation();
      status.current?.focus();
    }
  }

  return (
    <>
      <div className={styles["frame"]} onKeyDownCapture={release}>
        <div ref={screen} className={styles["screen"]} role="group" aria-label={label} />
      </div>
      <div className={styles["bar"]}>
        <p ref={status} role="status" tabIndex={-1} className={styles["status"]}>
          <Dot tone={open ? "ok" : reconnect ? "warn" : "busy"} />
          {text}
        </p>
        {open ? <p className={styles["hint"]}>{hint} Ctrl+] releases the keyboard.</p> : null}
        <div className={styles["buttons"]}>
          {reconnect ? <Button onClick={reconnect}>Reconnect</Button> : null}
          {children}
        </div>
      </div>
    </>
  );
}

/** Whether a reconnecting console may take the focus: not while a dialog or a menu is open. */
export function isKeyboardFree(): boolean {
  return document.querySelector("[role=dialog][data-open], [role=menu]") === null;
}
