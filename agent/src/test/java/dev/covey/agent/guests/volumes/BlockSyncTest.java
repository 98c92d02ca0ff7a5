package dev.covey.agent.guests.volumes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.covey.agent.guests.instances.ImageFetcher;
import dev.covey.agent.guests.transfer.TransferChannel;
import dev.covey.agent.guests.transfer.TransferClient;
import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.requests.TaskException;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.SetHash;
import dev.covey.wire.v1.Item;
import dev.covey.wire.v1.TransferRequest;
import dev.covey.wire.v1.VolumeCopy;
import dev.covey.wire.v1.VolumeItem;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Copies disks over a real connection, and interrupts replica updates and rollbacks. */
@Timeout(60)
final class BlockSyncTest {

    private static final int BLOCK = DiskFiles.BLOCK_BYTES;
    private static final int SIZE = 70 * BLOCK;

    private final TaskRunner tasks = new TaskRunner("test");
    private Path directory = Path.of("");

    @BeforeEach
    void useDirectory(@TempDir Path temporary) {
        directory = temporary;
    }

    @AfterEach
    void stop() {
        tasks.close();
    }

    @FunctionalInterface
    private interface Receiver {
        void receive(TransferChannel channel) throws IOException;
    }

    private Path disk(String name, int... filledBlocks) throws IOException {
        Path disk = directory.resolve(name);
        DiskFiles.extend(disk, SIZE);
        for (int block : filledBlocks) {
            fill(disk, block, block + 1);
        }
        return disk;
    }

    private static void fill(Path disk, int block, int value) throws IOException {
        byte[] content = new byte[BLOCK];
        Arrays.fill(content, (byte) value);
        try (FileChannel file = FileChannel.open(disk, StandardOpenOption.WRITE)) {
            DiskFiles.write(file, (long) block * BLOCK, content, SIZE);
        }
    }

