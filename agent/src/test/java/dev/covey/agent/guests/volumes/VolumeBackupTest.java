package dev.covey.agent.guests.volumes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.covey.agent.guests.archives.ArchiveTasks;
import dev.covey.agent.guests.changes.ChangeTracker;
import dev.covey.agent.guests.migration.TestWorker;
import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.agent.platform.requests.NodeTask;
import dev.covey.agent.platform.requests.TaskException;
import dev.covey.runtime.time.FakeClock;
import dev.covey.wire.v1.ArchiveReply;
import dev.covey.wire.v1.ArchiveRequest;
import dev.covey.wire.v1.Item;
import dev.covey.wire.v1.NodeRequest;
import dev.covey.wire.v1.RepositoryAccess;
import dev.covey.wire.v1.RepositoryRequest;
import dev.covey.wire.v1.StoredBackup;
import dev.covey.wire.v1.VolumeItem;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Backups of mounted volumes in a real repository, which build on each other. */
@Tag("integration")
@Timeout(300)
final class VolumeBackupTest extends MountedVolumesFixture {
    private static final String SCATTERED_WRITES =
            "for n in $(seq 100); do dd if=/dev/urandom of=data/table bs=8k count=1 seek=$((n * 37)) conv=notrunc; done";

    private final FakeClock clock = new FakeClock();
    private final RepositoryAccess repository;
    private Map<NodeRequest.TaskCase, NodeTask> agent = Map.of();

    /** The versions in the repository, newest first. A backup's id is its version. */
    private final List<String> saved = new ArrayList<>();

    private int attempts;

    /** Runs when the first backup has read a part of the first volume. */
    private ChangeTracker.DiskWork meanwhile = () -> {};

    private int pieces;

    VolumeBackupTest(@TempDir Path directory) throws IOException {
        super(directory);
        repository = RepositoryAccess.newBuilder()
                .setLocation(directory.resolve("repository").toString())
                .setPassphrase("correct horse")
                .build();
    }

    @BeforeEach
    void createRepository() throws IOException, TaskException {
        Assumptions.assumeTrue(
                PROGRAMS.find("restic").isPresent()
                        && Files.readString(Path.of("/proc/filesystems")).contains("tracefs"),
                "needs restic, and a kernel with tracepoints");
        agent = agent(onA, a);
        maintain(RepositoryRequest.newBuilder().setOpen(true));
        run("head -c 32M /dev/urandom >data/table; head -c 8M /dev/urandom >log/old; sync -f data log");
    }

    @NeedsCompleteTrace
    void onlyTheChangesAreReadAndNoBackupNeedsAnother() throws Exception {
        backUp();
        run(SCATTERED_WRITES + "; rm log/old; sync -f log; fstrim log");
        assertThat(backUp()).isBetween(800L << 10, 1200L << 10);
        write(1);
        run("mv repository away");
        assertThat(tryBackUp().getBaseUnreadable()).isTrue();
        run("mv away repository");
        stopGuest();
        startGuest();
        run("echo later >data/later");
        stopGuest();
        backUp();
        assertThat(filesOfNewest())
                .filteredOn(name -> name.endsWith(".changes"))
                .hasSize(4);

        maintain(RepositoryRequest.newBuilder()
                .setRetain(RepositoryRequest.Retention.newBuilder()
                        .addInstances("db")
                        .setLast(1)));

        assertBothWaysRestoreTheVolumes();
    }

    @NeedsCompleteTrace
    void theChangesOfAllVolumesAreFromOneMomentWhileTheGuestWrites() throws Exception {
        FutureTask<String> writer = new FutureTask<>(
                () -> run(
                        "n=0; while [ ! -e stop ] && [ $n -lt 90000 ]; do n=$((n + 1)); for v in log data; do echo $n >>$v/rows; sync $v/rows; done; sleep 0.01; done"));
        backUp();
        tasks.executeHeavy(writer);
        long before;
        try {
            await().until(() -> Files.exists(directory.resolve("data/rows")));
            backUp();
            before = Files.readAllLines(directory.resolve("data/rows")).size();
            backUp();
        } finally {
            run("touch stop");
            writer.get();
        }
        assertThat(filesOfNewest()).contains("backup.json");

        var _ = restore();

        List<Long> rows = inCopies("c/data/$v", "wc -l <rows").stream()
                .map(Long::parseLong)
                .toList();
        assertThat(rows.getFirst()).isGreaterThanOrEqualTo(before);
        assertThat(rows.getLast() - rows.getFirst()).as("the log's lead").isBetween(0L, 1L);
    }

