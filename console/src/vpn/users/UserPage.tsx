import { exact } from "~/platform/util/time";
import { useQuery } from "@tanstack/react-query";
import { Pencil, QrCode } from "lucide-react";
import { call } from "~/platform/api/client";
import { SELF, apiPath } from "~/platform/api/paths";
import { asProblem } from "~/platform/api/problem";
import type { User } from "~/platform/api/types/vpn";
import { useSession } from "~/platform/session/session";
import { useWriteReason } from "~/platform/session/useWriteReason";
import { resetLabel } from "~/vpn/plans/terms";
import { InfoCard } from "~/platform/kinds/KindPage";
import { itemPage } from "~/platform/kinds/kindPages";
import { useItems, useLive } from "~/platform/live/hooks";
import type { Listed } from "~/platform/live/useList";
import { useUsersStream } from "./useUsersStream";
import { Notice } from "~/platform/ui/Notice";
import { State } from "~/platform/ui/State";
import { useNow } from "~/platform/util/useNow";
import { TrafficBars } from "./TrafficBars";
import { useTraffic } from "./TrafficDialog";
import { Usage } from "./Usage";
import { UserMenu, secretReason } from "./UserMenu";
import { Expiry } from "./UserRow";
import { useUserCount } from "./useUsers";
import { useUserVerbs } from "./useUserVerbs";

type Props = { item: User };

const REFUSALS: Record<User["refusals"][number]["reason"], string> = {
  disabled: "The user was disabled.",
  expired: "The account had expired.",
  dataLimit: "The data was used up.",
  deviceLimit: "One device too many asked for the subscription.",
  noDeviceId: "The app sent no device id, which a device limit needs.",
  addressLimit: "The user connected from one address too many.",
};

export default itemPage<User>({
  noun: "User",
  path: `${SELF}/users`,
  scope: "users",
  useList: useUser,
  columns: [
    { name: "State", of: (user) => <State state={user.status.state} /> },
    { name: "Used", of: (user) => <Usage user={user} /> },
    { name: "Expires", of: (user) => <ExpiryNow item={user} /> },
    { name: "Online", of: (user) => user.online },
    { name: "Last connected", of: lastConnection },
    { name: "Last fetched", of: lastFetch },
    {
      name: "Refused",
      of: ({ refusals }) => (refusals.length > 0 ? <Refusals refusals={refusals} /> : "Never"),
    },
    { name: "Plan", of: (user) => user.planName },
    { name: "Routes", of: (user) => user.routeNames.join(", ") || "All" },
    { name: "Reset", of: (user) => resetLabel(user.reset) },
    { name: "Next reset", of: ({ status }) => status.nextResetAt && exact(status.nextResetAt) },
    { name: "Device limit", of: (user) => user.deviceLimit },
    { name: "Address limit", of: (user) => user.addressLimit },
    { name: "Speed", of: (user) => user.speedLimitMbps && `${user.speedLimitMbps} Mbit/s` },
    { name: "Reseller", of: (user) => user.ownerName },
    { name: "Telegram id", of: (user) => user.telegramId && String(user.telegramId) },
    { name: "Note", of: (user) => user.note },
  ],
  actions: [
    {
      label: "Subscription URL…",
      icon: QrCode,
      scope: "read",
      reason: (_, session) => secretReason(session),
      dialog: "user-link",
    },
    { label: "Edit…", icon: Pencil, dialog: "edit-user" },
  ],
  Menu: Actions,
  Cards: RecentTraffic,
});

/** Reads one user into the live store, because a cluster with many users does not stream them. */
function useUser(id = ""): Listed<User> {
  const { store } = useLive();
  useUsersStream(useUserCount().allLoaded, useSession().ended);
  const { isSuccess, error } = useQuery({
    queryKey: ["users", "one", id],
    queryFn: async ({ signal }) => {
      const user = await call(apiPath("users/{user}", id), { signal });
      store.put("users", user);
      return user;
    },
    gcTime: 0,
    retry: false,
  });
  const { items } = useItems("users");
  const missing = error !== null && asProblem(error).status === 404;
  const known = isSuccess || missing || items.some((user) => user.id === id);
  return { items: known ? items : undefined, error: missing ? null : error, again: () => {} };
}

function lastConnection({ lastConnection: last }: User): string {
  return last ? [exact(last.at), last.nodeName].filter(Boolean).join(", to ") : "Never";
}

function lastFetch({ lastFetch: last, fetchedFrom }: User): string {
  return last
    ? `${exact(last.at)}, from ${fetchedFrom}${last.app && `, with ${last.app}`}`
    : "Never";
}

function Refusals({ refusals }: Pick<User, "refusals">) {
  return refusals.map(({ reason, at }) => (
    <div key={reason}>
      {exact(at)}: {REFUSALS[reason]}
    </div>
  ));
}

function ExpiryNow({ item }: Props) {
  return <Expiry user={item} now={useNow()} />;
}

function Actions({ item }: Props) {
  return (
    <UserMenu
      user={item}
      reason={useWriteReason("users")}
      secret={secretReason(useSession().session)}
      onVerb={useUserVerbs()}
    />
  );
}

function RecentTraffic({ item }: Props) {
  const { data, error } = useTraffic(item, "30");
  return (
    <InfoCard title="Traffic in the last 30 days">
      {error ? <Notice tone="bad">{asProblem(error).detail}</Notice> : null}
      {data ? <TrafficBars traffic={data} /> : null}
    </InfoCard>
  );
}
