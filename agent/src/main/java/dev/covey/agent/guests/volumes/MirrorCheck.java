package dev.covey.agent.guests.volumes;

import dev.covey.agent.guests.transfer.TransferChannel;
import dev.covey.runtime.task.TaskRunner;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Compares a disk that a guest is writing to with its mirror on another worker, by the SHA-256 hashes of its blocks.
 *
 * <p>A block can differ merely because a write is still in flight. Such a block stays unverified and is compared again
 * later. Once the guest is paused and the mirror is complete, no block may differ. Not thread-safe.
 */
public final class MirrorCheck {

    private static final int WINDOW_BLOCKS = 64;
    private static final int ROUNDS = 5;
    private static final Duration ROUND_INTERVAL = Duration.ofMillis(20);

    private final Path disk;
    private final long bytes;
    private final TransferChannel channel;
    private final BitSet unverified = new BitSet();

    /** Creates a check against the worker that calls {@link #serve} on this channel. */
    public MirrorCheck(Path disk, long bytes, TransferChannel channel) {
        this.disk = disk;
        this.bytes = bytes;
        this.channel = channel;
        unverified.set(0, Math.toIntExact(Math.ceilDiv(bytes, DiskFiles.BLOCK_BYTES)));
    }

    /** Reads the whole disk while the guest runs, and leaves few blocks for {@link #finish}. */
    public void begin(BlockSync.Progress progress) throws IOException {
        compare(progress);
        for (int round = 1; round < ROUNDS && !unverified.isEmpty(); round++) {
            TaskRunner.pause(ROUND_INTERVAL);
            compare(progress);
        }
    }

    /** Returns whether the unverified blocks match. Nothing may write to either disk any more. */
    public boolean finish() throws IOException {
        try (DiskReader file = new DiskReader(disk)) {
            // It gives up at the first difference, because the guest is waiting.
            while (!unverified.isEmpty()) {
                int[] window = windowFrom(0);
                compare(file, window);
                if (IntStream.of(window).anyMatch(unverified::get)) {
                    return false;
                }
            }
        }
        return true;
    }

    private void compare(BlockSync.Progress progress) throws IOException {
        try (DiskReader file = new DiskReader(disk)) {
            int[] window = windowFrom(0);
            while (window.length > 0) {
                compare(file, window);
                int next = window[window.length - 1] + 1;
                progress.advanced(Math.min(bytes, (long) next * DiskFiles.BLOCK_BYTES), 0);
                window = windowFrom(next);
            }
        }
    }

    private int[] windowFrom(int first) {
        return IntStream.iterate(
                        unverified.nextSetBit(first), index -> index >= 0, index -> unverified.nextSetBit(index + 1))
                .limit(WINDOW_BLOCKS)
                .toArray();
    }

    private void compare(DiskReader file, int[] window) throws IOException {
        IntStream.of(window).forEach(unverified::clear);
        differing(file, window, channel).forEach(unverified::set);
    }

    /** Returns which of up to 255 blocks differ. Both workers read them at the same time. */
    static List<Integer> differing(DiskReader file, int[] window, TransferChannel channel) throws IOException {
        channel.out().writeByte(window.length);
        for (int index : window) {
            channel.out().writeInt(index);
        }
        channel.out().flush();
        List<byte[]> ours = hashes(file, window);
        List<Integer> differing = new ArrayList<>();
        for (int slot = 0; slot < window.length; slot++) {
            byte[] theirs = new byte[ours.get(slot).length];
            channel.in().readFully(theirs);
            if (!Arrays.equals(ours.get(slot), theirs)) {
                differing.add(window[slot]);
            }
        }
        return differing;
    }

    /** Answers a check with the hashes of a mirror's blocks, until the channel is closed. */
    public static void serve(Path mirror, TransferChannel channel) throws IOException {
        for (int count = nextCount(channel); count >= 0; count = nextCount(channel)) {
            int[] window = new int[count];
            for (int slot = 0; slot < count; slot++) {
                window[slot] = channel.in().readInt();
            }
            // A reader remembers holes, which the mirror may have filled since the last window.
            try (DiskReader file = new DiskReader(mirror)) {
                for (byte[] hash : hashes(file, window)) {
                    channel.out().write(hash);
                }
            }
            channel.out().flush();
        }
    }

    /** Returns -1 when the migration has ended, which either worker may notice first. */
    private static int nextCount(TransferChannel channel) {
        try {
            return channel.in().read();
        } catch (IOException e) {
            return -1;
        }
    }

    private static List<byte[]> hashes(DiskReader file, int[] window) throws IOException {
        List<byte[]> hashes = new ArrayList<>();
        for (int index : window) {
            hashes.add(BlockSync.hash(file.read(Integer.toUnsignedLong(index))));
        }
        return hashes;
    }
}
