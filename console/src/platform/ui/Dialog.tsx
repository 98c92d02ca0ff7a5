import { Dialog as Base } from "@base-ui/react/dialog";
import { X } from "lucide-react";
import { type ReactNode, type RefObject, useRef, useState } from "react";
import { cx } from "~/platform/util/cx";
import styles from "./Dialog.module.css";
import { IconButton } from "./IconButton";

export interface DialogProps {
  title: ReactNode;
  description?: ReactNode;
  onClose(): void;
  children: ReactNode;
  /** A dialog in the middle, or a panel from the right (from below on a phone). */
  place?: "middle" | "side";
  wide?: boolean;
  /** Where the focus goes first; the first control otherwise. */
  focus?: RefObject<HTMLElement | null>;
}

/**
 * A modal dialog, open while it is mounted. A click beside it does not close it,
 * and the first Escape does not while it has typed input.
 */
export function Dialog(props: DialogProps) {
  const place = props.place ?? "middle";
  const popup = useRef<HTMLDivElement>(null);
  const [input, setInput] = useState<"none" | "typed" | "warned">("none");
  return (
    <Base.Root
      open
      disablePointerDismissal
      onOpenChange={(open, { reason }) => {
        if (reason === "escape-key" && input === "typed") {
          setInput("warned");
        } else if (!open) {
          props.onClose();
        }
      }}
    >
      <Base.Portal>
        <Base.Backdrop className={styles["backdrop"]} />
        <Base.Popup
          className={cx(styles["popup"], styles[place], props.wide && styles["wide"])}
          ref={popup}
          onInput={({ target }) => (target as Element).closest("form") && setInput("typed")}
          onSubmit={() => setInput("none")}
          initialFocus={props.focus ?? (() => firstField(popup.current))}
        >
          <header className={styles["head"]}>
            <div className={styles["titles"]}>
              <Base.Title className={styles["title"]}>{props.title}</Base.Title>
              {props.description ? (
                <Base.Description className={styles["description"]}>
                  {props.description}
                </Base.Description>
              ) : null}
              {input === "warned" ? (
                <p role="alert" className={styles["description"]}>
                  Press Escape again to discard your input.
                </p>
              ) : null}
            </div>{" "}
            <Base.Close render={<IconButton name="Close" icon={<X size={16} />} />} />
          </header>
          {props.children}
        </Base.Popup>
      </Base.Portal>
    </Base.Root>
  );
}

export function DialogBody(props: { children: ReactNode }) {
  return <div className={styles["body"]}>{props.children}</div>;
}

export function DialogFooter(props: { children: ReactNode }) {
  return <footer className={styles["footer"]}>{props.children}</footer>;
}

/** The initial focus: the first field, or else the dialog itself. */
function firstField(popup: HTMLElement | null): HTMLElement | null {
  return (
    popup?.querySelector<HTMLElement>("input:not([type=hidden]), textarea, [role=combobox]") ??
    popup
  );
}
