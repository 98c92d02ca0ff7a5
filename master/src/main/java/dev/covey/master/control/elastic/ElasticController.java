package dev.covey.master.control.elastic;

import dev.covey.master.rows.DomainAccount;
import dev.covey.master.rows.ElasticState;
import dev.covey.master.rows.ObservedBalancer;
import dev.covey.master.rows.ObservedNode;
import dev.covey.master.rows.ObservedStack;
import dev.covey.model.ClusterSpec;
import dev.covey.model.ClusterStatus;
import dev.covey.model.InstanceSpec;
import dev.covey.model.InstanceStatus;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.LoadBalancerSpec;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import dev.covey.runtime.control.Controller;
import dev.covey.runtime.control.Output;
import dev.covey.runtime.control.Plan;
import dev.covey.runtime.control.Situation;
import dev.covey.runtime.resource.Draft;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.Row;
import dev.covey.runtime.store.RowChange;
import dev.covey.runtime.store.View;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Creates and deletes the instances and load balancers of elastic clusters. Keyed by cluster id; a
 * key remains until all owned resources are deleted.
 */
public final class ElasticController implements Controller {

    private static final Duration LOOK = Duration.ofSeconds(5);
    private static final Duration SOON = Duration.ofMillis(1);
    private static final int MOST_AT_ONCE = 20;

    private final Loads loads;

    /** Creates a controller that scales on the given load metrics. */
    public ElasticController(Loads loads) {
        this.loads = loads;
    }

    @Override
    public String name() {
        return "elastic";
    }

    @Override
    public Set<String> inputs() {
        return Set.of(
                Key.specPrefix(Kind.CLUSTER),
                Key.specPrefix(Kind.INSTANCE),
                Key.specPrefix(Kind.DOMAIN),
                Key.statusPrefix(Kind.INBOUND),
                DomainAccount.ROW,
                Key.statusPrefix(Kind.INSTANCE),
                Key.specPrefix(Kind.NODE),
                Key.statusPrefix(Kind.NODE),
                ObservedNode.PREFIX,
                ObservedBalancer.PREFIX,
                ObservedStack.PREFIX);
    }

    @Override
    public Set<Output> outputs() {
        return Set.of(
                Output.creation(Kind.INSTANCE),
                Output.removal(Kind.INSTANCE),
                // Only to roll back a failed update.
                Output.rows(Key.specPrefix(Kind.CLUSTER)),
                Output.rows(Key.specPrefix(Kind.LOAD_BALANCER)),
                Output.rows(ElasticState.PREFIX));
    }

    @Override
    public Collection<String> keys(View view) {
        Set<String> keys = new TreeSet<>();
        view.list(ElasticState.PREFIX).stream().map(Row::id).forEach(keys::add);
        new Resources(view)
                .list(Type.CLUSTER).stream()
                        .filter(c -> c.spec().elastic().isPresent())
                        .forEach(c -> keys.add(c.id()));
        return keys;
    }

    /** Elastic clusters compete for workers and ports, so most changes requeue all of them. */
    @Override
    public Collection<String> touched(RowChange change, View view) {
        return change.key().startsWith(Key.specPrefix(Kind.CLUSTER))
                ? List.of(change.id())
                : view.list(ElasticState.PREFIX).stream().map(Row::id).toList();
    }

    @Override
    public Plan reconcile(String key, Situation situation) {
        Optional<Resource<ClusterSpec, ClusterStatus>> cluster =
                situation.resources().get(Type.CLUSTER, key);
        // Each write has a condition on its own row, so reads need no conditions.
        Resources now = new Resources(situation.glance());
        Belongings all = Belongings.of(now, key);
        if (cluster.isEmpty() || cluster.get().spec().elastic().isEmpty()) {
            return windUp(key, all, situation);
        }
        Draft draft = situation.draft();
        new Gate(cluster.get(), all, now, situation).settle(draft);
        return new Reckoning(cluster.get(), all, now, situation, loads, draft)
                .plan(MOST_AT_ONCE)
                .lookingAgain(LOOK);
    }

    /** Deletes the resources of a deleted cluster. */
    private static Plan windUp(String key, Belongings all, Situation situation) {
        Draft draft = situation.draft();
        all.balancers().forEach(draft::delete);
        all.bastions().forEach(draft::delete);
        all.members().stream().limit(MOST_AT_ONCE).forEach(draft::delete);
        if (all.members().size() > MOST_AT_ONCE) {
            return Plan.of(draft, "deleting instances").lookingAgain(SOON);
        }
        situation
                .glance()
                .get(ElasticState.row(key))
                .ifPresent(row -> draft.expect(row.key(), row.modRevision()).delete(row.key()));
        return Plan.of(draft, "the cluster is gone");
    }

    /**
     * The resources that an elastic cluster owns.
     *
     * @param instances all instances, whatever their owner
     * @param members this cluster's instances, without bastions
     */
    record Belongings(
            List<Resource<InstanceSpec, InstanceStatus>> instances,
            List<Resource<InstanceSpec, InstanceStatus>> members,
            List<Resource<InstanceSpec, InstanceStatus>> bastions,
            List<Resource<LoadBalancerSpec, NoStatus>> balancers) {

        static Belongings of(Resources now, String cluster) {
            List<Resource<InstanceSpec, InstanceStatus>> instances = now.list(Type.INSTANCE);
            return new Belongings(
                    instances,
                    of(instances, owner -> owner.cluster().equals(cluster) && !owner.isBastion()),
                    of(instances, owner -> owner.cluster().equals(cluster) && owner.isBastion()),
                    now.list(Type.LOAD_BALANCER).stream()
                            .filter(b -> b.spec().cluster().equals(cluster))
                            .toList());
        }

        private static List<Resource<InstanceSpec, InstanceStatus>> of(
                List<Resource<InstanceSpec, InstanceStatus>> instances,
                Predicate<InstanceSpec.Owner> owner) {
            return instances.stream()
                    .filter(instance -> instance.spec().owner().filter(owner).isPresent())
                    .toList();
        }
    }
}
