import * as cluster from "./cluster";
import * as elastic from "./elastic";
import * as guests from "./guests";
import type { Section } from "./product";
import * as vpn from "./vpn";

/** The sections of the core and the products, by their groups in the sidebar. */
export const GROUPS: Record<"overview" | "vpn" | "compute" | "system", readonly Section[]> = {
  overview: cluster.overview,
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
