package dev.covey.master.vpn.probes;

import dev.covey.wire.v1.ProbeTarget;
import java.util.Optional;

/**
 * An inbound in a round of probes. Prints without the credential.
 *
 * @param node id of its worker
 * @param verdict as stored when the round began
 * @param inDoubt whether its worker and all its witnesses run full probes in this round
 * @param previousHop for a later hop of a chain, the id of the one worker that connects to it
 */
public record ProbedInbound(
        String node, ProbeTarget target, ProbeVerdict verdict, boolean inDoubt, Optional<String> previousHop) {

    /** The inbound's id. */
    public String id() {
        return target.getInbound();
    }

    @Override
    public String toString() {
        return "ProbedInbound[" + id() + "]";
    }
}
