package dev.covey.agent.guests.volumes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.covey.agent.guests.changes.BlockSet;
import dev.covey.agent.guests.changes.WriteLog;
import dev.covey.agent.guests.transfer.TransferChannel;
import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.model.disk.DurableFiles;
import dev.covey.runtime.time.Clock;
import dev.covey.runtime.time.FakeClock;
import dev.covey.wire.v1.TransferRequest;
import dev.covey.wire.v1.UpdateCommand;
import dev.covey.wire.v1.VolumeCopy;
import dev.covey.wire.v1.VolumeItem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Replication of volumes that the test writes itself. */
@Timeout(60)
final class ReplicationTest extends ReplicationFixture {
    ReplicationTest(@TempDir Path directory) {
        super(directory, 4L * BLOCK);
    }

    /** Writes the number of a moment into both volumes, and replicates them by asking for one. */
    private void replicate(int moment) throws IOException {
        for (String id : VOLUMES) {
            byte[] content = new byte[2 * BLOCK];
            Arrays.fill(content, (byte) moment);
            Files.write(a.path(volume(id).build()), content, StandardOpenOption.WRITE);
        }
        millis = moment * 1000L;
        try {
            replicator.send(volume("log").build());
        } finally {
            served.forEach(CompletableFuture::join);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, BLOCK})
    void aDiskThatHasLostItsEndIsNotFilledWithZeros(int left) throws IOException {
        Path disk = a.path(volume("data").build());
        Files.write(disk, new byte[left]);

        assertThat(boot("a", onA).failure(volume("data").build()).orElseThrow()).contains(disk + " is cut short");
        assertThat(disk).hasSize(left);
    }

    private void assertReplicasAreFrom(int moment) throws IOException {
        for (String id : VOLUMES) {
            byte[] content = Files.readAllBytes(b.path(volume(id).build()));
            assertThat(new byte[] {content[0], content[2 * BLOCK - 1]}).as(id).containsOnly(moment);
            assertThat(b.records(id).dataMillis()).as(id).isEqualTo(moment * 1000L);
        }
    }

    @Test
    void instancesJoinTheirVolumesAlsoThroughASharedOne() {
        DesiredState desired = desired(Stream.concat(
                Stream.of("u", "v", "w", "x", "y", "z").map(this::primary),
                Stream.of(
                        instance("1", "u", "v"),
                        instance("2", "w", "x"),
                        instance("3", "v", "w"),
                        instance("4", "y"))));

        assertThat(ReplicationGroup.all(desired))
                .map(ReplicationGroup::ids)
                .containsExactly(List.of("u", "v", "w", "x"), List.of("y"), List.of("z"));
    }

    @Test
    void bothVolumesComeFromOneSnapshot() throws IOException {
        List<Integer> frozenTogether = new ArrayList<>();
        a.register(new UntrackedGuest() {

            @Override
            public void snapshot(List<VolumeItem> volumes, String id, SnapshotMoment moment) throws IOException {
                frozenTogether.add(volumes.size());
                for (VolumeItem volume : volumes) {
                    a.snapshotQuiet(volume, id);
                }
            }
        });
        a.firmware(volume("data").build()).save(new byte[] {7});
        replicate(1);

        assertThat(frozenTogether).containsExactly(2);
        assertReplicasAreFrom(1);
        assertThat(b.firmware(volume("data").build()).read()).containsExactly(7);
    }

    /** Each volume sends its size, two blocks and a checksum. */
    @ParameterizedTest
    @ValueSource(ints = {0, BLOCK, 2 * BLOCK + 20, 2 * BLOCK + 48, 3 * BLOCK, 4 * BLOCK + 70})
    void aSenderThatDiesChangesNoReplica(int afterBytes) throws IOException {
        replicate(1);
        bytesUntilCut = afterBytes;

        assertThatThrownBy(() -> replicate(2)).hasMessage("power failure");
        assertReplicasAreFrom(1);
        bytesUntilCut = Long.MAX_VALUE;
        replicate(3);
        assertReplicasAreFrom(3);
    }

