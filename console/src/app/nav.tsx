import { LayoutGrid, Settings } from "lucide-react";
import { linked } from "~/platform/api/paths";
import { GROUPS, SECTIONS } from "./products";
import type { Section } from "~/platform/navigation/product";

export type NavEntry = { to: string } & NonNullable<Section["nav"]>;

function entriesOf(sections: readonly Section[]): NavEntry[] {
  return sections.flatMap(({ to, nav }) => (nav ? [{ to, ...nav }] : []));
}

export const OVERVIEW = entriesOf(GROUPS.overview);
export const VPN = entriesOf(GROUPS.vpn);
export const COMPUTE = entriesOf(GROUPS.compute);
export const SYSTEM = entriesOf(GROUPS.system);

/** The pages that resellers have too. */
export const SALES = entriesOf(SECTIONS.filter((section) => section.reseller));

/** All pages of one cluster. */
export const CLUSTER = entriesOf(SECTIONS);

export const FLEET: NavEntry = { to: "/", label: "Fleet", icon: LayoutGrid };

export const SETTINGS: NavEntry = { to: "/settings", label: "Settings", icon: Settings };

/** `own` marks tabs about this console's accounts, which are hidden for a linked cluster. */
export const SETTINGS_TABS = [
  { to: "/settings", label: "Password", topics: "second factor totp 2fa authenticator", own: true },
  {
    to: "/settings/cluster",
    label: "Cluster",
    topics: "name time zone address backup schedule single sign-on oidc shut down delete",
  },
  { to: "/settings/subscriptions", label: "Subscriptions", topics: "url logo branding" },
  { to: "/settings/alerts", label: "Alerts", topics: "webhook telegram mail smtp syslog pager" },
  {
    to: "/settings/administrators",
    label: "Administrators",
    topics: "role reseller quota second factor",
    own: true,
  },
  { to: "/settings/tokens", label: "API tokens", own: true },
  { to: "/settings/join-strings", label: "Join strings" },
  { to: "/settings/certificates", label: "Certificates", topics: "tls acme keys rotate" },
  { to: "/settings/clouds", label: "Clouds", topics: "openstack" },
  { to: "/settings/upgrade", label: "Upgrade", topics: "version rollback finalize" },
  { to: "/settings/audit", label: "Audit", own: true },
].filter((tab) => linked === undefined || !tab.own);
