package dev.covey.agent.guests.volumes;

import dev.covey.agent.guests.changes.BlockSet;
import dev.covey.runtime.blob.DiskReserve;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.concurrent.atomic.LongAdder;

/**
 * Collects the present content of a disk's changed ranges in a file, as a {@link RangeStream}. The file is complete
 * once it is closed. Backups store such files, so their format cannot change. For one thread.
 */
public final class ChangeFile implements Closeable {
    private final Path disk;
    private final long size;
    private final DataOutputStream out;

    /** Creates or replaces the file. Writing it fails at the {@link DiskReserve}. */
    public ChangeFile(Path disk, Path file) throws IOException {
        this.disk = disk;
        size = DiskFiles.size(disk);
        out = new DataOutputStream(new BufferedOutputStream(DiskReserve.newOutputStream(file), DiskFiles.BLOCK_BYTES));
    }

    /**
     * Adds the disk's last block, so that applying the file to a copy from before the disk grew lengthens that copy.
     */
    public void addEnd() throws IOException {
        BlockSet end = new BlockSet();
        end.add(size - 1, 1);
        var _ = add(end);
    }

    /** Adds ranges, and returns their length in bytes. */
    public long add(BlockSet changed) throws IOException {
        DiskReader.copy(disk, changed, size, new RangeStream(out));
        return changed.bytes();
    }

    /** Estimates the size of the file for some ranges. What a guest has discarded takes almost none. */
    public static long estimateBytes(Path disk, BlockSet changed) throws IOException {
        LongAdder bytes = new LongAdder();
        try (DiskReader reader = new DiskReader(disk)) {
            changed.forEach((offset, length) -> bytes.add(Math.max(0, offset + length - reader.nextData(offset))));
        }
        return bytes.sum();
    }

    /** Writes the content of such a file into a disk that has its final size, and syncs the disk. */
    public static void apply(InputStream changes, Path disk) throws IOException {
        try (DiskWriter writer = new DiskWriter(disk)) {
            read(changes, DiskFiles.size(disk), writer);
            writer.sync();
        }
    }

    /** Passes on the content of such a file, which belongs to a disk of this size. */
    public static void read(InputStream changes, long size, DiskSink sink) throws IOException {
        RangeStream.read(new DataInputStream(changes), size, sink);
    }

    @Override
    public void close() throws IOException {
        try (out) {
            new RangeStream(out).end();
        }
    }
}
