import { ArrowDown, ArrowUp } from "lucide-react";
import { type ReactNode, useCallback, useState } from "react";
import type { User } from "~/platform/api/types/vpn";
import { TableFrame } from "~/platform/ui/Table";
import { useNow } from "~/platform/util/useNow";
import type { Selection } from "./bulk";
import { BulkBar } from "./BulkBar";
import type { Change } from "./ChangeUsers";
import { COLUMNS, type Sort } from "./filter";
import { UserRow } from "./UserRow";
import styles from "./UsersTable.module.css";
import type { UserVerb } from "./useUserVerbs";

const NOBODY: { all: boolean; ticked: ReadonlyMap<string, User> } = {
  all: false,
  ticked: new Map(),
};

/** The first users of a list. "Select all" takes the whole list, also those who are not shown. */
export function UsersTable(props: {
  users: readonly User[];
  /** Selects the whole list in the API. */
  filter: string | undefined;
  total: number;
  sort: Sort;
  footer: ReactNode;
  reason: string | undefined;
  secret: string | undefined;
  onSort(sort: Sort): void;
  onChange(selection: Selection, change: Change): void;
  onOpen(user: User): void;
  onVerb(user: User, verb: UserVerb): void;
}) {
  const { users, filter, total, sort, reason } = props;
  const now = useNow();
  // With `all`, the ticked users are the exceptions.
  const [{ all, ticked }, setChosen] = useState(NOBODY);
  const toggle = useCallback(
    (user: User) =>
      setChosen((before) => {
        const next = new Map(before.ticked);
        return { ...before, ticked: next.delete(user.id) ? next : next.set(user.id, user) };
      }),
    [],
  );
  const shown = new Map(users.map((user) => [user.id, user]));
  const picked = [...ticked.values()].map((user) => shown.get(user.id) ?? user);
  const except = picked.length > 0 && `number!=${picked.map((user) => user.number).join("|")}`;
  const selection: Selection = all
    ? {
        filter: [filter, except].filter(Boolean).join(",") || undefined,
        count: total - ticked.size,
      }
    : { users: picked, count: ticked.size };
  return (
    <>
      {selection.count > 0 ? (
        <BulkBar
          selection={selection}
          reason={reason}
          onChange={(change) => props.onChange(selection, change)}
          onClear={() => setChosen(NOBODY)}
        />
      ) : null}
      <TableFrame label="Users" footer={props.footer}>
        <thead>
          <tr>
            <th scope="col" className={styles["pick"]}>
              <input
                type="checkbox"
                aria-label="Select all"
                checked={all && ticked.size === 0}
                onChange={() => setChosen({ ...NOBODY, all: !all || ticked.size > 0 })}
              />
            </th>
            {COLUMNS.map((column) => {
              const sorted = column === sort.column;
              // The largest amounts are wanted first.
              const desc = sorted
                ? !sort.desc
                : column.id === "usedBytes" || column.id === "online";
              const Arrow = sort.desc ? ArrowDown : ArrowUp;
              return (
                <th
                  key={column.id}
                  scope="col"
                  aria-sort={sorted ? (sort.desc ? "descending" : "ascending") : "none"}
                >
                  <button
                    type="button"
                    className={styles["sort"]}
                    onClick={() => props.onSort({ column, desc })}
                  >
                    {column.header}
                    {sorted ? <Arrow size={12} aria-hidden /> : null}
                  </button>
                </th>
              );
            })}
            <th scope="col">
              <span className="visually-hidden">Actions</span>
            </th>
          </tr>
        </thead>
        <tbody>
          {users.map((user) => (
            <UserRow
              key={user.id}
              user={user}
              chosen={all !== ticked.has(user.id)}
              now={now}
              reason={reason}
              secret={props.secret}
              onChoose={toggle}
              onOpen={props.onOpen}
              onVerb={props.onVerb}
            />
          ))}
        </tbody>
      </TableFrame>
    </>
  );
}
