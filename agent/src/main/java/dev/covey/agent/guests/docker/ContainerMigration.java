package dev.covey.agent.guests.docker;

import com.google.protobuf.ByteString;
import dev.covey.agent.guests.instances.InstanceEngine;
import dev.covey.agent.guests.instances.InstanceException;
import dev.covey.agent.guests.migration.MigrationEngine;
import dev.covey.agent.guests.migration.OutgoingGroup;
import dev.covey.agent.guests.migration.OutgoingMigration;
import dev.covey.agent.guests.volumes.DiskFiles;
import dev.covey.agent.guests.volumes.VolumeStore;
import dev.covey.runtime.task.CloseStack;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.v1.InstanceItem;
import dev.covey.wire.v1.MigrationOffer;
import dev.covey.wire.v1.MigrationProgress;
import dev.covey.wire.v1.VolumeItem;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Migrates containers: copies their files while they run, stops them, and copies the difference. */
public record ContainerMigration(DockerEngine engine, VolumeStore volumes, Clock clock) implements MigrationEngine {

    /** What stopping, creating and starting a container take, apart from the copying. */
    private static final Duration RESTART_TIME = Duration.ofSeconds(2);

    private static final Duration CLOSE_TIMEOUT = Duration.ofMinutes(1);

    @Override
    public MigrationOffer offer(InstanceItem instance) throws InstanceException {
        InstanceEngine.Container container = engine.containers().get(instance.getId());
        if (container == null || !engine.hasAssignedImage(instance)) {
            throw new InstanceException("The instance is waiting for a restart with its new image. Restart it first.");
        }
        return MigrationOffer.newBuilder()
                .setRunning(container.running())
                .setSettings(ByteString.copyFrom(engine.roots().configuration(instance.getId())))
                .build();
    }

    @Override
    public void send(OutgoingGroup group) throws InstanceException, IOException {
        long sent = 0;
        // Closed before the wait for the volumes, so that they cannot keep them mounted.
        try (CloseStack open = new CloseStack()) {
            Map<OutgoingMigration, RootSender> roots = new LinkedHashMap<>();
            group.members().forEach(member -> roots.put(member, open.add(new RootSender(engine, member, clock))));
            if (!group.running().isEmpty()) {
                sendAndStop(group, group.running().stream().map(roots::get).toList());
            }
            group.stage(MigrationProgress.Stage.MEMORY, "");
            for (RootSender root : roots.values()) {
                sent += root.sendRest();
            }
        }
        for (OutgoingMigration member : group.members()) {
            awaitClosed(member);
        }
        sent += group.sendVolumes();
        group.stage(
                MigrationProgress.Stage.MEMORY, "Sent the last %d KiB, whose checksums match.".formatted(sent >> 10));
    }

    private void sendAndStop(OutgoingGroup group, List<RootSender> running) throws InstanceException, IOException {
        for (RootSender root : running) {
            root.sendWhileRunning();
        }
        group.sendVolumes();
        announcePause(group, running);
        group.members().getFirst().awaitMaster();
        group.members().forEach(OutgoingMigration::paused);
        // The leader starts first on the target, so it stops last.
        for (InstanceItem instance : group.running().stream()
                .map(OutgoingMigration::instance)
                .sorted(Comparator.comparing(each -> !each.getMigration().getFollower()))
                .toList()) {
            engine.stop(instance.getId(), instance.getShutdownSeconds());
        }
    }

    /** A second pass over the volumes costs what the last one will. */
    private void announcePause(OutgoingGroup group, List<RootSender> running) throws InstanceException, IOException {
        long start = clock.nanos();
        group.sendVolumes();
        Duration pause = clock.since(start);
        for (RootSender root : running) {
            pause = pause.plus(root.estimateRest()).plus(RESTART_TIME);
        }
        long seconds = Math.ceilDiv(pause.toMillis(), 1000);
        int allowed = group.members().getFirst().limits().getMaxPauseSeconds();
        if (allowed > 0 && seconds > allowed) {
            throw new InstanceException(
                    "The container would pause for about %d s, but %d s are allowed. It was not stopped."
                            .formatted(seconds, allowed));
        }
        group.stage(
                MigrationProgress.Stage.MEMORY,
                "Stopping the container. Expect a pause of about %d s, plus the time it takes to shut down."
                        .formatted(seconds));
    }

    /** The kernel writes a volume's last data when it unmounts it, after the container has ended. */
    private void awaitClosed(OutgoingMigration migration) throws IOException {
        long start = clock.nanos();
        for (VolumeItem volume : migration.instance().getVolumesList()) {
            while (volumes.isOpen(volume)) {
                migration.check();
                if (clock.since(start).compareTo(CLOSE_TIMEOUT) > 0) {
                    throw new IOException("Volume '%s' is still mounted on the source.".formatted(volume.getName()));
                }
                TaskRunner.pause(Duration.ofMillis(50));
            }
            DiskFiles.sync(volumes.path(volume));
        }
    }

    @Override
    public Arrival receive(InstanceItem instance, MigrationOffer offer) throws InstanceException {
        engine.remove(instance.getId());
        return new ArrivingContainer(engine, instance, offer.getSettings().toByteArray());
    }
}
