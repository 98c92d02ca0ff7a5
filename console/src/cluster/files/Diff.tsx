import { useMemo } from "react";
import { Notice } from "~/platform/ui/Notice";
import { Download } from "./Download";
import styles from "./FilesPage.module.css";
import { type Line, diffRows } from "./text";

/** Shows two texts side by side. */
export function Diff(props: { before: string; after: string; left: string; right: string }) {
  const { before, after } = props;
  const rows = useMemo(() => diffRows(before, after), [before, after]);
  if (rows === undefined || rows.length === 0) {
    return (
      <Notice
        tone="info"
        action={
          rows ? null : (
            <>
              <Download name={props.left} content={() => before}>
                {props.left}
              </Download>{" "}
              <Download name={props.right} content={() => after}>
                {props.right}
              </Download>
            </>
          )
        }
      >
        {rows
          ? "The contents are the same."
          : "Too many lines differ. Download both to compare them."}
      </Notice>
    );
  }
  return (
    <table className={styles["diff"]} aria-label="Differences">
      <thead>
        <tr>
          <th scope="col">{props.left}</th>
          <th scope="col">{props.right}</th>
        </tr>
      </thead>
      <tbody>
        {rows.map(({ left, right, changed }) => (
          <tr key={`${left?.number}:${right?.number}`}>
            <Cell line={left} as={changed ? "del" : "span"} />
            <Cell line={right} as={changed ? "ins" : "span"} />
          </tr>
        ))}
      </tbody>
    </table>
  );
}

const SIGNS = { del: "−", ins: "+", span: " " };

function Cell({ line, as: Tag }: { line: Line | undefined; as: keyof typeof SIGNS }) {
  return (
    <td>
      {line ? (
        <div className={styles["line"]}>
          <span className={styles["number"]}>
            {line.number} {SIGNS[Tag]}
          </span>
          <Tag>{line.text}</Tag>
        </div>
      ) : null}
    </td>
  );
}
