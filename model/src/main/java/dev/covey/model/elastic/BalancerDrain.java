package dev.covey.model.elastic;

import java.time.Instant;

/**
 * The progress of taking a load balancer out of service.
 *
 * @param since the cluster time at which the phase began
 */
public record BalancerDrain(Phase phase, Instant since) {

    /** The steps of a drain, in order. */
    public enum Phase {
        /** No longer advertised, but it still accepts connections. */
        WITHDRAWN,
        /** Its ports are closed, and requests in flight are finishing. */
        CLOSING,
        /** Not running. Its ports stay reserved until its worker is resumed. */
        STOPPED
    }

    /** One sentence for the operator. */
    public String describe() {
        return switch (phase) {
            case WITHDRAWN -> "New clients are sent to other workers.";
            case CLOSING -> "Its port is closed; requests in flight are finishing.";
            case STOPPED -> "Stopped until its worker is resumed.";
        };
    }
}