    /** A directory in the place of a file makes the receiver stop at that step, as a power cut would. */
    @ParameterizedTest
    @CsvSource({"data.update, 1", "records/data/journal, 2", "records/log/journal, 2"})
    void aReceiverThatDiesHasAllReplicasFromOneMomentAfterItsBoot(String obstacle, int moment) throws IOException {
        replicate(1);
        Path blocked = directory.resolve("b").resolve(obstacle);
        Files.createDirectories(blocked.resolve("full"));

        assertThatThrownBy(() -> replicate(2)).isInstanceOf(IOException.class);
        assertThat(VOLUMES).noneMatch(id -> b.isReady(volume(id).build()));
        DurableFiles.deleteTree(blocked);
        rebootB();
        assertReplicasAreFrom(moment);
        replicate(3);
        assertReplicasAreFrom(3);
    }

    @Test
    void onlyTheVolumesWorkerUpdatesThemAndOnlyUntilAFailover() throws IOException {
        replicate(1);
        sender = "stranger";
        assertThatThrownBy(() -> replicate(2)).hasMessageContaining("expects no replica");

        sender = "a";
        receiver = new ReplicaReceiver(onB, b, () -> {
            identify("log", VolumeCopy.Role.PRIMARY);
            return millis;
        });
        assertThatThrownBy(() -> replicate(3)).hasMessageContaining("from a failover");
        assertReplicasAreFrom(1);
    }

    @Test
    void aWorkerThatShutsDownWaitsForTheLastReplicationOfAnother() {
        FakeClock clock = new FakeClock();
        ShutdownNotices ofB = new ShutdownNotices(onB, this::open, clock, tasks);
        CompletableFuture<Boolean> noticed = new CompletableFuture<>();
        ShutdownNotices ofA = new ShutdownNotices(
                onA,
                (target, request) -> {
                    TransferChannel channel = open(target, request);
                    noticed.complete(true);
                    return channel;
                },
                clock,
                tasks);
        handler = (node, _, channel) -> ofB.receive(node, channel);

        ofB.announce();
        CompletableFuture<Void> off = CompletableFuture.runAsync(ofB::finish, tasks::executeHeavy);
        ofA.announce();
        noticed.join();
        clock.advance(Duration.ofMinutes(1));
        assertThatThrownBy(() -> off.get(300, TimeUnit.MILLISECONDS)).isInstanceOf(TimeoutException.class);
        ofA.finish();
        off.join();
    }

    @Test
    void aLastReplicationThatFailsOrHangsIsReported() throws IOException {
        assertThat(replicator.sendAll(Duration.ofMinutes(1))).isEmpty();

        sender = "stranger";
        assertThat(replicator.sendAll(Duration.ofMinutes(1)))
                .singleElement()
                .asString()
                .contains("only on this worker", "expects no replica");
        try (VolumeReplicator.Claim _ = replicator.claim(volumes().getFirst())) {
            assertThat(replicator.sendAll(Duration.ZERO))
                    .singleElement()
                    .asString()
                    .contains("took more than");
        }
    }

    private static void write(Path disk, long offset) throws IOException {
        try (DiskWriter writer = new DiskWriter(disk)) {
            writer.write(offset, new byte[] {42}, 1);
        }
    }

    /** Opens the first volume as a guest does, and returns the set to which the test adds its writes. */
    private BlockSet openWithLog(AtomicBoolean overflowed) throws IOException {
        BlockSet written = new BlockSet();
        a.changes(volumes().getFirst()).opened(new WriteLog() {
            @Override
            public BlockSet take() throws IOException {
                if (overflowed.get()) {
                    throw new IOException("overflow");
                }
                return written;
            }

            @Override
            public boolean hasEnded() {
                return false;
            }

            @Override
            public void close() {}
        });
        return written;
    }

    @ParameterizedTest
    @CsvSource({
        "nothing, false",
        "reboots, false",
        "logged write, false",
        "crash, true",
        "overflow, true",
        "volume edited, true",
        "replica edited, true",
        "rollback, true"
    })
    void everythingIsComparedOnlyIfTheChangesAreInDoubt(String event, boolean compared) throws IOException {
        VolumeItem data = volumes().getFirst();
        a.snapshot(volumes(), "s1");
        replicate(1);

        switch (event) {
            case "reboots" -> {
                rebootA();
                rebootB();
            }
            case "logged write", "crash", "overflow" -> {
                openWithLog(new AtomicBoolean(event.equals("overflow"))).add(5, 1);
                write(a.path(data), 5);
            }
            case "volume edited" -> editLater(a.path(data));
            case "replica edited" -> editLater(b.path(data));
            case "rollback" -> a.rollBack(volumes(), "s1");
            default -> {}
        }
        if (event.equals("crash")) {
            rebootA();
        }

        assertThat(replicate(WritePause.NONE)).isEqualTo(compared);
        assertReplicasAreEqual();
    }

