package dev.covey.agent.guests.volumes;

import dev.covey.wire.v1.VolumeItem;
import java.io.IOException;
import java.util.List;

/** An engine whose instances open volumes. Thread-safe; calls block. */
public interface VolumeUser {

    /** Returns whether one of its instances has a volume open. */
    boolean hasOpen(VolumeItem volume) throws IOException;

    /**
     * Takes a snapshot of volumes that one of its instances has open, all at the same moment and with their file
     * systems frozen where possible. The caller holds their locks.
     */
    void snapshot(List<VolumeItem> volumes, String id, SnapshotMoment moment) throws IOException;

    /** Gives the {@link ChangeTracker} of an open volume a log, if it can. The caller holds the volume's lock. */
    void logWrites(VolumeItem volume) throws IOException;

    /**
     * Passes the writes that this worker caches for a volume on to its disk, if that is cheap. It needs no lock.
     *
     * @param now the monotonic clock, in nanoseconds
     */
    default void flush(VolumeItem volume, long now) throws IOException {}

    /** Runs the rounds of a {@link WritePause} for open volumes. The caller holds their locks. */
    void pauseWrites(List<VolumeItem> volumes, WritePause.Round round) throws IOException;
}
