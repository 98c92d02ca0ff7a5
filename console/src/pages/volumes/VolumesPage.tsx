import { HardDrive, Plus } from "lucide-react";
import { useDialog } from "~/app/useDialog";
import { useWriteReason } from "~/app/useWriteReason";
import { useItems } from "~/live/hooks";
import { Button } from "~/ui/Button";
import { Empty } from "~/ui/Empty";
import { Page } from "~/ui/Page";
import { Skeleton } from "~/ui/Skeleton";
import { Pools } from "./Pools";
import { VolumeTable } from "./VolumeTable";

export default function VolumesPage() {
  const { items, synced } = useItems("volumes");
  const { show } = useDialog();
  const reason = useWriteReason("guests");
  const create = (
    <Button
      look="primary"
      icon={<Plus size={15} />}
      reason={reason}
      onClick={() => show("new-volume")}
    >
      New volume
    </Button>
  );
  return (
    <Page title="Volumes" text="Disks for containers and virtual machines." actions={create}>
      {synced ? null : <Skeleton rows={3} />}
      {synced && items.length === 0 ? (
        <Empty title="No volume yet" icon={<HardDrive size={18} />} action={create}>
          A volume keeps its data when its instance is deleted.
        </Empty>
      ) : null}
      {items.length > 0 ? <VolumeTable volumes={items} /> : null}
      <Pools />
    </Page>
  );
}
