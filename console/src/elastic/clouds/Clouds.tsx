import { apiPath } from "~/platform/api/paths";
import type { Cloud } from "~/platform/api/types/instance";
import { removeConfirmed } from "~/platform/kinds/kind";
import { kindPages } from "~/platform/kinds/kindPages";
import { useList } from "~/platform/live/useList";
import { NewCloud } from "./NewCloud";

/** OpenStack clouds in which elastic clusters can run. */
export const { List: Clouds, Item } = kindPages<Cloud>({
  noun: "Cloud",
  title: "Clouds",
  text: "OpenStack projects in which elastic clusters can run.",
  empty: "No cloud yet. Clusters run on your workers.",
  path: "/settings/clouds",
  scope: "other",
  useList: () => useList(apiPath("clouds")),
  columns: [
    { name: "At", of: (cloud) => cloud.authUrl },
    { name: "Project", of: (cloud) => cloud.project },
    { name: "Network", of: (cloud) => cloud.network },
  ],
  facts: [
    { name: "Region", of: (cloud) => cloud.region },
    { name: "User", of: (cloud) => cloud.user },
    { name: "Public network", of: (cloud) => cloud.publicNetwork },
    { name: "DNS zone", of: (cloud) => cloud.dnsZone },
  ],
  create: { label: "Add a cloud", form: NewCloud },
  actions: [removeConfirmed((id) => apiPath("clouds/{cloud}", id))],
});
