import { Bell, FileText, ListChecks, Server, Shield, Waypoints } from "lucide-react";
import { SELF } from "~/api/paths";
import { type Section, about, dialog, page, pages } from "./product";

const removals = () => import("~/forms/Removals");

/** The pages that come first in the sidebar. */
export const overview: Section[] = [
  {
    to: SELF,
    nav: { label: "Map", icon: Waypoints },
    List: page(() => import("~/pages/map/MapPage")),
  },
  {
    to: `${SELF}/servers`,
    nav: { label: "Servers", icon: Server },
    ...pages(() => import("~/pages/servers/Servers")),
  },
];

/** The pages of the cluster core. */
export const sections: Section[] = [
  {
    to: `${SELF}/firewall`,
    nav: { label: "Firewall", icon: Shield },
    List: page(() => import("~/pages/firewall/FirewallPage")),
  },
  {
    to: `${SELF}/files`,
    nav: { label: "Files", icon: FileText },
    List: page(() => import("~/pages/files/FilesPage")),
  },
  {
    to: `${SELF}/operations`,
    nav: { label: "Operations", icon: ListChecks },
    List: page(() => import("~/pages/operations/OperationsPage")),
  },
  {
    to: `${SELF}/notifications`,
    nav: { label: "Notifications", icon: Bell },
    List: page(() => import("~/pages/notifications/NotificationsPage")),
  },
  {
    to: "/settings/administrators",
    Item: page(() => import("~/pages/settings/Administrators"), "Item"),
  },
  { to: "/settings/webhooks", Item: page(() => import("~/pages/settings/Webhooks"), "Item") },
  { to: "/settings/tokens", Item: page(() => import("~/pages/settings/Tokens"), "Item") },
  {
    to: "/settings/join-strings",
    Item: page(() => import("~/pages/settings/JoinStrings"), "Item"),
  },
];

/** The dialogs that a URL can name. */
export const dialogs = {
  connect: dialog(() => import("~/forms/ConnectServer")),
  join: dialog(() => import("~/forms/AddNode")),
  "edit-node": about("nodes", () => import("~/forms/EditNode")),
  "prepare-node": about("nodes", () => import("~/forms/PrepareNode")),
  "make-master": about("nodes", () => import("~/forms/MakeMaster")),
  "make-worker": about("nodes", removals, "MakeWorker"),
  "delete-node": about("nodes", () => import("~/forms/RemoveNode"), "RemoveNode"),
  "connect-cluster": dialog(() => import("~/forms/ConnectCluster")),
  "link-cluster": dialog(() => import("~/forms/LinkCluster")),
  "delete-cluster": about("clusters", () => import("~/forms/UnlinkCluster")),
  "forget-cluster": about("clusters", () => import("~/forms/UnlinkCluster"), "ForgetCluster"),
  operation: about("operations", () => import("~/pages/operations/OperationDialog")),
};
