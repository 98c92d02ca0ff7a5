package dev.covey.agent.guests.volumes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.covey.agent.guests.instances.ImageFetcher;
import dev.covey.agent.guests.transfer.TransferChannel;
import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.requests.TaskException;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.wire.v1.VolumeItem;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Copies disks over a real connection, and interrupts snapshots and rollbacks. */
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

    /** The bytes are still in the page cache, and some are beyond the range of an {@code int}. */
    @ParameterizedTest
    @ValueSource(longs = {0, BLOCK - 1, BLOCK, 5L * BLOCK + 4096, 3L << 30, (5L << 30) + 7})
    void aBlockWithOneWrittenByteIsNoHole(long offset) throws IOException {
        Path disk = directory.resolve("sparse");
        DiskFiles.extend(disk, (5L << 30) + 8);
        try (FileChannel file = FileChannel.open(disk, StandardOpenOption.WRITE)) {
            file.write(ByteBuffer.wrap(new byte[] {7}), offset);
        }

        try (DiskReader reader = new DiskReader(disk)) {
            assertThat(reader.read(offset / BLOCK)[(int) (offset % BLOCK)]).isEqualTo((byte) 7);
            assertThat(reader.read(1000)).as("a hole is not read").isSameAs(DiskFiles.ZEROS);
        }
    }

    @Test
    void aCopyClearsTheBlocksThatAreHolesInTheOriginal() throws IOException {
        Path source = disk("source", 1, 2, 69);
        Path target = disk("target", 0, 2, 40);

        DiskFiles.copy(source, target);

        assertThat(Files.mismatch(source, target)).isEqualTo(-1);
    }

    @Test
    void aCorruptedBlockFailsTheChecksum() throws IOException {
        Path source = disk("source", 3);
        try (DiskReader base = new DiskReader(disk("target"))) {
            Receiver faulty = channel ->
                    BlockSync.receive(base, BlockSync.acceptSize(channel, SIZE, SIZE), channel, (_, block) -> {
                        block[7]++;
                        return BlockSync.hash(block);
                    });
            assertThatThrownBy(() -> send(source, (_, _) -> {}, faulty)).hasMessageContaining("checksum");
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
        store.register(new UntrackedGuest() {

            @Override
            public void snapshot(List<VolumeItem> volumes, String id, SnapshotMoment moment) throws IOException {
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
