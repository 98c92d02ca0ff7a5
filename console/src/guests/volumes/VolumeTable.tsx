import { HardDrive } from "lucide-react";
import type { Volume } from "~/platform/api/types/instance";
import type { ListedKind } from "~/platform/kinds/kind";
import { KindTable } from "~/platform/kinds/KindList";
import { useStreamed } from "~/platform/live/useList";
import { VOLUMES_PAGE } from "~/guests/instances/guest";
import { Noted } from "~/platform/ui/Table";

import { plural } from "~/platform/util/words";
import { Attachment, ReplicaAge, VolumeStatus, sizeOf, usageOf } from "./VolumeFacts";
import { VolumeMenu } from "./VolumeMenu";

export const VOLUMES: ListedKind<Volume> = {
  noun: "Volume",
  title: "Volumes",
  text: "Disks for containers and virtual machines.",
  icon: HardDrive,
  empty: "A volume keeps its data when its instance is deleted.",
  path: VOLUMES_PAGE,
  scope: "guests",
  useList: () => useStreamed("volumes"),
  columns: [
    { name: "State", of: (volume) => <VolumeStatus volume={volume} />, width: "wraps" },
    {
      name: "Size",
      of: (volume) => (
        <Noted note={volume.snapshots.length > 0 && plural(volume.snapshots.length, "snapshot")}>
          {sizeOf(volume)}
        </Noted>
      ),
    },
    { name: "Used", of: usageOf },
    { name: "Attached to", of: (volume) => <Attachment volume={volume} /> },
    {
      name: "Worker",
      of: ({ status, pool }) => (
        <Noted note={pool && `pool ${pool}`}>{status.nodeName || "None yet"}</Noted>
      ),
    },
    { name: "Replica", of: (volume) => <ReplicaAge volume={volume} /> },
  ],
  create: { label: "New volume", dialog: "new-volume" },
  actions: [],
  Menu: ({ item }) => <VolumeMenu volume={item} />,
};

export function VolumeTable(props: { volumes: readonly Volume[] }) {
  return <KindTable kind={VOLUMES} label="Volumes" items={props.volumes} />;
}
