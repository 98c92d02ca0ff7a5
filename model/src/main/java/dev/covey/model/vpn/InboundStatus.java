package dev.covey.model.vpn;

import dev.covey.model.OpenEnum;
import dev.covey.model.ResourceStatus;
import dev.covey.model.StateEnum;
import java.util.Optional;

/**
 * The observed state of an inbound. The inbound status controller derives it from the worker's reports and from probes.
 *
 * @param why the reason for the state, in one sentence
 * @param observedGeneration the generation that the worker last carried out; 0 for none
 * @param reason why it is unavailable or in doubt, for programs
 */
public record InboundStatus(State state, String why, long observedGeneration, Optional<Reason> reason)
        implements ResourceStatus {

    /** A status without a reason. */
    public InboundStatus(State state, String why, long observedGeneration) {
        this(state, why, observedGeneration, Optional.empty());
    }

    /** What heartbeats and probes found wrong. */
    @OpenEnum(fallback = "SUSPECT")
    public enum Reason {
        /** Its worker is lost or removed. */
        SERVER_UNAVAILABLE,
        /** Its worker is lost, but other workers still get through. */
        NO_DATA,
        /** Several other workers agree that they cannot get through. */
        UNREACHABLE,
        /** Its worker cannot reach the masquerade site. */
        MASQUERADE_DOWN,
        /** A later hop of its chain is lost, removed, failed or unreachable. */
        HOP_BROKEN,
        /** The worker of a later hop is drained or in maintenance. */
        HOP_DRAINED,
        /** Its worker, or that of a later hop, has used up its monthly traffic quota. */
        OVER_QUOTA,
        /** Probes fail, but too few witnesses agree; it stays active. */
        SUSPECT
    }

    /** Whether its worker runs it, but it is unavailable because probes fail or a hop is broken. */
    public boolean withdrawnByProbes() {
        return reason.filter(r -> r == Reason.UNREACHABLE || r == Reason.MASQUERADE_DOWN || r == Reason.HOP_BROKEN)
                .isPresent();
    }

    /** Whether it works, and is unavailable only because of a worker's traffic quota. */
    public boolean withdrawnByQuota() {
        return reason.equals(Optional.of(Reason.OVER_QUOTA));
    }

    /** The lifecycle states of an inbound. Only active inbounds are shown to users. */
    @OpenEnum(fallback = "UNAVAILABLE")
    public enum State implements StateEnum {
        PENDING,
        ACTIVE,
        FAILED,
        UNAVAILABLE,
        DISABLED
    }
}
