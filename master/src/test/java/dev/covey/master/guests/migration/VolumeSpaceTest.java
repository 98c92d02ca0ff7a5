package dev.covey.master.guests.migration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.guests.instances.GuestItemBuilder;
import dev.covey.master.guests.placement.ObservedVolume;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.guests.scheduler.WorkerInventory;
import dev.covey.master.wiring.CurrentFindings;
import dev.covey.model.ReportedState;
import dev.covey.model.Resource;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.model.guests.storage.VolumeStatus;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What the masters make of the space that workers report. */
final class VolumeSpaceTest extends PlacementFixture {
    private static final long MIB = 1L << 20;
    private static final long GIB_IN_MIB = 1024;

    private void createGrowing(Optional<VolumeSpec.Replication> replication) {
        engine.seed.create(
                "root",
                VolumeSpec.growing(0)
                        .withOrigin(new VolumeSpec.Origin("a", "", ""))
                        .withReplication(replication));
    }

    private ObservedVolume observed(String node, String copy, long used, Optional<Long> free, Optional<Long> max) {
        var usage = new ObservedVolume.Usage(used * MIB, free.map(each -> each * MIB), max.map(each -> each * MIB));
        return new ObservedVolume(
                node,
                copy,
                1,
                ReportedState.ACTIVE,
                "",
                false,
                Optional.of(engine.clock.instant()),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(usage),
                Optional.empty());
    }

    private void fixedHolds(long mebibytes) {
        put(
                ObservedVolume.PREFIX + "root",
                observed("a", "root-0", mebibytes, Optional.of(1000 - mebibytes), Optional.empty()));
    }

    private void growingHolds(long mebibytes, long max) {
        put(
                ObservedVolume.PREFIX + "root",
                observed("a", "root-0", mebibytes, Optional.of(max - mebibytes), Optional.of(max)));
    }

    private Resource<VolumeSpec, VolumeStatus> volume() {
        return resources().require(GuestKinds.VOLUME, "root");
    }

    private VolumeStatus status() {
        return volume().status().orElseThrow();
    }

    private List<String> findings() {
        return CurrentFindings.types(engine, "volume_");
    }

    @Test
    void aVolumeNearTheThresholdWarnsOnceAndSaysWhenItHasRoomAgain() {
        createGuest("", Optional.empty());
        fixedHolds(849);
        assertThat(findings()).isEmpty();

        for (int mebibytes : List.of(850, 840, 860, 810, 900)) {
            fixedHolds(mebibytes);
            assertThat(findings()).containsExactly("volume_nearly_full");
        }
        assertThat(status().state()).isEqualTo(VolumeStatus.State.READY);
        assertThat(status().why()).contains("nearly full", "covey volume update --size SIZE root");

        fixedHolds(790);
        assertThat(status().why()).isEmpty();
        assertThat(findings()).isEmpty();
    }

    @Test
    void aFullVolumeIsDegradedAndTheFailureOfItsInstanceNamesIt() {
        createGuest("", Optional.of(new VolumeSpec.Replication("c", 5)));
        put(ObservedVolume.REPLICA_PREFIX + "root", observed("c", "root-r0", 0, Optional.empty(), Optional.empty()));
        report("a", ReportedState.FAILED, 0);

        List.of(990, 960, 1000).forEach(this::fixedHolds);
        assertThat(status().state()).isEqualTo(VolumeStatus.State.DEGRADED);
        assertThat(status().why()).startsWith("It is full. Give it a larger size");
        assertThat(resources()
                        .require(GuestKinds.INSTANCE, "vm")
                        .status()
                        .orElseThrow()
                        .why())
                .contains("Its volume 'root' is full.");

        assertThat(findings()).containsExactly("volume_full");
        fixedHolds(500);
        assertThat(status().state()).isEqualTo(VolumeStatus.State.READY);
        assertThat(findings()).isEmpty();
    }

    @Test
    void aDiskThatAVirtualMachineHasWrittenEverywhereIsNotDegraded() {
        createGuest("", Optional.empty());
        put(ObservedVolume.PREFIX + "root", observed("a", "root-0", 1024, Optional.empty(), Optional.empty()));
        assertThat(status().state()).isEqualTo(VolumeStatus.State.READY);
        assertThat(volume().spec().bytes()).isEqualTo(GIBIBYTE);
    }

    @Test
    void theDiskOfAGrowingVolumeStaysFarAheadOfItsDataAndChangesRarely() {
        createGrowing(Optional.empty());
        for (long data = 0; data < 3000; data += 10) {
            growingHolds(data * GIB_IN_MIB, 8000 * GIB_IN_MIB);
            assertThat(volume().spec().bytes()).isGreaterThanOrEqualTo((data + 16) * GIBIBYTE);
        }
        assertThat(volume().meta().generation()).isLessThan(20);
        assertThat(findings()).isEmpty();
    }

    @Test
    void theSchedulerCountsAGrowingVolumeByItsData() {
        long before = new WorkerInventory(resources(), _ -> false).freeDiskBytes("a");
        createGrowing(Optional.empty());
        growingHolds(100, 50_000);
        assertThat(before - new WorkerInventory(resources(), _ -> false).freeDiskBytes("a"))
                .isEqualTo(356 * MIB);
    }

    @Test
    void theSmallerOfItsPoolAndItsReplicasPoolLimitsAGrowingVolume() {
        createGrowing(Optional.of(new VolumeSpec.Replication("c", 5)));
        growingHolds(9000, 50_000);
        put(
                ObservedVolume.REPLICA_PREFIX + "root",
                observed("c", "root-r0", 8000, Optional.empty(), Optional.of(10_000L)));

        assertThat(status().why()).contains("nearly full", "Its replica's pool lacks room", "worker 'c'");
        assertThat(new GuestItemBuilder(resources(), (_, _) -> "").volume(PlacedVolume.of(resources(), volume())))
                .filteredOn(item -> item.node().equals("a"))
                .extracting(item -> item.item().getVolume().getLimit())
                .containsExactly(10_000 * MIB);

        growingHolds(9000, 9010);
        assertThat(status().why()).contains("It is full. Its pool lacks room", "worker 'a'");
    }
}
