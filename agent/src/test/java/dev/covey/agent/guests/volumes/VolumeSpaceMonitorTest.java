package dev.covey.agent.guests.volumes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.agent.platform.health.DiskSpace;
import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.wire.SetHash;
import dev.covey.wire.v1.Item;
import dev.covey.wire.v1.VolumeItem;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Real XFS in a pool of 1 GiB, whose reserve is 300 MB. A bind mount stands for the container. */
@Tag("integration")
@Timeout(300)
final class VolumeSpaceMonitorTest {
    private static final HostPrograms PROGRAMS = new HostPrograms("/usr/bin:/bin").forStorage();
    private static final long MIB = 1L << 20;
    private static final long SPARSE_BYTES = VolumeSpec.growing(0).bytes();

    private final TaskRunner tasks = new TaskRunner("test");
    private final DesiredState desired = new DesiredState();
    private final String id = "0c0ffee0-0000-4000-8000-000000000001";
    private final Path directory;
    private final VolumeStore store;
    private final VolumeMounts mounts;
    private final VolumeSpaceMonitor monitor;

    VolumeSpaceMonitorTest(@TempDir Path directory) throws IOException {
        Assumptions.assumeTrue(
                HostPrograms.isRoot() && PROGRAMS.find("mkfs.xfs").isPresent(), "needs root and xfsprogs");
        this.directory = directory;
        run("mkdir pool 'the container'; mkfs.ext4 -qm0 pool.img 1G; mount -o loop,noinit_itable pool.img pool");
        store = new VolumeStore("a", directory.resolve("pool"), PROGRAMS, IdGenerator.secure());
        mounts = new VolumeMounts(store, PROGRAMS, tasks);
        store.register(mounts);
        monitor = new VolumeSpaceMonitor(desired, store);
    }

    @AfterEach
    void unmount() throws IOException {
        run("umount --lazy 'the container' pool || :");
        tasks.close();
    }

    private String run(String script) throws IOException {
        return PROGRAMS.output("sh", "-ec", "cd $0; " + script, directory.toString());
    }

    private VolumeItem assign(long bytes, boolean grows, long limit) {
        VolumeItem volume = VolumeItem.newBuilder()
                .setId(id)
                .setCopy(id)
                .setCreate(true)
                .setSize(bytes)
                .setGrows(grows)
                .setLimit(limit)
                .build();
        Item item = Item.newBuilder()
                .setKey(VolumeReconciler.PREFIX + id)
                .setVolume(volume)
                .build();
        assertThat(desired.replace(Map.of(item.getKey(), item), SetHash.of(item)))
                .isTrue();
        store.prepare(volume, ReplicationFixture.NO_IMAGES);
        assertThat(store.failure(volume)).isEmpty();
        monitor.step(0);
        return volume;
    }

    private void start(VolumeItem volume) throws IOException {
        mounts.whileMounted(List.of(volume), () -> run("mount --bind pool/mounts/%s 'the container'".formatted(id)));
    }

    private void stop(VolumeItem volume) throws IOException {
        run("umount 'the container'");
        await().until(() -> !store.isOpen(volume));
    }

    /** Writes until that is refused, and returns the MiB that were accepted. They must all reach the disk. */
    private long fill(String name) throws IOException {
        assertThat(run("LC_ALL=C dd if=/dev/zero of='the container/%s' bs=1M count=2000 2>&1 || :".formatted(name)))
                .contains("No space left on device");
        run("sync 'the container/%s'".formatted(name));
        return Files.size(directory.resolve("the container").resolve(name)) / MIB;
    }

    private CopyUsage measured() {
        monitor.step(0);
        return Objects.requireNonNull(store.space().usage().get(id));
    }

    @Test
    void aFullVolumeIsMeasuredAndGrowsWhileItIsMounted() throws IOException {
        start(assign(400 * MIB, false, 0));
        long free = measured().freeBytes().orElseThrow() / MIB;
        assertThat(fill("first")).isCloseTo(free, within(8L));
        assertThat(measured().freeBytes().orElseThrow()).isLessThan(8 * MIB);
        assertThat(measured().usedBytes()).isBetween(350 * MIB, 400 * MIB);

        mounts.whileMounted(List.of(assign(SPARSE_BYTES, true, 0)), () -> {});

        assertThat(fill("second")).isGreaterThan(150);
        assertThat(DiskSpace.of(directory.resolve("pool")).freeBytes()).isGreaterThan(280_000_000);
    }

    @Test
    void aGrowingVolumeTakesWhatItsPoolHasAboveTheReserve() throws IOException {
        Path other = directory.resolve("pool/other");
        start(assign(SPARSE_BYTES, true, 0));
        run("fallocate -l 300M " + other);
        long free = measured().freeBytes().orElseThrow() / MIB;

        assertThat(fill("first")).isCloseTo(free, within(16L));
        assertThat(DiskSpace.of(directory.resolve("pool")).freeBytes()).isBetween(280_000_000L, 340_000_000L);
        assertThat(measured().freeBytes().orElseThrow()).isLessThan(24 * MIB);

        Files.delete(other);
        assertThat(measured().freeBytes().orElseThrow()).isGreaterThan(280 * MIB);
        assertThat(fill("second")).isCloseTo(300, within(24L));
    }

    @Test
    void aSizeBelowThatOfTheDiskHoldsAfterASnapshotAndARestart() throws IOException {
        VolumeItem volume = assign(SPARSE_BYTES, false, 300 * MIB);
        start(volume);
        store.snapshot(List.of(volume), "1");
        assertThat(fill("first")).isBetween(220L, 300L);
        stop(volume);
        store.space().limits().clear();

        start(volume);
        assertThat(new File(directory.toFile(), "the container").getUsableSpace())
                .isLessThan(8 * MIB);
        stop(volume);

        assertThat(measured().freeBytes().orElseThrow())
                .as("of a container that has ended at once")
                .isLessThan(8 * MIB);
        assign(SPARSE_BYTES, false, 500 * MIB);
        assertThat(measured().freeBytes().orElseThrow() / MIB).isCloseTo(200, within(8L));
        run("xfs_repair -nf " + store.path(volume));
    }
}
