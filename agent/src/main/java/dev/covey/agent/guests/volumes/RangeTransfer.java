package dev.covey.agent.guests.volumes;

import dev.covey.agent.guests.transfer.TransferChannel;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Sends ranges of one disk to another worker, as {@link RangeStream}s of bounded size. The receiver answers each, so
 * that the sender learns of a full disk. For one thread.
 */
public final class RangeTransfer implements DiskSink {
    private static final long BATCH_BYTES = 64L << 20;

    private final TransferChannel channel;
    private final RangeStream stream;
    private final BlockSync.Progress progress;
    private long sent;
    private long confirmed;

    private RangeTransfer(TransferChannel channel, BlockSync.Progress progress) {
        this.channel = channel;
        this.stream = new RangeStream(channel.out());
        this.progress = progress;
    }

    /** Provides ranges. */
    @FunctionalInterface
    public interface Source {
        /** Passes on all of them. */
        void copyTo(DiskSink sink) throws IOException;
    }

    /** Sends ranges, and returns their bytes of data once the receiver has confirmed them. */
    public static long send(Source ranges, TransferChannel channel, BlockSync.Progress progress) throws IOException {
        RangeTransfer transfer = new RangeTransfer(channel, progress);
        ranges.copyTo(transfer);
        transfer.endBatch(false);
        return transfer.sent;
    }

    @Override
    public void write(long offset, byte[] data, int length) throws IOException {
        stream.write(offset, data, length);
        sent += length;
        progress.advanced(offset + length, sent);
        if (sent - confirmed >= BATCH_BYTES) {
            endBatch(true);
        }
    }

    @Override
    public void zero(long offset, long length) throws IOException {
        stream.zero(offset, length);
    }

    private void endBatch(boolean more) throws IOException {
        stream.end();
        channel.out().writeBoolean(more);
        channel.out().flush();
        channel.awaitSuccess();
        confirmed = sent;
    }

    /** Receives ranges in place, and syncs the disk. The caller confirms with {@link TransferChannel#reply}. */
    public static void receive(Path disk, long size, TransferChannel channel) throws IOException {
        try (DiskWriter writer = new DiskWriter(disk)) {
            receive(writer, size, channel);
            writer.sync();
        }
    }

    /** The same for any sink. */
    static void receive(DiskSink sink, long size, TransferChannel channel) throws IOException {
        RangeStream.read(channel.in(), size, sink);
        while (channel.in().readBoolean()) {
            channel.reply("");
            RangeStream.read(channel.in(), size, sink);
        }
    }
}
