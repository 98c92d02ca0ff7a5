package dev.covey.agent.guests.volumes;

import dev.covey.agent.guests.changes.ChangeTracker;
import dev.covey.agent.guests.transfer.TransferChannel;
import dev.covey.wire.v1.VolumeItem;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * Collects one replica's part of an update. A replica that has data keeps it until the update is complete, so its
 * ranges go into a journal. A replica without data is filled in place. For one thread.
 */
final class IncomingUpdate implements Closeable {
    private final Path disk;
    private final long size;
    private final DiskSink sink;
    private final Closeable file;
    private final ChangeTracker.DiskWork completion;
    private long newBytes;

    IncomingUpdate(VolumeStore store, VolumeItem replica) throws IOException {
        disk = store.path(replica);
        size = replica.getSize();
        VolumeRecords records = store.records(replica.getCopy());
        if (records.dataMillis() == 0) {
            DiskWriter writer = new DiskWriter(store.pathToOverwrite(replica));
            sink = writer;
            file = writer;
            completion = writer::sync;
        } else {
            boolean copiesOnWrite = store.backend(replica).hasInstantSnapshots();
            RangeStream journal = records.beginJournal();
            DiskReader present = new DiskReader(disk);
            sink = counting(journal, present, copiesOnWrite);
            file = () -> {
                try (present) {
                    journal.out().close();
                }
            };
            completion = journal::end;
        }
    }

    /** A pool with instant snapshots may need new blocks for any write, and any other pool for those into holes. */
    private DiskSink counting(DiskSink journal, DiskReader present, boolean copiesOnWrite) {
        return new DiskSink() {
            @Override
            public void write(long offset, byte[] data, int length) throws IOException {
                newBytes += copiesOnWrite || present.hasHole(offset, length) ? length : 0;
                journal.write(offset, data, length);
            }

            @Override
            public void zero(long offset, long length) throws IOException {
                journal.zero(offset, length);
            }
        };
    }

    /** Returns the most space that applying the journal takes in the replica's pool. */
    long newBytes() {
        return newBytes;
    }

    /** Receives a {@link BlockSync}, which must come before any ranges. The caller confirms it. */
    void compare(TransferChannel channel) throws IOException {
        try (DiskReader base = new DiskReader(disk)) {
            BlockSync.receive(base, BlockSync.acceptSize(channel, size, size), channel, (offset, block) -> {
                if (Arrays.equals(block, DiskFiles.ZEROS)) {
                    sink.zero(offset, block.length);
                } else {
                    sink.write(offset, block, block.length);
                }
                return BlockSync.hash(block);
            });
        }
    }

    /** Receives a {@link RangeTransfer}. The caller confirms it. */
    void receiveRanges(TransferChannel channel) throws IOException {
        RangeTransfer.receive(sink, size, channel);
    }

    /** Makes it ready for {@link VolumeStore#applyUpdate}. */
    void complete() throws IOException {
        completion.run();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
