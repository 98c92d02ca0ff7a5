package dev.covey.agent.guests.archives;

import dev.covey.agent.guests.volumes.DiskFiles;
import dev.covey.agent.guests.volumes.DiskSink;
import dev.covey.agent.guests.volumes.DiskWriter;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.BitSet;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.jspecify.annotations.Nullable;

/**
 * Defines the archive of an instance, which is a tar file. The manifest comes first, followed by a raw disk for each
 * volume. If a virtual machine boots from a volume, its UEFI variables follow that volume's disk. The archive of a
 * container ends with its image's configuration and its own files.
 *
 * <p>A backup may have read its disks while they were being written. Its manifest then has another name, and the disks
 * are followed by a {@code ChangeFile} for each, or else by all disks again. Either brings them to one moment.
 *
 * <p>A worker that knows the changes since an earlier backup sends an archive of changes instead. It begins with that
 * backup's version, and has a {@code ChangeFile} in the place of each disk. It may have a {@code RootUpdate} in the
 * place of a container's files. {@link BackupLayers} stores it.
 */
final class ArchiveFormat {
    static final String PARENT = "parent";
    static final String MANIFEST = "manifest.json";
    /** The name of the manifest if later entries change the disks, so that no older release takes them as they are. */
    static final String MANIFEST_BEFORE_CHANGES = "backup.json";

    static final String CONFIGURATION = "container.json";
    static final String ROOT = "root.tar";
    static final String ROOT_OUTDATED = "root.update.list";
    static final String ROOT_CHANGED = "root.update.tar";
    static final int BLOCK_BYTES = 64 << 10;
    static final int MAX_JSON_BYTES = 1 << 20;

    /** The names of the two tar entries that make up a sparse disk begin with these. */
    static final String SPARSE_ATTRIBUTES = "SparseAttributes/";

    static final String SPARSE_DATA = "GNUSparseFile.0/";

    private static final long MAX_DISK_BYTES = 64L << 40;

    private ArchiveFormat() {}

    /**
     * Opens an archive for the methods of this class. Commons Compress 1.28 fails on sparse files from 2 GiB on. So it
     * gets their attributes as a plain file, and {@link #write} reads their maps.
     */
    static TarArchiveInputStream open(InputStream archive) {
        return new TarArchiveInputStream(archive) {
            @Override
            protected byte @Nullable [] readRecord() throws IOException {
                byte[] header = super.readRecord();
                if (header != null && new String(header, StandardCharsets.ISO_8859_1).startsWith(SPARSE_ATTRIBUTES)) {
                    header[TarConstants.LF_OFFSET] = TarConstants.LF_NORMAL;
                }
                return header;
            }
        };
    }

    static String disk(int index) {
        return "disk-%d.raw".formatted(index);
    }

    static String firmwareVariables(int index) {
        return "disk-%d.uefi".formatted(index);
    }

    /** Returns the name of a disk's changes. Those with a higher layer are applied later. */
    static String changes(int index, int layer) {
        return "disk-%d.%06d.changes".formatted(index, layer);
    }

    /** Moves to the next entry and returns its name; empty at the end. */
    static String next(TarArchiveInputStream tar) throws IOException {
        TarArchiveEntry entry = tar.getNextEntry();
        if (entry != null && entry.getName().startsWith(SPARSE_ATTRIBUTES)) {
            entry = tar.getNextEntry();
        }
        return entry == null ? "" : entry.getName().replace(SPARSE_DATA, "");
    }

    /** Writes the current entry into a disk that reads as zeros, and leaves its holes. */
    static void write(TarArchiveInputStream tar, Path disk) throws IOException {
        write(tar, layout(tar), disk);
    }

