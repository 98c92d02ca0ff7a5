package dev.covey.simulation.worker;

import dev.covey.wire.v1.VolumeCopies;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Knows the true data of every copy of every volume, and notices when an instance starts without writes that it has
 * made. An instance writes all the time while it runs, so a copy's data is how long instances have run on it and on the
 * copies that it comes from. For one thread.
 */
public final class DataLossDetector {

    /** The default limit for a volume that is replicated every minute, as all simulated ones are. */
    private static final Duration LIMIT = Duration.ofMinutes(2);

    private final LongSupplier nanos;
    private final Map<String, DiskCopy> lastOpened = new HashMap<>();
    private final Map<String, Duration> lost = new HashMap<>();
    private final Set<String> accepted = new HashSet<>();
    private final List<String> breaches = new ArrayList<>();

    /** One copy of a volume on a worker's disk. */
    final class DiskCopy {
        VolumeCopies record = VolumeCopies.getDefaultInstance();
        private long writtenNanos;
        private OptionalLong openSince = OptionalLong.empty();
        private boolean fromReplication;
        private boolean superseded;

        private long data() {
            long now = nanos.getAsLong();
            return writtenNanos + now - openSince.orElse(now);
        }

        void copyFrom(DiskCopy source, boolean replication) {
            writtenNanos = source.data();
            superseded = source.superseded;
            fromReplication = replication;
        }

        void close() {
            writtenNanos = data();
            openSince = OptionalLong.empty();
        }
    }

    /** Creates a detector that reads true time in nanoseconds. */
    public DataLossDetector(LongSupplier nanos) {
        this.nanos = nanos;
    }

    DiskCopy emptyCopy() {
        return new DiskCopy();
    }

    /** Notes that an instance starts on a copy. */
    void open(String volume, DiskCopy copy, String machine) {
        DiskCopy before = lastOpened.getOrDefault(volume, copy);
        Duration loss = Duration.ofNanos(Math.max(0, before.data() - copy.data()));
        boolean excused = !before.equals(copy) && accepted.remove(volume);
        if (!excused && (copy.superseded || loss.compareTo(LIMIT) > 0)) {
            breaches.add(
                    "volume %s is used on %s without %d s of its writes".formatted(volume, machine, loss.toSeconds()));
        }
        lost.merge(volume, loss, Duration::plus);
        before.superseded |= copy.fromReplication;
        copy.superseded = false;
        copy.fromReplication = false;
        copy.writtenNanos = copy.data();
        copy.openSince = OptionalLong.of(nanos.getAsLong());
        lastOpened.put(volume, copy);
    }

    /** Notes that an administrator accepts any loss at the volume's next change of copies. */
    public void accept(String volume) {
        accepted.add(volume);
    }

    /** Returns the total span of a volume's writes that were lost. */
    public Duration lost(String volume) {
        return lost.getOrDefault(volume, Duration.ZERO);
    }

    /** Returns the starts on a superseded copy, and the losses beyond the limit. */
    public List<String> breaches() {
        return List.copyOf(breaches);
    }
}
