import { useTimeZone } from "~/platform/live/useTimeZone";
import { Head, TableFrame, tableStyles as t } from "~/platform/ui/Table";
import { bytes } from "~/platform/util/bytes";
import { inZone } from "~/platform/util/time";
import { sentence } from "~/platform/util/words";
import type { BulkItem } from "./bulk";

const MOST_SHOWN = 100;
const LABELS: Record<string, string> = {
  dataLimitBytes: "Data limit",
  usedBytes: "Used",
  expiresAt: "Expires",
  planName: "Plan",
  ownerName: "Owner",
  routeNames: "Routes",
};
/** Ids, whose names are shown instead, and what follows from the rest. */
const HIDDEN = new Set(["plan", "owner", "routes", "status", "lifted"]);

const hasFailed = ({ outcome }: BulkItem) => outcome !== "changed" && outcome !== "unchanged";

/**
 * Lists the users for whom a change fails. With `fallback`, the text for a change without fields,
 * also those it changes.
 */
export function BulkItems({ items, fallback }: { items: BulkItem[]; fallback?: string }) {
  const zone = useTimeZone();
  const changed = fallback === undefined ? [] : items.filter((item) => item.outcome === "changed");
  const rows = [...items.filter(hasFailed), ...changed];
  return rows.length === 0 ? null : (
    <TableFrame
      label="Changes"
      footer={rows.length > MOST_SHOWN ? `And ${rows.length - MOST_SHOWN} more` : null}
    >
      <Head columns={["User", "Change"]} />
      <tbody>
        {rows.slice(0, MOST_SHOWN).map((item) => (
          <tr key={item.name}>
            <td className={t["name"]}>{item.name}</td>
            <td className={t["grow"]}>{describe(item, zone) ?? fallback}</td>
          </tr>
        ))}
      </tbody>
    </TableFrame>
  );
}

function describe(item: BulkItem, zone: string): string | undefined {
  if (hasFailed(item)) {
    return item.problem?.detail ?? "Not tried, because time ran out or an earlier write failed.";
  }
  return item.fields
    ?.filter(({ field }) => !HIDDEN.has(field))
    .map(
      ({ field, from, to }) =>
        `${LABELS[field] ?? sentence(field)}: ${shown(field, from, zone)} → ${shown(field, to, zone)}`,
    )
    .join("; ");
}

function shown(field: string, json: string, zone: string): string {
  const value: unknown = JSON.parse(json);
  if (value === null || value === "" || (value === 0 && field === "dataLimitBytes")) {
    return "none";
  }
  if (typeof value === "string") {
    return field === "expiresAt" ? inZone(value, zone) : value;
  }
  return field.endsWith("Bytes") ? bytes(Number(value)) : json;
}
