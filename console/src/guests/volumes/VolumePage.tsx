import { useParams } from "react-router";
import { FactCard, Missing } from "~/platform/kinds/KindPage";
import { useItems } from "~/platform/live/hooks";
import { VOLUMES_PAGE } from "~/guests/instances/guest";
import styles from "~/guests/instances/Guests.module.css";
import { Fact } from "~/platform/ui/Facts";
import { Page } from "~/platform/ui/Page";

import { exact } from "~/platform/util/time";
import { plural } from "~/platform/util/words";
import { VolumeSnapshots } from "./Snapshots";
import { Attachment, ReplicaAge, VolumeStatus, sizeOf, usageOf } from "./VolumeFacts";
import { VolumeMenu } from "./VolumeMenu";

/** One volume: where it is, its replica and its snapshots. */
export default function VolumePage() {
  const { id } = useParams();
  const { items, synced } = useItems("volumes");
  const volume = items.find((each) => each.id === id || each.name === id);
  if (volume === undefined) {
    return <Missing what="Volume" list={VOLUMES_PAGE} synced={synced} />;
  }
  const { replication, status } = volume;
  return (
    <Page
      title={volume.name}
      text={`Volume${status.nodeName === "" ? "" : ` on ${status.nodeName}`}`}
      actions={<VolumeMenu volume={volume} />}
    >
      <div className={styles["cards"]}>
        <FactCard title="Overview">
          <Fact name="State">
            <VolumeStatus volume={volume} />
          </Fact>
          <Fact name="Size">{sizeOf(volume)}</Fact>
          <Fact name="Used">{usageOf(volume)}</Fact>
          <Fact name="Attached to">
            <Attachment volume={volume} />
          </Fact>
          <Fact name="Pool">{volume.pool || "The worker's data directory"}</Fact>
        </FactCard>
        <FactCard title="Replication">
          <Fact name="Replica">
            <ReplicaAge volume={volume} />
          </Fact>
          {replication ? (
            <>
              <Fact name="Interval">
                {replication.everySeconds % 60 === 0
                  ? plural(replication.everyMinutes, "minute")
                  : plural(replication.everySeconds, "second")}
              </Fact>
              <Fact name="Last verified">
                {replication.verifiedAt ? exact(replication.verifiedAt) : "Not yet"}
              </Fact>
              <Fact name="Limit on data loss">
                {plural(replication.maxDataLossMinutes, "minute")}
              </Fact>
            </>
          ) : null}
          {status.failover ? (
            <Fact name="Last failover">
              {exact(status.failover.at)}. Writes between {exact(status.failover.dataFrom)} and the
              failover are missing.
            </Fact>
          ) : null}
        </FactCard>
      </div>
      <VolumeSnapshots volume={volume} />
    </Page>
  );
}
