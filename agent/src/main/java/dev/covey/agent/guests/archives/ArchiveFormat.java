package dev.covey.agent.guests.archives;

import dev.covey.agent.guests.volumes.DiskFiles;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.zip.ZipEncodingHelper;

/**
 * Defines the archive of an instance, which is a tar file. The manifest comes first, followed by a raw disk for each
 * volume. If a virtual machine boots from a volume, its UEFI variables follow that volume's disk. The archive of a
 * container ends with its image's configuration and its own files.
 */
final class ArchiveFormat {
    static final String MANIFEST = "manifest.json";
    static final String CONFIGURATION = "container.json";
    static final String ROOT = "root.tar";
    static final int BLOCK_BYTES = 64 << 10;
    static final int MAX_JSON_BYTES = 1 << 20;

    private static final int RECORD_BYTES = 512;

    private ArchiveFormat() {}

    static String disk(int index) {
        return "disk-%d.raw".formatted(index);
    }

    static String firmwareVariables(int index) {
        return "disk-%d.uefi".formatted(index);
    }

    /** Returns the archive of these files or block devices, by their names in it. */
    static InputStream of(Map<String, Path> entries) throws IOException {
        List<InputStream> parts = new ArrayList<>();
        for (Map.Entry<String, Path> each : entries.entrySet()) {
            TarArchiveEntry entry = new TarArchiveEntry(each.getKey());
            entry.setSize(DiskFiles.size(each.getValue()));
            entry.setMode(0600);
            byte[] header = new byte[RECORD_BYTES];
            entry.writeEntryHeader(header, ZipEncodingHelper.getZipEncoding(StandardCharsets.UTF_8), true);
            parts.add(new ByteArrayInputStream(header));
            parts.add(Files.newInputStream(each.getValue()));
            parts.add(new ByteArrayInputStream(new byte[(int) (-entry.getSize() & (RECORD_BYTES - 1))]));
        }
        parts.add(new ByteArrayInputStream(new byte[2 * RECORD_BYTES]));
        return new SequenceInputStream(Collections.enumeration(parts));
    }

    /** Reads the first entry. */
    static byte[] manifest(TarArchiveInputStream tar) throws IOException {
        if (!next(tar).equals(MANIFEST)) {
            throw new IOException("The file is not an archive of an instance.");
        }
        return tar.readNBytes(MAX_JSON_BYTES);
    }

    /** Moves to the next entry and returns its name; empty at the end. */
    static String next(TarArchiveInputStream tar) throws IOException {
        TarArchiveEntry entry = tar.getNextEntry();
        return entry == null ? "" : entry.getName();
    }

    /** Writes the current entry into a disk that reads as zeros, and leaves its holes. */
    static void write(TarArchiveInputStream tar, Path disk) throws IOException {
        byte[] block = new byte[BLOCK_BYTES];
        byte[] zeros = new byte[BLOCK_BYTES];
        try (FileChannel target = FileChannel.open(disk, StandardOpenOption.WRITE)) {
            long size = target.size();
            long offset = 0;
            for (int count = tar.readNBytes(block, 0, BLOCK_BYTES);
                    count > 0;
                    count = tar.readNBytes(block, 0, BLOCK_BYTES)) {
                ByteBuffer data =
                        ByteBuffer.wrap(block, 0, Arrays.equals(block, 0, count, zeros, 0, count) ? 0 : count);
                if (data.hasRemaining() && offset + count > size) {
                    throw new IOException("A disk in the archive is larger than its manifest says.");
                }
                while (data.hasRemaining()) {
                    target.write(data, offset + data.position());
                }
                offset += count;
            }
            target.force(true);
        }
    }

    /** Writes the current entry into a new sparse file. */
    static Path extract(TarArchiveInputStream tar, Path file) throws IOException {
        DiskFiles.extend(file, tar.getCurrentEntry().getSize());
        write(tar, file);
        return file;
    }
}
