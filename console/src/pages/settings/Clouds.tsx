import { apiPath } from "~/api/paths";
import type { Cloud } from "~/api/types/instance";
import { useList } from "~/live/useList";
import { NewCloud } from "./NewCloud";
import { type Column, Parts } from "~/pages/parts/Parts";

const COLUMNS: readonly Column<Cloud>[] = [
  { name: "At", of: (cloud) => cloud.authUrl },
  { name: "Project", of: (cloud) => cloud.project },
  { name: "Network", of: (cloud) => cloud.network },
];

/** OpenStack clouds in which elastic clusters can run. */
export function Clouds() {
  return (
    <Parts
      adminsOnly
      title="Clouds"
      text="OpenStack projects in which elastic clusters can run."
      add="Add a cloud"
      empty="No cloud yet. Clusters run on your workers."
      list={useList(apiPath("clouds"))}
      one={(id) => apiPath("clouds/{cloud}", id)}
      columns={COLUMNS}
      form={NewCloud}
    />
  );
}
