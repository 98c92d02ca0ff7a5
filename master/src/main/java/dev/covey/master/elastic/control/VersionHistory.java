package dev.covey.master.elastic.control;

import dev.covey.master.guests.groups.ElasticState;
import dev.covey.master.guests.groups.HealthCheckState;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.HealthCheck;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.StoreRow;
import dev.covey.runtime.store.StoreView;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The kept versions of one elastic cluster. Only the cluster's controller writes them.
 *
 * @param cluster its id
 */
public record VersionHistory(StoreView view, String cluster) {
    /** The two limits are separate, so that failed attempts cannot displace the versions that worked. */
    private static final int KEPT_HEALTHY = 5;

    private static final int KEPT_OTHERS = 3;

    /** Returns the versions, newest first. */
    public List<ClusterVersion> list() {
        return view.list(ClusterVersion.PREFIX + cluster + "/").stream()
                .map(VersionHistory::read)
                .sorted(Comparator.comparingInt(ClusterVersion::number).reversed())
                .toList();
    }

    /** Returns a version unless it is no longer kept, or the controller has not seen it yet. */
    public Optional<ClusterVersion> find(int number) {
        return view.get(row(number)).map(VersionHistory::read);
    }

    /** Returns a listener with the health check of a version, if that is known. */
    ElasticSpec.ListenerSpec withCheckOf(int number, ElasticSpec.ListenerSpec listener) {
        return find(number)
                .flatMap(ClusterVersion::healthCheck)
                .map(check -> check.applyTo(listener))
                .orElse(listener);
    }

    /**
     * Records the current version and its outcome so far, and drops the oldest versions.
     *
     * @param previous the last healthy version before this pass. A job's new version is healthy in its first pass
     * @param running the versions that have instances. They are kept, because those need their health checks
     */
    void record(
            ElasticSpec spec,
            Optional<ElasticState.Version> previous,
            Set<Integer> running,
            ElasticState state,
            Optional<ClusterVersion.Failure> failure,
            Instant now,
            TransactionBuilder builder) {
        Optional<ClusterVersion> stored = find(spec.version());
        ClusterVersion known = stored.orElseGet(() -> ClusterVersion.of(
                spec, previous.map(proven -> changes(proven, spec)).orElse(List.of()), now));
        boolean healthy = state.hasProven(spec.version());
        ClusterVersion next = known.withHealthy(healthy)
                .withPort(spec.listener().port())
                .withHealthCheck(Optional.of(state.healthCheckOf(spec.version())
                        .map(HealthCheckState::passed)
                        .orElse(HealthCheck.of(spec.listener()))))
                .withFailure(known.failure().or(() -> failure).filter(_ -> !healthy));
        if (!stored.equals(Optional.of(next))) {
            String row = row(next.number());
            builder.expect(row, view.get(row).map(StoreRow::modRevision).orElse(0L))
                    .put(row, next);
            list().stream()
                    .filter(other -> other.healthy() == healthy && other.number() != next.number())
                    .skip((healthy ? KEPT_HEALTHY : KEPT_OTHERS) - 1)
                    .filter(old -> !running.contains(old.number()))
                    .forEach(old -> builder.delete(row(old.number())));
        }
    }

    void deleteAll(TransactionBuilder builder) {
        list().forEach(version -> builder.delete(row(version.number())));
    }

    private List<String> changes(ElasticState.Version before, ElasticSpec after) {
        Map<String, Function<InstanceSpec, Object>> parts = new HashMap<>(Map.of(
                "image",
                InstanceSpec::image,
                "command",
                member -> member.onWorker().map(WorkerInstanceSpec::command),
                "environment",
                member -> member.onWorker().map(WorkerInstanceSpec::environment),
                "secrets",
                member -> member.setting().secrets(),
                "volumes",
                member -> member.onWorker().map(each -> each.options().volumes()),
                "process",
                member -> member.setting().process(),
                "health command",
                member -> member.setting().health(),
                "network",
                member -> member.setting().network(),
                "user data",
                member -> member.setting().userData(),
                "size",
                member -> List.of(
                        member.flavor(),
                        member.onWorker().flatMap(each -> each.options().size()))));
        parts.put(
                "host ports",
                member -> member.onWorker().map(each -> each.options().hostPorts()));
        Stream<String> port = find(before.number())
                .filter(old -> old.instancePort() != after.listener().instancePort())
                .map(_ -> "port")
                .stream();
        return Stream.concat(
                        port,
                        parts.entrySet().stream()
                                .filter(part -> !part.getValue()
                                        .apply(before.member())
                                        .equals(part.getValue().apply(after.member())))
                                .map(Map.Entry::getKey))
                .sorted()
                .toList();
    }

    private String row(int number) {
        return ClusterVersion.PREFIX + cluster + "/" + number;
    }

    private static ClusterVersion read(StoreRow row) {
        return row.decode(ClusterVersion.class);
    }
}
