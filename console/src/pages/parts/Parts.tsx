import { type LucideIcon, Plus, Trash2 } from "lucide-react";
import { type ComponentType, type ReactNode, useState } from "react";
import type { PathFor } from "~/api/operations";
import type { ApiPath } from "~/api/paths";
import { asProblem } from "~/api/problem";
import type { Meta } from "~/api/types/shared";
import { useWriteReason } from "~/app/useWriteReason";
import { removeNow } from "~/forms/removeNow";
import type { Listed } from "~/live/useList";
import { ListState } from "~/pages/settings/ListState";
import { Button } from "~/ui/Button";
import { Card, CardHead } from "~/ui/Card";
import { Empty } from "~/ui/Empty";
import { IconButton } from "~/ui/IconButton";
import { Notice } from "~/ui/Notice";
import { Page } from "~/ui/Page";
import { Skeleton } from "~/ui/Skeleton";
import { Head, TableFrame, tableStyles as t } from "~/ui/Table";

export interface Column<T> {
  name: string;
  of(item: T): ReactNode;
}

/** A form's callbacks for cancelling and for success. */
export interface Ends {
  onClose(): void;
  onDone(): void;
}

/** A card or page for one kind of named resource: a list, a creation form and remove buttons. */
export function Parts<T extends Meta>(props: {
  title: string;
  text: string;
  /** The label of the button that opens the form. */
  add: string;
  empty: string;
  /** Makes it a whole page, with this icon in its empty state. */
  pageIcon?: LucideIcon;
  list: Listed<T>;
  /** The API path of one item. */
  one(id: string): ApiPath<PathFor<"DELETE">>;
  /** The columns after the name. */
  columns: readonly Column<T>[];
  form: ComponentType<Ends>;
  /** The form that a click on a name opens. */
  editor?: ComponentType<{ item: T; onClose(): void }>;
  /** Keeps operators from changing them. */
  adminsOnly?: boolean;
  /** A confirmation dialog for removals. Without it, items are removed at once. */
  removal?: ComponentType<{ item: T; onClose(): void }>;
}) {
  const {
    title,
    columns,
    form: Form,
    editor: Editor,
    removal: Removal,
    pageIcon: PageIcon,
  } = props;
  const { items, error, again } = props.list;
  const [adding, setAdding] = useState(false);
  const [editing, setEditing] = useState<T>();
  const [removing, setRemoving] = useState<T>();
  const reason = useWriteReason(props.adminsOnly ? "other" : "guests");
  const onClose = () => setAdding(false);
  const onDone = () => {
    onClose();
    again();
  };
  const add = (
    <Button
      look={PageIcon ? "primary" : "plain"}
      icon={<Plus size={15} />}
      reason={reason}
      onClick={() => setAdding(true)}
    >
      {props.add}
    </Button>
  );
  const table = (items: readonly T[]) => (
    <TableFrame label={title}>
      <Head
        columns={["Name", ...columns.map(({ name }) => name), { name: "Actions", hidden: true }]}
      />
      <tbody>
        {items.map((item) => (
          <tr key={item.id}>
            <td className={t["name"]}>
              {Editor === undefined ? (
                item.name
              ) : (
                <button type="button" className={t["nameButton"]} onClick={() => setEditing(item)}>
                  {item.name}
                </button>
              )}
            </td>
            {columns.map(({ name, of }) => (
              <td key={name} data-label={name}>
                {of(item)}
              </td>
            ))}
            <td className={t["actions"]}>
              <IconButton
                name={`Remove ${item.name}`}
                icon={<Trash2 size={15} />}
                reason={reason}
                onClick={() =>
                  Removal === undefined
                    ? void removeNow(item.name, props.one(item.id), again)
                    : setRemoving(item)
                }
              />
            </td>
          </tr>
        ))}
      </tbody>
    </TableFrame>
  );
  const dialogs = (
    <>
      {adding ? <Form onClose={onClose} onDone={onDone} /> : null}
      {Removal !== undefined && removing !== undefined ? (
        <Removal item={removing} onClose={() => setRemoving(undefined)} />
      ) : null}
      {Editor !== undefined && editing !== undefined ? (
        <Editor item={editing} onClose={() => setEditing(undefined)} />
      ) : null}
    </>
  );
  if (PageIcon === undefined) {
    return (
      <Card>
        <CardHead title={title} text={props.text} action={add} />
        <ListState items={items} error={error} empty={props.empty}>
          {table}
        </ListState>
        {dialogs}
      </Card>
    );
  }
  return (
    <Page title={title} text={props.text} actions={add}>
      {error ? <Notice tone="bad">{asProblem(error).detail}</Notice> : null}
      {items === undefined && !error ? <Skeleton rows={3} /> : null}
      {items?.length === 0 ? (
        <Empty
          title={`No ${title.toLowerCase().replace(/s$/, "")} yet`}
          icon={<PageIcon size={18} />}
        >
          {props.empty}
        </Empty>
      ) : null}
      {items?.length ? table(items) : null}
      {dialogs}
    </Page>
  );
}
