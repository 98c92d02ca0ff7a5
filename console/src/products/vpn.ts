import { DoorOpen, Import, Split, Tags, Users } from "lucide-react";
import { SELF } from "~/api/paths";
import { type Section, about, dialog, page, pages } from "./product";

const removals = () => import("~/forms/Removals");

/** The pages of the VPN. */
export const sections: Section[] = [
  {
    to: `${SELF}/inbounds`,
    nav: { label: "Inbounds", icon: DoorOpen, count: (c) => c.inbounds },
    ...pages(() => import("~/pages/inbounds/InboundsPage")),
  },
  {
    to: `${SELF}/routes`,
    nav: { label: "Routes", icon: Split, count: (c) => c.routes },
    ...pages(() => import("~/pages/routes/RoutesPage")),
  },
  {
    to: `${SELF}/routes/split-lists`,
    Item: page(() => import("~/pages/routes/SplitLists"), "Item"),
  },
  {
    to: `${SELF}/routes/exits`,
    Item: page(() => import("~/pages/routes/Exits"), "Item"),
  },
  {
    to: `${SELF}/users`,
    nav: { label: "Users", icon: Users, count: (c) => c.users },
    List: page(() => import("~/pages/users/UsersPage")),
    Item: page(() => import("~/pages/users/UserPage")),
    reseller: true,
  },
  {
    to: `${SELF}/plans`,
    nav: { label: "Plans", icon: Tags },
    ...pages(() => import("~/pages/plans/PlansPage")),
    reseller: true,
    search: { kind: "Plan", path: "plans" },
  },
  {
    to: `${SELF}/panels`,
    nav: { label: "Panels", icon: Import },
    ...pages(() => import("~/pages/panels/PanelsPage")),
  },
];

/** The dialogs that a URL can name. */
export const dialogs = {
  "new-inbound": dialog(() => import("~/forms/NewInbound")),
  "edit-inbound": about("inbounds", () => import("~/forms/EditInbound")),
  "inbound-rules": about("inbounds", () => import("~/forms/InboundRules")),
  "inbound-connections": about("inbounds", () => import("~/forms/SearchConnections")),
  "delete-inbound": about("inbounds", removals, "DeleteInbound"),
  "new-route": dialog(() => import("~/forms/NewRoute")),
  "edit-route": about("routes", () => import("~/forms/EditRoute")),
  "add-fallback": about("routes", () => import("~/forms/AddFallback")),
  "delete-route": about("routes", removals, "DeleteRoute"),
  "new-user": dialog(() => import("~/forms/NewUser")),
  "edit-user": about("users", () => import("~/forms/EditUser")),
  "user-link": about("users", () => import("~/forms/UserLink")),
  "user-traffic": about("users", () => import("~/pages/users/TrafficDialog")),
  "user-devices": about("users", () => import("~/pages/users/DevicesDialog")),
  "revoke-user": about("users", () => import("~/forms/RevokeUser")),
  "delete-user": about("users", removals, "DeleteUser"),
  traffic: dialog(() => import("~/pages/users/TrafficDialog")),
  "import-panel": dialog(() => import("~/forms/ImportPanel")),
};
