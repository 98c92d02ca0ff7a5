package dev.covey.agent.guests.volumes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import dev.covey.agent.guests.instances.ImageFetcher;
import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.wire.v1.PoolItem;
import dev.covey.wire.v1.VolumeItem;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What every kind of pool does. A subclass provides a real, empty pool for all tests. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(600)
abstract class VolumeBackendConformance {

    static final HostPrograms PROGRAMS = new HostPrograms("/usr/bin:/bin");
    static final long SIZE = 4 << 20;

    private static final IdGenerator IDS = IdGenerator.secure();

    private final String node = IDS.id();
    private PoolItem pool = PoolItem.getDefaultInstance();
    private Path directory = Path.of("");

    /** The longest name that the masters give a copy; a new one for each test. */
    String copy = "";

    /** Creates the pool, or skips the tests if this machine cannot have it. */
    abstract PoolItem createPool(Path scratch) throws IOException;

    /** Releases all that {@link #createPool} took, even if it failed halfway. */
    abstract void destroyPool() throws IOException;

    /** Takes the pool away, as a shutdown does. */
    abstract void detachPool() throws IOException;

    /** Brings the pool back, as a boot does. */
    abstract void attachPool() throws IOException;

    /** Returns the names of all that the pool stores, as its own tools list them. */
    abstract String listPool() throws IOException;

    abstract boolean expectsInstantSnapshots();

    @BeforeAll
    void open(@TempDir Path scratch) throws IOException {
        Assumptions.assumeTrue(PROGRAMS.output("id", "-u").equals("0"), "needs root");
        directory = scratch;
        pool = createPool(scratch);
        backend().inspect(true);
    }

    @AfterAll
    void close() throws IOException {
        destroyPool();
    }

    @BeforeEach
    void nameTheCopy() {
        copy = IDS.id() + "-m999" + IDS.id().substring(0, 8);
    }

    private VolumeStore store(String owner) {
        return new VolumeStore(owner, directory.resolve(owner), PROGRAMS, IDS);
    }

    /** Returns a backend that remembers nothing, as after a restart of the agent. */
    VolumeBackend backend() {
        return store(node).backend(pool);
    }

    private VolumeItem volume(long bytes) {
        return VolumeItem.newBuilder()
                .setId(copy)
                .setName("data")
                .setCopy(copy)
                .setPool(pool)
                .setSize(bytes)
                .setCreate(true)
                .build();
    }

    private VolumeStore prepared(VolumeItem volume, Path image) {
        VolumeStore store = tryToPrepare(volume, image);
        assertThat(store.failure(volume)).isEmpty();
        assertThat(store.isReady(volume)).isTrue();
        return store;
    }

    private VolumeStore tryToPrepare(VolumeItem volume, Path image) {
        VolumeStore store = store(node);
        store.prepare(volume, new ImageFetcher() {
            @Override
            public Optional<Path> get(String digest, long bytes) {
                return Optional.of(image);
            }

            @Override
            public void keepOnly(Set<String> digests) {}
        });
        return store;
    }

    private static void write(Path disk, String text) throws IOException {
        try (FileChannel channel = FileChannel.open(disk, StandardOpenOption.WRITE)) {
            channel.write(StandardCharsets.UTF_8.encode(text));
        }
    }

    /** Returns all that a small disk holds before the zeros at its end. */
    private static String read(Path disk) throws IOException {
        byte[] all = new byte[Math.toIntExact(DiskFiles.size(disk))];
        try (FileChannel channel = FileChannel.open(disk)) {
            DiskFiles.read(channel, 0, all);
        }
        int end = all.length;
        while (end > 0 && all[end - 1] == 0) {
            end--;
        }
        return new String(all, 0, Math.min(end, 100), StandardCharsets.UTF_8);
    }

    @Test
    void aNewDiskHasTheRequestedSizeAndNoDataOfADeletedOne() throws IOException {
        VolumeBackend backend = backend();
        backend.create(copy, SIZE, disk -> write(disk, "secret".repeat(100_000)));
        backend.delete(copy);
        backend.create(copy, SIZE, disk -> write(disk, "new"));

        assertThat(DiskFiles.size(backend.path(copy))).isEqualTo(SIZE);
        assertThat(read(backend.path(copy))).isEqualTo("new");
    }

    @Test
    void aDiskExistsOnlyOnceItsContentIsComplete() throws IOException {
        VolumeBackend backend = backend();
        VolumeBackend.Content failing = disk -> {
            write(disk, "half");
            assertThat(backend.exists(copy)).isFalse();
            throw new IOException("The image is broken.");
        };

        assertThatThrownBy(() -> backend.create(copy, SIZE, failing)).hasMessageContaining("broken");
        assertThat(listPool()).doesNotContain(copy);
    }

    @Test
    void aPartialDiskLeftByACrashIsReplacedOrDeleted() throws IOException {
        VolumeBackend.Content crashing = disk -> {
            write(disk, "half of it");
            throw new IllegalStateException("crash");
        };
        assertThatThrownBy(() -> backend().create(copy, SIZE, crashing)).hasMessage("crash");
        backend().delete(copy);
        assertThat(listPool()).doesNotContain(copy);

        assertThatThrownBy(() -> backend().create(copy, SIZE, crashing)).hasMessage("crash");
        backend().create(copy, SIZE, _ -> {});
        assertThat(read(backend().path(copy))).isEmpty();
    }

