package dev.covey.agent.guests.migration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.agent.guests.archives.ArchiveTasks;
import dev.covey.agent.guests.docker.DockerEngine;
import dev.covey.agent.guests.instances.HostShutdown;
import dev.covey.agent.guests.instances.InstanceEngine;
import dev.covey.agent.guests.instances.InstanceException;
import dev.covey.agent.guests.instances.InstanceMarks;
import dev.covey.agent.guests.instances.RangeCheck;
import dev.covey.agent.guests.instances.RunRecords;
import dev.covey.agent.guests.transfer.LoopbackTransfers;
import dev.covey.agent.guests.volumes.VolumeReplicator;
import dev.covey.agent.guests.volumes.VolumeStore;
import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.requests.NodeReplyStream;
import dev.covey.agent.platform.requests.NodeTask;
import dev.covey.agent.platform.requests.ReplyChannel;
import dev.covey.agent.platform.requests.TaskException;
import dev.covey.agent.platform.session.MasterAddressBook;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.SetHash;
import dev.covey.wire.v1.ArchiveReply;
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
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

/** The real code with which a worker migrates, backs up and shuts down one instance, for a master that only listens. */
public record TestWorker(
        Path directory,
        InstanceItem instance,
        DesiredState desired,
        InstanceEngine engine,
        MigrationEngine migrations,
        VolumeStore volumes,
        TaskRunner tasks) {

    /** The migration that both workers must find in their instance. */
    public static final MigrationItem MIGRATION = MigrationItem.newBuilder()
            .setNumber(1)
            .setPhase(MigrationItem.Phase.COPYING)
            .setSource("source")
            .build();

    /** Returns a desired state that has only the instance, under a prefix of {@link InstanceReconciler}. */
    public static DesiredState assigned(String prefix, InstanceItem instance) {
        Item item = Item.newBuilder()
                .setKey(prefix + instance.getId())
                .setInstance(instance)
                .build();
        var desired = new DesiredState();
        assertThat(desired.replace(Map.of(item.getKey(), item), SetHash.of(item)))
                .isTrue();
        return desired;
    }

    private InstanceMarks marks() {
        return new InstanceMarks(MasterAddressBook.TextStorage.file(directory.resolve("marks")));
    }

    private RunRecords runs() {
        return new RunRecords(MasterAddressBook.TextStorage.file(directory.resolve("runs")), "boot");
    }

    public boolean isRunning() throws InstanceException {
        return Optional.ofNullable(engine.containers().get(instance.getId()))
                .filter(InstanceEngine.Container::running)
                .isPresent();
    }

    /** Hands the instance over. The target does not start it yet. */
    public void handOverTo(TestWorker target) throws IOException, InstanceException {
        var receiver = new MigrationReceiver(
                target.desired,
                _ -> target.migrations,
                target.marks(),
                target.volumes,
                RangeCheck.NONE,
                Clock.system(),
                () -> {});
        List<CompletableFuture<?>> served = new CopyOnWriteArrayList<>();
        VolumeReplicator.Connector peers = (_, request) -> LoopbackTransfers.open(
                new Socket(),
                channel -> served.add(LoopbackTransfers.serve(receiver, "source", request.build(), channel, tasks)));
        var replicator = new VolumeReplicator(desired, volumes, peers, Clock.system(), tasks);
        try {
            var _ = new MigrationSender(
                            desired,
                            _ -> migrations,
                            marks(),
                            runs(),
                            volumes,
                            replicator,
                            peers,
                            Clock.system(),
                            tasks,
                            () -> {})
                    .run(
                            NodeRequest.newBuilder()
                                    .setInstance(instance.getId())
                                    .setMigration(MigrationRequest.newBuilder().setNumber(MIGRATION.getNumber()))
                                    .build(),
                            new NodeReplyStream(new Master(OutputStream.nullOutputStream())));
        } finally {
            served.forEach(CompletableFuture::join);
        }
    }

    /** Writes the instance's archive, compressed. {@code containers} reads a container's own files. */
    public void backUp(DockerEngine containers, OutputStream archive) throws IOException, TaskException {
        var source = ArchiveRequest.InstanceSource.newBuilder()
                .setId(instance.getId())
                .setManifest("{}")
                .setOwnDiskHasData(true);
        NodeTask task = new ArchiveTasks(
                        Optional.of(new ArchiveTasks.LocalGuests(desired, volumes, containers)),
                        directory.resolve("archives"),
                        HostPrograms.system(),
                        tasks,
                        Clock.system())
                .all()
                .get(NodeRequest.TaskCase.ARCHIVE);
        var _ = Objects.requireNonNull(task)
                .run(
                        NodeRequest.newBuilder()
                                .setArchive(ArchiveRequest.newBuilder().setInstance(source))
                                .build(),
                        new NodeReplyStream(new Master(archive)));
    }

    public void shutDown() throws InstanceException {
        List<String> failures = new HostShutdown(desired, _ -> engine, marks(), runs(), tasks, Clock.system()).run();
        if (!failures.isEmpty()) {
            throw new InstanceException(failures.getFirst());
        }
    }

    /**
     * Runs a request, and returns the replies that are no output.
     *
     * @param progress runs whenever the task has read a piece of an archive, and at other times
     */
    public static List<ArchiveReply> ask(
            Map<NodeRequest.TaskCase, NodeTask> tasks, NodeRequest.Builder request, Runnable progress)
            throws IOException, TaskException {
        var master = new Master(OutputStream.nullOutputStream(), new CopyOnWriteArrayList<>(), progress);
        var _ = Objects.requireNonNull(tasks.get(request.getTaskCase()))
                .run(request.build(), new NodeReplyStream(master));
        return master.replies();
    }

    private record Master(OutputStream output, List<ArchiveReply> replies, Runnable progress) implements ReplyChannel {
        Master(OutputStream output) {
            this(output, new CopyOnWriteArrayList<>(), () -> {});
        }

        @Override
        public boolean send(NodeReply.Builder reply) {
            try {
                reply.getOutput().writeTo(output);
                if (reply.hasArchive()) {
                    replies.add(reply.getArchive());
                }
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
            progress.run();
            return false;
        }

        @Override
        public boolean isAttached() {
            return true;
        }
    }
}