    @Test
    @Tag("long")
    void everythingIsReadWhenTheChangesAreInDoubtTooOldOrTooMany() throws Exception {
        backUp();
        var _ = a.pathToOverwrite(volumes().getLast());
        backUp();
        assertThat(filesOfNewest()).as("after a write that no log has seen").containsExactly("base.tar");

        clock.advance(Duration.ofDays(7));
        backUp();
        assertThat(filesOfNewest()).as("after a week").containsExactly("base.tar");

        run("head -c 70M /dev/urandom >data/other; sync -f data");
        backUp();
        assertThat(filesOfNewest()).as("after many changes").containsExactly("base.tar");
    }

    @NeedsCompleteTrace
    void theFirstBackupHasWhatIsWrittenWhileItReads() throws Exception {
        writeDuringTheFirstBackup(true);
    }

    @Test
    void theFirstBackupAlsoHasWritesThatNoLogHasSeen() throws Exception {
        writeDuringTheFirstBackup(false);
    }

    private void writeDuringTheFirstBackup(boolean tracked) throws Exception {
        meanwhile = () -> {
            if (!tracked) {
                var _ = a.pathToOverwrite(volumes().getFirst());
            }
            run("rm data/table; echo new >data/new; sync -f data; fstrim data");
            stopGuest();
        };
        backUp();
        assertThat(restic("dump latest /base.tar | tar -t | grep -c disk-0.raw").strip())
                .isEqualTo(tracked ? "1" : "2");

        assertBothWaysRestoreTheVolumes();
    }

    @NeedsCompleteTrace
    void aComparisonExcusesTrackedWritesAndFindsAnyOther() throws Exception {
        backUp();
        run(SCATTERED_WRITES + "; rm log/old; sync -f log; fstrim log");
        backUp();
        run("head -c 1M /dev/urandom >data/later; sync -f data");
        assertThat(compare()).hasValue(0L);

        try (var disk = new RandomAccessFile(a.path(volumes().getFirst()).toFile(), "rw")) {
            disk.seek(size - 4096);
            disk.write(1);
        }
        assertThat(compare()).hasValue(512L);
        assertThat(compare()).as("the next backup reads everything").isEmpty();
    }

    private Optional<Long> compare() throws IOException, TaskException {
        var request = ArchiveRequest.newBuilder()
                .setBackup(ArchiveRequest.BackupSource.newBuilder()
                        .setRepository(repository)
                        .setId(saved.getFirst()))
                .setCompare(ArchiveRequest.ComparisonSink.newBuilder().setVersion(saved.getFirst()));
        return TestWorker.ask(agent, NodeRequest.newBuilder().setArchive(request), () -> {}).stream()
                .filter(ArchiveReply::hasDifferingBytes)
                .map(ArchiveReply::getDifferingBytes)
                .findFirst();
    }

    /** restic then reads the placeholder, whose zeros must never count as a backup. */
    @NeedsCompleteTrace
    void changesAreRefusedIfTheRepositoryHasLostTheDataBelowThem() throws Exception {
        backUp();
        run("rm \"$(ls -S repository/data/*/* | head -1)\"");
        var _ = restic("rebuild-index");

        assertThat(tryBackUp().getBaseUnreadable()).isTrue();

        assertThat(maintain(RepositoryRequest.newBuilder().setList(true))
                        .getFirst()
                        .getBackupsList())
                .extracting(StoredBackup::getId)
                .isEqualTo(saved);
    }