    /** Returns what the sender returns, once the receiver has ended too. */
    private long send(Path source, BlockSync.Progress progress, Receiver receiver) throws IOException {
        CompletableFuture<Boolean> ended = new CompletableFuture<>();
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Socket client = new Socket(server.getInetAddress(), server.getLocalPort())) {
            Socket accepted = server.accept();
            TransferChannel incoming = new TransferChannel(accepted, accepted);
            tasks.executeHeavy(() -> ended.complete(answer(incoming, receiver)));
            try (TransferChannel outgoing = new TransferChannel(client, client)) {
                if (receiver instanceof ReplicaReceiver) {
                    outgoing.awaitSuccess();
                }
                return BlockSync.send(source, SIZE, outgoing, progress);
            } finally {
                var _ = ended.join();
            }
        }
    }

    private static boolean answer(TransferChannel channel, Receiver receiver) {
        try (channel) {
            try {
                receiver.receive(channel);
            } catch (IOException e) {
                channel.reply(TaskException.reason(e));
            }
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    @Test
    void onlyBlocksThatDifferAreSentAndZerosAreNot() throws IOException {
        Path source = disk("source", 0, 3, 69);
        Path target = disk("target", 0, 5);
        long sent = send(source, (_, _) -> {}, channel -> {
            BlockSync.receive(target, BlockSync.acceptSize(channel, SIZE, SIZE), channel);
            channel.reply("");
        });
        assertThat(sent).isEqualTo(2L * BLOCK);
        assertThat(Files.mismatch(source, target)).isEqualTo(-1);
    }

    @Test
    void aCorruptedBlockFailsTheChecksum() throws IOException {
        Path source = disk("source", 3);
        try (FileChannel base = FileChannel.open(disk("target"))) {
            Receiver faulty = channel ->
                    BlockSync.receive(base, BlockSync.acceptSize(channel, SIZE, SIZE), channel, (_, block) -> {
                        block[7]++;
                        return BlockSync.hash(block);
                    });
            assertThatThrownBy(() -> send(source, (_, _) -> {}, faulty)).hasMessageContaining("checksum");
        }
    }

    private record ReplicaReceiver(VolumeReplicator replicator, String sender) implements Receiver {
        @Override
        public void receive(TransferChannel channel) throws IOException {
            replicator.receive(
                    sender,
                    TransferRequest.newBuilder()
                            .setSubject("v")
                            .setFirmwareVariables(ByteString.copyFromUtf8("boot entries"))
                            .build(),
                    channel);
        }
    }

    private VolumeStore prepared(VolumeItem volume) {
        VolumeStore store = new VolumeStore(
                "node", directory.resolve("volumes"), new HostPrograms("/usr/bin:/bin"), IdGenerator.secure());
        store.prepare(volume, new ImageFetcher() {
            @Override
            public Optional<Path> get(String digest, long bytes) {
                return Optional.empty();
            }

            @Override
            public void keepOnly(Set<String> digests) {}
        });
        return store;
    }

    private static VolumeItem.Builder volume() {
        return VolumeItem.newBuilder().setId("v").setCopy("v-0").setSize(SIZE).setCreate(true);
    }

    @Test
    void aReplicaChangesOnlyByACompleteUpdateFromItsVolumesWorker() throws IOException {
        Item item = Item.newBuilder()
                .setKey("replica/v")
                .setVolume(volume().setPrimaryNode("primary"))
                .build();
        DesiredState desired = new DesiredState();
        assertThat(desired.replace(Map.of(item.getKey(), item), SetHash.of(item)))
                .isTrue();
        VolumeStore store = prepared(item.getVolume());
        var replicator = new VolumeReplicator(
                desired,
                store,
                new TransferClient(
                        _ -> {
                            throw new AssertionError("a replica sends nothing");
                        },
                        Clock.system()),
                () -> 1000,
                tasks);
        Receiver primary = new ReplicaReceiver(replicator, "primary");
        Path first = disk("first", 1, 68);
        Path second = disk("second", 2, 69);
        Path replica = store.path(item.getVolume());
        identify(store, VolumeCopy.Role.REPLICA);
        send(first, (_, _) -> {}, primary);
        assertThat(store.firmwareVariables(item.getVolume()))
                .asString(StandardCharsets.UTF_8)
                .isEqualTo("boot entries");

        assertThatThrownBy(() -> send(second, (_, _) -> {}, new ReplicaReceiver(replicator, "stranger")))
                .hasMessageContaining("expects no replica");
        assertThatThrownBy(() -> send(
                        second,
                        (examined, _) -> {
                            if (examined > 66L * BLOCK) {
                                throw new IOException("power failure");
                            }
                        },
                        primary))
                .hasMessage("power failure");
        assertThat(Files.mismatch(first, replica))
                .as("after an interrupted update")
                .isEqualTo(-1);

        send(second, (_, _) -> {}, primary);
        assertThat(Files.mismatch(second, replica)).isEqualTo(-1);

        assertThatThrownBy(() -> send(first, (_, _) -> identify(store, VolumeCopy.Role.PRIMARY), primary))
                .hasMessageContaining("from a failover");
        assertThat(Files.mismatch(second, replica))
                .as("after a failover during an update")
                .isEqualTo(-1);
    }

    private static void identify(VolumeStore store, VolumeCopy.Role role) {
        VolumeCopy identity = VolumeCopy.newBuilder()
                .setCopy("v-0")
                .setVolume("v")
                .setRole(role)
                .build();
        store.records("v-0").updateIdentity(old -> CopyIdentities.updated(old, identity));
    }

    @Test
    void theNextAgentFinishesAnInterruptedRollback() throws IOException {
        VolumeItem volume = volume().build();
        VolumeStore store = prepared(volume);
        fill(store.path(volume), 1, 2);
        store.snapshot(List.of(volume), "s1");
        fill(store.path(volume), 9, 9);
        store.records("v-0").beginRollback("s1");
        assertThat(prepared(volume).isReady(volume)).isTrue();
        assertThat(Files.mismatch(disk("expected", 1), store.path(volume))).isEqualTo(-1);
    }

    @Test
    void theNextAgentDeletesOnlyASnapshotThatWasInterrupted() throws IOException {
        VolumeItem volume = volume().build();
        VolumeStore store = prepared(volume);
        store.snapshot(List.of(volume), "s1");
        assertThat(prepared(volume).backend(volume).snapshots("v-0")).containsExactly("s1");
        store.register(new VolumeUser() {
            @Override
            public boolean hasOpen(VolumeItem asked) {
                return true;
            }

            @Override
            public void snapshot(List<VolumeItem> volumes, String id) throws IOException {
                store.emptySnapshot(volume, id);
                throw new IllegalStateException("crash");
            }
        });

        assertThatThrownBy(() -> store.snapshot(List.of(volume), "s2")).hasMessage("crash");

        assertThat(prepared(volume).backend(volume).snapshots("v-0")).containsExactly("s1");
    }

    @Test
    void missingDataIsNeverReplacedByAnEmptyDisk() {
        VolumeItem volume = volume().setCreate(false).build();
        VolumeStore store = prepared(volume);
        assertThatThrownBy(() -> store.whyNotReady(List.of(volume))).hasMessageContaining("missing");
        assertThat(store.path(volume)).doesNotExist();
    }
}
