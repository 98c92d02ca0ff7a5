import { Trash2 } from "lucide-react";
import { useEffect, useState } from "react";
import type { Trash } from "~/platform/api/types/cluster";
import { useItems, useLive } from "~/platform/live/hooks";
import { follow } from "~/platform/live/LiveProvider";
import { useSession } from "~/platform/session/session";
import { useWriteReason } from "~/platform/session/useWriteReason";
import { Button } from "~/platform/ui/Button";
import { Empty } from "~/platform/ui/Empty";
import { IconButton } from "~/platform/ui/IconButton";
import { Page } from "~/platform/ui/Page";
import { SearchField } from "~/platform/ui/SearchField";
import { Skeleton } from "~/platform/ui/Skeleton";
import { Head, TableFrame, tableStyles as t } from "~/platform/ui/Table";
import { binary } from "~/platform/util/bytes";
import { day, exact, relative } from "~/platform/util/time";
import { useNow } from "~/platform/util/useNow";
import { useParam } from "~/platform/util/useParam";
import { sentence, who } from "~/platform/util/words";
import { EmptyTrash } from "./EmptyTrash";
import { CAUSES, amount } from "./entries";
import { RestoreButton } from "./RestoreButton";

const COLUMNS = ["Name", "Kind", "Cause", "When", "By", "Size", "Goes on"];

/** A bulk deletion can leave thousands of users here. */
const MOST_SHOWN = 200;

/** Lists what was deleted or replaced, newest first. */
export default function TrashPage() {
  const { store } = useLive();
  const { ended } = useSession();
  useEffect(() => {
    const stream = follow(store, ["trash"], [], () => {}, ended);
    return () => stream.stop();
  }, [store, ended]);
  const { items, synced } = useItems("trash");
  const [query, setQuery] = useParam("q", { replace: true });
  const [emptying, setEmptying] = useState<Trash | "all">();
  const adminOnly = useWriteReason();
  const text = query?.trim().toLowerCase() ?? "";
  const found = items
    .filter(({ kind, name }) => `${kind} ${name}`.toLowerCase().includes(text))
    .toSorted((a, b) => Date.parse(b.createdAt) - Date.parse(a.createdAt));
  const hidden =
    found.length > MOST_SHOWN ? ` Search to see those after the first ${MOST_SHOWN}.` : "";
  return (
    <Page
      title="Trash"
      text="What was deleted or replaced stays here for seven days, unless its disk runs out of space."
      actions={
        <>
          <SearchField label="Search the trash" value={query ?? ""} onChange={setQuery} />
          <Button
            icon={<Trash2 size={15} />}
            reason={adminOnly ?? (items.length === 0 ? "The trash is empty." : undefined)}
            onClick={() => setEmptying("all")}
          >
            Empty the trash…
          </Button>
        </>
      }
    >
      {synced ? null : <Skeleton rows={3} />}
      {synced && items.length === 0 ? (
        <Empty title="The trash is empty" icon={<Trash2 size={18} />}>
          What you delete appears here, and you can restore it.
        </Empty>
      ) : null}
      {items.length > 0 && found.length === 0 ? (
        <Empty title={`Nothing in the trash fits “${query}”`} />
      ) : null}
      {found.length > 0 ? (
        <TableFrame label="Trash" footer={`${amount(found)}.${hidden}`}>
          <Head columns={[...COLUMNS, { name: "Actions", hidden: true }]} />
          <tbody>
            {found.slice(0, MOST_SHOWN).map((entry) => (
              <Row
                key={entry.id}
                entry={entry}
                adminOnly={adminOnly}
                onEmpty={() => setEmptying(entry)}
              />
            ))}
          </tbody>
        </TableFrame>
      ) : null}
      {emptying ? (
        <EmptyTrash
          only={emptying === "all" ? undefined : emptying}
          all={items}
          onClose={() => setEmptying(undefined)}
        />
      ) : null}
    </Page>
  );
}

function Row(props: { entry: Trash; adminOnly: string | undefined; onEmpty(): void }) {
  const { name, kind, cause, createdAt, actor, data, bytes, expiresAt, awaits } = props.entry;
  const now = useNow();
  return (
    <tr>
      <td className={t["name"]}>{name}</td>
      <td data-label="Kind">{sentence(kind)}</td>
      <td data-label="Cause">{CAUSES[cause]}</td>
      <td data-label="When" title={exact(createdAt)}>
        {relative(createdAt, now)}
      </td>
      <td data-label="By">{actor === undefined ? "Covey" : who(actor)}</td>
      <td data-label="Size">{data.length === 0 ? "—" : binary(bytes)}</td>
      <td data-label="Goes on" title={expiresAt && exact(expiresAt)}>
        {expiresAt === undefined ? "Stays" : day(expiresAt)}
        {awaits.length > 0 &&
          ` while ${awaits.join(", ")} ${awaits.length === 1 ? "exists" : "exist"}`}
      </td>
      <td className={t["actions"]}>
        <RestoreButton entry={props.entry} />
        <IconButton
          name={`Erase ${name}`}
          icon={<Trash2 size={15} />}
          reason={props.adminOnly}
          onClick={props.onEmpty}
        />
      </td>
    </tr>
  );
}
