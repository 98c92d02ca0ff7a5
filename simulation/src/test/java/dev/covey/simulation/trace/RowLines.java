package dev.covey.simulation.trace;

import dev.covey.master.cluster.membership.UsageMark;
import dev.covey.master.vpn.limits.UsageCounter;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.ResourceSpec;
import dev.covey.model.ResourceStatus;
import dev.covey.model.catalog.KindCatalog;
import dev.covey.model.cluster.ClusterSpec;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.EventSpec;
import dev.covey.model.cluster.OperationStatus;
import dev.covey.model.cluster.nodes.JoinStringStatus;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.elastic.BalancerDrain;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.LoadBalancerSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.storage.VolumeStatus;
import dev.covey.model.json.EnumNames;
import dev.covey.model.json.Json;
import dev.covey.model.json.RowCodec;
import dev.covey.model.vpn.InboundStatus;
import dev.covey.model.vpn.RouteStatus;
import dev.covey.model.vpn.UserSpec;
import dev.covey.model.vpn.UserStatus;
import dev.covey.runtime.store.RowChange;
import dev.covey.runtime.store.StoreRow;
import dev.covey.runtime.store.UnreadableRowException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Says what a change of a row means. For one thread. */
public final class RowLines {

    private static final Set<Kind> SILENT = Set.of(CoreKinds.AUDIT, CoreKinds.SESSION);

    private final SimulationTrace trace;
    private final TraceNames names;

    /** Writes into a chronicle, with names that it learns on the way. */
    public RowLines(SimulationTrace trace, TraceNames names) {
        this.trace = trace;
        this.names = names;
    }

    /** Learns the names of what there is without a word. */
    public void learn(StoreRow row) {
        key(row.key(), "r/").ifPresent(key -> learn(spec(key, row)));
    }

    /** Tells of a change. */
    public void changed(RowChange change) {
        try {
            describe(change);
        } catch (ProblemException | UnreadableRowException e) {
            trace.say("row " + change.key(), "is damaged or repaired");
        }
    }

    private void describe(RowChange change) {
        key(change.key(), "r/").ifPresent(key -> specChanged(key, change));
        key(change.key(), "s/").ifPresent(key -> statusChanged(key, change));
        if (change.key().startsWith(UsageCounter.PREFIX)) {
            counted(change);
        } else if (change.key().startsWith(UsageMark.PREFIX)) {
            marked(change);
        }
    }

    private static Optional<Key> key(String row, String part) {
        String[] parts = row.split("/", 3);
        if (!row.startsWith(part) || parts.length < 3) {
            return Optional.empty();
        }
        for (Kind kind : KindCatalog.ALL) {
            if (kind.word().equals(parts[1]) && !SILENT.contains(kind)) {
                return Optional.of(new Key(kind, parts[2]));
            }
        }
        return Optional.empty();
    }

    private static Resource<ResourceSpec, ResourceStatus> spec(Key key, StoreRow row) {
        return RowCodec.read(key.kind(), row.value(), row.modRevision(), _ -> {});
    }

    private void learn(Resource<ResourceSpec, ResourceStatus> resource) {
        names.learn(resource.kind(), resource.id(), resource.name());
        if (resource.spec() instanceof UserSpec user) {
            names.learnUser(user.number(), resource.name());
        }
    }

    private String who(Key key) {
        return key.kind().word() + " " + names.of(key.kind(), key.id());
    }

    private void specChanged(Key key, RowChange change) {
        if (change.row().isEmpty()) {
            if (key.kind() != CoreKinds.EVENT) {
                trace.say(who(key), "deleted");
            }
            return;
        }
        Resource<ResourceSpec, ResourceStatus> now = spec(key, change.row().get());
        if (now.spec() instanceof EventSpec event) {
            trace.say("event", EnumNames.of(event.severity()) + " " + event.reason() + ": " + names.in(event.text()));
            return;
        }
        learn(now);
        Optional<StoreRow> previous = change.previous();
        if (previous.isEmpty()) {
            trace.say(who(key), "created");
            return;
        }
        if (now.spec() instanceof LoadBalancerSpec balancer) {
            trace.say(
                    who(key) + " on " + names.of(CoreKinds.NODE, balancer.node()),
                    balancer.drain().map(BalancerDrain::describe).orElseGet(() -> leads(balancer)));
            return;
        }
        if (now.spec() instanceof ClusterSpec cluster && ElasticSpec.of(cluster).isPresent()) {
            InstanceSpec member = ElasticSpec.of(cluster).get().member();
            trace.say(who(key), "is to be of " + names.of(GuestKinds.IMAGE, member.image()));
            return;
        }
        Resource<ResourceSpec, ResourceStatus> before = spec(key, previous.get());
        List<String> changes = RecordFormatter.changed((Record) before.spec(), (Record) now.spec());
        if (!before.name().equals(now.name())) {
            changes.add("name " + before.name() + " → " + now.name());
        }
        changes.forEach(one -> trace.say(who(key), names.in(one)));
    }

    private String leads(LoadBalancerSpec balancer) {
        return balancer.members().stream()
                .map(member ->
                        names.of(GuestKinds.INSTANCE, member.instance()) + (member.leaving() ? " (leaving)" : ""))
                .sorted()
                .collect(Collectors.joining(", ", "leads to ", ""));
    }

