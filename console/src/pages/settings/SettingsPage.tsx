import { NavLink, Navigate, Route, Routes, useLocation } from "react-router";
import { linked } from "~/api/paths";
import { SETTINGS_TABS } from "~/app/nav";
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
import { JoinStrings } from "./JoinStrings";
import { Mail } from "./Mail";
import { Password } from "./Password";
import { PublicCertificate } from "./PublicCertificate";
import { Repair } from "./Repair";
import { LoginPolicy, SecondFactor } from "./SecondFactor";
import styles from "./SettingsPage.module.css";
import { Subscriptions } from "./Subscriptions";
import { Syslog } from "./Syslog";
import { Tokens } from "./Tokens";
import { Upgrade } from "./Upgrade";
import { Webhooks } from "./Webhooks";

export default function SettingsPage() {
  useTitle("Settings");
  const { pathname } = useLocation();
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
        {SETTINGS_TABS.map((tab) => (
          <NavLink
            key={tab.to}
            ref={tab.to === pathname ? scrollIntoView : undefined}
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
              <Webhooks />
            </>
          }
        />
        <Route
          path="administrators"
          element={
            <>
              <Administrators />
              {session.role === "admin" ? <LoginPolicy /> : null}
            </>
          }
        />
        <Route path="subscriptions" element={<Subscriptions />} />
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
        <Route path="instances" element={<Navigate to="/clusters/self/images" replace />} />
        <Route path="clouds" element={<Clouds />} />
        <Route path="upgrade" element={<Upgrade />} />
        <Route path="repair" element={<Repair />} />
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
  tab?.scrollIntoView({ block: "nearest", inline: "center" });
}