    @Test
    void aDiskGrowsWhileItIsOpenAndNeverShrinks() throws IOException {
        VolumeBackend backend = backend();
        backend.create(copy, SIZE, disk -> write(disk, "kept"));
        try (FileChannel open = FileChannel.open(backend.path(copy))) {
            backend.grow(copy, 2 * SIZE);
            backend.grow(copy, 2 * SIZE);
            backend.grow(copy, SIZE);
            assertThat(open.size()).isEqualTo(2 * SIZE);
        }
        assertThat(read(backend.path(copy))).isEqualTo("kept");
    }

    @Test
    void aSnapshotKeepsUnsyncedDataAndRollsBackAGrownDisk() throws IOException {
        VolumeItem volume = volume(SIZE);
        VolumeStore store = prepared(volume, directory);
        VolumeBackend backend = store.backend(volume);
        String id = "s" + IDS.id().substring(0, 8);
        assertThat(backend.hasInstantSnapshots()).isEqualTo(expectsInstantSnapshots());
        store.snapshot(List.of(volume), id);
        try (FileChannel open = FileChannel.open(store.path(volume), StandardOpenOption.WRITE)) {
            open.write(StandardCharsets.UTF_8.encode("before"));
            store.snapshotQuiet(volume, id);
        }
        backend.grow(copy, 2 * SIZE);
        write(store.path(volume), "afterwards");
        assertThat(read(backend.snapshotPath(copy, id))).isEqualTo("before");
        assertThat(backend.snapshots(copy)).containsExactly(id);

        store.rollBack(List.of(volume), id);
        backend.deleteSnapshot(copy, id);
        backend.deleteSnapshot(copy, id);

        assertThat(read(store.path(volume))).isEqualTo("before");
        assertThat(backend.snapshots(copy)).isEmpty();
        assertThat(backend.snapshotPath(copy, id)).doesNotExist();
    }

    @Test
    void disksAndSnapshotsAreBackAfterABootAndAMissingPoolIsAnError() throws IOException {
        VolumeItem volume = volume(SIZE);
        VolumeStore store = prepared(volume, directory);
        write(store.path(volume), "old");
        store.snapshot(List.of(volume), "1");
        write(store.path(volume), "new");

        detachPool();
        try {
            assertThatThrownBy(() -> backend().exists(copy)).isInstanceOf(IOException.class);
            assertThatThrownBy(() -> backend().inspect(false)).isInstanceOf(IOException.class);
        } finally {
            attachPool();
        }

        assertThat(backend().exists(copy)).isTrue();
        assertThat(read(backend().path(copy))).isEqualTo("new");
        assertThat(read(backend().snapshotPath(copy, "1"))).isEqualTo("old");
    }

    @Test
    void aDeletionSparesOtherCopies() throws IOException {
        backend().create(copy + "0", SIZE, disk -> write(disk, "longer name"));
        assertThat(backend().exists(copy)).isFalse();
        backend().create(copy, SIZE, _ -> {});

        backend().delete(copy);
        backend().delete(copy);

        assertThat(backend().exists(copy)).isFalse();
        assertThat(read(backend().path(copy + "0"))).isEqualTo("longer name");
    }

    @Test
    void anotherNodeOnTheMachineSeesOnlyTheVolumesOfASharedPool() throws IOException {
        VolumeItem volume = volume(SIZE);
        VolumeStore store = prepared(volume, directory);
        store.firmware(volume).save(new byte[] {1});
        boolean shared = VolumeStore.isShared(volume);
        VolumeStore neighbour = store(IDS.id());
        neighbour.backend(pool).inspect(true);

        assertThat(neighbour.backend(pool).exists(copy)).isEqualTo(shared);
        assertThat(neighbour.firmware(volume).read()).hasSize(shared ? 1 : 0);
        if (!shared) {
            write(store.path(volume), "own");
            neighbour.backend(pool).create(copy, SIZE, disk -> write(disk, "neighbour"));
            assertThat(read(neighbour.path(volume))).isEqualTo("neighbour");
            assertThat(read(store.path(volume))).isEqualTo("own");
        }
        neighbour.backend(pool).delete(copy);

        assertThat(backend().exists(copy)).isEqualTo(!shared);
        assertThat(store.firmware(volume).read()).hasSize(shared ? 0 : 1);
    }

    @Test
    void anOpenDiskStaysReadableAndIsDeletedWithItsSnapshotsOnceClosed() throws IOException {
        VolumeItem volume = volume(SIZE);
        VolumeStore store = prepared(volume, directory);
        store.snapshot(List.of(volume), "1");
        try (FileChannel open = FileChannel.open(store.path(volume))) {
            Throwable refusal = catchThrowable(() -> store.delete(copy, true));
            assertThat(backend().exists(copy)).isEqualTo(refusal instanceof IOException);
            assertThat(open.read(ByteBuffer.allocate(512))).isEqualTo(512);
        }
        store.delete(copy, true);

        assertThat(listPool()).doesNotContain(copy);
    }

