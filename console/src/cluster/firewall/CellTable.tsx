import type { ReactNode } from "react";
import { asProblem } from "~/platform/api/problem";
import { Notice } from "~/platform/ui/Notice";
import { Skeleton } from "~/platform/ui/Skeleton";
import { Head, TableFrame } from "~/platform/ui/Table";

/** A read-only table with its loading, error and empty states. */
export function CellTable(props: {
  label: string;
  empty: string;
  columns: readonly string[];
  rows: readonly { key: string; cells: readonly ReactNode[] }[] | undefined;
  error?: unknown;
}) {
  if (props.error) {
    return <Notice tone="bad">{asProblem(props.error).detail}</Notice>;
  }
  if (props.rows === undefined) {
    return <Skeleton rows={3} />;
  }
  if (props.rows.length === 0) {
    return <Notice tone="info">{props.empty}</Notice>;
  }
  return (
    <TableFrame label={props.label}>
      <Head columns={props.columns} />
      <tbody>
        {props.rows.map((row) => (
          <tr key={row.key}>
            {props.columns.map((column, index) => (
              <td key={column} data-label={column}>
                {row.cells[index]}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </TableFrame>
  );
}
