package dev.covey.master.vpn;

import dev.covey.model.Resource;
import dev.covey.model.vpn.InboundSpec;
import dev.covey.model.vpn.InboundStatus;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Reports inbounds whose probes fail as problems in the status of the cluster. */
record InboundProblems(List<Resource<InboundSpec, InboundStatus>> inbounds) {

    /** Why the cluster is degraded, if probes have withdrawn an inbound. */
    Optional<String> degradation() {
        return describe(InboundStatus::withdrawnByProbes, "not offered to users");
    }

    /** A warning, if probes fail without enough witnesses. */
    Optional<String> warning() {
        return describe(
                status -> status.reason().equals(Optional.of(InboundStatus.Reason.SUSPECT)), "possibly unreachable");
    }

    private Optional<String> describe(Predicate<InboundStatus> affected, String condition) {
        var found = inbounds.stream()
                .filter(inbound -> inbound.status().filter(affected).isPresent())
                .toList();
        if (found.isEmpty()) {
            return Optional.empty();
        }
        var first = found.getFirst();
        String verb = found.size() == 1 ? "is" : "and %d more are".formatted(found.size() - 1);
        return Optional.of("Inbound '%s' %s %s. %s"
                .formatted(
                        first.name(),
                        verb,
                        condition,
                        first.status().orElseThrow().why()));
    }
}
