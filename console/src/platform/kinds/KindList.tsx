import { Plus } from "lucide-react";
import { type ReactNode, useState } from "react";
import { asProblem } from "~/platform/api/problem";
import type { Meta } from "~/platform/api/types/shared";
import { useDialog } from "~/platform/navigation/useDialog";
import { useWriteReason } from "~/platform/session/useWriteReason";
import { ListState } from "./ListState";
import { Button } from "~/platform/ui/Button";
import { Card, CardHead } from "~/platform/ui/Card";
import { Empty } from "~/platform/ui/Empty";
import { Notice } from "~/platform/ui/Notice";
import { Page } from "~/platform/ui/Page";
import { SearchField } from "~/platform/ui/SearchField";
import { Skeleton } from "~/platform/ui/Skeleton";
import { Head, RowLink, TableFrame, tableStyles as t } from "~/platform/ui/Table";
import { useParam } from "~/platform/util/useParam";
import { plural } from "~/platform/util/words";
import { ItemActions } from "./ItemActions";
import { type Kind, type ListedKind, useResources } from "./kind";

/** A table of resources. Each row leads to its resource's page. */
export function KindTable<T extends Meta>(props: {
  kind: Kind<T>;
  label: string;
  items: readonly T[];
  again?(): void;
  footer?: ReactNode;
}) {
  const { kind, again = () => {} } = props;
  return (
    <TableFrame label={props.label} footer={props.footer}>
      <Head
        columns={[
          "Name",
          ...kind.columns.map(({ name }) => name),
          { name: "Actions", hidden: true },
        ]}
      />
      <tbody>
        {props.items.map((item) => (
          <tr key={item.id}>
            <td>
              <RowLink to={`${kind.path}/${item.id}`}>{kind.nameOf?.(item) ?? item.name}</RowLink>
              {kind.Mark ? <kind.Mark item={item} /> : null}
            </td>
            {kind.columns.map(({ name, of, width }) => (
              <td key={name} data-label={name} className={width && t[width]}>
                {of(item)}
              </td>
            ))}
            <td className={t["actions"]}>
              <ItemActions kind={kind} item={item} again={again} inRow />
            </td>
          </tr>
        ))}
      </tbody>
    </TableFrame>
  );
}

/** The page or card that lists a kind, with the button that creates a resource. */
export function KindList<T extends Meta>(props: {
  kind: ListedKind<T>;
  /** Adds a search field to a page. Returns the text in which it looks. */
  searchIn?(item: T): string;
  footer?: ReactNode;
  /** Follows the table on a page, and precedes it in a card. */
  children?: ReactNode;
}) {
  const { kind, searchIn } = props;
  const { title, create } = kind;
  const { items, error, again } = useResources(kind);
  const { show } = useDialog();
  const [adding, setAdding] = useState(false);
  const [query, setQuery] = useParam("q", { replace: true });
  const reason = useWriteReason(create.scope ?? kind.scope);

  function close() {
    setAdding(false);
    again();
  }

  const add = (
    <Button
      look={kind.icon ? "primary" : "plain"}
      icon={<Plus size={15} />}
      reason={reason}
      onClick={() => (create.dialog ? show(create.dialog) : setAdding(true))}
    >
      {create.label}
    </Button>
  );
  const form = adding && create.form ? <create.form onClose={close} /> : null;
  const table = (shown: readonly T[]) => (
    <KindTable kind={kind} label={title} items={shown} again={again} footer={props.footer} />
  );
  if (kind.icon === undefined) {
    return (
      <Card>
        <CardHead title={title} text={kind.text} action={add} />
        {props.children}
        <ListState items={items} error={error} empty={kind.empty}>
          {table}
        </ListState>
        {form}
      </Card>
    );
  }
  const noun = kind.noun.toLowerCase();
  const text = query?.trim().toLowerCase() ?? "";
  const found = items?.filter((item) => searchIn?.(item).toLowerCase().includes(text) ?? true);
  const search = searchIn && (
    <SearchField label={`Search ${title.toLowerCase()}`} value={query ?? ""} onChange={setQuery} />
  );
  return (
    <Page
      title={title}
      text={kind.text}
      actions={
        <>
          {search}
          {add}
        </>
      }
    >
      {error ? <Notice tone="bad">{asProblem(error).detail}</Notice> : null}
      {items === undefined && !error ? <Skeleton rows={3} /> : null}
      {items?.length === 0 ? (
        <Empty
          title={`No ${noun} yet`}
          icon={<kind.icon size={18} />}
          action={create.dialog && add}
        >
          {kind.empty}
        </Empty>
      ) : null}
      {found?.length ? table(found) : null}
      {items?.length && found?.length === 0 ? (
        <Empty title={`None of ${plural(items.length, noun)} fits “${query}”`} />
      ) : null}
      {props.children}
      {form}
    </Page>
  );
}
