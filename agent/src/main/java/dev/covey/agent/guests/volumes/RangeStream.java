package dev.covey.agent.guests.volumes;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32C;

/**
 * Encodes ranges of a disk, for a connection, a journal or a backup. Each range is its length and its offset as 64-bit
 * numbers, followed by its data and the data's CRC-32C. A negative length stands for so many zeros, without data. A
 * length of 0 ends the stream.
 */
record RangeStream(DataOutputStream out) implements DiskSink {
    @Override
    public void write(long offset, byte[] data, int length) throws IOException {
        out.writeLong(length);
        out.writeLong(offset);
        out.write(data, 0, length);
        out.writeInt(checksum(data, length));
    }

    private static int checksum(byte[] data, int length) {
        CRC32C checksum = new CRC32C();
        checksum.update(data, 0, length);
        return (int) checksum.getValue();
    }

    @Override
    public void zero(long offset, long length) throws IOException {
        out.writeLong(-length);
        out.writeLong(offset);
    }

    void end() throws IOException {
        out.writeLong(0);
        out.flush();
    }

    /** Passes on the ranges of a stream up to its end. Throws at one that is not within a disk of this size. */
    static void read(DataInputStream in, long size, DiskSink sink) throws IOException {
        byte[] data = new byte[DiskFiles.BLOCK_BYTES];
        for (long length = in.readLong(); length != 0; length = in.readLong()) {
            long offset = in.readLong();
            if (length < -size || length > data.length || offset < 0 || offset > size - Math.abs(length)) {
                throw new IOException("The update has a malformed range.");
            }
            if (length < 0) {
                sink.zero(offset, -length);
            } else {
                in.readFully(data, 0, (int) length);
                if (in.readInt() != checksum(data, (int) length)) {
                    throw new IOException("The checksum of the copy differs from that of the original.");
                }
                sink.write(offset, data, (int) length);
            }
        }
    }

    /** The same for a file. */
    static void read(Path file, long size, DiskSink sink) throws IOException {
        try (var in = new DataInputStream(new BufferedInputStream(Files.newInputStream(file), DiskFiles.BLOCK_BYTES))) {
            read(in, size, sink);
        }
    }
}
