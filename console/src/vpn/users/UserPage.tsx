import { exact } from "~/platform/util/time";
import { Pencil, QrCode } from "lucide-react";
import { SELF } from "~/platform/api/paths";
import { asProblem } from "~/platform/api/problem";
import type { User } from "~/platform/api/types/vpn";
import { useSession } from "~/platform/session/session";
import { useWriteReason } from "~/platform/session/useWriteReason";
import { resetLabel } from "~/vpn/plans/terms";
import { InfoCard } from "~/platform/kinds/KindPage";
import { itemPage } from "~/platform/kinds/kindPages";
import { Notice } from "~/platform/ui/Notice";
import { State } from "~/platform/ui/State";
import { useNow } from "~/platform/util/useNow";
import { TrafficBars } from "./TrafficBars";
import { useTraffic } from "./TrafficDialog";
import { Usage } from "./Usage";
import { UserMenu, secretReason } from "./UserMenu";
import { Expiry } from "./UserRow";
import { useUser } from "./useUsers";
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
