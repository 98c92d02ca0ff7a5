import { Bell, FileText, ListChecks, Shield, Trash2 } from "lucide-react";
import { SELF } from "~/platform/api/paths";
import { type Section, about, dialog, page } from "~/platform/navigation/product";

/** The pages of the cluster core. */
export const sections: Section[] = [
  {
    to: `${SELF}/firewall`,
    nav: { label: "Firewall", icon: Shield },
    List: page(() => import("./firewall/FirewallPage")),
  },
  {
    to: `${SELF}/files`,
    nav: { label: "Files", icon: FileText },
    List: page(() => import("./files/FilesPage")),
  },
  {
    to: `${SELF}/operations`,
    nav: { label: "Operations", icon: ListChecks },
    List: page(() => import("./operations/OperationsPage")),
  },
  {
    to: `${SELF}/notifications`,
    nav: { label: "Notifications", icon: Bell },
    List: page(() => import("./notifications/NotificationsPage")),
  },
  {
    to: `${SELF}/trash`,
    nav: { label: "Trash", icon: Trash2 },
    List: page(() => import("./trash/TrashPage")),
    reseller: true,
  },
  {
    to: "/settings/administrators",
    Item: page(() => import("./administrators/Administrators"), "Item"),
  },
  { to: "/settings/webhooks", Item: page(() => import("./notifications/Webhooks"), "Item") },
  { to: "/settings/tokens", Item: page(() => import("./administrators/Tokens"), "Item") },
  {
    to: "/settings/join-strings",
    Item: page(() => import("./joining/JoinStrings"), "Item"),
  },
];

/** The dialogs that a URL can name. */
export const dialogs = {
  connect: dialog(() => import("./joining/ConnectServer")),
  join: dialog(() => import("./joining/AddNode")),
  "edit-node": about("nodes", () => import("./servers/EditNode")),
  "prepare-node": about("nodes", () => import("./servers/PrepareNode")),
  "reboot-node": about("nodes", () => import("./servers/RebootNodes")),
  "make-master": about("nodes", () => import("./servers/MakeMaster")),
  "make-worker": about("nodes", () => import("./servers/MakeWorker")),
  "delete-node": about("nodes", () => import("./servers/RemoveNode"), "RemoveNode"),
  "connect-cluster": dialog(() => import("./fleet/ConnectCluster")),
  "link-cluster": dialog(() => import("./fleet/LinkCluster")),
  "delete-cluster": about("clusters", () => import("./fleet/UnlinkCluster")),
  "forget-cluster": about("clusters", () => import("./fleet/UnlinkCluster"), "ForgetCluster"),
  operation: about("operations", () => import("./operations/OperationDialog")),
};
