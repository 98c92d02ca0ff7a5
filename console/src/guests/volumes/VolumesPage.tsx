import { KindList } from "~/platform/kinds/KindList";
import { Pools } from "./Pools";
import { PoolUsage } from "./PoolUsage";
import { VOLUMES } from "./VolumeTable";

export default function VolumesPage() {
  return (
    <KindList kind={VOLUMES}>
      <Pools />
      <PoolUsage />
    </KindList>
  );
}
