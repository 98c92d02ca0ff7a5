package dev.covey.agent.guests.docker;

import com.google.protobuf.ByteString;
import dev.covey.agent.guests.instances.InstanceEngine;
import dev.covey.agent.guests.instances.InstanceException;
import dev.covey.agent.guests.migration.MigrationEngine;
import dev.covey.agent.guests.migration.OutgoingMigration;
import dev.covey.agent.guests.transfer.TransferChannel;
import dev.covey.agent.guests.volumes.BlockSync;
import dev.covey.agent.guests.volumes.DiskFiles;
import dev.covey.agent.guests.volumes.VolumeStore;
import dev.covey.pki.secretfile.SecretFile;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.v1.InstanceItem;
import dev.covey.wire.v1.MigrationOffer;
import dev.covey.wire.v1.MigrationProgress;
import dev.covey.wire.v1.TransferRequest;
import dev.covey.wire.v1.VolumeItem;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Migrates containers: copies their files while they run, stops them, and copies the difference.
 *
 * @param scratch holds the archive of a container's own files while it is copied
 */
public record ContainerMigration(DockerEngine engine, VolumeStore volumes, Path scratch, Clock clock)
        implements MigrationEngine {

    private static final long MAX_ROOT_BYTES = 1L << 40;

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
    public void send(InstanceItem instance, MigrationOffer offer, OutgoingMigration migration)
            throws InstanceException, IOException {
        Path root = archive(instance);
        try {
            if (offer.getRunning()) {
                copy(instance, root, migration);
                announcePause(instance, root, migration);
                migration.awaitMaster();
                migration.paused();
                engine.stop(instance.getId(), instance.getShutdownSeconds());
            }
            awaitClosed(instance, migration);
            migration.stage(MigrationProgress.Stage.MEMORY, "");
            migration.stage(
                    MigrationProgress.Stage.MEMORY,
                    "Sent the last %d KiB. The checksums match.".formatted(copy(instance, root, migration) >> 10));
        } finally {
            Files.deleteIfExists(root);
        }
    }

    /** A second pass costs what the last one will. The target's import takes about as long again. */
    private void announcePause(InstanceItem instance, Path root, OutgoingMigration migration)
            throws InstanceException, IOException {
        long start = clock.nanos();
        copyRoot(instance, root, migration);
        Duration rootTime = clock.since(start);
        migration.sendVolumes();
        long seconds = Math.ceilDiv(
                clock.since(start).plus(rootTime).plus(RESTART_TIME).toMillis(), 1000);
        int allowed = migration.limits().getMaxPauseSeconds();
        if (allowed > 0 && seconds > allowed) {
            throw new InstanceException(
                    "The container would pause for about %d s, but %d s are allowed. It was not stopped."
                            .formatted(seconds, allowed));
        }
        migration.stage(
                MigrationProgress.Stage.MEMORY,
                "Stopping the container. Expect a pause of about %d s, plus the time it takes to shut down."
                        .formatted(seconds));
    }

    private long copy(InstanceItem instance, Path root, OutgoingMigration migration)
            throws InstanceException, IOException {
        return copyRoot(instance, root, migration) + migration.sendVolumes();
    }

    private long copyRoot(InstanceItem instance, Path root, OutgoingMigration migration)
            throws InstanceException, IOException {
        engine.roots().export(instance.getId(), root);
        return migration.sendDisk(
                "The container's files",
                root,
                Files.size(root),
                TransferRequest.newBuilder().setPurpose(TransferRequest.Purpose.MIGRATION_ROOT));
    }

    /** The kernel writes a volume's last data when it unmounts it, after the container has ended. */
    private void awaitClosed(InstanceItem instance, OutgoingMigration migration) throws IOException {
        long start = clock.nanos();
        for (VolumeItem volume : instance.getVolumesList()) {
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

    private Path archive(InstanceItem instance) {
        SecretFile.ensurePrivateDirectory(scratch);
        return scratch.resolve(instance.getId() + ".tar");
    }

    @Override
    public Arrival receive(InstanceItem instance, MigrationOffer offer) throws InstanceException, IOException {
        engine.remove(instance.getId());
        Path root = archive(instance);
        Files.deleteIfExists(root);
        DiskFiles.extend(root, 0);
        return new Arrival() {
            @Override
            public void serve(TransferRequest.Purpose purpose, TransferChannel channel) throws IOException {
                channel.reply("");
                long bytes = BlockSync.acceptSize(channel, 1, MAX_ROOT_BYTES);
                try (RandomAccessFile file = new RandomAccessFile(root.toFile(), "rw")) {
                    file.setLength(bytes);
                }
                BlockSync.receive(root, bytes, channel);
                channel.reply("");
            }

            @Override
            public void finish() throws InstanceException, IOException {
                engine.createFromRoot(instance, root, offer.getSettings().toByteArray());
                Files.delete(root);
            }

            @Override
            public void abort() throws InstanceException, IOException {
                Files.deleteIfExists(root);
                engine.remove(instance.getId());
            }
        };
    }
}
