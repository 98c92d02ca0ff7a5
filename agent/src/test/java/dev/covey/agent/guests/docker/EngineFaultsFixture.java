package dev.covey.agent.guests.docker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.agent.guests.archives.ArchiveTasks;
import dev.covey.agent.guests.instances.HostShutdown;
import dev.covey.agent.guests.instances.InstanceEngine;
import dev.covey.agent.guests.instances.InstanceException;
import dev.covey.agent.guests.instances.InstanceMarks;
import dev.covey.agent.guests.instances.InstanceReconciler;
import dev.covey.agent.guests.instances.RangeCheck;
import dev.covey.agent.guests.instances.RunRecords;
import dev.covey.agent.guests.migration.MigrationReceiver;
import dev.covey.agent.guests.migration.MigrationSender;
import dev.covey.agent.guests.transfer.LoopbackTransfers;
import dev.covey.agent.guests.volumes.VolumeReplicator;
import dev.covey.agent.guests.volumes.VolumeStore;
import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.agent.platform.requests.NodeReplyStream;
import dev.covey.agent.platform.requests.NodeTask;
import dev.covey.agent.platform.requests.ReplyChannel;
import dev.covey.agent.platform.requests.TaskException;
import dev.covey.agent.platform.session.MasterAddressBook;
import dev.covey.runtime.task.CloseStack;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.SetHash;
import dev.covey.wire.v1.ArchiveRequest;
import dev.covey.wire.v1.InstanceItem;
import dev.covey.wire.v1.Item;
import dev.covey.wire.v1.MigrationItem;
import dev.covey.wire.v1.MigrationRequest;
import dev.covey.wire.v1.NodeReply;
import dev.covey.wire.v1.NodeRequest;
import dev.covey.wire.v1.NodeRequestInput;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;

/** Two workers with a Podman each, and the real code that migrates, backs up and shuts down the container "c". */
abstract class EngineFaultsFixture {
    static final String ID = "c";
    private static final String IMAGE = "a".repeat(64);

    /** Its last write is the one at its shutdown. */
    static final InstanceItem INSTANCE = InstanceItem.newBuilder()
            .setId(ID)
            .setName(ID)
            .setImage(IMAGE)
            .setRunning(true)
            .addAllCommand(List.of(
                    "sh",
                    "-c",
                    "trap 'cp /app/same /app/mode; exit' TERM; echo >/app/gone; while :; do sleep 9 & wait; done"))
            .setMigration(MigrationItem.newBuilder()
                    .setNumber(1)
                    .setPhase(MigrationItem.Phase.COPYING)
                    .setSource("source"))
            .build();

    private final TaskRunner tasks = new TaskRunner("test");
    private final CloseStack started = new CloseStack();
    private final List<CompletableFuture<?>> served = new CopyOnWriteArrayList<>();
    final Worker source;
    final Worker target;

    record Worker(Path directory, DockerEngine engine, VolumeStore volumes, DesiredState desired, InstanceMarks marks) {
        ContainerMigration migrations(InstanceItem instance) {
            return new ContainerMigration(engine, volumes, Clock.system());
        }

        RunRecords runs() {
            return new RunRecords(MasterAddressBook.TextStorage.file(directory.resolve("runs")), "boot");
        }

        boolean isRunning() throws InstanceException {
            return Optional.ofNullable(engine.containers().get(ID))
                    .filter(InstanceEngine.Container::running)
                    .isPresent();
        }

        Path file(String path) throws InstanceException {
            return Path.of("/proc/" + engine.pid(ID) + "/root" + path);
        }
    }

    EngineFaultsFixture(Path directory) throws IOException, InstanceException {
        IsolatedEngine.assumeAvailable("podman");
        source = worker(directory.resolve("source"), InstanceReconciler.PREFIX);
        target = worker(directory.resolve("target"), InstanceReconciler.HELD_PREFIX);
        source.engine().create(INSTANCE);
    }

    /** Decides what happens to a request of either worker. */
    volatile Function<String, Optional<FaultyEngine.Fault>> faults = _ -> Optional.empty();

