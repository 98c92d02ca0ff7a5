import { DoorOpen, Import, Split, Tags, Users } from "lucide-react";
import { SELF } from "~/platform/api/paths";
import { type Section, about, dialog, page, pages } from "~/platform/navigation/product";
import { aboutUser } from "./users/aboutUser";

/** The pages of the VPN. */
export const sections: Section[] = [
  {
    to: `${SELF}/inbounds`,
    nav: { label: "Inbounds", icon: DoorOpen, count: (c) => c.inbounds },
    ...pages(() => import("./inbounds/InboundsPage")),
  },
  {
    to: `${SELF}/routes`,
    nav: { label: "Routes", icon: Split, count: (c) => c.routes },
    ...pages(() => import("./routes/RoutesPage")),
  },
  {
    to: `${SELF}/routes/split-lists`,
    Item: page(() => import("./routes/SplitLists"), "Item"),
  },
  {
    to: `${SELF}/routes/exits`,
    Item: page(() => import("./routes/Exits"), "Item"),
  },
  {
    to: `${SELF}/users`,
    nav: { label: "Users", icon: Users, count: (c) => c.users },
    List: page(() => import("./users/UsersPage")),
    Item: page(() => import("./users/UserPage")),
    reseller: true,
  },
  {
    to: `${SELF}/plans`,
    nav: { label: "Plans", icon: Tags },
    ...pages(() => import("./plans/PlansPage")),
    reseller: true,
    search: { kind: "Plan", path: "plans" },
  },
  {
    to: `${SELF}/panels`,
    nav: { label: "Panels", icon: Import },
    ...pages(() => import("./panels/PanelsPage")),
  },
];

/** The dialogs that a URL can name. */
export const dialogs = {
  "new-inbound": dialog(() => import("./inbounds/NewInbound")),
  "edit-inbound": about("inbounds", () => import("./inbounds/EditInbound")),
  "inbound-rules": about("inbounds", () => import("./inbounds/InboundRules")),
  "inbound-connections": about("inbounds", () => import("./inbounds/SearchConnections")),
  "delete-inbound": about("inbounds", () => import("./inbounds/DeleteInbound")),
  "new-route": dialog(() => import("./routes/NewRoute")),
  "edit-route": about("routes", () => import("./routes/EditRoute")),
  "add-fallback": about("routes", () => import("./routes/AddFallback")),
  "delete-route": about("routes", () => import("./routes/DeleteRoute")),
  "new-user": dialog(() => import("./users/NewUser")),
  "edit-user": aboutUser(about("users", () => import("./users/EditUser"))),
  "user-link": aboutUser(about("users", () => import("./users/UserLink"))),
  "user-traffic": aboutUser(about("users", () => import("./users/TrafficDialog"))),
  "user-devices": aboutUser(about("users", () => import("./users/DevicesDialog"))),
  "reset-user": aboutUser(about("users", () => import("./users/ResetUser"))),
  "revoke-user": aboutUser(about("users", () => import("./users/RevokeUser"))),
  traffic: dialog(() => import("./users/TrafficDialog")),
  "import-panel": dialog(() => import("./panels/ImportPanel")),
};
