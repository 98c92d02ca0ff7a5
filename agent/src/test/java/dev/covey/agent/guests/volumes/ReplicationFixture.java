package dev.covey.agent.guests.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.agent.guests.instances.ImageFetcher;
import dev.covey.agent.guests.transfer.LoopbackTransfers;
import dev.covey.agent.guests.transfer.TransferChannel;
import dev.covey.agent.guests.transfer.TransferServer;
import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.SetHash;
import dev.covey.wire.v1.InstanceItem;
import dev.covey.wire.v1.Item;
import dev.covey.wire.v1.PoolItem;
import dev.covey.wire.v1.ReplicationItem;
import dev.covey.wire.v1.TransferEndpoint;
import dev.covey.wire.v1.TransferRequest;
import dev.covey.wire.v1.VolumeCopy;
import dev.covey.wire.v1.VolumeItem;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;

/** Two workers with real files and a real connection. One instance has the volumes "data" and "log". */
abstract class ReplicationFixture {
    static final int BLOCK = DiskFiles.BLOCK_BYTES;
    static final List<String> VOLUMES = List.of("data", "log");
    static final TransferEndpoint TARGET =
            TransferEndpoint.newBuilder().setNode("b").build();

    static final ImageFetcher NO_IMAGES = new ImageFetcher() {
        @Override
        public Optional<Path> get(String digest, long bytes) {
            return Optional.empty();
        }

        @Override
        public void keepOnly(Set<String> digests) {}
    };

    final TaskRunner tasks = new TaskRunner("test");
    final Path directory;
    final long size;
    final PoolItem pool;
    final DesiredState onA;
    final DesiredState onB;
    VolumeStore a;
    VolumeReplicator replicator;
    final List<CompletableFuture<Boolean>> served = new CopyOnWriteArrayList<>();

    VolumeStore b;
    ReplicaReceiver receiver;
    TransferServer.Handler handler = (node, request, channel) -> {
        if (request.getPurpose() == TransferRequest.Purpose.REPLICA_CHECK) {
            receiver.check(node, request, channel);
        } else if (request.getPurpose() == TransferRequest.Purpose.REPLICA_SNAPSHOT) {
            receiver.receiveSnapshot(node, request, channel);
        } else {
            receiver.receive(node, request, channel);
        }
    };
    volatile long millis = 1000;
    String sender = "a";
    long sentBytes;

    /** The connection breaks when the sender has written this many bytes. */
    long bytesUntilCut = Long.MAX_VALUE;

    ReplicationFixture(Path directory, long size) {
        this(directory, size, PoolItem.getDefaultInstance());
    }

    ReplicationFixture(Path directory, long size, PoolItem pool) {
        this.pool = pool;
        this.directory = directory;
        this.size = size;
        onA = desired(Stream.concat(VOLUMES.stream().map(this::primary), Stream.of(instance("db", "data", "log"))));
        onB = desired(VOLUMES.stream().map(this::replica));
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

    final VolumeItem.Builder volume(String id) {
        return VolumeItem.newBuilder()
                .setId(id)
                .setCopy(id)
                .setSize(size)
                .setPool(pool)
                .setCreate(true);
    }

    final Item primary(String id) {
        return Item.newBuilder()
                .setKey("volume/" + id)
                .setVolume(volume(id)
                        .setReplication(
                                ReplicationItem.newBuilder().setTarget(TARGET).setIntervalSeconds(60)))
                .build();
    }

    final Item replica(String id) {
        return Item.newBuilder()
                .setKey("replica/" + id)
                .setVolume(volume(id).setPrimaryNode("a"))
                .build();
    }

    final Item instance(String id, String... volumes) {
        return Item.newBuilder()
                .setKey("instance/" + id)
                .setInstance(InstanceItem.newBuilder()
                        .addAllVolumes(Stream.of(volumes)
                                .map(each -> volume(each).build())
                                .toList()))
                .build();
    }

    static DesiredState desired(Stream<Item> items) {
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

    VolumeStore boot(String worker, DesiredState desired) {
        var store = new VolumeStore(
                worker, directory.resolve(worker), new HostPrograms("/usr/bin:/bin"), IdGenerator.secure());
        desired.withPrefix("").items().values().stream()
                .filter(Item::hasVolume)
                .forEach(item -> store.prepare(item.getVolume(), NO_IMAGES));
        return store;
    }

    void rebootA() {
        a = boot("a", onA);
        replicator = new VolumeReplicator(onA, a, this::open, Clock.system(), tasks);
    }

    List<VolumeItem> volumes() {
        return VOLUMES.stream().map(id -> primary(id).getVolume()).toList();
    }

    /** Replicates both volumes, and returns whether that compared all blocks. */
    boolean replicate(WritePause pause) throws IOException {
        AtomicBoolean compared = new AtomicBoolean();
        try (VolumeReplicator.Claim claim = replicator.claim(volumes().getFirst())) {
            // The last block is a hole, at which only a comparison reports progress.
            sentBytes = claim.send(this::open, pause, (examined, _) -> compared.compareAndSet(false, examined == size));
        } finally {
            served.forEach(CompletableFuture::join);
        }
        return compared.get();
    }

    void assertReplicasAreEqual() throws IOException {
        for (VolumeItem volume : volumes()) {
            assertThat(Files.mismatch(a.path(volume), b.path(volume)))
                    .as(volume.getId())
                    .isEqualTo(-1);
        }
    }

    void rebootB() {
        b = boot("b", onB);
        receiver = new ReplicaReceiver(onB, b, () -> millis);
    }

    void identify(String id, VolumeCopy.Role role) {
        VolumeCopy identity =
                VolumeCopy.newBuilder().setCopy(id).setVolume(id).setRole(role).build();
        b.records(id).updateIdentity(old -> CopyIdentities.updated(old, identity));
    }

    TransferChannel open(TransferEndpoint target, TransferRequest.Builder request) throws IOException {
        return LoopbackTransfers.open(
                new BreakingSocket(),
                channel -> served.add(LoopbackTransfers.serve(handler, sender, request.build(), channel, tasks)));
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
}
