import { Navigate, NavLink, Route, Routes } from "react-router";
import { linked } from "~/api/paths";
import { useSession } from "~/app/session";
import { Notice } from "~/ui/Notice";
import { useTitle } from "~/ui/Page";
import { cx } from "~/util/cx";
import { Address } from "./Address";
import { Administrators } from "./Administrators";
import { Audit } from "./Audit";
import { Backups } from "./Backups";
import { Certificates } from "./Certificates";
import { Clouds } from "./Clouds";
import { ClusterSettings } from "./ClusterSettings";
import { DeleteCluster } from "./DeleteCluster";
import { Flavors } from "./Flavors";
import { Images } from "./Images";
import { JoinStrings } from "./JoinStrings";
import { Keypairs } from "./Keypairs";
import { Mail } from "./Mail";
import { Networks } from "./Networks";
import { Password } from "./Password";
import styles from "./SettingsPage.module.css";
import { Pools } from "./Pools";
import { PublicCertificate } from "./PublicCertificate";
import { LoginPolicy, SecondFactor } from "./SecondFactor";
import { Secrets } from "./Secrets";
import { Syslog } from "./Syslog";
import { Tokens } from "./Tokens";
import { Upgrade } from "./Upgrade";
import { Webhook } from "./Webhook";

/** `own` marks tabs about this console's accounts, which are hidden for a linked cluster. */
const ALL_TABS = [
  { to: "/settings", label: "Password", own: true },
  { to: "/settings/cluster", label: "Cluster" },
  { to: "/settings/alerts", label: "Alerts" },
  { to: "/settings/administrators", label: "Administrators", own: true },
  { to: "/settings/tokens", label: "API tokens", own: true },
  { to: "/settings/join-strings", label: "Join strings" },
  { to: "/settings/certificates", label: "Certificates" },
  { to: "/settings/instances", label: "For instances" },
  { to: "/settings/clouds", label: "Clouds" },
  { to: "/settings/upgrade", label: "Upgrade" },
  { to: "/settings/audit", label: "Audit", own: true },
];
const TABS = ALL_TABS.filter((tab) => linked === undefined || !tab.own);

export default function SettingsPage() {
  useTitle("Settings");
  const { session } = useSession();
  if (session.reseller) {
    return (
      <div className={styles["page"]}>
        <h1 className={styles["title"]}>Settings</h1>
        <OwnLogin />
      </div>
    );
  }
  return (
    <div className={styles["page"]}>
      <h1 className={styles["title"]}>Settings</h1>
      <nav className={styles["tabs"]} aria-label="Settings">
        {TABS.map((tab) => (
          <NavLink
            key={tab.to}
            ref={scrollIntoView}
            to={tab.to}
            end
            className={({ isActive }) => cx(styles["tab"], isActive && styles["on"])}
          >
            {tab.label}
          </NavLink>
        ))}
      </nav>
      <Routes>
        <Route
          index
          element={
            linked === undefined ? <OwnLogin /> : <Navigate to="/settings/cluster" replace />
          }
        />
        <Route
          path="cluster"
          element={
            <>
              <ClusterSettings />
              <Address />
              <Backups />
              <DeleteCluster />
            </>
          }
        />
        <Route
          path="alerts"
          element={
            <>
              <Mail />
              <Webhook />
            </>
          }
        />
        <Route
          path="administrators"
          element={
            <>
              <Administrators me={session.admin} />
              {session.role === "admin" ? <LoginPolicy /> : null}
            </>
          }
        />
        <Route path="tokens" element={<Tokens />} />
        <Route path="join-strings" element={<JoinStrings />} />
        <Route
          path="certificates"
          element={
            <>
              <PublicCertificate />
              <Certificates />
            </>
          }
        />
        <Route
          path="instances"
          element={
            <>
              <Images />
              <Flavors />
              <Keypairs />
              <Secrets />
              <Networks />
              <Pools />
            </>
          }
        />
        <Route path="clouds" element={<Clouds />} />
        <Route path="upgrade" element={<Upgrade />} />
        <Route
          path="audit"
          element={
            <>
              {session.role === "admin" ? <Syslog /> : null}
              <Audit />
            </>
          }
        />
      </Routes>
    </div>
  );
}

function OwnLogin() {
  const { session } = useSession();
  return session.oidc ? (
    <Notice tone="info">
      You log in with single sign-on. Change your password and second factor at the provider.
    </Notice>
  ) : (
    <>
      <Password name={session.admin} />
      <SecondFactor />
    </>
  );
}

/** Scrolls the current tab into view: on a phone, the tabs are wider than the page. */
function scrollIntoView(tab: HTMLElement | null) {
  if (tab?.getAttribute("aria-current") === "page") {
    tab.scrollIntoView({ block: "nearest" });
  }
}