    private void statusChanged(Key key, RowChange change) {
        if (change.row().isEmpty()) {
            return;
        }
        ResourceStatus now = status(key, change.row().get());
        Optional<ResourceStatus> before = change.previous().map(row -> status(key, row));
        switch (now) {
            case NodeStatus s -> node(key, before.map(NodeStatus.class::cast), s);
            case ClusterStatus s -> cluster(key, before.map(ClusterStatus.class::cast), s);
            case InboundStatus s -> inbound(key, before.map(InboundStatus.class::cast), s);

            case RouteStatus s -> trace.say(who(key), s.live() + " of " + s.inbounds() + " inbounds live");
            case UserStatus s ->
                moved(
                        key,
                        before.map(b -> ((UserStatus) b).state()).or(() -> Optional.of(UserStatus.State.ACTIVE)),
                        s.state(),
                        "");
            case OperationStatus s -> operation(key, before.map(OperationStatus.class::cast), s);
            case JoinStringStatus s ->
                trace.say(who(key), "used by " + s.usedBy().size() + " machines");
            case InstanceStatus s -> instance(key, before.map(InstanceStatus.class::cast), s);
            case VolumeStatus s -> moved(key, before.map(b -> ((VolumeStatus) b).state()), s.state(), s.why());
            default -> {}
        }
    }

    private static ResourceStatus status(Key key, StoreRow row) {
        return Json.read(row.value(), key.kind().statusType());
    }

    private void moved(Key key, Optional<? extends Enum<?>> before, Enum<?> now, String why) {
        if (before.isPresent() && before.get() == now) {
            return;
        }
        String from = before.map(EnumNames::of).map(word -> word + " → ").orElse("");
        String because = why.isEmpty() ? "" : " (" + names.in(why) + ")";
        trace.say(who(key), from + EnumNames.of(now) + because);
    }

    private void node(Key key, Optional<NodeStatus> before, NodeStatus now) {
        moved(key, before.map(NodeStatus::state), now.state(), now.why());
        warned(key, before.map(NodeStatus::warnings).orElse(List.of()), now.warnings());
    }

    private void instance(Key key, Optional<InstanceStatus> before, InstanceStatus now) {
        if (!now.node().equals(before.map(InstanceStatus::node).orElse(""))) {
            trace.say(who(key), "is given to " + names.of(CoreKinds.NODE, now.node()));
        }
        moved(key, before.map(InstanceStatus::state), now.state(), now.why());
    }

    private void cluster(Key key, Optional<ClusterStatus> before, ClusterStatus now) {
        boolean other = before.map(ClusterStatus::why).filter(now.why()::equals).isEmpty();
        if (before.map(ClusterStatus::state).filter(s -> s == now.state()).isPresent() && other) {
            trace.say(who(key), "still " + EnumNames.of(now.state()) + " (" + now.why() + ")");
        }
        moved(key, before.map(ClusterStatus::state), now.state(), now.why());
        warned(key, before.map(ClusterStatus::warnings).orElse(List.of()), now.warnings());
    }

    private void warned(Key key, List<String> before, List<String> now) {
        now.stream().filter(w -> !before.contains(w)).forEach(w -> trace.say(who(key), "warns: " + w));
        before.stream().filter(w -> !now.contains(w)).forEach(w -> trace.say(who(key), "no longer warns: " + w));
    }

    private void inbound(Key key, Optional<InboundStatus> before, InboundStatus now) {
        moved(key, before.map(InboundStatus::state), now.state(), now.why());
        long seen = before.map(InboundStatus::observedGeneration).orElse(0L);
        if (seen != now.observedGeneration()) {
            trace.say(who(key), "generation " + now.observedGeneration() + " carried out");
        }
    }

    private void operation(Key key, Optional<OperationStatus> before, OperationStatus now) {
        List<String> lines = new ArrayList<>(now.log());
        before.ifPresent(
                b -> lines.subList(0, Math.min(b.log().size(), lines.size())).clear());
        lines.forEach(line -> trace.say(who(key), "log: " + names.in(line)));
        moved(key, before.map(OperationStatus::state), now.state(), now.result());
    }

    private void counted(RowChange change) {
        long number = UsageCounter.number(change.key()).orElseThrow();
        String who = "user " + names.user(number);
        if (change.row().isEmpty()) {
            trace.say(who, "counter deleted");
            return;
        }
        long now = UsageCounter.read(change.row().get()).weighted();
        long before = change.previous()
                .map(UsageCounter::read)
                .map(UsageCounter::weighted)
                .orElse(0L);
        trace.say(who, "counted %d bytes more, %d in all".formatted(now - before, now));
    }

    private void marked(RowChange change) {
        String node = change.key().substring(UsageMark.PREFIX.length());
        String who = "node " + names.of(CoreKinds.NODE, node);
        change.row()
                .map(UsageMark::read)
                .ifPresent(mark -> trace.say(
                        who, "traffic counted up to batch %d of core %s".formatted(mark.seq(), mark.coreEpoch())));
    }
}
