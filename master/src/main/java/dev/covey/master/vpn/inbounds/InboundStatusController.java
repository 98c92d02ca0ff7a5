package dev.covey.master.vpn.inbounds;

import dev.covey.master.cluster.membership.NodeTrafficMonth;
import dev.covey.master.vpn.probes.ObservedInbound;
import dev.covey.master.vpn.probes.ProbeVerdict;
import dev.covey.model.Key;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.json.EnumNames;
import dev.covey.model.vpn.InboundListener;
import dev.covey.model.vpn.InboundSpec;
import dev.covey.model.vpn.InboundStatus;
import dev.covey.model.vpn.InboundStatus.Reason;
import dev.covey.model.vpn.InboundStatus.State;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.control.Controller;
import dev.covey.runtime.control.ControllerOutput;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.control.ReconcilePlan;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.RowChange;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Writes the status of each inbound. Its keys are inbound ids. */
public final class InboundStatusController implements Controller {
    @Override
    public String name() {
        return "placement";
    }

    @Override
    public Set<String> inputs() {
        return Set.of(
                Key.specPrefix(VpnKinds.INBOUND),
                ObservedInbound.PREFIX,
                ProbeVerdict.PREFIX,
                NodeTrafficMonth.PREFIX,
                Key.statusPrefix(CoreKinds.NODE),
                Key.specPrefix(CoreKinds.NODE));
    }

    @Override
    public Set<ControllerOutput> outputs() {
        return Set.of(ControllerOutput.status(VpnKinds.INBOUND));
    }

    @Override
    public Collection<String> keys(Resources resources) {
        return resources.view().ids(VpnKinds.INBOUND);
    }

    @Override
    public Collection<String> touched(RowChange change, Resources resources) {
        String id = change.id();
        boolean ofNode = change.key().startsWith(Key.statusPrefix(CoreKinds.NODE))
                || change.key().startsWith(NodeTrafficMonth.PREFIX)
                || change.key().startsWith(Key.specPrefix(CoreKinds.NODE));
        return ofNode ? on(id, resources) : List.of(InboundListener.inboundOf(id));
    }

    private static List<String> on(String node, Resources resources) {
        return resources.list(VpnKinds.INBOUND).stream()
                .filter(i -> i.spec().passes(node))
                .map(Resource::id)
                .toList();
    }

    @Override
    public ReconcilePlan reconcile(String key, ReconcileContext context) {
        return context.resources()
                .get(VpnKinds.INBOUND, key)
                .map(inbound -> plan(inbound, context))
                .orElse(ReconcilePlan.NOTHING);
    }

    private static ReconcilePlan plan(Resource<InboundSpec, InboundStatus> inbound, ReconcileContext context) {
        Optional<Resource<NodeSpec, NodeStatus>> node =
                context.resources().get(CoreKinds.NODE, inbound.spec().node());
        InboundStatus entry = evaluate(
                inbound.spec(),
                node,
                ObservedInbound.of(context.view(), inbound.id()),
                ProbeVerdict.of(context.view(), inbound.id()));
        InboundStatus reported = entry.state() == State.ACTIVE ? ofChain(inbound, entry, context) : entry;
        InboundStatus now = InboundQuotas.apply(
                InboundCertificates.apply(reported, inbound.spec(), context.time()),
                inbound.spec(),
                context.resources());
        TransactionBuilder builder = context.newTransaction();
        builder.status(inbound.key(), now);
        String why = now.why().isEmpty() ? "" : ": " + now.why();
        ReconcilePlan plan = ReconcilePlan.of(builder, inbound.name() + " is " + EnumNames.of(now.state()) + why);
        return InboundCertificates.nextChange(inbound.spec(), context.time())
                .map(plan::withRequeueAfter)
                .orElse(plan);
    }

    /** Returns the status that names the first hop that is broken, or else the first that is not ready. */
    private static InboundStatus ofChain(
            Resource<InboundSpec, InboundStatus> inbound, InboundStatus entry, ReconcileContext context) {
        return InboundListener.of(inbound.id(), inbound.spec()).stream()
                .skip(1)
                .flatMap(hop -> obstacle(hop, entry.observedGeneration(), context).stream())
                .max(Comparator.comparing(InboundStatus::withdrawnByProbes))
                .orElse(entry);
    }

