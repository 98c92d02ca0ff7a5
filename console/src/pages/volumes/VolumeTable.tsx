import { Link } from "react-router";
import type { Volume } from "~/api/types/instance";
import { VOLUMES_PAGE } from "~/pages/instances/guest";
import { Head, TableFrame, tableStyles as t } from "~/ui/Table";
import { binary } from "~/util/bytes";
import { plural } from "~/util/words";
import { Attachment, ReplicaAge, VolumeStatus } from "./VolumeFacts";
import { VolumeMenu } from "./VolumeMenu";

const COLUMNS = [
  "Name",
  "State",
  "Size",
  "Attached to",
  "Worker",
  "Replica",
  { name: "Actions", hidden: true },
] as const;

export function VolumeTable(props: { volumes: readonly Volume[] }) {
  return (
    <TableFrame label="Volumes">
      <Head columns={COLUMNS} />
      <tbody>
        {props.volumes.map((volume) => (
          <Row key={volume.id} volume={volume} />
        ))}
      </tbody>
    </TableFrame>
  );
}

function Row(props: { volume: Volume }) {
  const { volume } = props;
  const snapshots = volume.snapshots.length;
  return (
    <tr>
      <td className={t["name"]}>
        <Link to={`${VOLUMES_PAGE}/${volume.id}`}>{volume.name}</Link>
      </td>
      <td data-label="State" className={t["wraps"]}>
        <VolumeStatus volume={volume} />
      </td>
      <td data-label="Size">
        <div>
          {binary(volume.bytes)}
          {snapshots > 0 ? <div className={t["muted"]}>{plural(snapshots, "snapshot")}</div> : null}
        </div>
      </td>
      <td data-label="Attached to">
        <Attachment volume={volume} />
      </td>
      <td data-label="Worker">
        <div>
          {volume.status.nodeName || "None yet"}
          {volume.pool === "" ? null : <div className={t["muted"]}>pool {volume.pool}</div>}
        </div>
      </td>
      <td data-label="Replica">
        <ReplicaAge volume={volume} />
      </td>
      <td className={t["actions"]}>
        <VolumeMenu volume={volume} />
      </td>
    </tr>
  );
}
