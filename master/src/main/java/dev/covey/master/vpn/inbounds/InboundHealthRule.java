package dev.covey.master.vpn.inbounds;

import dev.covey.master.cluster.membership.NodeHealthRule;
import dev.covey.master.platform.health.ConditionType;
import dev.covey.master.platform.health.HealthContext;
import dev.covey.master.platform.health.HealthFinding;
import dev.covey.master.platform.health.HealthFinding.Expectation;
import dev.covey.master.platform.health.HealthRule;
import dev.covey.model.Key;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.HealthCondition.Impact;
import dev.covey.model.vpn.InboundListener;
import dev.covey.model.vpn.InboundSpec;
import dev.covey.model.vpn.InboundStatus;
import dev.covey.model.vpn.RouteSpec;
import dev.covey.model.vpn.RouteStatus;
import dev.covey.model.vpn.VpnKinds;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What can be wrong with an inbound, and with the route that it serves. */
public final class InboundHealthRule {
    private static final ConditionType FAILED = ConditionType.lasting("inbound_failed", Impact.FAULT);

    /** Three rounds of probes have confirmed it already. */
    private static final ConditionType UNREACHABLE = ConditionType.of("inbound_unreachable", Impact.FAULT);

    private static final ConditionType CERTIFICATE = ConditionType.of("certificate_expiring", Impact.URGENT);
    private static final ConditionType ROUTE_DOWN = ConditionType.lasting("route_down", Impact.FAULT);

    /** The rule for inbounds. */
    public static final HealthRule INBOUNDS = HealthRule.forEach(VpnKinds.INBOUND, (inbound, _) -> inspect(inbound));

    /** The rule for routes. */
    public static final HealthRule ROUTES = HealthRule.forEach(VpnKinds.ROUTE, InboundHealthRule::ofRoute);

    private InboundHealthRule() {}

    private static Stream<HealthFinding> inspect(Resource<InboundSpec, InboundStatus> inbound) {
        return inbound.status().filter(status -> !status.why().isEmpty()).stream()
                .flatMap(status -> finding(inbound, status).stream().map(found -> found.because(status.why())))
                .map(found -> found.explainedBy(explanations(inbound)));
    }

    private static Optional<HealthFinding> finding(Resource<InboundSpec, InboundStatus> inbound, InboundStatus status) {
        String about = "Inbound '%s' ".formatted(inbound.name());
        if (status.withdrawnByProbes()) {
            return Optional.of(UNREACHABLE.on(inbound, about + "is not offered to users."));
        }
        if (status.reason().equals(Optional.of(InboundStatus.Reason.SUSPECT))) {
            return Optional.of(UNREACHABLE.on(inbound, about + "is probably unreachable."));
        }
        return switch (status.state()) {
            case FAILED -> Optional.of(FAILED.on(inbound, about + "is not serving."));
            case PENDING ->
                Optional.of(FAILED.on(inbound, about + "is not serving.").withExpectation(Expectation.FIRST_START));
            case ACTIVE ->
                Optional.of(CERTIFICATE.on(inbound, about + "needs a new certificate."))
                        .filter(_ -> status.why().equals(InboundCertificates.EXPIRES_SOON));
            // The condition of its node says it.
            case UNAVAILABLE, DISABLED -> Optional.empty();
        };
    }

    /** The probes of an inbound that has failed go on failing for a while after its repair. */
    private static Stream<String> explanations(Resource<InboundSpec, InboundStatus> inbound) {
        return Stream.concat(ofNodes(inbound), Stream.of(FAILED.row(inbound.key()), UNREACHABLE.row(inbound.key())));
    }

    private static Stream<String> ofNodes(Resource<InboundSpec, InboundStatus> inbound) {
        return InboundListener.of(inbound.id(), inbound.spec()).stream()
                .map(hop -> hop.spec().node())
                .flatMap(node -> Stream.concat(
                        NodeHealthRule.explanations(node),
                        Stream.of(NodeHealthRule.CORE_CRASHED, NodeQuotaHealthRule.EXHAUSTED)
                                .map(type -> type.row(new Key(CoreKinds.NODE, node)))));
    }

    /** Resellers can read this condition, so it names no inbound. */
    private static Stream<HealthFinding> ofRoute(Resource<RouteSpec, RouteStatus> route, HealthContext context) {
        if (route.status()
                .filter(status -> status.inbounds() > 0 && status.live() == 0)
                .isEmpty()) {
            return Stream.empty();
        }
        List<Resource<InboundSpec, InboundStatus>> enabled = context.resources().list(VpnKinds.INBOUND).stream()
                .filter(inbound -> inbound.spec().route().equals(route.id())
                        && inbound.spec().settings().enabled())
                .toList();
        return enabled.stream()
                .map(inbound -> expectation(inbound, context))
                .min(Comparator.naturalOrder())
                .map(expectation -> ROUTE_DOWN
                        .on(route, "Route '%s' is not offered to users.".formatted(route.name()))
                        .because("None of its inbounds serves.")
                        .withRemedy("See 'covey inbound list'.")
                        .withExpectation(expectation)
                        .explainedBy(enabled.stream().flatMap(InboundHealthRule::explanations)))
                .stream();
    }

    private static Expectation expectation(Resource<InboundSpec, InboundStatus> inbound, HealthContext context) {
        Optional<InboundStatus> status = inbound.status().filter(each -> each.state() != InboundStatus.State.PENDING);
        if (status.isEmpty()) {
            return Expectation.FIRST_START;
        }
        // An active inbound that is not offered is on a drained node.
        if (status.get().state() == InboundStatus.State.ACTIVE
                || status.get().reason().equals(Optional.of(InboundStatus.Reason.HOP_DRAINED))) {
            return Expectation.INTENDED;
        }
        return context.isRestarting(inbound.spec().node()) ? Expectation.INTERRUPTION : Expectation.NONE;
    }
}
