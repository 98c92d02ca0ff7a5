import {
  Archive,
  Bell,
  Box,
  Boxes,
  DoorOpen,
  FileText,
  HardDrive,
  Import,
  LayoutGrid,
  ListChecks,
  type LucideIcon,
  Settings,
  Shield,
  Split,
  Tags,
  Users,
  Waypoints,
} from "lucide-react";
import type { Cluster } from "~/api/types/cluster";

export interface NavEntry {
  to: string;
  label: string;
  icon: LucideIcon;
  count?: (counts: Cluster["counts"]) => number;
}

export const FLEET: NavEntry = { to: "/", label: "Fleet", icon: LayoutGrid };

export const ELASTIC: NavEntry = { to: "/elastic", label: "Clusters", icon: Boxes };

/** The pages that resellers have too. */
export const SALES: readonly NavEntry[] = [
  { to: "/clusters/self/users", label: "Users", icon: Users, count: (c) => c.users },
  { to: "/clusters/self/plans", label: "Plans", icon: Tags },
];

export const CLUSTER: readonly NavEntry[] = [
  { to: "/clusters/self", label: "Map", icon: Waypoints },
  { to: "/clusters/self/inbounds", label: "Inbounds", icon: DoorOpen, count: (c) => c.inbounds },
  { to: "/clusters/self/routes", label: "Routes", icon: Split, count: (c) => c.routes },
  ...SALES,
  { to: "/clusters/self/panels", label: "Panels", icon: Import },
  { to: "/clusters/self/instances", label: "Instances", icon: Box },
  { to: "/clusters/self/volumes", label: "Volumes", icon: HardDrive },
  { to: "/clusters/self/backups", label: "Backups", icon: Archive },
  { to: "/clusters/self/files", label: "Files", icon: FileText },
  { to: "/clusters/self/firewall", label: "Firewall", icon: Shield },
  { to: "/clusters/self/operations", label: "Operations", icon: ListChecks },
  { to: "/clusters/self/notifications", label: "Notifications", icon: Bell },
];

export const SETTINGS: NavEntry = { to: "/settings", label: "Settings", icon: Settings };
