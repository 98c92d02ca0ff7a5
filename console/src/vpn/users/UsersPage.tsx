import { ChartColumn, Plus, Users } from "lucide-react";
import { type ReactNode, useCallback, useState } from "react";
import { asProblem } from "~/platform/api/problem";
import type { User } from "~/platform/api/types/vpn";
import { useSession } from "~/platform/session/session";
import { useDialog } from "~/platform/navigation/useDialog";
import { useWriteReason } from "~/platform/session/useWriteReason";
import { useTimeZone } from "~/platform/live/useTimeZone";
import { Button } from "~/platform/ui/Button";
import { Empty } from "~/platform/ui/Empty";
import { Notice } from "~/platform/ui/Notice";
import { Page } from "~/platform/ui/Page";
import { SearchField } from "~/platform/ui/SearchField";
import { Segments } from "~/platform/ui/Segments";
import { Skeleton } from "~/platform/ui/Skeleton";
import { useParam } from "~/platform/util/useParam";
import { useSettled } from "~/platform/util/useSettled";
import type { Selection } from "./bulk";
import { BulkMenu } from "./BulkMenu";
import { BulkNotices } from "./BulkProgress";
import { type Change, ChangeUsers } from "./ChangeUsers";
import { FILTERS, asFilter, parseSort, sortOf, sortText } from "./filter";
import { QuotaNotice } from "./QuotaNotice";
import { secretReason } from "./UserMenu";
import styles from "./UsersPage.module.css";
import { UsersTable } from "./UsersTable";
import { useUsers } from "./useUsers";
import { useUserVerbs } from "./useUserVerbs";

const SETTLED_MILLIS = 250;
const PAGE = 100;
const MOST_SHOWN = 1000;

export default function UsersPage() {
  const { session } = useSession();
  const { show } = useDialog();
  const zone = useTimeZone();
  const reason = useWriteReason("users");
  const create = (
    <Button
      look="primary"
      icon={<Plus size={15} />}
      reason={reason}
      onClick={() => show("new-user")}
    >
      New user
    </Button>
  );
  return (
    <Page
      title="Users"
      text={`Accounts of the VPN: each has one subscription URL for all servers. Dates are in ${zone}.`}
      actions={
        <>
          <Button
            icon={<ChartColumn size={15} />}
            reason={session.role === "reseller" ? "Open it from a user's menu." : undefined}
            onClick={() => show("traffic")}
          >
            Traffic
          </Button>
          <BulkMenu reason={reason} />
          {create}
        </>
      }
    >
      <QuotaNotice />
      <BulkNotices />
      <UserList create={create} />
    </Page>
  );
}

/** The master searches, filters and sorts, however many users there are. */
function UserList({ create }: { create: ReactNode }) {
  const { show } = useDialog();
  const [query, setQuery] = useParam("q", { replace: true });
  const [stateText, setState] = useParam("state", { replace: true });
  const [order, setOrder] = useParam("sort", { replace: true });
  const state = asFilter(stateText);
  const sort = parseSort(order);
  const search = useSettled((query ?? "").trim(), SETTLED_MILLIS);
  const [limit, setLimit] = useState(PAGE);
  const [changing, setChanging] = useState<{ selection: Selection; change: Change }>();
  const [changes, setChanges] = useState(0);
  const { page, error, outdated } = useUsers(state, search, sortOf(sort), limit);
  const table = {
    sort,
    reason: useWriteReason("users"),
    secret: secretReason(useSession().session),
    onOpen: useCallback((user: User) => show("user-link", user.id), [show]),
    onVerb: useUserVerbs(),
  };
  const problem = error ? <Notice tone="bad">{asProblem(error).detail}</Notice> : null;
  const nobody = page?.total === 0 && page.filter === undefined && !query && state === "all";
  const showAll = () => {
    setQuery(null);
    setState(null);
  };
  return (
    <>
      {problem}
      {nobody ? (
        <Empty title="No user yet" icon={<Users size={18} />} action={create}>
          Create one, then hand over the subscription URL or show the QR code.
        </Empty>
      ) : null}
      {!page && !error ? <Skeleton rows={8} /> : null}
      {(page ?? error) && !nobody ? (
        <div className={styles["filters"]}>
          <Segments
            label="State"
            value={state}
            choices={FILTERS.map((each) => ({ ...each, count: page?.counts[each.value] ?? 0 }))}
            onChange={(value) => setState(value === "all" ? null : value)}
          />
          <SearchField label="Search users" value={query ?? ""} onChange={setQuery} />
        </div>
      ) : null}
      {page && page.users.length > 0 ? (
        <UsersTable
          {...table}
          // A selection belongs to the list in which it was made.
          key={`${changes} ${page.filter}`}
          users={page.users}
          filter={page.filter}
          total={page.total}
          footer={
            page.total > page.users.length && (
              <MoreUsers
                shown={page.users.length}
                total={page.total}
                busy={outdated}
                onMore={() => setLimit(limit + PAGE)}
              />
            )
          }
          onSort={(next) => setOrder(sortText(next))}
          onChange={(selection, change) => setChanging({ selection, change })}
        />
      ) : null}
      {page?.users.length === 0 && !nobody && !outdated ? (
        <Empty title="No users match" action={<Button onClick={showAll}>Show all</Button>}>
          Try a part of the name, note, plan, reseller or Telegram id.
        </Empty>
      ) : null}
      {changing ? (
        <ChangeUsers
          {...changing}
          onStarted={() => setChanges(changes + 1)}
          onClose={() => setChanging(undefined)}
        />
      ) : null}
    </>
  );
}

function MoreUsers(props: { shown: number; total: number; busy: boolean; onMore(): void }) {
  const total = props.total.toLocaleString("en");
  return props.shown >= MOST_SHOWN ? (
    `The first ${props.shown.toLocaleString("en")} of ${total}. Search or sort to find the others.`
  ) : (
    <Button size="small" look="quiet" busy={props.busy} onClick={props.onMore}>
      Show {Math.min(PAGE, props.total - props.shown)} more of {total}
    </Button>
  );
}
