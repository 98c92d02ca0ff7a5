import { NavLink, Navigate, Route, Routes, useLocation } from "react-router";
import { linked } from "~/platform/api/paths";
import { SETTINGS_TABS } from "~/app/nav";
import { useSession } from "~/platform/session/session";
import { Notice } from "~/platform/ui/Notice";
import { useTitle } from "~/platform/ui/Page";
import { cx } from "~/platform/util/cx";
import { Address } from "~/cluster/settings/Address";
import { Administrators } from "~/cluster/administrators/Administrators";
import { Audit } from "~/cluster/administrators/Audit";
import { Backups } from "~/cluster/backups/Backups";
import { Certificates } from "~/cluster/certificates/Certificates";
import { Clouds } from "~/elastic/clouds/Clouds";
import { ClusterSettings } from "~/cluster/settings/ClusterSettings";
import { DeleteCluster } from "~/cluster/settings/DeleteCluster";
import { ShutDownCluster } from "~/cluster/settings/ShutDownCluster";
import { JoinStrings } from "~/cluster/joining/JoinStrings";
import { Mail } from "~/cluster/notifications/Mail";
import { Password } from "~/cluster/administrators/Password";
import { PublicCertificate } from "~/cluster/certificates/PublicCertificate";
import { Repair } from "~/cluster/settings/Repair";
import { LoginPolicy, SecondFactor } from "~/cluster/administrators/SecondFactor";
import styles from "~/platform/ui/settings.module.css";
import { Subscriptions } from "~/vpn/subscriptions/Subscriptions";
import { Syslog } from "~/cluster/notifications/Syslog";
import { Tokens } from "~/cluster/administrators/Tokens";
import { Upgrade } from "~/cluster/upgrade/Upgrade";
import { Webhooks } from "~/cluster/notifications/Webhooks";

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
              <ShutDownCluster />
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