    private Worker worker(Path directory, String prefix) throws IOException, InstanceException {
        var podman = started.add(new IsolatedEngine(Files.createDirectory(directory), PodmanEngineTest.SCRIPT, tasks));
        Path socket = directory.resolve("faulty");
        var proxy = started.add(new FaultyEngine(socket, directory.resolve("api"), line -> faults.apply(line), tasks));
        DockerEngine engine = podman.connect(socket, proxy);
        podman.loadImage(engine, IMAGE, "", "{\"Env\":[\"PATH=/bin\"],\"Volumes\":{\"/data\":{}}}");
        Item item = Item.newBuilder().setKey(prefix + ID).setInstance(INSTANCE).build();
        var desired = new DesiredState();
        assertThat(desired.replace(Map.of(item.getKey(), item), SetHash.of(item)))
                .isTrue();
        var marks = new InstanceMarks(MasterAddressBook.TextStorage.file(directory.resolve("marks")));
        return new Worker(directory, engine, podman.volumes, desired, marks);
    }

    @AfterEach
    void stop() throws InstanceException {
        faults = _ -> Optional.empty();
        try (tasks;
                started) {
            source.engine().remove(ID);
            target.engine().remove(ID);
        }
    }

    /** Hands the container over, and starts it on the target. */
    void migrate() throws IOException, InstanceException {
        var receiver = new MigrationReceiver(
                target.desired(),
                target::migrations,
                target.marks(),
                target.volumes(),
                RangeCheck.NONE,
                Clock.system(),
                () -> {});
        VolumeReplicator.Connector peers = (_, request) -> LoopbackTransfers.open(
                new Socket(),
                channel -> served.add(LoopbackTransfers.serve(receiver, "source", request.build(), channel, tasks)));
        var replicator = new VolumeReplicator(source.desired(), source.volumes(), peers, Clock.system(), tasks);
        try {
            var _ = new MigrationSender(
                            source.desired(),
                            source::migrations,
                            source.marks(),
                            source.runs(),
                            source.volumes(),
                            replicator,
                            peers,
                            Clock.system(),
                            tasks,
                            () -> {})
                    .run(
                            NodeRequest.newBuilder()
                                    .setInstance(ID)
                                    .setMigration(MigrationRequest.newBuilder().setNumber(1))
                                    .build(),
                            new NodeReplyStream(new Master(OutputStream.nullOutputStream())));
        } finally {
            served.forEach(CompletableFuture::join);
        }
        target.engine().start(INSTANCE);
    }

    /** Writes the container's archive, compressed. */
    void backUp(OutputStream archive) throws IOException, TaskException {
        var instance = ArchiveRequest.InstanceSource.newBuilder()
                .setId(ID)
                .setManifest("{}")
                .setOwnDiskHasData(true);
        NodeTask task = new ArchiveTasks(
                        source.desired(),
                        source.volumes(),
                        source.engine(),
                        source.directory().resolve("archives"),
                        IsolatedEngine.PROGRAMS,
                        tasks,
                        Clock.system())
                .all()
                .get(NodeRequest.TaskCase.ARCHIVE);
        var _ = Objects.requireNonNull(task)
                .run(
                        NodeRequest.newBuilder()
                                .setArchive(ArchiveRequest.newBuilder().setInstance(instance))
                                .build(),
                        new NodeReplyStream(new Master(archive)));
    }

    void shutDown() throws InstanceException {
        List<String> failures = new HostShutdown(
                        source.desired(), _ -> source.engine(), source.marks(), source.runs(), tasks, Clock.system())
                .run();
        if (!failures.isEmpty()) {
            throw new InstanceException(failures.getFirst());
        }
    }

    private record Master(OutputStream output) implements ReplyChannel {
        @Override
        public boolean send(NodeReply.Builder reply) {
            try {
                reply.getOutput().writeTo(output);
                return true;
            } catch (IOException e) {
                return false;
            }
        }

        @Override
        public boolean sendFile(Path file) {
            return false;
        }

        @Override
        public Optional<NodeRequestInput> next(Duration within) {
            return Optional.empty();
        }

        @Override
        public boolean isCancelled() {
            return false;
        }

        @Override
        public boolean isAttached() {
            return true;
        }
    }
}
