import { createColumnHelper } from "@tanstack/react-table";
import type { User } from "~/platform/api/types/vpn";
import type { features } from "./features";

const helper = createColumnHelper<typeof features, User>();

/** The sortable columns; `UserRow` renders the cells. */
export const columns = helper.columns([
  helper.accessor("name", { id: "name", header: "Name", sortFn: "text" }),
  helper.accessor((u) => u.status.state, { id: "state", header: "State", sortFn: "text" }),
  helper.accessor("usedBytes", { id: "usedBytes", header: "Used", sortFn: "basic" }),
  helper.accessor((u) => (u.expiresAt ? Date.parse(u.expiresAt) : Infinity), {
    id: "expiresAt",
    header: "Expires",
    sortFn: "basic",
  }),
  helper.accessor("online", { id: "online", header: "Online", sortFn: "basic" }),
]);
