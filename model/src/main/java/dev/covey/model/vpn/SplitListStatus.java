package dev.covey.model.vpn;

import dev.covey.model.Copyable;
import dev.covey.model.ResourceStatus;
import java.time.Instant;
import java.util.Optional;

/**
 * How the downloads of a split list's sources went.
 *
 * @param entries The number of domains and networks in the last good download.
 * @param skippedLines The number of its lines that were neither.
 * @param downloadedAt When it ended.
 * @param error Why the last attempt failed; empty if it did not.
 * @param attemptedAt When the last attempt began.
 * @param observedGeneration The generation of the list for which it began.
 * @param runningInEpoch The epoch of the master that is downloading; empty if none is.
 */
@Copyable
public record SplitListStatus(
        int entries,
        int skippedLines,
        Optional<Instant> downloadedAt,
        String error,
        Optional<Instant> attemptedAt,
        long observedGeneration,
        String runningInEpoch)
        implements ResourceStatus, SplitListStatusBuilder.With {

    /** Before the first attempt, and of a list without sources. */
    public static final SplitListStatus NONE = new SplitListStatus(0, 0, Optional.empty(), "", Optional.empty(), 0, "");

    /** Returns a copy in which an attempt has begun. */
    public SplitListStatus started(Instant now, long generation, String epoch) {
        return with().attemptedAt(Optional.of(now))
                .observedGeneration(generation)
                .runningInEpoch(epoch)
                .build();
    }

    /** Returns a copy in which the attempt has succeeded. */
    public SplitListStatus succeeded(Instant now, int found, int skipped) {
        return new SplitListStatus(found, skipped, Optional.of(now), "", attemptedAt, observedGeneration, "");
    }

    /** Returns a copy in which the attempt has failed. */
    public SplitListStatus failed(String why) {
        return with().error(why).runningInEpoch("").build();
    }
}
