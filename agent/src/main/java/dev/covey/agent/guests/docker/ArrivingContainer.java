package dev.covey.agent.guests.docker;

import dev.covey.agent.guests.instances.InstanceException;
import dev.covey.agent.guests.migration.MigrationEngine;
import dev.covey.agent.guests.transfer.TransferChannel;
import dev.covey.agent.guests.volumes.BlockSync;
import dev.covey.agent.guests.volumes.DiskFiles;
import dev.covey.wire.v1.InstanceItem;
import dev.covey.wire.v1.TransferRequest;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Receives what a {@link RootSender} sends, and creates the container. Thread-safe: each call waits for the previous
 * one to finish.
 */
final class ArrivingContainer implements MigrationEngine.Arrival {

    private static final long MAX_ROOT_BYTES = 1L << 40;

    private final DockerEngine engine;
    private final InstanceItem instance;
    private final byte[] configuration;
    private final Path root;
    private final Path changes;

    /** The imported root file, as long as only changes to it have followed. */
    private Optional<RootArchive.ImageLayer> base = Optional.empty();

    private boolean ended;

    /** Expects a container whose image has this configuration. */
    ArrivingContainer(DockerEngine engine, InstanceItem instance, byte[] configuration) {
        this.engine = engine;
        this.instance = instance;
        this.configuration = configuration.clone();
        this.root = engine.data().scratch(instance.getId(), ContainerData.ScratchFile.ROOT);
        this.changes = engine.data().scratch(instance.getId(), ContainerData.ScratchFile.CHANGES);
    }

    @Override
    public synchronized void serve(TransferRequest.Purpose purpose, TransferChannel channel) throws IOException {
        if (ended) {
            throw new IOException("The target has given up the migration.");
        }
        channel.reply("");
        switch (purpose) {
            case MIGRATION_ROOT -> {
                base = Optional.empty();
                receive(root, channel);
            }
            case MIGRATION_ROOT_IMPORT -> importRoot();
            case MIGRATION_ROOT_CHANGES -> receive(changes, channel);
            default -> throw new IOException("The source sent an unexpected command.");
        }
        channel.reply("");
    }

    private static void receive(Path file, TransferChannel channel) throws IOException {
        long bytes = BlockSync.acceptSize(channel, 1, MAX_ROOT_BYTES);
        DiskFiles.extend(file, 0);
        try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
            open.setLength(bytes);
        }
        BlockSync.receive(file, bytes, channel);
    }

    private void importRoot() throws IOException {
        try {
            base = Optional.of(engine.roots().loadBase(instance.getId(), root, configuration));
        } catch (InstanceException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    @Override
    public synchronized void finish() throws InstanceException, IOException {
        ended = true;
        if (base.isPresent()) {
            engine.roots().loadChanges(instance.getId(), base.get(), changes, configuration);
        } else {
            engine.roots().load(instance.getId(), root, configuration);
        }
        engine.createFromRoot(instance);
        Files.delete(root);
        Files.deleteIfExists(changes);
    }

    @Override
    public synchronized void abort() throws InstanceException {
        ended = true;
        engine.remove(instance.getId());
    }
}
