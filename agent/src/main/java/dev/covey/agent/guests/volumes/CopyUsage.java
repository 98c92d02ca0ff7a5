package dev.covey.agent.guests.volumes;

import dev.covey.wire.v1.ItemStatus;
import java.util.Optional;

/**
 * The space of one copy of a volume.
 *
 * @param usedBytes what it takes in its pool
 * @param freeBytes what containers can still write; empty if no container has had it open
 * @param maxBytes how far its pool lets it be filled; empty unless it grows
 */
record CopyUsage(long usedBytes, Optional<Long> freeBytes, Optional<Long> maxBytes) {
    /** Each new figure is a write to the cluster's database, so a change below this share of it is ignored. */
    private static final int PRECISION = 32;

    private static final long MIN_USED_CHANGE = 8L << 20;
    private static final long MIN_FREE_CHANGE = 1L << 20;

    /** Returns the figures to report after these: the measured ones if they differ notably. */
    CopyUsage followedBy(CopyUsage measured) {
        boolean notable = differs(usedBytes, measured.usedBytes, MIN_USED_CHANGE)
                || maxBytes.isPresent() != measured.maxBytes.isPresent()
                || differs(roomBytes(), measured.roomBytes(), MIN_USED_CHANGE)
                || freeBytes.isPresent() != measured.freeBytes.isPresent()
                || differs(freeBytes.orElse(0L), measured.freeBytes.orElse(0L), MIN_FREE_CHANGE);
        return notable ? measured : this;
    }

    private long roomBytes() {
        return maxBytes.map(max -> max - usedBytes).orElse(0L);
    }

    private static boolean differs(long old, long next, long least) {
        return Math.abs(old - next) >= Math.max(least, old / PRECISION);
    }

    /** Adds the figures to a volume's status. */
    void addTo(ItemStatus.Builder status) {
        status.setUsedBytes(usedBytes);
        freeBytes.ifPresent(status::setFreeBytes);
        maxBytes.ifPresent(status::setMaxBytes);
    }
}
