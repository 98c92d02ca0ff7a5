package dev.covey.runtime.blob;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** The part of a disk that images and other large files leave free for the database and the agent. Thread-safe. */
public final class DiskReserve {
    private static final long MB = 1_000_000;
    private static final long CHECK_EVERY_BYTES = 8 * MB;

    private DiskReserve() {}

    /** Returns the reserve of a disk with this size: 5 %, but at least 300 MB and at most 2 GB. */
    public static long bytes(long totalBytes) {
        return Math.clamp(totalBytes / 20, 300 * MB, 2000 * MB);
    }

    /** Returns whether the disk of an existing path keeps its reserve after so many more bytes. */
    public static boolean hasRoom(Path path, long moreBytes) {
        return path.toFile().getUsableSpace() - bytes(path.toFile().getTotalSpace()) >= moreBytes;
    }

    /**
     * Returns whether so many bytes can be written, reserve or not. Only an attempt shows if this user gets the
     * reserved blocks.
     */
    public static boolean canWrite(Path directory, long bytes) {
        if (directory.toFile().getUsableSpace() >= bytes) {
            return true;
        }
        if (directory.toFile().getFreeSpace() < 2 * bytes) {
            return false;
        }
        try (OutputStream probe = Files.newOutputStream(
                directory.resolve("space-probe"), StandardOpenOption.CREATE, StandardOpenOption.DELETE_ON_CLOSE)) {
            byte[] block = new byte[64 << 10];
            for (long written = 0; written < bytes; written += block.length) {
                probe.write(block);
            }
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Throws {@link #exceeded} unless the disk {@link #hasRoom}. */
    public static void require(Path path, long moreBytes) throws IOException {
        if (!hasRoom(path, moreBytes)) {
            throw exceeded(path);
        }
    }

    /** Returns the refusal for a path's disk. Its message continues a sentence. */
    public static IOException exceeded(Path path) {
        return new IOException("it does not fit on the disk, of which %d MB stay free for the node itself"
                .formatted(bytes(path.toFile().getTotalSpace()) / MB));
    }

    /**
     * Creates or replaces a file whose size is not known in advance. A write fails where it would enter the reserve.
     */
    public static OutputStream newOutputStream(Path file) throws IOException {
        return new FilterOutputStream(Files.newOutputStream(file)) {
            private long unchecked;

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                unchecked += length;
                if (unchecked >= CHECK_EVERY_BYTES) {
                    unchecked = 0;
                    require(file, length);
                }
                out.write(bytes, offset, length);
            }
        };
    }

    /**
     * Returns how much to free on a disk that has reached its reserve; 0 for any other. Covey stops its own writes at
     * the reserve, so a disk counts as there a little before.
     */
    public static long lackingBytes(long totalBytes, long freeBytes) {
        long reserve = bytes(totalBytes);
        return freeBytes < reserve + reserve / 4 ? 2 * reserve - freeBytes : 0;
    }
}