    private static Optional<InboundStatus> obstacle(InboundListener hop, long seen, ReconcileContext context) {
        var node = context.resources().get(CoreKinds.NODE, hop.spec().node());
        if (node.isEmpty()) {
            return Optional.of(unavailable(
                    Reason.HOP_BROKEN,
                    "Hop %d: Its worker was removed. Set the hops again.".formatted(hop.number()),
                    seen));
        }
        String name = "Hop %d ('%s'): ".formatted(hop.number(), node.get().name());
        if (node.get().spec().availability() != NodeSpec.Availability.ACTIVE
                || node.get().status().filter(NodeStatus::stopsMachine).isPresent()) {
            return Optional.of(unavailable(Reason.HOP_DRAINED, name + "Its worker is out of service.", seen));
        }
        InboundStatus own = evaluate(
                hop.spec(),
                node,
                ObservedInbound.of(context.view(), hop.id())
                        .filter(report -> report.node().equals(hop.spec().node())),
                ProbeVerdict.of(context.view(), hop.id()));
        String why = own.reason().equals(Optional.of(Reason.UNREACHABLE))
                ? "Unreachable from the previous hop: check the firewall for port %d."
                        .formatted(hop.spec().port())
                : own.why();
        return switch (own.state()) {
            case ACTIVE, DISABLED -> Optional.empty();
            case PENDING -> Optional.of(new InboundStatus(State.PENDING, name + why, seen));
            case FAILED, UNAVAILABLE -> Optional.of(unavailable(Reason.HOP_BROKEN, name + why, seen));
        };
    }

    private static InboundStatus evaluate(
            InboundSpec spec,
            Optional<Resource<NodeSpec, NodeStatus>> node,
            Optional<ObservedInbound> observed,
            ProbeVerdict verdict) {
        long seen = observed.map(ObservedInbound::generation).orElse(0L);
        if (!spec.settings().enabled()) {
            return new InboundStatus(State.DISABLED, "", seen);
        }
        if (node.isEmpty()) {
            return unavailable(Reason.SERVER_UNAVAILABLE, "Its worker was removed.", seen);
        }
        NodeStatus.State worker = node.get().status().map(NodeStatus::state).orElse(NodeStatus.State.JOINING);
        if (worker == NodeStatus.State.LOST || worker == NodeStatus.State.REMOVED) {
            return verdict == ProbeVerdict.SERVING_SILENTLY
                    ? unavailable(
                            Reason.NO_DATA, "No data from server: its agent is silent, but probes get through.", seen)
                    : unavailable(Reason.SERVER_UNAVAILABLE, "Server unavailable.", seen);
        }
        if (worker == NodeStatus.State.RESTARTING
                && !node.get().status().orElseThrow().takesTraffic()) {
            return unavailable(Reason.SERVER_UNAVAILABLE, "Its worker is restarting.", seen);
        }
        if (observed.isEmpty()) {
            return new InboundStatus(State.PENDING, "Its worker has not applied it yet.", 0);
        }
        return observed.get().active()
                ? probed(spec, verdict, seen)
                : new InboundStatus(State.FAILED, reason(observed.get()), seen);
    }

    private static InboundStatus probed(InboundSpec spec, ProbeVerdict verdict, long seen) {
        return switch (verdict) {
            case HEALTHY, SERVING_SILENTLY -> new InboundStatus(State.ACTIVE, "", seen);
            case SUSPECT ->
                new InboundStatus(
                        State.ACTIVE,
                        "Probes fail, but too few servers confirm it: check port %d%s."
                                .formatted(
                                        spec.port(),
                                        spec.settings().site().masquerade().isEmpty()
                                                ? ""
                                                : " and the masquerade site"),
                        seen,
                        Optional.of(Reason.SUSPECT));
            case UNREACHABLE ->
                unavailable(
                        Reason.UNREACHABLE,
                        "Unreachable from your servers: check the firewall for port %d.".formatted(spec.port()),
                        seen);
            case MASQUERADE_DOWN ->
                unavailable(
                        Reason.MASQUERADE_DOWN,
                        "Masquerade site unavailable: the worker gets no TLS 1.3 from %s."
                                .formatted(spec.settings().site().masquerade()),
                        seen);
        };
    }

    private static InboundStatus unavailable(Reason reason, String why, long seen) {
        return new InboundStatus(State.UNAVAILABLE, why, seen, Optional.of(reason));
    }

    private static String reason(ObservedInbound observed) {
        return observed.why().isEmpty() ? "Its worker gave no reason." : observed.why();
    }
}
