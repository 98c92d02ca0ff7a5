package dev.covey.agent.guests.archives;

import dev.covey.agent.guests.volumes.FirmwareVariables;
import dev.covey.agent.guests.volumes.VolumeStore;
import dev.covey.wire.v1.VolumeItem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Writes the disks of an archive into new volumes, and a container's own files into a file. Used once. */
final class VolumeRestore {
    private final VolumeStore store;
    private final Targets targets;
    private final RootFiles root;
    private final List<Optional<VolumeItem>> filled = new ArrayList<>();
    private byte[] configuration = new byte[0];

    /** Provides the volumes. */
    @FunctionalInterface
    interface Targets {
        /** Waits for the volume of the disk at a position in the manifest; empty if the disk is not wanted. */
        Optional<VolumeItem> await(int disk) throws IOException;
    }

    VolumeRestore(VolumeStore store, Targets targets, RootFiles root) {
        this.store = store;
        this.targets = targets;
        this.root = root;
    }

    /** Reads the rest of an archive, and returns how many disks it has. */
    int from(ArchiveReader archive, boolean onlyDisks) throws IOException {
        for (Optional<ArchiveReader.Entry> next = archive.next(); next.isPresent(); next = archive.next()) {
            if (!onlyDisks || next.get().disk() >= 0) {
                take(next.get(), archive);
            } else if (archive.isPastDisks(next.get())) {
                break;
            }
        }
        return filled.size();
    }

    /** Returns the configuration of a container's image. */
    byte[] configuration() {
        return configuration.clone();
    }

    private void take(ArchiveReader.Entry entry, ArchiveReader archive) throws IOException {
        switch (entry.content()) {
            case DISK, CHANGES -> {
                if (entry.content() == ArchiveReader.Content.DISK && entry.disk() == filled.size()) {
                    filled.add(targets.await(entry.disk()));
                    write(entry, disk -> ArchiveFormat.write(archive.content(), disk));
                } else {
                    write(entry, disk -> archive.update(entry, disk));
                }
            }
            case FIRMWARE -> {
                Optional<VolumeItem> volume = volumeOf(entry);
                if (volume.isPresent()) {
                    store.firmware(volume.get()).save(archive.content().readNBytes(FirmwareVariables.MAX_BYTES + 1));
                }
            }
            case CONFIGURATION -> configuration = archive.content().readNBytes(ArchiveFormat.MAX_JSON_BYTES);
            case ROOT, ROOT_OUTDATED, ROOT_CHANGED -> {
                if (configuration.length > 0) {
                    root.take(entry, archive);
                }
            }
        }
    }

    @FunctionalInterface
    private interface DiskWrite {
        void to(Path disk) throws IOException;
    }

    private void write(ArchiveReader.Entry entry, DiskWrite write) throws IOException {
        Optional<VolumeItem> volume = volumeOf(entry);
        if (volume.isPresent()) {
            try (VolumeStore.Locks _ = store.lock(List.of(volume.get()))) {
                write.to(store.pathToOverwrite(volume.get()));
            }
        }
    }

    private Optional<VolumeItem> volumeOf(ArchiveReader.Entry entry) throws IOException {
        if (entry.disk() >= filled.size()) {
            throw new IOException("The archive lacks %s.".formatted(ArchiveFormat.disk(filled.size())));
        }
        return filled.get(entry.disk());
    }
}
