package dev.covey.agent.guests.volumes;

import dev.covey.model.disk.DurableFiles;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.stream.LongStream;

/** Reads, sizes and syncs raw disks, whether they are files or block devices. */
public final class DiskFiles {

    /** The unit in which disks are compared and copied. */
    public static final int BLOCK_BYTES = 256 << 10;

    static final byte[] ZEROS = new byte[BLOCK_BYTES];

    private static final int HEAD_BLOCKS = (64 << 20) / BLOCK_BYTES;
    private static final int TAIL_BLOCKS = (4 << 20) / BLOCK_BYTES;

    private DiskFiles() {}

    /** Creates a sparse file that only its owner can read, or lengthens an existing one. */
    public static void extend(Path file, long bytes) throws IOException {
        if (!Files.exists(file)) {
            Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        }
        try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
            if (open.length() < bytes) {
                open.setLength(bytes);
                open.getFD().sync();
            }
        }
    }

    /** Returns the size of a file or block device, in bytes. */
    public static long size(Path disk) throws IOException {
        try (FileChannel channel = FileChannel.open(disk)) {
            return channel.size();
        }
    }

    /** Returns how many bytes a copy of a sparse file takes. */
    public static long dataBytes(Path disk) throws IOException {
        try (DiskReader reader = new DiskReader(disk)) {
            return (long) reader.dataBlocks().cardinality() * BLOCK_BYTES;
        }
    }

    /**
     * Returns whether a disk holds only zeros. It reads up to 64 MiB outside holes from the start, and the last 4 MiB.
     * That finds any data in a sparse file, and on a block device the signature of any file system, pool or RAID.
     */
    static boolean isBlank(Path disk) throws IOException {
        long blocks = Math.ceilDiv(size(disk), BLOCK_BYTES);
        try (DiskReader reader = new DiskReader(disk)) {
            LongStream.Builder probes = LongStream.builder();
            long index = -1;
            for (int i = 0; i < HEAD_BLOCKS && index < blocks; i++) {
                index = Math.min(blocks, reader.nextData((index + 1) * BLOCK_BYTES) / BLOCK_BYTES);
                probes.add(index);
            }
            LongStream.range(Math.max(0, blocks - TAIL_BLOCKS), blocks).forEach(probes);
            for (long probe : probes.build().toArray()) {
                if (!Arrays.equals(reader.read(probe), ZEROS)) {
                    return false;
                }
            }
            return true;
        }
    }

    /** Returns once a file, directory or block device is on disk. */
    public static void sync(Path path) throws IOException {
        if (isReadOnlyDevice(path)) {
            return; // a snapshot of LVM or ZFS has nothing to write, and may refuse the request
        }
        DurableFiles.sync(path);
    }

    private static boolean isReadOnlyDevice(Path path) throws IOException {
        Path real = path.toRealPath();
        Path flag = Path.of("/sys/class/block", String.valueOf(real.getFileName()), "ro");
        return real.startsWith("/dev")
                && Files.exists(flag)
                && Files.readString(flag).startsWith("1");
    }

    /**
     * Makes a disk equal to another, with zeros beyond that one's end. Reads no holes, and writes only what differs.
     */
    public static void copy(Path from, Path to) throws IOException {
        try (DiskReader source = new DiskReader(from);
                DiskReader present = new DiskReader(to);
                DiskWriter target = new DiskWriter(to)) {
            long size = size(to);
            for (long offset = 0; offset < size; offset += BLOCK_BYTES) {
                byte[] wanted = source.read(offset / BLOCK_BYTES);
                if (!Arrays.equals(wanted, present.read(offset / BLOCK_BYTES))) {
                    target.write(offset, wanted, (int) Math.min(BLOCK_BYTES, size - offset));
                }
            }
            target.sync();
        }
    }

    /** Makes a disk read as zeros. */
    public static void erase(Path disk) throws IOException {
        try (DiskWriter writer = new DiskWriter(disk)) {
            writer.zero(0, size(disk));
        }
    }

    /** Reads one block, with zeros beyond the disk's end. */
    static void read(FileChannel disk, long offset, byte[] block) throws IOException {
        read(disk, offset, block, block.length);
    }

    /** The same for the first bytes of a block. */
    static void read(FileChannel disk, long offset, byte[] block, int length) throws IOException {
        ByteBuffer buffer = ByteBuffer.wrap(block, 0, length);
        int count = 0;
        while (buffer.hasRemaining() && count >= 0) {
            count = disk.read(buffer, offset + buffer.position());
        }
        Arrays.fill(block, buffer.position(), length, (byte) 0);
    }

    /** Writes one block, or the part of it that lies below {@code size}. */
    static void write(FileChannel disk, long offset, byte[] block, long size) throws IOException {
        ByteBuffer buffer = ByteBuffer.wrap(block, 0, (int) Math.min(block.length, size - offset));
        while (buffer.hasRemaining()) {
            disk.write(buffer, offset + buffer.position());
        }
    }
}
