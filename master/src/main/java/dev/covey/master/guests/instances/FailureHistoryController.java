package dev.covey.master.guests.instances;

import dev.covey.master.guests.groups.ElasticState;
import dev.covey.master.guests.groups.JobRun;
import dev.covey.model.Key;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.LifecyclePolicy;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.runtime.control.Controller;
import dev.covey.runtime.control.ControllerOutput;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.control.ReconcilePlan;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.StoreRow;
import dev.covey.runtime.store.StoreView;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Records why instances on workers failed, and keeps each record for a day, even if the instance is deleted. */
public final class FailureHistoryController implements Controller {
    static final int MAX_FAILURES = 200;

    private static final int MAX_CHANGES = 30;
    private static final Duration RETENTION = Duration.ofDays(1);
    private static final Duration RECHECK_INTERVAL = Duration.ofSeconds(15);

    /** An unchanged failure is rewritten this rarely, so that a crash loop costs few writes. */
    private static final Duration REFRESH_INTERVAL = Duration.ofMinutes(10);

    /** Shorter than the time after which an elastic cluster gives an instance up. */
    private static final Duration UNHEALTHY_AFTER = Duration.ofMinutes(1);

    private static final String UNHEALTHY = "It ran, but did not pass its health check.";

    @Override
    public String name() {
        return "instance-failures";
    }

    @Override
    public Set<String> inputs() {
        return Set.of(Key.statusPrefix(GuestKinds.INSTANCE));
    }

    @Override
    public Set<ControllerOutput> outputs() {
        return Set.of(ControllerOutput.rows(InstanceFailure.PREFIX));
    }

    @Override
    public Collection<String> keys(Resources resources) {
        return List.of("all");
    }

    @Override
    public ReconcilePlan reconcile(String key, ReconcileContext context) {
        StoreView view = context.untrackedView();
        Map<String, InstanceFailure> before = new TreeMap<>();
        InstanceFailure.list(view).forEach(failure -> before.put(failure.id(), failure));
        Map<String, InstanceFailure> after =
                updated(before, current(context.untrackedResources(), context.time()), context.time());
        // Deletions come first, so that the bound also holds between two batches.
        List<String> changed = Stream.concat(before.keySet().stream(), after.keySet().stream())
                .distinct()
                .filter(id -> !Objects.equals(before.get(id), after.get(id)))
                .limit(MAX_CHANGES)
                .toList();
        TransactionBuilder builder = context.newTransaction();
        for (String id : changed) {
            String row = InstanceFailure.PREFIX + id;
            builder.expect(row, view.get(row).map(StoreRow::modRevision).orElse(0L));
            Optional.ofNullable(after.get(id))
                    .ifPresentOrElse(failure -> builder.put(row, failure), () -> builder.delete(row));
        }
        return ReconcilePlan.of(builder, changed.size() + " failures changed")
                .withRequeueAfter(changed.size() == MAX_CHANGES ? Duration.ofMillis(50) : RECHECK_INTERVAL);
    }

    private static Map<String, InstanceFailure> updated(
            Map<String, InstanceFailure> before, List<InstanceFailure> current, Instant now) {
        Map<String, InstanceFailure> after = new TreeMap<>();
        current.forEach(failure ->
                after.put(failure.id(), merged(before.getOrDefault(failure.id(), failure), failure)));
        List<InstanceFailure> earlier = before.values().stream()
                .filter(failure -> !after.containsKey(failure.id()))
                .filter(failure -> failure.at().plus(RETENTION).isAfter(now))
                .sorted(Comparator.comparing(InstanceFailure::at).reversed())
                .limit(MAX_FAILURES - after.size())
                .toList();
        earlier.forEach(failure -> after.put(failure.id(), failure));
        return after;
    }

    /** An instance in a crash loop fails its health check too, but its exit reason says more. */
    private static InstanceFailure merged(InstanceFailure old, InstanceFailure now) {
        boolean same = old.node().equals(now.node())
                && (now.reason().equals(old.reason()) || now.reason().equals(UNHEALTHY));
        return same && old.at().plus(REFRESH_INTERVAL).isAfter(now.at()) ? old : now;
    }

