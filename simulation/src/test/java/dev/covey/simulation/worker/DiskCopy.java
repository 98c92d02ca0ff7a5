package dev.covey.simulation.worker;

import dev.covey.wire.v1.VolumeCopies;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/** Data on a worker's disk, and the containers that are writing to it. For one thread. */
final class DiskCopy {
    /** What the data is to its worker. */
    enum Use {
        VOLUME,
        SNAPSHOT,
        /** A container's files outside all volumes. */
        ROOT,
        /** The directory that the engine gives a VOLUME at which nothing is mounted. */
        ENGINE_VOLUME
    }

    /**
     * Where the data is.
     *
     * @param owner the id of the volume, or of the instance whose own disk it is
     * @param name the name of the volume's copy, the id of the snapshot or of the root, or the path in the container
     */
    record Place(Use use, String machine, String owner, String name) {}

    final Place place;

    /** What the agent has recorded about a copy of a volume. */
    VolumeCopies record = VolumeCopies.getDefaultInstance();

    /** The snapshots of a copy of a volume, by their ids. */
    final Map<String, DiskCopy> snapshots = new TreeMap<>();

    /** Whether its data came by replication, and no instance has started on it since. */
    boolean fromReplication;

    /** Whether its volume has continued from a replica. */
    boolean superseded;

    private final LongSupplier millis;
    private final Map<WriteCounts.Run, Long> openSince = new LinkedHashMap<>();
    private WriteCounts closed = WriteCounts.NONE;

    DiskCopy(Place place, LongSupplier millis) {
        this.place = place;
        this.millis = millis;
    }

    WriteCounts writes() {
        Map<WriteCounts.Run, Long> running = new LinkedHashMap<>(openSince);
        running.replaceAll((_, since) -> millis.getAsLong() - since);
        return running.isEmpty() ? closed : closed.union(new WriteCounts(running));
    }

    void overwrite(WriteCounts writes) {
        closed = writes;
    }

    void copyFrom(DiskCopy source, boolean replication) {
        overwrite(source.writes());
        superseded = source.superseded;
        fromReplication = replication;
    }

    void open(WriteCounts.Run run) {
        openSince.put(run, millis.getAsLong());
    }

    void close(String instance) {
        closed = writes();
        openSince.keySet().removeIf(run -> run.instance().equals(instance));
    }
}
