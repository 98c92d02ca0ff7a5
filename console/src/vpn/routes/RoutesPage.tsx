import { Pencil, Plus, Split, Trash2, Waypoints } from "lucide-react";
import { useMemo } from "react";
import { Link } from "react-router";
import { SELF } from "~/platform/api/paths";
import type { Route } from "~/platform/api/types/vpn";
import type { ListedKind } from "~/platform/kinds/kind";
import { KindList } from "~/platform/kinds/KindList";
import { itemPage } from "~/platform/kinds/kindPages";
import { useItem, useItems } from "~/platform/live/hooks";
import { useStreamed } from "~/platform/live/useList";
import { InboundsOf } from "~/vpn/inbounds/InboundsPage";
import { type RouteItem, topologyOf } from "~/vpn/topology/graph";
import { colourVar } from "~/vpn/topology/colours";
import { useOnline } from "~/vpn/inbounds/useOnline";
import { tableStyles as t } from "~/platform/ui/Table";
import { sentence } from "~/platform/util/words";
import { Exits } from "./Exits";
import styles from "./RoutesPage.module.css";
import { SplitLists } from "./SplitLists";

type Props = { item: Route };

const ROUTES: ListedKind<Route> = {
  noun: "Route",
  title: "Routes",
  text: "Pools of inbounds: each is one line in the user's app.",
  icon: Split,
  empty:
    "A route is what users choose in their app. Make one, then drag inbounds onto it on the map.",
  path: `${SELF}/routes`,
  scope: "topology",
  useList: () => useStreamed("routes"),
  Mark: RouteMark,
  columns: [
    { name: "Balancing", of: (route) => sentence(route.algorithm) },
    { name: "Through the VPN", of: (route) => <Tunnelled item={route} /> },
    { name: "Inbounds", of: (route) => <InboundNames item={route} />, width: "grow" },
    { name: "Live", of: (route) => <LiveCount item={route} /> },
    { name: "Online", of: (route) => <Online item={route} /> },
  ],
  create: { label: "New route", dialog: "new-route" },
  actions: [
    { label: "Edit…", icon: Pencil, dialog: "edit-route" },
    { label: "Add a fallback…", icon: Plus, dialog: "add-fallback" },
    { label: "Delete…", icon: Trash2, danger: true, dialog: "delete-route" },
  ],
  Details: ({ item }) => <InboundsOf route={item.id} />,
};

export const Item = itemPage(ROUTES);

export function List() {
  const toMap = (
    <Link to={SELF} className={styles["toMap"]}>
      <Waypoints size={14} aria-hidden /> Drag inbounds between routes on the map
    </Link>
  );
  return (
    <KindList kind={ROUTES} footer={toMap}>
      <SplitLists />
      <Exits />
    </KindList>
  );
}

/** A route as the map has it, with its colour and its inbounds. */
function useOnMap(route: Route): Pick<RouteItem, "colour" | "inbounds" | "live"> {
  const inbounds = useItems("inbounds").items;
  const routes = useItems("routes").items;
  const all = useMemo(() => topologyOf([], inbounds, routes).routes, [inbounds, routes]);
  return all.find((each) => each.route.id === route.id) ?? { colour: 0, inbounds: [], live: 0 };
}

function RouteMark({ item }: Props) {
  const background = colourVar(useOnMap(item).colour);
  return <span className={styles["mark"]} style={{ background }} aria-hidden />;
}

function Tunnelled({ item }: Props) {
  const list = useItem("split-lists", item.splitList);
  return list ? `${item.split === "only" ? "Only" : "All but"} ${list.name}` : "Everything";
}

function InboundNames({ item }: Props) {
  const names = useOnMap(item).inbounds.map(({ name }) => name);
  return names.join(", ") || <span className={t["muted"]}>Empty: users do not see it</span>;
}

function LiveCount({ item }: Props) {
  const { live, inbounds } = useOnMap(item);
  return (
    <span className={live < inbounds.length ? styles["warn"] : undefined}>
      {live} of {inbounds.length}
    </span>
  );
}

function Online({ item }: Props) {
  return useOnline(useOnMap(item).inbounds).toLocaleString("en");
}
