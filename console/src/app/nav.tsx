import {
  Archive,
  Bell,
  Box,
  Boxes,
  Cpu,
  Disc3,
  DoorOpen,
  FileText,
  HardDrive,
  Import,
  KeyRound,
  LayoutGrid,
  ListChecks,
  type LucideIcon,
  Network,
  Settings,
  Shield,
  Split,
  Tags,
  Users,
  Waypoints,
} from "lucide-react";
import { linked } from "~/api/paths";
import type { Cluster } from "~/api/types/cluster";

export interface NavEntry {
  to: string;
  label: string;
  icon: LucideIcon;
  count?: (counts: Cluster["counts"]) => number;
}

export const FLEET: NavEntry = { to: "/", label: "Fleet", icon: LayoutGrid };

const SELF = "/clusters/self";

export const MAP: NavEntry = { to: SELF, label: "Map", icon: Waypoints };

/** The pages that resellers have too. */
export const SALES: readonly NavEntry[] = [
  { to: `${SELF}/users`, label: "Users", icon: Users, count: (c) => c.users },
  { to: `${SELF}/plans`, label: "Plans", icon: Tags },
];

export const VPN: readonly NavEntry[] = [
  { to: `${SELF}/inbounds`, label: "Inbounds", icon: DoorOpen, count: (c) => c.inbounds },
  { to: `${SELF}/routes`, label: "Routes", icon: Split, count: (c) => c.routes },
  ...SALES,
  { to: `${SELF}/panels`, label: "Panels", icon: Import },
];

export const COMPUTE: readonly NavEntry[] = [
  { to: `${SELF}/instances`, label: "Instances", icon: Box },
  // A linked cluster's elastic clusters are managed in its own console.
  ...(linked === undefined ? [{ to: "/elastic", label: "Elastic clusters", icon: Boxes }] : []),
  { to: `${SELF}/images`, label: "Images", icon: Disc3 },
  { to: `${SELF}/flavors`, label: "Flavors", icon: Cpu },
  { to: `${SELF}/networks`, label: "Networks", icon: Network },
  { to: `${SELF}/volumes`, label: "Volumes", icon: HardDrive },
  { to: `${SELF}/secrets`, label: "Secrets and keys", icon: KeyRound },
  { to: `${SELF}/backups`, label: "Backups", icon: Archive },
];

export const SYSTEM: readonly NavEntry[] = [
  { to: `${SELF}/firewall`, label: "Firewall", icon: Shield },
  { to: `${SELF}/files`, label: "Files", icon: FileText },
  { to: `${SELF}/operations`, label: "Operations", icon: ListChecks },
  { to: `${SELF}/notifications`, label: "Notifications", icon: Bell },
];

/** All pages of one cluster. */
export const CLUSTER: readonly NavEntry[] = [MAP, ...VPN, ...COMPUTE, ...SYSTEM];

export const SETTINGS: NavEntry = { to: "/settings", label: "Settings", icon: Settings };

/** `own` marks tabs about this console's accounts, which are hidden for a linked cluster. */
export const SETTINGS_TABS = [
  { to: "/settings", label: "Password", own: true },
  { to: "/settings/cluster", label: "Cluster" },
  { to: "/settings/alerts", label: "Alerts" },
  { to: "/settings/administrators", label: "Administrators", own: true },
  { to: "/settings/tokens", label: "API tokens", own: true },
  { to: "/settings/join-strings", label: "Join strings" },
  { to: "/settings/certificates", label: "Certificates" },
  { to: "/settings/clouds", label: "Clouds" },
  { to: "/settings/upgrade", label: "Upgrade" },
  { to: "/settings/audit", label: "Audit", own: true },
].filter((tab) => linked === undefined || !tab.own);
