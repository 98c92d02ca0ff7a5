package dev.covey.model.guests.storage;

import dev.covey.model.OmitsAbsentFields;
import java.util.Optional;

/**
 * Says that a volume grows by itself, or at which size a user has stopped that. The disk of a growing volume is sparse
 * and far larger than its data, so that writes never wait for a master.
 *
 * @param limitBytes the size that a user has set; the disk may be larger, because it cannot shrink
 */
@OmitsAbsentFields
public record VolumeGrowth(Optional<Long> limitBytes) {
    /** Growth for as long as the pools have room. */
    public static final VolumeGrowth UNLIMITED = new VolumeGrowth(Optional.empty());

    /**
     * The least free space of a disk that has just grown. Half of it lasts for three minutes at 100 MB/s. It also gives
     * XFS allocation groups of 8 GiB, so that a volume of several terabytes has only some hundred.
     */
    private static final long HEADROOM_BYTES = 32L << 30;

    /** What the scheduler reserves for a growing volume beyond its data. */
    static final long RESERVED_HEADROOM_BYTES = 256L << 20;

    /** Returns whether a disk with this much data has used half of its headroom. */
    public static boolean isDue(long diskBytes, long dataBytes) {
        return diskBytes < VolumeSpec.MAX_BYTES && diskBytes - dataBytes < Math.max(HEADROOM_BYTES, dataBytes) / 2;
    }

    /** Returns the size of the disk for this much data. */
    public static long diskBytesFor(long dataBytes) {
        return Math.min(VolumeSpec.MAX_BYTES, dataBytes + Math.max(HEADROOM_BYTES, dataBytes));
    }
}
