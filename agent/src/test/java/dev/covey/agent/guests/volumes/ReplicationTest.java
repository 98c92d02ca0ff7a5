package dev.covey.agent.guests.volumes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.covey.agent.guests.instances.ImageFetcher;
import dev.covey.agent.guests.transfer.TransferChannel;
import dev.covey.agent.guests.transfer.TransferServer;
import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.requests.TaskException;
import dev.covey.model.disk.DurableFiles;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import dev.covey.runtime.time.FakeClock;
import dev.covey.wire.SetHash;
import dev.covey.wire.v1.InstanceItem;
import dev.covey.wire.v1.Item;
import dev.covey.wire.v1.ReplicationItem;
import dev.covey.wire.v1.TransferEndpoint;
import dev.covey.wire.v1.TransferRequest;
import dev.covey.wire.v1.VolumeCopy;
import dev.covey.wire.v1.VolumeItem;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Two workers with real files and a real connection. One instance has the volumes "data" and "log". */
@Timeout(60)
final class ReplicationTest {
    private static final int BLOCK = DiskFiles.BLOCK_BYTES;
    private static final List<String> VOLUMES = List.of("data", "log");
    private static final TransferEndpoint TARGET =
            TransferEndpoint.newBuilder().setNode("b").build();

    private final TaskRunner tasks = new TaskRunner("test");
    private final Path directory;
    private final DesiredState onA = desired(
            Stream.concat(VOLUMES.stream().map(ReplicationTest::primary), Stream.of(instance("db", "data", "log"))));
    private final DesiredState onB = desired(VOLUMES.stream().map(ReplicationTest::replica));
    private final VolumeStore a;
    private final VolumeReplicator replicator;
    private final List<CompletableFuture<Boolean>> served = new CopyOnWriteArrayList<>();

    private VolumeStore b;
    private ReplicaReceiver receiver;
    private TransferServer.Handler handler = (node, request, channel) -> receiver.receive(node, request, channel);
    private volatile long millis = 1000;
    private String sender = "a";

    /** The connection breaks when the sender has written this many bytes. */
    private long bytesUntilCut = Long.MAX_VALUE;

    ReplicationTest(@TempDir Path directory) {
        this.directory = directory;
        a = boot("a", onA);
        b = boot("b", onB);
        receiver = new ReplicaReceiver(onB, b, () -> millis);
        replicator = new VolumeReplicator(onA, a, this::open, Clock.system(), tasks);
        VOLUMES.forEach(id -> identify(id, VolumeCopy.Role.REPLICA));
    }

    @AfterEach
    void stop() {
        tasks.close();
    }

    private static VolumeItem.Builder volume(String id) {
        return VolumeItem.newBuilder().setId(id).setCopy(id).setSize(4L * BLOCK).setCreate(true);
    }

    private static Item primary(String id) {
        return Item.newBuilder()
                .setKey("volume/" + id)
                .setVolume(volume(id)
                        .setReplication(
                                ReplicationItem.newBuilder().setTarget(TARGET).setIntervalSeconds(60)))
                .build();
    }

    private static Item replica(String id) {
        return Item.newBuilder()
                .setKey("replica/" + id)
                .setVolume(volume(id).setPrimaryNode("a"))
                .build();
    }

    private static Item instance(String id, String... volumes) {
        return Item.newBuilder()
                .setKey("instance/" + id)
                .setInstance(InstanceItem.newBuilder()
                        .addAllVolumes(Stream.of(volumes)
                                .map(each -> volume(each).build())
                                .toList()))
                .build();
    }

    private static DesiredState desired(Stream<Item> items) {
        Map<String, Item> byKey = items.collect(Collectors.toMap(Item::getKey, item -> item));
        DesiredState desired = new DesiredState();
        assertThat(desired.replace(
                        byKey,
                        byKey.values().stream()
                                .map(SetHash::of)
                                .reduce(SetHash::xor)
                                .orElseThrow()))
                .isTrue();
        return desired;
    }

    private VolumeStore boot(String worker, DesiredState desired) {
        var store = new VolumeStore(
                worker, directory.resolve(worker), new HostPrograms("/usr/bin:/bin"), IdGenerator.secure());
        ImageFetcher none = new ImageFetcher() {
            @Override
            public Optional<Path> get(String digest, long bytes) {
                return Optional.empty();
            }

            @Override
            public void keepOnly(Set<String> digests) {}
        };
        desired.withPrefix("").items().values().stream()
                .filter(Item::hasVolume)
                .forEach(item -> store.prepare(item.getVolume(), none));
        return store;
    }

    private void rebootB() {
        b = boot("b", onB);
        receiver = new ReplicaReceiver(onB, b, () -> millis);
    }

    private void identify(String id, VolumeCopy.Role role) {
        VolumeCopy identity =
                VolumeCopy.newBuilder().setCopy(id).setVolume(id).setRole(role).build();
        b.records(id).updateIdentity(old -> CopyIdentities.updated(old, identity));
    }

    private TransferChannel open(TransferEndpoint target, TransferRequest.Builder request) throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Socket client = new BreakingSocket();
            client.connect(server.getLocalSocketAddress());
            Socket accepted = server.accept();
            TransferChannel incoming = new TransferChannel(accepted, accepted);
            served.add(CompletableFuture.supplyAsync(() -> serve(request.build(), incoming), tasks::executeHeavy));
            TransferChannel outgoing = new TransferChannel(client, client);
            outgoing.awaitSuccess();
            return outgoing;
        }
    }

    private boolean serve(TransferRequest request, TransferChannel channel) {
        try (channel) {
            try {
                handler.serve(sender, request, channel);
            } catch (IOException e) {
                channel.reply(TaskException.reason(e));
            }
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private final class BreakingSocket extends Socket {
        @Override
        public OutputStream getOutputStream() throws IOException {
            return new FilterOutputStream(super.getOutputStream()) {
                @Override
                public void write(byte[] bytes, int offset, int length) throws IOException {
                    out.write(bytes, offset, Math.clamp(bytesUntilCut, 0, length));
                    bytesUntilCut -= length;
                    if (bytesUntilCut < 0) {
                        throw new IOException("power failure");
                    }
                }
            };
        }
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
                Stream.of("u", "v", "w", "x", "y", "z").map(ReplicationTest::primary),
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
        a.register(new VolumeUser() {
            @Override
            public boolean hasOpen(VolumeItem volume) {
                return true;
            }

            @Override
            public void snapshot(List<VolumeItem> volumes, String id) throws IOException {
                frozenTogether.add(volumes.size());
                for (VolumeItem volume : volumes) {
                    a.snapshotQuiet(volume, id);
                }
            }
        });
        a.saveFirmwareVariables(volume("data").build(), new byte[] {7});
        replicate(1);

        assertThat(frozenTogether).containsExactly(2);
        assertReplicasAreFrom(1);
        assertThat(b.firmwareVariables(volume("data").build())).containsExactly(7);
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
    void aWorkerOfTheFirstReleaseGetsTheVolumesInTurn() throws IOException {
        handler = (_, request, channel) -> {
            channel.reply("");
            BlockSync.receive(
                    b.path(volume(request.getSubject()).build()),
                    BlockSync.acceptSize(channel, 1, Long.MAX_VALUE),
                    channel);
            b.records(request.getSubject()).dated(millis);
            channel.reply("");
        };
        replicate(1);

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
}
