package dev.covey.master.vpn.probes;

import dev.covey.master.platform.dispatch.AgentSession;
import dev.covey.master.platform.dispatch.DispatchContext;
import dev.covey.master.platform.dispatch.DispatchFeature;
import dev.covey.master.platform.dispatch.NodeAssignments;
import dev.covey.master.platform.dispatch.ReportAlarms;
import dev.covey.model.Key;
import dev.covey.model.Resource;
import dev.covey.model.Sha256Digests;
import dev.covey.model.cluster.nodes.NodePurpose;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.json.Json;
import dev.covey.model.vpn.InboundEndpoint;
import dev.covey.model.vpn.InboundListener;
import dev.covey.model.vpn.InboundSpec;
import dev.covey.model.vpn.InboundStatus;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.RowMutation;
import dev.covey.runtime.store.StoreRow;
import dev.covey.runtime.store.StoreView;
import dev.covey.wire.EndpointItems;
import dev.covey.wire.v1.FromAgent;
import dev.covey.wire.v1.FromMaster;
import dev.covey.wire.v1.InboundItem;
import dev.covey.wire.v1.ProbeTarget;
import dev.covey.wire.v1.Register;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/** Runs rounds of probes over the agents' sessions and stores the verdicts. For one thread. */
public final class ProbeCoordinator implements DispatchFeature {

    /** Agents give up on a probe after 7 seconds and report with their next heartbeat. */
    public static final Duration INTERVAL = Duration.ofSeconds(10);

    /** Whether a session's agent answers probe requests. */
    private static final class ProbeSupport {
        boolean answers;

        /** How many requests it was sent. */
        long requests;
    }

    private final DispatchContext context;
    private final ReportAlarms alarms;
    private final ProbeHysteresis hysteresis = new ProbeHysteresis();
    private InboundProbeRound round = new InboundProbeRound(0, List.of(), Map.of(), (_, _) -> false);
    /** The generation in which each inbound was last probed, or which it had when this term began. */
    private final Map<String, Long> generations = new HashMap<>();

    private long rounds;
    private long nextRoundAt = Long.MIN_VALUE;

    public ProbeCoordinator(DispatchContext context) {
        this.context = context;
        this.alarms = new ReportAlarms(context, "probes_implausible");
    }

    /** The probe user's UUID. It is derived one-way from the inbound's key, and never stored. */
    public static String credential(String privateKey) {
        ByteBuffer hash = ByteBuffer.wrap(Sha256Digests.sha256(Json.utf8("covey probe user " + privateKey)));
        return new UUID(hash.getLong(), hash.getLong()).toString();
    }

    @Override
    public void opened(AgentSession session, Register register) {
        session.attachment(ProbeSupport.class, ProbeSupport::new).answers = register.getProbes();
    }

    @Override
    public void received(AgentSession session, FromAgent message) {
        if (message.hasProbes()) {
            round.record(session.node(), message.getProbes());
            // A session's first answer may be for an earlier master's round with the same number.
            if (session.attachment(ProbeSupport.class, ProbeSupport::new).requests > 1
                    && round.hasUnasked(session.node(), message.getProbes())) {
                alarms.raise(session.node(), "probes of inbounds that it was not asked about");
            }
        }
    }

    /** Ends the current round and starts the next one, if that is due. */
    @Override
    public void tick(long now) {
        if (now < nextRoundAt) {
            return;
        }
        nextRoundAt = now + INTERVAL.toNanos();
        Resources resources = context.resources();
        Map<String, ProbeVerdict> changed = hysteresis.advance(round);
        changed.forEach((id, verdict) -> context.reports().write(verdict.change(id)));
        for (StoreRow row : resources.view().list(ProbeVerdict.PREFIX)) {
            if (resources
                    .get(VpnKinds.INBOUND, InboundListener.inboundOf(row.id()))
                    .filter(ProbeCoordinator::isEnabled)
                    .filter(_ -> context.catalog()
                            .nodeOf(new Key(VpnKinds.INBOUND, row.id()))
                            .isPresent())
                    .isEmpty()) {
                context.reports().write(new RowMutation.Delete(row.key()));
            }
        }
        if (rounds == 0) {
            resources
                    .list(VpnKinds.INBOUND)
                    .forEach(inbound -> InboundListener.of(inbound.id(), inbound.spec())
                            .forEach(listener ->
                                    isChanged(listener, inbound.meta().generation())));
        }
        generations
                .keySet()
                .removeIf(id -> resources
                        .get(VpnKinds.INBOUND, InboundListener.inboundOf(id))
                        .isEmpty());
        Map<String, String> workers = workers();
        round = new InboundProbeRound(
                ++rounds, workers.isEmpty() ? List.of() : inbounds(resources, changed), workers, this::isBehindSameNat);
        for (AgentSession session : context.sessions().open()) {
            round.request(session.node()).ifPresent(request -> {
                session.attachment(ProbeSupport.class, ProbeSupport::new).requests++;
                session.send(FromMaster.newBuilder().setProbes(request));
            });
        }
    }

