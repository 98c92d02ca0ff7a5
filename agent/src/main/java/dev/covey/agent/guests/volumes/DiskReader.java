package dev.covey.agent.guests.volumes;

import dev.covey.agent.platform.host.FileHoles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.BitSet;

/**
 * Reads a disk in blocks of {@link DiskFiles#BLOCK_BYTES}, and skips its holes. A volume is mostly holes, and reading
 * them would cost as much processor time and page cache as data. It misses what is written into a hole after it was
 * opened, as it misses a write to a block that it has already read. For one thread.
 */
final class DiskReader implements AutoCloseable {
    private final BitSet holes;
    private final FileChannel file;
    private final byte[] block = new byte[DiskFiles.BLOCK_BYTES];

    DiskReader(Path disk) throws IOException {
        holes = FileHoles.of(disk, DiskFiles.BLOCK_BYTES);
        file = FileChannel.open(disk);
    }

    /** Returns a block, with zeros beyond the disk's end. The caller must not change it, and the next call may. */
    byte[] read(long index) throws IOException {
        if (holes.get(Math.toIntExact(index))) {
            return DiskFiles.ZEROS;
        }
        DiskFiles.read(file, index * DiskFiles.BLOCK_BYTES, block);
        return block;
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
