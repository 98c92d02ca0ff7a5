package dev.covey.agent.guests.archives;

import dev.covey.agent.guests.docker.RootUpdate;
import dev.covey.runtime.blob.DiskReserve;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The entries of an archive that have a container's own files, as files in a directory. */
record RootFiles(Path directory) {
    Path copy() {
        return directory.resolve(ArchiveFormat.ROOT);
    }

    RootUpdate.UpdateFiles update() {
        return new RootUpdate.UpdateFiles(
                directory.resolve(ArchiveFormat.ROOT_CHANGED), directory.resolve(ArchiveFormat.ROOT_OUTDATED));
    }

    /** Stores the current entry of an archive if it is one of them. */
    void take(ArchiveReader.Entry entry, ArchiveReader archive) throws IOException {
        switch (entry.content()) {
            case ROOT -> store(archive, copy());
            case ROOT_OUTDATED -> store(archive, update().outdated());
            case ROOT_CHANGED -> store(archive, update().changed());
            case DISK, CHANGES, FIRMWARE, CONFIGURATION -> {}
        }
    }

    private static void store(ArchiveReader archive, Path file) throws IOException {
        Files.deleteIfExists(file);
        try (OutputStream out = DiskReserve.newOutputStream(file)) {
            archive.content().transferTo(out);
        }
    }

    /** Returns the container's files as one tar file, once the archive has ended; empty if it has none. */
    Optional<Path> merged() throws IOException {
        if (!Files.exists(copy())) {
            return Optional.empty();
        }
        update().applyTo(copy());
        return Optional.of(copy());
    }
}