    private synchronized void advance() {
        try {
            if (++pieces == 100) {
                meanwhile.run();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The second way is the steps of the guide, without Covey. The guest must have stopped. */
    private void assertBothWaysRestoreTheVolumes() throws IOException, TaskException {
        VolumeStore restored = restore();
        String guide = Files.readString(Path.of(System.getProperty("covey.root", ".."), "docs/backups.md"));
        String steps = guide.replaceFirst("(?s).*## Without Covey.*?```sh[^\n]*\n(.*?)```.*", "$1");
        run("export RESTIC_PASSWORD='correct horse' RESTIC_CACHE_DIR=cache; "
                + steps.replace("/mnt/backups", "repository"));
        for (VolumeItem volume : volumes()) {
            Path byHand = directory.resolve("db/disk-%d.raw".formatted(volumes().indexOf(volume)));
            assertThat(Files.mismatch(a.path(volume), restored.path(volume))).isEqualTo(-1);
            assertThat(Files.mismatch(a.path(volume), byHand)).isEqualTo(-1);
        }
    }

    /** Nothing here reads a container's own files. */
    @SuppressWarnings("NullAway")
    private Map<NodeRequest.TaskCase, NodeTask> agent(DesiredState desired, VolumeStore store) {
        return new ArchiveTasks(
                        Optional.of(new ArchiveTasks.LocalGuests(desired, store, null)),
                        directory.resolve("archives"),
                        PROGRAMS,
                        tasks,
                        clock)
                .all();
    }

    private List<ArchiveReply> maintain(RepositoryRequest.Builder request) throws IOException, TaskException {
        return TestWorker.ask(
                agent, NodeRequest.newBuilder().setRepository(request.setRepository(repository)), () -> {});
    }

    /** Returns how many bytes were new to the repository. */
    private long backUp() throws IOException, TaskException {
        ArchiveReply reply = tryBackUp();
        assertThat(reply.getBaseUnreadable()).isFalse();
        saved.addFirst(String.valueOf(attempts));
        return reply.getAddedBytes();
    }

    private ArchiveReply tryBackUp() throws IOException, TaskException {
        String version = String.valueOf(++attempts);
        var request = ArchiveRequest.newBuilder()
                .setInstance(ArchiveRequest.InstanceSource.newBuilder()
                        .setManifest("{}")
                        .setSparse(true)
                        .addAllVolumes(VOLUMES)
                        .addAllSizes(List.of(size, size))
                        .setSeries(ArchiveRequest.Series.newBuilder()
                                .setName("db")
                                .setVersion(version)
                                .addAllEarlier(saved)))
                .setSave(ArchiveRequest.BackupSink.newBuilder()
                        .setRepository(repository)
                        .setBackup(StoredBackup.newBuilder()
                                .setId(version)
                                .setVersion(version)
                                .setInstance("db")
                                .setName("db")));
        return TestWorker.ask(agent, NodeRequest.newBuilder().setArchive(request), this::advance)
                .getFirst();
    }

    /** Restores the newest backup on a worker "c". */
    private VolumeStore restore() throws IOException, TaskException {
        VolumeStore store = boot("c", onA);
        DesiredState created = desired(VOLUMES.stream()
                .map(id -> Item.newBuilder()
                        .setKey("volume/" + id)
                        .setVolume(volume(id).setCreate(false))
                        .build()));
        var request = ArchiveRequest.newBuilder()
                .setBackup(ArchiveRequest.BackupSource.newBuilder()
                        .setRepository(repository)
                        .setId(saved.getFirst()))
                .setFill(ArchiveRequest.VolumeSink.newBuilder().addAllVolumes(VOLUMES));
        assertThat(TestWorker.ask(
                                agent(created, store), NodeRequest.newBuilder().setArchive(request), () -> {})
                        .getLast()
                        .getFilledDisks())
                .isEqualTo(2);
        return store;
    }

    private List<String> filesOfNewest() throws IOException {
        return restic("ls --quiet latest")
                .lines()
                .filter(line -> line.startsWith("/"))
                .map(line -> line.substring(1))
                .toList();
    }

    private String restic(String arguments) throws IOException {
        return run("RESTIC_PASSWORD='correct horse' restic --no-cache -r repository " + arguments);
    }
}
