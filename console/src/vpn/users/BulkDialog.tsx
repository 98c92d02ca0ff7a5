import { useQueryClient } from "@tanstack/react-query";
import { type ReactNode, useState } from "react";
import { FormDialog } from "~/platform/forms/FormDialog";
import { useAction } from "~/platform/forms/useAction";
import type { Submission } from "~/platform/forms/useForm";
import { useTimeZone } from "~/platform/live/useTimeZone";
import { Button } from "~/platform/ui/Button";
import { Notice } from "~/platform/ui/Notice";
import { Head, TableFrame, tableStyles as t } from "~/platform/ui/Table";
import { showToast } from "~/platform/ui/toasts";
import { bytes } from "~/platform/util/bytes";
import { inZone } from "~/platform/util/time";
import { plural, sentence } from "~/platform/util/words";
import { type BulkItem, type BulkRequest, sendBulk } from "./bulk";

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
const HIDDEN = new Set(["plan", "owner", "routes", "status"]);

const isChanged = (item: BulkItem) => item.outcome === "changed";
const hasFailed = (item: BulkItem) => !isChanged(item) && item.outcome !== "unchanged";

interface Outcome {
  request: BulkRequest;
  items: BulkItem[];
  applied: boolean;
}

/** A form for a change to many users. It shows what would change before it applies anything. */
export function BulkDialog(props: {
  title: string;
  reason: string | undefined;
  form?: Submission<unknown>;
  request(): Promise<BulkRequest>;
  onClose(): void;
  children: ReactNode;
}) {
  const queries = useQueryClient();
  const [outcome, setOutcome] = useState<Outcome>();
  const action = useAction(
    async (previewed: BulkRequest | undefined, requestId: string): Promise<Outcome> => {
      const request = previewed ?? (await props.request());
      const applied = previewed !== undefined;
      return { request, applied, items: await sendBulk(request, !applied, requestId) };
    },
    (next) => {
      setOutcome(next);
      if (next.applied) {
        void queries.invalidateQueries({ queryKey: ["users"] });
        showToast(
          `${plural(next.items.filter(isChanged).length, "user")} ${next.request.action === "delete" ? "deleted" : "changed"}`,
        );
        if (!next.items.some(hasFailed)) {
          props.onClose();
        }
      }
    },
  );
  const count = outcome?.items.filter(isChanged).length;
  const apply = `${outcome?.request.action === "delete" ? "Delete" : "Change"} ${plural(count ?? 0, "user")}`;
  const previewing = outcome?.applied === false;
  return (
    <FormDialog
      scope="users"
      title={props.title}
      submit={previewing ? apply : outcome ? "Done" : "Preview"}
      action={action}
      form={props.form}
      reason={previewing && count === 0 ? "Nothing would change." : props.reason}
      aside={previewing ? <Button onClick={() => setOutcome(undefined)}>Back</Button> : null}
      onSubmit={() => (outcome?.applied ? props.onClose() : void action.run(outcome?.request))}
      onClose={props.onClose}
    >
      {outcome ? <Results {...outcome} /> : props.children}
    </FormDialog>
  );
}

function Results({ request, items, applied }: Outcome) {
  const zone = useTimeZone();
  const failed = items.filter(hasFailed);
  const changed = items.filter(isChanged);
  const rows = applied ? failed : [...failed, ...changed];
  const deletes = request.action === "delete";
  return (
    <>
      <Notice live tone={failed.length > 0 || deletes ? "warn" : "info"}>
        {changed.length.toLocaleString("en")} of {plural(items.length, "user")}{" "}
        {applied ? "changed" : "would change"}
        {failed.length > 0 ? `; ${failed.length} ${applied ? "failed" : "would fail"}.` : "."}
        {deletes
          ? " Deleted users are disconnected and their subscription URLs stop working. The trash keeps them for seven days."
          : ""}
      </Notice>
      {rows.length > 0 ? (
        <TableFrame
          label="Changes"
          footer={rows.length > MOST_SHOWN ? `And ${rows.length - MOST_SHOWN} more` : null}
        >
          <Head columns={["User", "Change"]} />
          <tbody>
            {rows.slice(0, MOST_SHOWN).map((item) => (
              <tr key={item.name}>
                <td className={t["name"]}>{item.name}</td>
                <td className={t["grow"]}>
                  {describe(item, zone) ?? (deletes ? "Deleted" : "Created")}
                </td>
              </tr>
            ))}
          </tbody>
        </TableFrame>
      ) : null}
    </>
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
