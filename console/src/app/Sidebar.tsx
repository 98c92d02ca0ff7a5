import { NavLink } from "react-router";
import { linked } from "~/api/paths";
import { useItems, useStale } from "~/live/hooks";
import { Logo } from "~/ui/Logo";
import { Dot } from "~/ui/State";
import { toneOf } from "~/ui/tone";
import { cx } from "~/util/cx";
import { AccountMenu } from "./AccountMenu";
import { FleetLink } from "./FleetLink";
import { CLUSTER, ELASTIC, FLEET, type NavEntry, SETTINGS, SALES } from "./nav";
import { useSession } from "./session";
import styles from "./Sidebar.module.css";

export function Sidebar(props: { onNavigate?: () => void }) {
  const self = useItems("clusters").items.find((c) => c.self);
  const { reseller } = useSession().session;
  const stale = useStale();
  const entry = (each: NavEntry) => (
    <Entry key={each.to} entry={each} count={self && each.count?.(self.counts)} {...props} />
  );
  return (
    <nav className={styles["side"]} aria-label="Main">
      <div className={styles["brand"]}>
        <Logo size={22} />
        Covey
      </div>
      {reseller ? null : (
        <>
          <ul className={styles["list"]}>
            {linked === undefined ? [FLEET, ELASTIC].map(entry) : <Back />}
          </ul>
          <h2 className={styles["cluster"]}>
            {self ? <Dot tone={stale ? "idle" : toneOf(self.status.state)} /> : null}
            <span className={styles["clusterName"]}>{self?.name ?? "This cluster"}</span>
          </h2>
        </>
      )}
      <ul className={styles["list"]}>{(reseller ? SALES : CLUSTER).map(entry)}</ul>
      <ul className={cx(styles["list"], styles["last"])}>{entry(SETTINGS)}</ul>
      <AccountMenu />
    </nav>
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
