import { ChartColumn, Plus, Users } from "lucide-react";
import { useCallback, useMemo } from "react";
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
import { plural } from "~/platform/util/words";
import { BulkMenu } from "./BulkMenu";
import { FILTERS, asFilter, countsOf, fits, matches } from "./filter";
import { QuotaNotice } from "./QuotaNotice";
import { secretReason } from "./UserMenu";
import styles from "./UsersPage.module.css";
import { UsersTable } from "./UsersTable";
import { useUsers } from "./useUsers";
import { useUserVerbs } from "./useUserVerbs";

const SETTLED_MILLIS = 250;

export default function UsersPage() {
  const { ended, session } = useSession();
  const { show } = useDialog();
  const verb = useUserVerbs();
  const zone = useTimeZone();
  const reason = useWriteReason("users");
  const [query, setQuery] = useParam("q", { replace: true });
  const [state, setState] = useParam("state", { replace: true });
  const filter = asFilter(state);
  const searchText = useSettled((query ?? "").trim(), SETTLED_MILLIS);
  const users = useUsers(searchText, ended);
  const { items, synced, allLoaded } = users;
  const counts = useMemo(() => countsOf(items), [items]);
  const found = useMemo(
    () =>
      allLoaded ? items.filter((u) => fits(u, filter) && matches(u, (query ?? "").trim())) : items,
    [allLoaded, items, filter, query],
  );
  const some = allLoaded ? items.length > 0 : users.total > 0;
  const secret = secretReason(session);
  const open = useCallback((user: User) => show("user-link", user.id), [show]);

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
      {users.error ? <Notice tone="bad">{asProblem(users.error).detail}</Notice> : null}
      {!synced && !users.error ? <Skeleton rows={8} /> : null}
      {synced && !some ? (
        <Empty title="No user yet" icon={<Users size={18} />} action={create}>
          Create one, then hand over the subscription URL or show the QR code.
        </Empty>
      ) : null}
      {synced && some ? (
        <div className={styles["filters"]}>
          {allLoaded ? (
            <Segments
              label="State"
              value={filter}
              choices={FILTERS.map((f) => ({ ...f, count: counts[f.value] }))}
              onChange={(v) => setState(v === "all" ? null : v)}
            />
          ) : (
            <p className={styles["many"]}>
              {plural(users.total, "user")}, by name. The search looks through the names of all.
            </p>
          )}
          <SearchField label="Search users" value={query ?? ""} onChange={setQuery} />
        </div>
      ) : null}
      {found.length > 0 ? (
        <UsersTable
          users={found}
          reason={reason}
          secret={secret}

          allLoaded={allLoaded}
          more={users.more}
          busy={users.busy}
          onOpen={open}
          onVerb={verb}
        />
      ) : null}
      {synced && some && found.length === 0 && !users.busy ? (
        <Empty
          title="No users match"
          action={
            <Button
              onClick={() => {
                setQuery(null);
                setState(null);
              }}
            >
              Show all
            </Button>
          }
        >
          {allLoaded ? "Try a part of the name or of the note." : "Try a part of the name."}
        </Empty>
      ) : null}
    </Page>
  );
}