    private static boolean isEnabled(Resource<InboundSpec, InboundStatus> inbound) {
        return inbound.spec().settings().enabled()
                && !"off".equals(inbound.meta().labels().get("probes"));
    }

    /** Returns whether the listener is new or its inbound has changed since the last call. */
    private boolean isChanged(InboundListener listener, Long generation) {
        return !generation.equals(generations.put(listener.id(), generation));
    }

    private boolean isBehindSameNat(String witness, String owner) {
        Optional<NodeSpec> from = context.member(witness).map(Resource::spec);
        return context.member(owner)
                .map(Resource::spec)
                .filter(to -> to.bestLink().local().isPresent())
                .filter(to -> from.map(to::addressFrom).equals(to.bestLink().local()))
                .isPresent();
    }

    private Map<String, String> workers() {
        return context.sessions().open().stream()
                .filter(session -> session.attachment(ProbeSupport.class, ProbeSupport::new).answers)
                .flatMap(session -> context.member(session.node()).stream())
                .filter(node -> node.spec().serves(NodePurpose.VPN))
                .collect(Collectors.toMap(Resource::id, node -> node.spec().publicAddress()));
    }

    private List<ProbedInbound> inbounds(Resources resources, Map<String, ProbeVerdict> changed) {
        List<ProbedInbound> inbounds = new ArrayList<>();
        StoreView view = resources.view();
        Set<String> doubts = round.doubts();
        for (Resource<InboundSpec, InboundStatus> inbound : resources.list(VpnKinds.INBOUND)) {
            for (InboundListener listener : InboundListener.of(inbound.id(), inbound.spec())) {
                String id = listener.id();
                if (isEnabled(inbound)
                        && ObservedInbound.of(view, id)
                                .filter(ObservedInbound::active)
                                .isPresent()) {
                    ProbeVerdict verdict = changed.getOrDefault(id, ProbeVerdict.of(view, id));
                    boolean inDoubt = isChanged(listener, inbound.meta().generation())
                            || verdict != ProbeVerdict.HEALTHY
                            || doubts.contains(id);
                    target(listener)
                            .map(target -> new ProbedInbound(
                                    listener.spec().node(), target, verdict, inDoubt, listener.previous()))
                            .ifPresent(inbounds::add);
                }
            }
        }
        return inbounds;
    }

    private Optional<ProbeTarget> target(InboundListener listener) {
        InboundSpec spec = listener.spec();
        NodeAssignments.AssignedItem assigned =
                context.catalog().node(spec.node()).items().get(listener.itemKey());
        Optional<String> host = context.member(spec.node())
                .map(Resource::spec)
                .map(to -> listener.previous()
                        .flatMap(context::member)
                        .map(from -> InboundListener.address(from.spec(), to))
                        .orElse(to.publicAddress()));
        if (assigned == null || host.isEmpty()) {
            return Optional.empty();
        }
        InboundEndpoint endpoint = InboundEndpoint.direct(host.get(), spec);
        InboundItem item = assigned.item().getInbound();
        ProbeTarget.Builder target = ProbeTarget.newBuilder()
                .setInbound(listener.id())
                .setHop(listener.previous().isPresent())
                .setHost(host.get())
                .setPort(spec.port())
                .setMasqueradeHost(item.getMasqueradeHost())
                .setMasqueradePort(item.getMasqueradePort())
                .setLocalPort(spec.sitePort())
                .setProxyProtocol(spec.sendsProxyHeader())
                .setPublicKey(endpoint.publicKey())
                .setShortId(endpoint.shortId())
                .setCredential(item.getProbeCredential());
        if (item.hasStack() || item.hasOptions() || item.getServerNamesCount() > 0) {
            target.setEndpoint(EndpointItems.item(endpoint));
        }
        return Optional.of(target.build());
    }
}
