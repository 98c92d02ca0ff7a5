import { withoutOptions } from "~/platform/api/messages";
// A click on a row is a shortcut. The keyboard uses the row's link.
/* oxlint-disable jsx-a11y/click-events-have-key-events */
/* oxlint-disable jsx-a11y/no-noninteractive-element-interactions */
import type { MouseEvent, ReactNode } from "react";
import { Link } from "react-router";
import styles from "./Table.module.css";

/** A table that scrolls by itself instead of the page. Give cells a `data-label` for phones. */
export function TableFrame(props: { label: string; children: ReactNode; footer?: ReactNode }) {
  return (
    <div className={styles["frame"]}>
      <table className={styles["table"]} aria-label={props.label} onClick={openRow}>
        {props.children}
      </table>
      {props.footer ? <div className={styles["footer"]}>{props.footer}</div> : null}
    </div>
  );
}

/** A click on a row follows its `data-row-link`, unless it hits a control or selects text. */
function openRow(event: MouseEvent) {
  const target = event.target as Element;
  if (!target.closest("a, button, input, label, summary") && !getSelection()?.toString()) {
    target.closest("tr")?.querySelector<HTMLElement>("[data-row-link]")?.click();
  }
}

/** The link to a row's own page. */
export function RowLink(props: { to: string; children: ReactNode }) {
  return <Link {...props} className={styles["nameButton"]} data-row-link />;
}

export function Head(props: { columns: readonly (string | { name: string; hidden: true })[] }) {
  return (
    <thead>
      <tr>
        {props.columns.map((column) =>
          typeof column === "string" ? (
            <th key={column} scope="col">
              {column}
            </th>
          ) : (
            <th key={column.name} scope="col">
              <span className="visually-hidden">{column.name}</span>
            </th>
          ),
        )}
      </tr>
    </thead>
  );
}

export const tableStyles = styles;

/** A cell's content with a muted second line. */
export function Noted(props: { note: ReactNode; children: ReactNode }) {
  return (
    <div>
      {props.children}
      {props.note ? (
        <div className={styles["muted"]}>
          {typeof props.note === "string" ? withoutOptions(props.note) : props.note}
        </div>
      ) : null}
    </div>
  );
}
