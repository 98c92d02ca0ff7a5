import { Server, Waypoints } from "lucide-react";
import { SELF } from "~/platform/api/paths";
import * as cluster from "~/cluster/product";
import * as elastic from "~/elastic/product";
import * as guests from "~/guests/product";
import { type Section, page, pages } from "~/platform/navigation/product";
import * as vpn from "~/vpn/product";

/** The pages that come first in the sidebar. They show several products. */
const overview: Section[] = [
  {
    to: SELF,
    nav: { label: "Map", icon: Waypoints },
    List: page(() => import("./map/MapPage")),
  },
  {
    to: `${SELF}/servers`,
    nav: { label: "Servers", icon: Server },
    ...pages(() => import("./servers/Servers")),
  },
];

/** The sections of the core and the products, by their groups in the sidebar. */
export const GROUPS: Record<"overview" | "vpn" | "compute" | "system", readonly Section[]> = {
  overview,
  vpn: vpn.sections,
  compute: [...elastic.sections, ...guests.sections],
  system: cluster.sections,
};

export const SECTIONS = Object.values(GROUPS).flat();

export const DIALOGS = {
  ...cluster.dialogs,
  ...vpn.dialogs,
  ...guests.dialogs,
  ...elastic.dialogs,
};

declare module "~/platform/navigation/useDialog" {
  interface DialogRegistry extends Record<keyof typeof DIALOGS, true> {}
}
