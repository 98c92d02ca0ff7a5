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
     * The least free space of a disk that has just grown. It lasts for five minutes at 100 MB/s. It also gives XFS
     * allocation groups of 8 GiB, so that a volume of several terabytes has only some hundred.
     */
    private static final long HEADROOM_BYTES = 32L << 30;

    /** Returns the size of the disk for this much data. */
    public static long diskBytesFor(long dataBytes) {
        return Math.min(VolumeSpec.MAX_BYTES, dataBytes + Math.max(HEADROOM_BYTES, dataBytes));
    }
}
