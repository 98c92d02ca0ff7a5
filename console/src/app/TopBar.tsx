import type { ReactNode } from "react";
import { Link, useLocation } from "react-router";
import { useItems, useLive, useStale } from "~/platform/live/hooks";
import { NotificationsButton } from "./NotificationsButton";
import { Dot, State } from "~/platform/ui/State";
import { FleetLink } from "./FleetLink";
import { CLUSTER, SETTINGS } from "./nav";
import { Search } from "./search/Search";
import { useSession } from "~/platform/session/session";
import styles from "./TopBar.module.css";

export function TopBar(props: { menu: ReactNode }) {
  const self = useItems("clusters").items.find((c) => c.self);
  const { pathname } = useLocation();
  const { reseller } = useSession().session;
  const stale = useStale();
  const here = [...CLUSTER, SETTINGS].findLast((e) => pathname.startsWith(e.to));
  const inCluster = CLUSTER.some((e) => pathname.startsWith(e.to));
  return (
    <header className={styles["bar"]}>
      {props.menu}
      <nav className={styles["crumbs"]} aria-label="Where you are">
        <FleetLink className={styles["crumb"]}>{reseller ? "Home" : "Fleet"}</FleetLink>
        {inCluster && self ? (
          <>
            <Slash />
            <Link to="/clusters/self" className={styles["crumb"]}>
              {self.name}
            </Link>
            <State state={stale ? "Unknown" : self.status.state} pill />
          </>
        ) : null}
        {here && here.to !== "/clusters/self" ? (
          <>
            <Slash />
            {pathname === here.to || here === SETTINGS ? (
              <span className={styles["here"]}>{here.label}</span>
            ) : (
              <Link
                to={here.to}
                className={styles["here"]}
                aria-label={`Back to ${here.label.toLowerCase()}`}
              >
                {here.label}
              </Link>
            )}
          </>
        ) : null}
      </nav>
      <LiveMark />
      <Search />
      {reseller ? null : <NotificationsButton />}
    </header>
  );
}

function Slash() {
  return (
    <span className={styles["slash"]} aria-hidden>
      /
    </span>
  );
}

function LiveMark() {
  const { state, staleSeconds } = useLive();
  const live = state.phase === "live" && staleSeconds === undefined;
  return (
    <span className={styles["live"]} title={live ? "Changes are shown as they happen." : undefined}>
      <Dot tone={live ? "ok" : state.phase === "connecting" ? "busy" : "warn"} />
      {live ? "Live" : state.phase === "connecting" ? "Connecting" : "Not live"}
    </span>
  );
}
