package dev.covey.master.elastic.control;

import dev.covey.master.guests.groups.ElasticState;
import dev.covey.model.Resource;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.RolloutPolicy;
import dev.covey.model.elastic.WorkloadShape;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.runtime.resource.Resources;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides when a version counts as working (decision 142). A service's version does as soon as all its instances are
 * healthy, so that a deploy does not wait. It is then watched until one has stayed healthy for the minimum ready time.
 * Meanwhile the old instances stand by, and a failure is still rolled back.
 *
 * @param state before this pass
 * @param size the desired number of instances
 */
record VersionWatch(
        ElasticSpec spec, ElasticState state, int size, List<ElasticMember> members, Resources resources, Instant now) {
    /** Returns the pace at which old instances leave. The last ones need not wait, because they stand by. */
    RolloutPolicy pace(RolloutPolicy rollout) {
        return isServing() ? rollout.withMinReady(0) : rollout;
    }

    /**
     * Returns whether a version that has yet to count as working has all its instances healthy at the first attempt.
     * Whoever asks for a canary or for a longer time than the default wants to wait, and a first version has nothing to
     * fall back on.
     */
    boolean isServing() {
        List<ElasticMember> fresh = fresh().toList();
        return spec.shape() instanceof WorkloadShape.Service
                && state.proven().isPresent()
                && !state.hasProven(spec.version())
                && spec.rollout().canary() == 0
                && spec.rollout().minReady() <= RolloutPolicy.LAZY.minReady()
                && fresh.size() >= Math.max(1, size)
                && fresh.stream()
                        .allMatch(member -> member.isHealthy() && member.seen().crashCount() == 0);
    }

    /** Returns whether the version works, given that no other has an instance in service. */
    boolean works() {
        return isServing()
                || switch (spec.shape()) {
                    case WorkloadShape.StatelessService _ -> hasSteady(0);
                    // An update in place has no old instance whose removal would wait for the minimum ready time.
                    case WorkloadShape.StatefulService _ ->
                        hasSteady(state.proven().isPresent() ? spec.rollout().minReady() : 0);
                    case WorkloadShape.Job _, WorkloadShape.CloudServers _, WorkloadShape.VpnWorkers _ -> true;
                };
    }

    /** Returns the version that is kept ready; empty if the watch has not begun, or is over. */
    Optional<ElasticState.Version> fallback() {
        boolean watched = (isServing() || state.hasProven(spec.version()))
                && !hasSteady(spec.rollout().minReady())
                && fresh().findAny().isPresent()
                && fresh().allMatch(this::isUndisturbed);
        return state.predecessorOf(spec.version()).filter(_ -> watched);
    }

    /** Returns the ids of the drained instances that must not be removed yet. */
    Set<String> standingBy() {
        return fallback().stream()
                .flatMap(version -> members.stream().filter(member -> member.version() == version.number()))
                .filter(member -> member.isHealthy() && !member.displaced() && isUndisturbed(member))
                .filter(member -> !instance(member).spec().updatesInPlace())
                .map(ElasticMember::id)
                .collect(Collectors.toSet());
    }

    private Stream<ElasticMember> fresh() {
        return members.stream().filter(member -> member.stays() && member.version() == spec.version());
    }

    private boolean hasSteady(int readySeconds) {
        return members.stream()
                .anyMatch(member -> member.version() == spec.version()
                        && member.seen().isSteady(now)
                        && member.hasBeen(ElasticState.Presence.HEALTHY, Duration.ofSeconds(readySeconds), now));
    }

    /** What happens after a user's request or the loss of a worker says nothing about the version. */
    private boolean isUndisturbed(ElasticMember member) {
        var instance = instance(member);
        return instance.spec().running()
                && instance.spec().pendingRequest().isEmpty()
                && instance.status()
                        .filter(status -> status.state() == InstanceStatus.State.UNREACHABLE)
                        .isEmpty();
    }

    private Resource<InstanceSpec, InstanceStatus> instance(ElasticMember member) {
        return resources.require(GuestKinds.INSTANCE, member.id());
    }
}
