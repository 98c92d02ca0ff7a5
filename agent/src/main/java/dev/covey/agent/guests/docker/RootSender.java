package dev.covey.agent.guests.docker;

import dev.covey.agent.guests.instances.InstanceException;
import dev.covey.agent.guests.migration.OutgoingMigration;
import dev.covey.agent.guests.transfer.TransferChannel;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.v1.TransferRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Sends a migrating container's own files: all of them while it runs, and only the changes once it has stopped. Where
 * the changes cannot be found, it sends all files again. For one thread.
 */
final class RootSender implements AutoCloseable {

    private final DockerEngine engine;
    private final String instance;
    private final OutgoingMigration migration;
    private final Clock clock;
    private final Path root;
    private final Path layer;
    private @Nullable RootChanges changes;
    private Duration firstPass = Duration.ZERO;

    RootSender(DockerEngine engine, OutgoingMigration migration, Clock clock) {
        this.engine = engine;
        this.instance = migration.instance().getId();
        this.migration = migration;
        this.clock = clock;
        this.root = engine.data().scratch(instance, ContainerData.ScratchFile.ROOT);
        this.layer = engine.data().scratch(instance, ContainerData.ScratchFile.CHANGES);
    }

    /** A step of finding the changes. */
    @FunctionalInterface
    private interface TrackingStep {
        void run(RootChanges changes) throws IOException;
    }

    /** Sends all files, and has the target import them. */
    void sendWhileRunning() throws InstanceException, IOException {
        try {
            changes = new RootChanges(engine.files(instance));
        } catch (InstanceException e) {
            giveUpTracking(e);
        }
        track(RootChanges::beforeExport);
        long start = clock.nanos();
        sendAll();
        track(found -> found.afterExport(root));
        if (changes != null) {
            try (TransferChannel channel = migration.open(request(TransferRequest.Purpose.MIGRATION_ROOT_IMPORT))) {
                channel.awaitSuccess();
            }
        }
        firstPass = clock.since(start);
    }

    /** Estimates the time of {@link #sendRest} and the target's import, at the speed of the first pass. */
    Duration estimateRest() throws IOException {
        long start = clock.nanos();
        AtomicLong bytes = new AtomicLong();
        if (!track(found -> bytes.set(found.changedBytes()))) {
            return firstPass.multipliedBy(2); // it may not have included an import
        }
        double share = (double) bytes.get() / Math.max(1, Files.size(root));
        return clock.since(start).plusMillis((long) (share * (double) firstPass.toMillis()));
    }

    /** Sends what the target lacks of a stopped container, and returns its size in bytes. */
    long sendRest() throws InstanceException, IOException {
        if (!track(found -> found.write(layer))) {
            return sendAll();
        }
        migration.sendDisk(
                "The container's changes",
                layer,
                Files.size(layer),
                request(TransferRequest.Purpose.MIGRATION_ROOT_CHANGES));
        return Files.size(layer);
    }

    private long sendAll() throws InstanceException, IOException {
        engine.roots().export(instance, root);
        return migration.sendDisk(
                "The container's files", root, Files.size(root), request(TransferRequest.Purpose.MIGRATION_ROOT));
    }

    private static TransferRequest.Builder request(TransferRequest.Purpose purpose) {
        return TransferRequest.newBuilder().setPurpose(purpose);
    }

    /** Runs a step unless an earlier one has failed, and returns whether the changes are still known. */
    private boolean track(TrackingStep step) throws IOException {
        try {
            if (changes != null) {
                step.run(changes);
            }
        } catch (IOException e) {
            giveUpTracking(e);
        }
        return changes != null;
    }

    private void giveUpTracking(Exception why) throws IOException {
        stopTracking();
        migration.note("All files are compared in the pause, because the changes cannot be found: " + why.getMessage());
    }

    private void stopTracking() {
        if (changes != null) {
            changes.close();
            changes = null;
        }
    }

    @Override
    public void close() throws IOException {
        stopTracking();
        Files.deleteIfExists(root);
        Files.deleteIfExists(layer);
    }
}
