package dev.covey.agent.guests.archives;

import dev.covey.runtime.blob.DiskReserve;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/**
 * Lays out a backup that adds changes to an earlier one (decision 38). Its files are the archive of the last backup
 * that read everything, the changes of each backup since, and the newest version of all that is no disk. Their names
 * sort in the order in which an {@link ArchiveReader} needs them.
 *
 * <p>restic does not read a file whose size and time are those in the parent snapshot. An empty placeholder therefore
 * gives the new snapshot all data of that file, and the new snapshot does not depend on its parent.
 */
final class BackupLayers {

    static final String BASE = "base.tar";

    private static final int MAX_VERSION_BYTES = 64;
    private static final Pattern ACCEPTED = Pattern.compile(
            "disk-(?<changed>[0-9]{1,4})\\.0+\\.changes|disk-[0-9]{1,4}\\.uefi|container\\.json|root\\.tar|root\\.update\\.(list|tar)");
    private static final Pattern KEPT = Pattern.compile("base\\.tar|root\\.tar|disk-[0-9]{1,4}\\.[0-9]+\\.changes");

    private final InputStream archive;
    private final TarArchiveInputStream tar;
    private final String parent;

    /** A file of a snapshot. */
    record StoredFile(String name, long bytes, Instant modified) {}

    /** Reads the beginning of an archive of changes. */
    BackupLayers(InputStream archive) throws IOException {
        this.archive = archive;
        tar = ArchiveFormat.open(archive);
        var _ = ArchiveFormat.next(tar);
        parent = new String(tar.readNBytes(MAX_VERSION_BYTES), StandardCharsets.UTF_8);
        if (!parent.matches("[0-9a-f]+")) {
            throw malformed();
        }
    }

    /** Returns whether a stream is an archive of changes, and leaves it at its beginning. */
    static boolean hasChanges(BufferedInputStream archive) throws IOException {
        String name = ArchiveFormat.PARENT + "\0";
        archive.mark(name.length());
        byte[] first = archive.readNBytes(name.length());
        archive.reset();
        return name.equals(new String(first, StandardCharsets.ISO_8859_1));
    }

    /** Returns the version of the backup that the changes apply to. */
    String parent() {
        return parent;
    }

    /** Writes the new backup's files into an empty directory, and returns how many of them are placeholders. */
    int writeTo(Path directory, List<StoredFile> ofParent) throws IOException {
        List<StoredFile> kept = ofParent.stream()
                .filter(file -> KEPT.matcher(file.name()).matches())
                .toList();
        for (StoredFile file : kept) {
            Path placeholder = directory.resolve(file.name());
            try (RandomAccessFile holes = new RandomAccessFile(placeholder.toFile(), "rw")) {
                holes.setLength(file.bytes());
            }
            Files.setLastModifiedTime(placeholder, FileTime.from(file.modified()));
        }
        if (!ArchiveFormat.next(tar).equals(ArchiveFormat.MANIFEST)) {
            throw malformed();
        }
        copyEntry(directory.resolve(ArchiveFormat.MANIFEST_BEFORE_CHANGES));
        int placeholders = kept.size();
        for (String name = ArchiveFormat.next(tar); !name.isEmpty(); name = ArchiveFormat.next(tar)) {
            Matcher entry = ACCEPTED.matcher(name);
            if (!entry.matches()) {
                throw malformed();
            }
            String disk = entry.group("changed");
            Path file =
                    directory.resolve(disk == null ? name : ArchiveFormat.changes(Integer.parseInt(disk), kept.size()));
            placeholders -= Files.deleteIfExists(file) ? 1 : 0;
            copyEntry(file);
        }
        archive.transferTo(OutputStream.nullOutputStream()); // the checksum is at the end
        return placeholders;
    }

    private void copyEntry(Path file) throws IOException {
        try (OutputStream out = DiskReserve.newOutputStream(file)) {
            tar.transferTo(out);
        }
    }

    private static IOException malformed() {
        return new IOException("The changes that the worker has sent are malformed.");
    }
}
