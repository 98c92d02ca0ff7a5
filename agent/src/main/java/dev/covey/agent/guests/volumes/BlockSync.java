package dev.covey.agent.guests.volumes;

import dev.covey.agent.guests.transfer.TransferChannel;
import dev.covey.model.Sha256Digests;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.util.Arrays;

/**
 * Makes a disk on another worker equal to a local one, sending only the blocks that differ.
 *
 * <p>For each window of blocks the receiver sends their SHA-256 hashes, and the sender answers with the blocks that
 * differ. At the end the sender sends a checksum over the hashes of all its blocks, and the receiver compares it with
 * the checksum of its own updated disk.
 */
public final class BlockSync {

    private static final int WINDOW_BLOCKS = 64;
    private static final int HASH_BYTES = 32;
    private static final byte[] HASH_OF_ZEROS = new byte[HASH_BYTES];
    private static final int SAME = 0;
    private static final int ZEROS = 1;
    private static final int DATA = 2;

    /** Hears of the sender's progress, and may slow it down or end it by throwing. */
    @FunctionalInterface
    public interface Progress {
        /** Called after each block, with the bytes that were examined and sent so far. */
        void advanced(long examined, long sent) throws IOException;
    }

    /** Stores a block that differs. */
    @FunctionalInterface
    interface BlockSink {
        /** Returns the hash of the block as it was stored. */
        byte[] store(long offset, byte[] block) throws IOException;
    }

    private BlockSync() {}

    /**
     * Sends a disk, and returns the bytes of data sent once the receiver has confirmed the checksum.
     *
     * @param bytes the size to send; a shorter disk continues with zeros
     */
    public static long send(Path disk, long bytes, TransferChannel channel, Progress progress) throws IOException {
        DataOutputStream out = channel.out();
        out.writeLong(bytes);
        out.flush();
        channel.awaitSuccess();
        MessageDigest checksum = Sha256Digests.newDigest();
        byte[] theirs = new byte[WINDOW_BLOCKS * HASH_BYTES];
        long sent = 0;
        try (DiskReader source = new DiskReader(disk)) {
            for (long index = 0; index < blocks(bytes); index++) {
                int slot = (int) (index % WINDOW_BLOCKS);
                if (slot == 0) {
                    out.flush();
                    channel.in().readFully(theirs, 0, windowAt(index, bytes) * HASH_BYTES);
                }
                byte[] block = source.read(index);
                byte[] hash = hash(block);
                checksum.update(hash);
                boolean same = Arrays.equals(hash, 0, HASH_BYTES, theirs, slot * HASH_BYTES, (slot + 1) * HASH_BYTES);
                sent += sendBlock(out, block, same ? SAME : Arrays.equals(hash, HASH_OF_ZEROS) ? ZEROS : DATA);
                progress.advanced(Math.min(bytes, (index + 1) * DiskFiles.BLOCK_BYTES), sent);
            }
        }
        out.write(checksum.digest());
        out.flush();
        channel.awaitSuccess();
        return sent;
    }

    private static int sendBlock(DataOutputStream out, byte[] block, int kind) throws IOException {
        out.write(kind);
        if (kind != DATA) {
            return 0;
        }
        out.write(block);
        return block.length;
    }

    /**
     * Reads the size of the disk that follows, and accepts it if it is within a range. After {@link #receive}, the
     * caller confirms with {@link TransferChannel#reply}.
     */
    public static long acceptSize(TransferChannel channel, long least, long most) throws IOException {
        long bytes = channel.in().readLong();
        if (bytes < least || bytes > most) {
            throw new IOException("The other worker has not applied the volume's new size yet.");
        }
        channel.reply("");
        return bytes;
    }

    /** Receives a disk in place, checks what it has written by reading it back, and syncs it. */
    public static void receive(Path disk, long bytes, TransferChannel channel) throws IOException {
        try (DiskReader base = new DiskReader(disk);
                FileChannel target = FileChannel.open(disk, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            receive(base, bytes, channel, (offset, block) -> {
                DiskFiles.write(target, offset, block, bytes);
                DiskFiles.read(target, offset, block);
                return hash(block);
            });
            target.force(true);
        }
    }

    /** Compares with {@code base} and passes the blocks that differ to {@code sink}. */
    static void receive(DiskReader base, long bytes, TransferChannel channel, BlockSink sink) throws IOException {
        MessageDigest checksum = Sha256Digests.newDigest();
        byte[] block = new byte[DiskFiles.BLOCK_BYTES];
        for (long first = 0; first < blocks(bytes); first += WINDOW_BLOCKS) {
            byte[][] hashes = new byte[windowAt(first, bytes)][];
            for (int slot = 0; slot < hashes.length; slot++) {
                hashes[slot] = hash(base.read(first + slot));
                channel.out().write(hashes[slot]);
            }
            channel.out().flush();
            for (int slot = 0; slot < hashes.length; slot++) {
                checksum.update(
                        receiveBlock(channel.in(), block)
                                ? sink.store((first + slot) * DiskFiles.BLOCK_BYTES, block)
                                : hashes[slot]);
            }
        }
        byte[] theirs = new byte[HASH_BYTES];
        channel.in().readFully(theirs);
        if (!MessageDigest.isEqual(checksum.digest(), theirs)) {
            throw new IOException("The checksum of the copy differs from that of the original.");
        }
    }

    private static boolean receiveBlock(DataInputStream in, byte[] block) throws IOException {
        int kind = in.readUnsignedByte();
        switch (kind) {
            case SAME -> {}
            case ZEROS -> Arrays.fill(block, (byte) 0);
            case DATA -> in.readFully(block);
            default -> throw new IOException("The other worker sent a malformed block.");
        }
        return kind != SAME;
    }

    private static long blocks(long bytes) {
        return Math.ceilDiv(bytes, DiskFiles.BLOCK_BYTES);
    }

    private static int windowAt(long index, long bytes) {
        return (int) Math.min(WINDOW_BLOCKS, blocks(bytes) - index);
    }

    /** Most blocks of a sparse disk are zeros, which are faster to recognise than to hash. */
    static byte[] hash(byte[] block) {
        return Arrays.equals(block, DiskFiles.ZEROS) ? HASH_OF_ZEROS : Sha256Digests.sha256(block);
    }
}
