import { KindList } from "~/platform/kinds/KindList";
import { Pools } from "./Pools";
import { VOLUMES } from "./VolumeTable";

export default function VolumesPage() {
  return (
    <KindList kind={VOLUMES}>
      <Pools />
    </KindList>
  );
}