    private static List<InstanceFailure> current(Resources resources, Instant now) {
        Set<String> unhealthy = unhealthy(resources, now);
        Stream<InstanceFailure> instances = resources.list(GuestKinds.INSTANCE).stream()
                .filter(instance -> !instance.spec().runsInCloud())
                .filter(instance -> isIn(instance, InstanceStatus.State.FAILED)
                        || (isIn(instance, InstanceStatus.State.RUNNING) && unhealthy.contains(instance.id())))
                .map(instance -> failure(instance, resources, now));
        return Stream.concat(failedReleases(resources, now), instances)
                .limit(MAX_FAILURES)
                .toList();
    }

    /** The container of a release command is deleted when it ends, but its log stays on its worker. */
    private static Stream<InstanceFailure> failedReleases(Resources resources, Instant now) {
        return resources.view().list(ElasticState.PREFIX).stream()
                .flatMap(row -> ElasticState.of(resources.view(), row.id()).flatMap(ElasticState::release).stream())
                .filter(run ->
                        run.state() == JobRun.RunState.FAILED && !run.node().isEmpty())
                .filter(run -> run.since().plus(RETENTION).isAfter(now))
                .map(run -> new InstanceFailure(
                        run.instance(),
                        run.name(),
                        "",
                        run.node(),
                        resources
                                .get(CoreKinds.NODE, run.node())
                                .map(Resource::name)
                                .orElse(""),
                        run.message(),
                        run.since()));
    }

    private static boolean isIn(Resource<InstanceSpec, InstanceStatus> instance, InstanceStatus.State state) {
        return instance.status().filter(status -> status.state() == state).isPresent();
    }

    private static Set<String> unhealthy(Resources resources, Instant now) {
        return resources.list(CoreKinds.CLUSTER).stream()
                .filter(cluster -> ElasticSpec.of(cluster.spec()).isPresent())
                .flatMap(cluster -> ElasticState.of(resources.view(), cluster.id()).stream()
                        .flatMap(state -> unhealthy(
                                ElasticSpec.of(cluster.spec()).orElseThrow().lifecycle(), state, now)))
                .collect(Collectors.toSet());
    }

    private static Stream<String> unhealthy(LifecyclePolicy lifecycle, ElasticState state, Instant now) {
        return state.seen().entrySet().stream()
                .filter(seen -> !state.leaving().containsKey(seen.getKey()))
                .filter(seen -> seen.getValue().presence() == ElasticState.Presence.SILENT)
                .filter(seen -> seen.getValue()
                        .since()
                        .plus(recordedAfter(lifecycle, seen.getValue()))
                        .isBefore(now))
                .map(Map.Entry::getKey);
    }

    /** A slow start is no failure until shortly before its deadline, when the instance is deleted. */
    private static Duration recordedAfter(LifecyclePolicy lifecycle, ElasticState.Seen seen) {
        Duration timeout = lifecycle.timeout(seen.starting());
        Duration lastMoment =
                Collections.max(List.of(timeout.dividedBy(2), timeout.minus(RECHECK_INTERVAL.multipliedBy(2))));
        return seen.starting() ? lastMoment : Collections.min(List.of(lastMoment, UNHEALTHY_AFTER));
    }

    private static InstanceFailure failure(
            Resource<InstanceSpec, InstanceStatus> instance, Resources resources, Instant now) {
        InstanceStatus status = instance.status().orElseThrow();
        return new InstanceFailure(
                instance.id(),
                instance.name(),
                resources
                        .get(GuestKinds.IMAGE, instance.spec().image())
                        .map(Resource::name)
                        .orElse(""),
                status.node(),
                resources.get(CoreKinds.NODE, status.node()).map(Resource::name).orElse(""),
                status.state() == InstanceStatus.State.FAILED ? status.why() : UNHEALTHY,
                now);
    }
}
