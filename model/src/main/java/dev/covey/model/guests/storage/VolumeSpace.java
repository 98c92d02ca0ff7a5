package dev.covey.model.guests.storage;

import dev.covey.model.OmitsAbsentFields;
import java.util.Optional;

/**
 * How full a volume is. The figures leave out small changes.
 *
 * @param maxBytes what it can reach: its size, or what its pool and its replica's pool allow a growing volume
 * @param why the cause of a lack of space and its remedy; empty if there is room
 * @param replicaMaxBytes what its replica's pool allows a growing volume
 */
@OmitsAbsentFields
public record VolumeSpace(long usedBytes, long maxBytes, FillLevel level, String why, Optional<Long> replicaMaxBytes) {
    /** How close a volume is to what it can reach. */
    public enum FillLevel {
        HAS_ROOM,
        NEARLY_FULL,
        FULL
    }

    /** Returns whether writes fail, or are about to. */
    public boolean isFull() {
        return level == FillLevel.FULL;
    }
}
