package dev.covey.master.cluster.certificates.acme;

import dev.covey.master.platform.operations.OperationHistory;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * When a failed order is repeated. Let's Encrypt allows five failed validations an hour, and pauses a name after 1,152
 * in a row. So the pause doubles with each failure at the ACME server. A failed self-check costs nothing there.
 *
 * @param first the pause after the first failure
 */
public record OrderBackoff(Duration first) {

    /** The stage in which a job talks to the ACME server. */
    public static final String ORDER_STAGE = "Order the certificate";

    /** A certificate for an IP address has at least 32 hours left when its renewal begins. */
    private static final Duration LONGEST = Duration.ofHours(6);

    /** Like {@link OperationHistory#next}. */
    public Optional<Instant> next(OperationHistory attempts, Instant since, Instant due) {
        int doublings = Math.clamp(attempts.failuresIn(ORDER_STAGE, since) - 1, 0, 16);
        Duration pause = first.multipliedBy(1L << doublings);
        return attempts.next(since, due, pause.compareTo(LONGEST) < 0 ? pause : LONGEST);
    }
}
