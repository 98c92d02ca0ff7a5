package dev.covey.agent.guests.archives;

import dev.covey.agent.guests.volumes.ChangeFile;
import dev.covey.agent.guests.volumes.DiskFiles;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/**
 * Reads an archive, or the files of a backup with {@link BackupLayers}. An entry of the latter replaces what an earlier
 * one of the same name has brought. For one thread.
 */
final class ArchiveReader {
    private static final Pattern OF_DISK = Pattern.compile("disk-([0-9]{1,4})\\.(raw|uefi|[0-9]+\\.changes)");

    private final InputStream archive;
    private final TarArchiveInputStream outer;
    private final boolean layered;
    private final byte[] manifest;

    /** The outer file, or the base within it. */
    private TarArchiveInputStream current;

    /** What an entry holds. */
    enum Content {
        DISK,
        CHANGES,
        FIRMWARE,
        CONFIGURATION,
        ROOT,
        ROOT_OUTDATED,
        ROOT_CHANGED
    }

    /** An entry, with the position of its disk in the manifest, or -1. */
    record Entry(Content content, int disk) {
        boolean hasBlocks() {
            return content == Content.DISK || content == Content.CHANGES;
        }
    }

    /** Reads the manifest. */
    ArchiveReader(InputStream archive) throws IOException {
        this.archive = archive;
        outer = ArchiveFormat.open(archive);
        current = outer;
        String first = ArchiveFormat.next(outer);
        layered = first.equals(ArchiveFormat.MANIFEST_BEFORE_CHANGES);
        if (!layered && !first.equals(ArchiveFormat.MANIFEST)) {
            throw new IOException("The file is not an archive of an instance.");
        }
        manifest = outer.readNBytes(ArchiveFormat.MAX_JSON_BYTES);
    }

    byte[] manifest() {
        return manifest.clone();
    }

    /** Returns whether later entries may change a disk. */
    boolean hasChanges() {
        return layered;
    }

    /** Moves to the next entry that it knows; empty at the end, which it has then checked. */
    Optional<Entry> next() throws IOException {
        while (true) {
            String name = ArchiveFormat.next(current);
            boolean inBase = !current.equals(outer);
            if (name.isEmpty() && !inBase) {
                archive.transferTo(OutputStream.nullOutputStream()); // the checksum is at the end
                return Optional.empty();
            }
            if (name.isEmpty()) {
                current = outer;
            } else if (layered && !inBase && name.equals(BackupLayers.BASE)) {
                current = ArchiveFormat.open(outer);
            }
            Optional<Entry> entry = parse(name);
            if (entry.isPresent()) {
                return entry;
            }
        }
    }

    private static Optional<Entry> parse(String name) {
        Matcher disk = OF_DISK.matcher(name);
        if (disk.matches()) {
            Content content = switch (disk.group(2)) {
                case "raw" -> Content.DISK;
                case "uefi" -> Content.FIRMWARE;
                default -> Content.CHANGES;
            };
            return Optional.of(new Entry(content, Integer.parseInt(disk.group(1))));
        }
        return switch (name) {
            case ArchiveFormat.CONFIGURATION -> Optional.of(new Entry(Content.CONFIGURATION, -1));
            case ArchiveFormat.ROOT -> Optional.of(new Entry(Content.ROOT, -1));
            case ArchiveFormat.ROOT_OUTDATED -> Optional.of(new Entry(Content.ROOT_OUTDATED, -1));
            case ArchiveFormat.ROOT_CHANGED -> Optional.of(new Entry(Content.ROOT_CHANGED, -1));
            default -> Optional.empty();
        };
    }

    /** Moves to the next entry that is wanted; empty if there is none. */
    Optional<Entry> next(Predicate<Entry> wanted) throws IOException {
        Optional<Entry> entry = next();
        while (entry.isPresent() && !wanted.test(entry.get())) {
            entry = next();
        }
        return entry;
    }

    /** Returns whether nothing of a disk follows the current entry, which is this one. */
    boolean isPastDisks(Entry entry) {
        return entry.content() == Content.ROOT && current.equals(outer);
    }

    /** Returns the content of the current entry. */
    TarArchiveInputStream content() {
        return current;
    }

    /** Applies the current entry to a disk that an earlier one has filled. */
    void update(Entry entry, Path disk) throws IOException {
        if (entry.content() == Content.DISK) {
            DiskFiles.erase(disk);
            ArchiveFormat.write(current, disk);
        } else {

            ChangeFile.apply(current, disk);
        }
    }
}