    /** Passes on all of the disk in the current entry, and returns its size. */
    static long read(TarArchiveInputStream tar, DiskSink sink) throws IOException {
        Layout layout = layout(tar);
        byte[] block = new byte[DiskFiles.BLOCK_BYTES];
        long offset = 0;
        for (int index = layout.blocks().nextSetBit(0);
                index >= 0;
                index = layout.blocks().nextSetBit(index + 1)) {
            long start = (long) index * block.length;
            int length = (int) Math.min(block.length, layout.size() - start);
            sink.zero(offset, start - offset);
            new DataInputStream(tar).readFully(block, 0, length);
            sink.write(start, block, length);
            offset = start + length;
        }
        sink.zero(offset, layout.size() - offset);
        return layout.size();
    }

    /** The size of an entry's file in bytes, and which of its blocks of {@link DiskFiles#BLOCK_BYTES} the entry has. */
    private record Layout(long size, BitSet blocks) {}

    /** Reads the map of a sparse disk. Its last range ends with the disk. */
    private static Layout layout(TarArchiveInputStream tar) throws IOException {
        BitSet blocks = new BitSet();
        if (!tar.getCurrentEntry().getName().startsWith(SPARSE_DATA)) {
            long size = tar.getCurrentEntry().getRealSize();
            blocks.set(0, blockAt(size + Math.floorMod(-size, DiskFiles.BLOCK_BYTES)));
            return new Layout(size, blocks);
        }
        long mapStart = tar.getBytesRead();
        long end = 0;
        for (long count = number(tar); count > 0; count--) {
            long offset = number(tar);
            requireIntact(offset >= end);
            end = offset + number(tar);
            blocks.set(blockAt(offset), blockAt(end));
        }
        tar.skipNBytes(Math.floorMod(mapStart - tar.getBytesRead(), tar.getRecordSize()));
        return new Layout(end, blocks);
    }

    private static int blockAt(long offset) throws IOException {
        requireIntact(offset >= 0 && offset <= MAX_DISK_BYTES && offset % DiskFiles.BLOCK_BYTES == 0);
        return Math.toIntExact(offset / DiskFiles.BLOCK_BYTES);
    }

    private static long number(InputStream map) throws IOException {
        long value = 0;
        for (int digit = map.read(); digit != '\n'; digit = map.read()) {
            requireIntact(digit >= '0' && digit <= '9' && value <= MAX_DISK_BYTES);
            value = 10 * value + digit - '0';
        }
        return value;
    }

    private static void requireIntact(boolean intact) throws IOException {
        if (!intact) {
            throw new IOException("A file in the archive has a malformed size or map.");
        }
    }

    private static void write(InputStream from, Layout layout, Path disk) throws IOException {
        long size = DiskFiles.size(disk);
        try (DiskWriter target = new DiskWriter(disk)) {
            for (int first = layout.blocks().nextSetBit(0); first >= 0; ) {
                int end = layout.blocks().nextClearBit(first);
                long start = (long) first * DiskFiles.BLOCK_BYTES;
                write(from, target, start, Math.min(layout.size(), (long) end * DiskFiles.BLOCK_BYTES), size);
                first = layout.blocks().nextSetBit(end);
            }
            target.sync();
        }
    }

    private static void write(InputStream from, DiskSink target, long start, long end, long size) throws IOException {
        byte[] block = new byte[BLOCK_BYTES];
        byte[] zeros = new byte[BLOCK_BYTES];
        for (long offset = start; offset < end; offset += BLOCK_BYTES) {
            int count = (int) Math.min(BLOCK_BYTES, end - offset);
            new DataInputStream(from).readFully(block, 0, count);
            if (Arrays.equals(block, 0, count, zeros, 0, count)) {
                continue;
            }
            if (offset + count > size) {
                throw new IOException("A disk in the archive is larger than its manifest says.");
            }
            target.write(offset, block, count);
        }
    }

    /** Writes the current entry into a new sparse file. */
    static Path extract(TarArchiveInputStream tar, Path file) throws IOException {
        Layout layout = layout(tar);
        DiskFiles.extend(file, layout.size());
        write(tar, layout, file);
        return file;
    }
}