    @Test
    void poolUsageGrowsWithWrittenData() throws IOException {
        int before = backend().space().usedPercent();

        backend()
                .create(
                        copy,
                        16 * SIZE,
                        disk -> PROGRAMS.output(
                                "dd", "if=/dev/urandom", "of=" + disk, "bs=1M", "count=64", "conv=notrunc,nocreat"));

        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(backend().space().usedPercent()).isBetween(before + 1, before + 20));
        backend().delete(copy);
    }

    @Test
    void aQcow2ImageFillsADisk() throws IOException {
        Assumptions.assumeTrue(PROGRAMS.find("qemu-img").isPresent(), "needs qemu-img");
        Path raw = Files.writeString(directory.resolve("image.raw"), "a system");
        Path image = directory.resolve("image.qcow2");
        PROGRAMS.output("qemu-img", "convert", "-f", "raw", "-O", "qcow2", raw.toString(), image.toString());
        VolumeItem volume =
                volume(SIZE).toBuilder().setImage("digest").setLayout("qcow2").build();

        Path truncated =
                Files.write(directory.resolve("truncated.qcow2"), Arrays.copyOf(Files.readAllBytes(image), 4 << 16));

        assertThat(tryToPrepare(volume, truncated).failure(volume).orElse("")).contains("incomplete");
        assertThat(read(prepared(volume, image).path(volume))).isEqualTo("a system");
    }

    @Test
    void aContainersFileSystemIsSnapshottedWhileItIsMounted() throws IOException {
        Assumptions.assumeTrue(PROGRAMS.find("mkfs.xfs").isPresent(), "needs xfsprogs");
        VolumeItem volume = volume(VolumeSpec.MIN_FILE_SYSTEM_BYTES);
        VolumeStore store = prepared(volume, directory);
        VolumeMounts mounts = new VolumeMounts(store, PROGRAMS, new TaskRunner("test"));
        store.register(mounts);
        Path file = mounts.mountPoint(volume).resolve("file");
        Path container = Files.createDirectory(directory.resolve("container"));
        mounts.whileMounted(
                List.of(volume),
                () -> PROGRAMS.output(
                        "mount", "--bind", mounts.mountPoint(volume).toString(), container.toString()));
        try {
            assertThat(store.isOpen(volume)).isTrue();
            Files.writeString(container.resolve("file"), "before");
            store.snapshot(List.of(volume), "1");
            Files.writeString(container.resolve("file"), "after");
        } finally {
            PROGRAMS.output("umount", container.toString());
        }
        await().atMost(Duration.ofMinutes(1)).until(() -> !store.isOpen(volume));

        store.rollBack(List.of(volume), "1");

        mounts.whileMounted(List.of(volume), () -> assertThat(file).hasContent("before"));
    }

    /** Both workers use this pool. A shared pool has no replicas. */
    @Test
    void aReplicationOfAMountedVolumeSendsOnlyItsChanges() throws IOException {
        Assumptions.assumeTrue(PROGRAMS.find("mkfs.xfs").isPresent(), "needs xfsprogs");
        if (VolumeStore.isShared(volume(SIZE))) {
            return;
        }
        for (String worker : List.of("a", "b")) {
            new VolumeStore(worker, directory.resolve(worker), PROGRAMS, IdGenerator.secure())
                    .backend(pool)
                    .inspect(true);
        }
        ReplicationFixture workers = new ReplicationFixture(directory, VolumeSpec.MIN_FILE_SYSTEM_BYTES, pool) {};
        VolumeItem volume = workers.volumes().getFirst();
        VolumeMounts mounts = new VolumeMounts(workers.a, PROGRAMS, workers.tasks);
        workers.a.register(mounts);
        Path container = Files.createDirectory(directory.resolve("replicated"));
        mounts.whileMounted(
                List.of(volume),
                () -> PROGRAMS.output(
                        "mount", "--bind", mounts.mountPoint(volume).toString(), container.toString()));
        try {
            Files.writeString(container.resolve("old"), "data".repeat(1 << 20));
            workers.replicate(workers.a.pauseOf(List.of(volume)));
            Files.writeString(container.resolve("new"), "change");
            assertThat(workers.replicate(workers.a.pauseOf(List.of(volume))))
                    .as("compared")
                    .isFalse();
            assertThat(workers.sentBytes).isBetween(1L, 1L << 20);
            Files.delete(container.resolve("old"));
            PROGRAMS.output("umount", container.toString());
            await().atMost(Duration.ofMinutes(1)).until(() -> !workers.a.isOpen(volume));
            workers.replicate(WritePause.NONE);
            String original = workers.a.path(volume).toString();
            String replica = workers.b.path(volume).toString();
            PROGRAMS.forStorage().output("cmp", original, replica);
        } finally {
            PROGRAMS.tryRun("umount", container.toString());
            workers.stop();
        }
        for (String id : ReplicationFixture.VOLUMES) {
            workers.a.delete(id, true);
            workers.b.delete(id, true);
        }
    }
}
