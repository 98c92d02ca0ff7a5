package dev.covey.master.control.crew;

import dev.covey.master.command.instances.Crew;
import dev.covey.master.command.work.Attempts;
import dev.covey.master.command.work.DueOperation;
import dev.covey.master.rows.ElasticState;
import dev.covey.model.ElasticSpec;
import dev.covey.model.InstanceSpec;
import dev.covey.model.InstanceStatus;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.NodeSpec;
import dev.covey.model.NodeStatus;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import dev.covey.runtime.control.Controller;
import dev.covey.runtime.control.Output;
import dev.covey.runtime.control.Plan;
import dev.covey.runtime.control.Situation;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.RowChange;
import dev.covey.runtime.store.View;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Starts the operations that join and remove the workers of elastic VPN clusters. Its keys are ids
 * of instances.
 */
public final class CrewController implements Controller {

    private static final Duration AGAIN = Duration.ofMinutes(1);

    @Override
    public String name() {
        return "crew";
    }

    @Override
    public Set<String> inputs() {
        return Set.of(
                Key.specPrefix(Kind.CLUSTER),
                Key.specPrefix(Kind.INSTANCE),
                Key.specPrefix(Kind.NODE),
                Key.statusPrefix(Kind.OPERATION),
                ElasticState.PREFIX);
    }

    @Override
    public Set<Output> outputs() {
        return Set.of(Output.creation(Kind.OPERATION));
    }

    @Override
    public Collection<String> keys(View view) {
        Resources now = new Resources(view);
        Set<String> keys = new TreeSet<>();
        Set<String> clusters =
                now.list(Type.CLUSTER).stream()
                        .filter(c -> c.spec().elastic().flatMap(ElasticSpec::vpn).isPresent())
                        .map(Resource::id)
                        .collect(Collectors.toSet());
        if (!clusters.isEmpty()) {
            now.list(Type.INSTANCE).stream()
                    .filter(i -> isMember(i.spec(), clusters))
                    .forEach(i -> keys.add(i.id()));
        }
        now.list(Type.NODE).stream()
                .flatMap(node -> Stream.ofNullable(node.meta().labels().get(Crew.LABEL)))
                .forEach(keys::add);
        return keys;
    }

    private static boolean isMember(InstanceSpec instance, Set<String> clusters) {
        return instance.owner()
                .filter(owner -> clusters.contains(owner.cluster()) && !owner.isBastion())
                .isPresent();
    }

    /** Requeues all elastic workers; most clusters have none. */
    @Override
    public Collection<String> touched(RowChange change, View view) {
        return keys(view);
    }

    @Override
    public Plan reconcile(String key, Situation situation) {
        Resources now = new Resources(situation.glance());
        Optional<Resource<InstanceSpec, InstanceStatus>> instance = now.get(Type.INSTANCE, key);
        Optional<Resource<NodeSpec, NodeStatus>> node = Crew.node(now, key);
        if (node.isEmpty()) {
            return instance.map(i -> order(Crew.JOINS, i.name(), key, now, situation))
                    .orElse(Plan.NOTHING);
        }
        boolean drains = node.get().spec().availability() == NodeSpec.Availability.DRAINED;
        boolean stays = instance.filter(i -> !isLeaving(now, i)).isPresent();
        return stays || (drains && instance.isPresent())
                ? Plan.NOTHING
                : order(Crew.LEAVES, node.get().name(), key, now, situation);
    }

    private static boolean isLeaving(
            Resources now, Resource<InstanceSpec, InstanceStatus> instance) {
        return instance.spec()
                .owner()
                .flatMap(owner -> ElasticState.of(now.view(), owner.cluster()))
                .filter(state -> state.leaving().containsKey(instance.id()))
                .isPresent();
    }

    /** Starts an operation unless one is running or has failed recently. */
    private static Plan order(
            String type, String subject, String instance, Resources now, Situation situation) {
        Attempts attempts =
                Attempts.of(
                        now,
                        each ->
                                each.spec().type().equals(type)
                                        && instance.equals(
                                                each.spec().parameters().get(Crew.INSTANCE)));
        Optional<Instant> next = attempts.next(Instant.EPOCH, situation.time(), AGAIN);
        if (next.isEmpty()) {
            return Plan.NOTHING;
        }
        if (next.get().isAfter(situation.time())) {
            return Plan.later(Duration.between(situation.time(), next.get()));
        }
        DueOperation due = new DueOperation(type, subject, Map.of(Crew.INSTANCE, instance));
        return Plan.of(
                due.begin(situation, instance + " after " + attempts.before()),
                subject + " joins or leaves");
    }
}
