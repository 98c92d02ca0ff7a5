import { apiPath } from "~/platform/api/paths";
import { Card, CardHead } from "~/platform/ui/Card";
import { Head, TableFrame, tableStyles as t } from "~/platform/ui/Table";
import { exact, relative } from "~/platform/util/time";
import { useNow } from "~/platform/util/useNow";
import { sentence, who } from "~/platform/util/words";
import { ListState } from "~/platform/kinds/ListState";
import { useList } from "~/platform/live/useList";

export function Audit() {
  const { items, error } = useList(apiPath("/v1/audit"), { limit: 500 });
  const sorted = items?.toSorted((a, b) => (a.createdAt < b.createdAt ? 1 : -1));
  const now = useNow();
  return (
    <Card>
      <CardHead title="Audit" text="Who changed what, newest first." />
      <ListState items={sorted} error={error} empty="Nothing was changed yet.">
        {(entries) => (
          <TableFrame label="Audit">
            <Head columns={["When", "Who", "Action", "To", "Detail"]} />
            <tbody>
              {entries.map((entry) => (
                <tr key={entry.id}>
                  <td className={t["muted"]} title={exact(entry.createdAt)}>
                    {relative(entry.createdAt, now)}
                  </td>
                  <td data-label="Who">{who(entry.actor)}</td>
                  <td data-label="Action" className={t["name"]}>
                    {sentence(entry.action.replaceAll(/[.-]/g, " "))}
                  </td>
                  <td data-label="To" title={entry.subject}>
                    {shortened(entry.subject)}
                  </td>
                  <td data-label="Detail" className={t["grow"]}>
                    {entry.detail ? <span className={t["muted"]}>{entry.detail}</span> : null}
                  </td>
                </tr>
              ))}
            </tbody>
          </TableFrame>
        )}
      </ListState>
    </Card>
  );
}

/** "node/0e107114-a276-…" → "node 0e107114". The tooltip has the full id. */
function shortened(subject: string): string {
  return subject.replace("/", " ").replace(/([0-9a-f]{8})[0-9a-f-]{20,}/, "$1");
}