    private static void editLater(Path disk) throws IOException {
        FileTime before = Files.getLastModifiedTime(disk);
        await().until(() -> {
            write(disk, 5);
            return !Files.getLastModifiedTime(disk).equals(before);
        });
    }

    @Test
    void aLogThatOverflowsDuringAnUpdateLosesNoWrite() throws IOException {
        replicate(1);
        AtomicBoolean overflowed = new AtomicBoolean();
        openWithLog(overflowed);

        replicate(round -> {
            write(a.path(volumes().getFirst()), 5);
            overflowed.set(true);
            round.copy();
        });

        assertReplicasAreEqual();
    }

    @Test
    void theScrubFindsAndRepairsADifferenceThatNoWriteExplains() throws IOException {
        VolumeItem data = volumes().getFirst();
        replicate(1);
        replicator.verify(data);
        FileTime modified = Files.getLastModifiedTime(b.path(data));
        write(b.path(data), 3L * BLOCK);
        Files.setLastModifiedTime(b.path(data), modified);

        assertThatThrownBy(() -> replicator.verify(data)).hasMessageContaining("differed in 1 block");

        assertReplicasAreEqual();
        assertThat(replicator.failure(data)).contains("Check the disks");
        replicator.verify(data);
        assertThat(replicator.failure(data)).isEmpty();
    }

    @Test
    void anInterruptedRollbackIsFinishedForAllVolumes() throws IOException {
        replicate(1);
        a.snapshot(volumes(), "s1");
        for (VolumeItem volume : volumes()) {
            write(a.path(volume), 5);
        }
        Path blocked = directory.resolve("a/records/log/rollback");
        Files.createDirectories(blocked.resolve("full"));

        assertThatThrownBy(() -> a.rollBack(volumes(), "s1")).isInstanceOf(IOException.class);
        assertThat(volumes()).noneMatch(a::isReady);
        DurableFiles.deleteTree(blocked);
        rebootA();

        assertReplicasAreEqual();
    }

    @ParameterizedTest
    @CsvSource({"1, -1", "2, 1048575", "262145, 0", "-1048577, 0", "-9223372036854775808, 0", "1, 9223372036854775807"})
    void aRangeOutsideTheReplicaIsRefused(long length, long offset) throws IOException {
        replicate(1);
        try (TransferChannel channel =
                open(TARGET, TransferRequest.newBuilder().setSubject("data").setIncremental(true))) {
            channel.send(UpdateCommand.newBuilder().setRanges(0).build());
            channel.out().writeLong(length);
            channel.out().writeLong(offset);
            channel.out().flush();
            assertThatThrownBy(channel::awaitSuccess).hasMessageContaining("malformed range");
        }
        assertReplicasAreFrom(1);
    }

    @Test
    void aReplicaGetsTheSnapshotsThatItIsAssignedAndLosesTheOthers() throws IOException {
        write(a.path(volumes().getFirst()), 0);
        a.snapshot(volumes(), "s1");
        write(a.path(volumes().getFirst()), BLOCK);
        VolumeItem replica =
                replica("data").getVolume().toBuilder().addSnapshots("s1").build();
        var assigned =
                desired(Stream.of(replica("data").toBuilder().setVolume(replica).build(), replica("log")));
        receiver = new ReplicaReceiver(assigned, b, () -> millis);
        replicate(WritePause.NONE);
        Path snapshot = b.backend(replica).snapshotPath("data", "s1");

        new SnapshotReplicator(a, this::open, Clock.system(), Runnable::run)
                .sendSoon(
                        volumes().getFirst().toBuilder().addSnapshots("s1").build(),
                        new ReplicaSnapshots(b).lacking(replica));

        assertThat(snapshot).hasSameBinaryContentAs(a.backend(replica).snapshotPath("data", "s1"));
        assertReplicasAreEqual();
        replicate(WritePause.NONE);
        assertThat(new ReplicaSnapshots(b).present(replica)).containsExactly("s1");
        receiver = new ReplicaReceiver(onB, b, () -> millis);
        replicate(WritePause.NONE);
        assertThat(snapshot).doesNotExist();
    }
}
