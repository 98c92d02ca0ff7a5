import { ChevronRight } from "lucide-react";
import type { ReactNode } from "react";
import { NavLink, useLocation } from "react-router";
import { linked } from "~/platform/api/paths";
import { useItems, useStale } from "~/platform/live/hooks";
import { Logo } from "~/platform/ui/Logo";
import { Dot } from "~/platform/ui/State";
import { toneOf } from "~/platform/ui/tone";
import { cx } from "~/platform/util/cx";
import { useStored } from "~/platform/util/useStored";
import { AccountMenu } from "./AccountMenu";
import { DocumentationEntry } from "./Documentation";
import { FleetLink } from "./FleetLink";
import { COMPUTE, FLEET, type NavEntry, OVERVIEW, SALES, SETTINGS, SYSTEM, VPN } from "./nav";
import { useSession } from "~/platform/session/session";
import styles from "./Sidebar.module.css";

export function Sidebar(props: { onNavigate?: () => void }) {
  const clusters = useItems("clusters").items;
  const self = clusters.find((c) => c.self);
  const usesVpn = self !== undefined && self.counts.inbounds + self.counts.users > 0;
  const usesCompute = useItems("images").items.length > 0 || clusters.some((c) => c.elastic);
  const { reseller } = useSession().session;
  const stale = useStale();
  const entry = (each: NavEntry) => (
    <Entry key={each.to} entry={each} count={self && each.count?.(self.counts)} {...props} />
  );
  return (
    <nav className={styles["side"]} aria-label="Main">
      {/* The phone's menu has a title of its own. */}
      {props.onNavigate ? null : (
        <div className={styles["brand"]}>
          <Logo size={22} />
          Covey
        </div>
      )}
      <div className={styles["entries"]}>
        {reseller ? (
          <ul className={styles["list"]}>{SALES.map(entry)}</ul>
        ) : (
          <>
            <ul className={styles["list"]}>{linked === undefined ? entry(FLEET) : <Back />}</ul>
            <h2 className={styles["cluster"]}>
              {self ? <Dot tone={stale ? "idle" : toneOf(self.status.state)} /> : null}
              <span className={styles["clusterName"]}>{self?.name ?? "This cluster"}</span>
            </h2>
            <ul className={styles["list"]}>{OVERVIEW.map(entry)}</ul>
            <Group label="VPN" entries={VPN} used={usesVpn || !usesCompute} render={entry} />
            <Group label="Compute" entries={COMPUTE} used={usesCompute} render={entry} />
            <Group label="System" entries={SYSTEM} used render={entry} />
          </>
        )}
      </div>
      <ul className={cx(styles["list"], styles["last"])}>{entry(SETTINGS)}</ul>
      {reseller ? null : <DocumentationEntry />}
      <AccountMenu />
    </nav>
  );
}

/** Entries that fold. Until somebody chooses, they show if they are `used` or hold the page. */
function Group(props: {
  label: string;
  entries: readonly NavEntry[];
  used: boolean;
  render(entry: NavEntry): ReactNode;
}) {
  const { label, entries } = props;
  const { pathname } = useLocation();
  const [chosen, choose] = useStored(`covey-sidebar-${label}`);
  const here = entries.some(({ to }) => pathname.startsWith(to));
  const open = chosen === null ? props.used || here : chosen === "open";
  return (
    <>
      <button
        type="button"
        className={styles["group"]}
        aria-expanded={open}
        onClick={() => choose(open ? "closed" : "open")}
      >
        {label}
        <ChevronRight size={12} aria-hidden />
      </button>
      <ul className={styles["list"]} aria-label={label} hidden={!open}>
        {entries.map(props.render)}
      </ul>
    </>
  );
}

/** The link from a linked cluster's pages back to the fleet. */
function Back() {
  const { label, icon: Icon } = FLEET;
  return (
    <li>
      <FleetLink className={styles["entry"]}>
        <Icon size={16} aria-hidden />
        <span className={styles["label"]}>{label}</span>
      </FleetLink>
    </li>
  );
}

function Entry(props: { entry: NavEntry; count: number | undefined; onNavigate?: () => void }) {
  const { to, label, icon: Icon } = props.entry;
  const exact = to === "/" || to === "/clusters/self";
  return (
    <li>
      <NavLink
        to={to}
        end={exact}
        className={({ isActive }) => cx(styles["entry"], isActive && styles["active"])}
        {...(props.onNavigate ? { onClick: props.onNavigate } : {})}
      >
        <Icon size={16} aria-hidden />
        <span className={styles["label"]}>{label}</span>
        {props.count === undefined ? null : (
          <span className={styles["count"]}>{props.count.toLocaleString("en")}</span>
        )}
      </NavLink>
    </li>
  );
}
