import { apiPath } from "~/platform/api/paths";
import type { JoinString } from "~/platform/api/types/cluster";
import { approvalOf, askedWith, rolesOf, waiting } from "./joining";
import { JoinRequests } from "./JoinRequests";
import { type ListedKind, removeConfirmed } from "~/platform/kinds/kind";
import { KindList } from "~/platform/kinds/KindList";
import { itemPage } from "~/platform/kinds/kindPages";
import { type Listed, useStreamed } from "~/platform/live/useList";
import { State } from "~/platform/ui/State";
import { tableStyles as t } from "~/platform/ui/Table";
import { useNow } from "~/platform/util/useNow";
import { When } from "~/cluster/backups/Backups";
import styles from "~/platform/ui/settings.module.css";

const JOIN_STRINGS: ListedKind<JoinString> = {
  noun: "Join string",
  title: "Join strings",
  text: "Each join string has a use limit and an expiry. Its secret is not stored.",
  empty: "None is open: nobody can join now.",
  path: "/settings/join-strings",
  scope: "other",
  useList: useNewestFirst,
  nameOf: (string) => rolesOf(string.roles),
  columns: [
    { name: "Approval", of: (string) => <Approval string={string} /> },
    { name: "From", of: ({ cidr }) => (cidr === "" ? "Anywhere" : <code>{cidr}</code>) },
    { name: "Used", of: ({ status, uses }) => `${status.usedBy.length} of ${uses}` },
    { name: "Issued", of: ({ createdAt }) => <When at={createdAt} /> },
    { name: "Expires", of: ({ expiresAt }) => <When at={expiresAt} /> },
  ],
  create: { label: "Join with a command", scope: "topology", dialog: "join" },
  actions: [
    removeConfirmed(
      (id) => apiPath("join-strings/{joinString}", id),
      "No further server can join with it. Those that have joined stay.",
      "Revoke",
      () => "The join string is revoked",
    ),
  ],
  Details: ({ item }) => <Waiting strings={[item]} />,
};

export const Item = itemPage(JOIN_STRINGS);

export function JoinStrings() {
  return (
    <KindList kind={JOIN_STRINGS}>
      <Waiting strings={useNewestFirst().items ?? []} />
    </KindList>
  );
}

function useNewestFirst(): Listed<JoinString> {
  const list = useStreamed("join-strings");
  return { ...list, items: list.items?.toSorted((a, b) => (a.createdAt < b.createdAt ? 1 : -1)) };
}

/** The machines that have asked to join with these join strings. */
function Waiting({ strings }: { strings: readonly JoinString[] }) {
  const asked = askedWith(strings, useNow());
  return asked.length === 0 ? null : (
    <div className={styles["asked"]}>
      <JoinRequests asked={asked} />
    </div>
  );
}

function Approval({ string }: { string: JoinString }) {
  const now = useNow();
  const text = approvalOf(string, now);
  const waits = waiting(askedWith([string], now)) > 0;
  return string.approval ? (
    <State state={text} label={text} tone={waits ? "warn" : "idle"} pill />
  ) : (
    <span className={t["muted"]}>{text}</span>
  );
}
