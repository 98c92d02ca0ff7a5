package dev.covey.master.elastic.openstack;

import dev.covey.master.guests.groups.ElasticState;
import dev.covey.master.guests.groups.HeldStack;
import dev.covey.master.guests.groups.ObservedStack;
import dev.covey.model.Key;
import dev.covey.model.Resource;
import dev.covey.model.cluster.ClusterSpec;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.LaunchSettings;
import dev.covey.model.json.Json;
import dev.covey.runtime.control.Controller;
import dev.covey.runtime.control.ControllerOutput;
import dev.covey.runtime.control.EffectScope;
import dev.covey.runtime.control.EffectUpdate;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.control.ReconcilePlan;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.StoreRow;
import dev.covey.runtime.store.StoreView;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Reconciles the Heat stacks of elastic clusters in OpenStack and records their state. Each cluster has its own key,
 * which remains until all its resources in the cloud are deleted.
 */
public final class StackController implements Controller {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

    @Override
    public String name() {
        return "stacks";
    }

    @Override
    public Set<String> inputs() {
        return Set.of(Key.specPrefix(CoreKinds.CLUSTER), Key.specPrefix(GuestKinds.INSTANCE), ElasticState.PREFIX);
    }

    @Override
    public Set<ControllerOutput> outputs() {
        return Set.of(ControllerOutput.rows(HeldStack.PREFIX), ControllerOutput.rows(ObservedStack.PREFIX));
    }

    @Override
    public Collection<String> keys(Resources resources) {
        Set<String> keys = new TreeSet<>();
        resources.view().list(HeldStack.PREFIX).stream().map(StoreRow::id).forEach(keys::add);
        resources.list(CoreKinds.CLUSTER).stream()
                .filter(cluster -> place(cluster).isPresent())
                .forEach(cluster -> keys.add(cluster.id()));
        return keys;
    }

    private static Optional<LaunchSettings> place(Resource<ClusterSpec, ClusterStatus> cluster) {
        return ElasticSpec.of(cluster.spec())
                .map(elastic -> elastic.member().setting())
                .filter(LaunchSettings::runsInCloud);
    }

    @Override
    public ReconcilePlan reconcile(String key, ReconcileContext context) {
        StoreView now = context.untrackedView();
        Optional<HeldStack> held = HeldStack.of(now, key);
        StackEffect step = new StackEffect(key, context.epoch());
        if (held.filter(h -> h.epoch().equals(context.epoch())).isEmpty()) {
            return held.or(() -> first(key, now))
                    .map(stack -> hold(key, stack, context).with(step))
                    .orElse(ReconcilePlan.NOTHING);
        }
        for (EffectUpdate update : context.news()) {
            switch (update) {
                case EffectUpdate.Done(var _, var result) -> {
                    return result.equals(StackEffect.GONE)
                            ? release(key, context)
                            : write(key, result, context).withRequeueAfter(POLL_INTERVAL);
                }
                case EffectUpdate.Failed(var _, var problem) -> {
                    return recordFailure(key, problem.code(), problem.message(), context)
                            .withRequeueAfter(POLL_INTERVAL);
                }
                case EffectUpdate.Progress _ -> {}
            }
        }
        return ReconcilePlan.NOTHING.with(step);
    }

    private static Optional<HeldStack> first(String cluster, StoreView now) {
        return new Resources(now)
                .get(CoreKinds.CLUSTER, cluster)
                .flatMap(c -> place(c).map(place -> new HeldStack(place.cloud(), StackName.of(c.name(), c.id()), "")));
    }

    private static ReconcilePlan hold(String cluster, HeldStack stack, ReconcileContext context) {
        HeldStack mine = new HeldStack(stack.cloud(), stack.name(), context.epoch());
        return ReconcilePlan.of(
                expecting(HeldStack.row(cluster), context).put(mine.put(cluster)),
                "stack '%s' is kept".formatted(stack.name()));
    }

    private static ReconcilePlan release(String cluster, ReconcileContext context) {
        TransactionBuilder builder = expecting(HeldStack.row(cluster), context).delete(HeldStack.row(cluster));
        if (context.untrackedView().get(ObservedStack.row(cluster)).isPresent()) {
            builder.delete(ObservedStack.row(cluster));
        }
        return ReconcilePlan.of(builder, "nothing is left of the stack");
    }

    private static ReconcilePlan write(String cluster, String result, ReconcileContext context) {
        if (result.equals(StackEffect.GOING)) {
            return ReconcilePlan.NOTHING;
        }
        return put(cluster, Json.read(Json.utf8(result), ObservedStack.class), context);
    }

    /** Records a cloud error and keeps the servers' last known state. */
    private static ReconcilePlan recordFailure(String cluster, String code, String why, ReconcileContext context) {
        if (code.equals(EffectScope.UNCONFIRMED)) {
            return ReconcilePlan.NOTHING;
        }
        ObservedStack before =
                ObservedStack.of(context.untrackedView(), cluster).orElse(ObservedStack.NONE);
        return put(cluster, before.failed(why), context);
    }

    private static ReconcilePlan put(String cluster, ObservedStack now, ReconcileContext context) {
        String row = ObservedStack.row(cluster);
        if (ObservedStack.of(context.untrackedView(), cluster).equals(Optional.of(now))) {
            return ReconcilePlan.NOTHING;
        }
        return ReconcilePlan.of(expecting(row, context).put(now.put(cluster)), "the stack changed");
    }

    private static TransactionBuilder expecting(String row, ReconcileContext context) {
        long revision =
                context.untrackedView().get(row).map(StoreRow::modRevision).orElse(0L);
        return context.newTransaction().expect(row, revision);
    }
}
