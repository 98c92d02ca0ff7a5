package dev.covey.master.control.clouds;

import dev.covey.master.openstack.StackEffect;
import dev.covey.master.rows.ElasticState;
import dev.covey.master.rows.HeldStack;
import dev.covey.master.rows.ObservedStack;
import dev.covey.model.ClusterSpec;
import dev.covey.model.ClusterStatus;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.LaunchSettings;
import dev.covey.model.Type;
import dev.covey.model.json.Json;
import dev.covey.runtime.control.Controller;
import dev.covey.runtime.control.News;
import dev.covey.runtime.control.Output;
import dev.covey.runtime.control.Plan;
import dev.covey.runtime.control.Scope;
import dev.covey.runtime.control.Situation;
import dev.covey.runtime.resource.Draft;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.Row;
import dev.covey.runtime.store.RowChange;
import dev.covey.runtime.store.View;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Reconciles the Heat stacks of elastic clusters in OpenStack and records their state. Each cluster
 * has a key of its own, and keeps it until nothing of it is left there.
 */
public final class StackController implements Controller {

    private static final Duration LOOK = Duration.ofSeconds(5);

    @Override
    public String name() {
        return "stacks";
    }

    @Override
    public Set<String> inputs() {
        return Set.of(
                Key.specPrefix(Kind.CLUSTER), Key.specPrefix(Kind.INSTANCE), ElasticState.PREFIX);
    }

    @Override
    public Set<Output> outputs() {
        return Set.of(Output.rows(HeldStack.PREFIX), Output.rows(ObservedStack.PREFIX));
    }

    @Override
    public Collection<String> keys(View view) {
        Set<String> keys = new TreeSet<>();
        view.list(HeldStack.PREFIX).stream().map(Row::id).forEach(keys::add);
        new Resources(view)
                .list(Type.CLUSTER).stream()
                        .filter(cluster -> place(cluster).isPresent())
                        .forEach(cluster -> keys.add(cluster.id()));
        return keys;
    }

    /** Requeues all stacks, since there are few and checking one is cheap. */
    @Override
    public Collection<String> touched(RowChange change, View view) {
        return keys(view);
    }

    private static Optional<LaunchSettings> place(Resource<ClusterSpec, ClusterStatus> cluster) {
        return cluster.spec()
                .elastic()
                .map(elastic -> elastic.member().setting())
                .filter(LaunchSettings::runsInCloud);
    }

    @Override
    public Plan reconcile(String key, Situation situation) {
        View now = situation.glance();
        Optional<HeldStack> held = HeldStack.of(now, key);
        StackEffect step = new StackEffect(key, situation.epoch());
        if (held.filter(h -> h.epoch().equals(situation.epoch())).isEmpty()) {
            return held.or(() -> first(key, now))
                    .map(stack -> hold(key, stack, situation).with(step))
                    .orElse(Plan.NOTHING);
        }
        for (News news : situation.news()) {
            switch (news) {
                case News.Done(var _, var result) -> {
                    return result.equals(StackEffect.GONE)
                            ? letGo(key, situation)
                            : write(key, result, situation).lookingAgain(LOOK);
                }
                case News.Failed(var _, var problem) -> {
                    return trouble(key, problem.code(), problem.message(), situation)
                            .lookingAgain(LOOK);
                }
                case News.Progress _ -> {}
            }
        }
        return Plan.NOTHING.with(step);
    }

    private static Optional<HeldStack> first(String cluster, View now) {
        return new Resources(now)
                .get(Type.CLUSTER, cluster)
                .flatMap(
                        c ->
                                place(c).map(
                                                place ->
                                                        new HeldStack(
                                                                place.cloud(),
                                                                StackName.of(c.name(), c.id()),
                                                                "")));
    }

    private static Plan hold(String cluster, HeldStack stack, Situation situation) {
        HeldStack mine = new HeldStack(stack.cloud(), stack.name(), situation.epoch());
        return Plan.of(
                expecting(HeldStack.row(cluster), situation).put(mine.put(cluster)),
                "stack '%s' is kept".formatted(stack.name()));
    }

    private static Plan letGo(String cluster, Situation situation) {
        Draft draft = expecting(HeldStack.row(cluster), situation).delete(HeldStack.row(cluster));
        if (situation.glance().get(ObservedStack.row(cluster)).isPresent()) {
            draft.delete(ObservedStack.row(cluster));
        }
        return Plan.of(draft, "nothing is left of the stack");
    }

    private static Plan write(String cluster, String result, Situation situation) {
        if (result.equals(StackEffect.GOING)) {
            return Plan.NOTHING;
        }
        return put(cluster, Json.read(Json.utf8(result), ObservedStack.class), situation);
    }

    /** Records a cloud error and keeps the servers' last known state. */
    private static Plan trouble(String cluster, String code, String why, Situation situation) {
        if (code.equals(Scope.UNCONFIRMED)) {
            return Plan.NOTHING;
        }
        ObservedStack before =
                ObservedStack.of(situation.glance(), cluster).orElse(ObservedStack.NONE);
        return put(cluster, before.failed(why), situation);
    }

    private static Plan put(String cluster, ObservedStack now, Situation situation) {
        String row = ObservedStack.row(cluster);
        if (ObservedStack.of(situation.glance(), cluster).equals(Optional.of(now))) {
            return Plan.NOTHING;
        }
        return Plan.of(expecting(row, situation).put(now.put(cluster)), "the stack changed");
    }

    private static Draft expecting(String row, Situation situation) {
        long revision = situation.glance().get(row).map(Row::modRevision).orElse(0L);
        return situation.draft().expect(row, revision);
    }
}
