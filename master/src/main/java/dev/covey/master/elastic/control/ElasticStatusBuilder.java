package dev.covey.master.elastic.control;

import dev.covey.master.elastic.balancers.FailedChecks;
import dev.covey.master.elastic.control.ElasticController.OwnedResources;
import dev.covey.master.guests.groups.ElasticState.Presence;
import dev.covey.master.guests.instances.status.ObservedInstance;
import dev.covey.model.PluralForms;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.ClusterStatus.State;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.RolloutPolicy;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Builds the state and status message of an elastic cluster.
 *
 * @param size the desired number of instances
 * @param version the desired version of their template
 * @param previous the state before this pass
 */
public record ElasticStatusBuilder(
        ElasticSpec spec, int size, int version, List<ElasticMember> members, State previous, Resources resources) {

    int healthyCount() {
        return (int) members.stream().filter(m -> m.stays() && m.isHealthy()).count();
    }

    private int updatedCount() {
        return (int) members.stream()
                .filter(m -> m.stays() && m.isHealthy() && m.version() == version)
                .count();
    }

    /** Returns whether the desired number of instances are healthy and none is outdated. */
    boolean isDone() {
        return updatedCount() >= size
                && members.stream().filter(ElasticMember::stays).allMatch(m -> m.version() == version);
    }

    /** Returns the status for a cluster without a load balancer. */
    ClusterStatus withoutLoadBalancer() {
        return status(
                State.DEGRADED,
                "No worker can run a load balancer on port %d: install HAProxy on one where that port is free. If it has HAProxy, 'covey doctor' there says whether that is too old."
                                .formatted(spec.listener().port())
                        + " It needs the purpose balancer.");
    }

    /**
     * The status.
     *
     * @param warnings shown whatever the state
     * @param fault the error of a load balancer or the cloud that keeps traffic from the instances
     */
    ClusterStatus status(List<String> warnings, OwnedResources all, Optional<String> fault) {
        ClusterStatus status = status(all, fault);
        return new ClusterStatus(status.state(), status.why(), warnings);
    }

    private ClusterStatus status(OwnedResources all, Optional<String> fault) {
        if (healthyCount() < size) {
            String why = fault.or(() -> firstProblem(all)).orElse("");
            // Replacing a failed instance is no recovery yet: degraded ends only in active.
            boolean starting = previous != State.DEGRADED && !hasFailure(all);
            String count = starting && runsPreviousVersion(all)
                    ? "The previous version runs until the next one is ready."
                    : "%d of %s healthy.".formatted(healthyCount(), instancesAre(size));
            return status(
                    starting && fault.isEmpty() ? State.PROVISIONING : State.DEGRADED, (count + " " + why).strip());
        }
        String why = (isDone() ? "" : progress()) + noRoom(all).orElse("");
        return status(State.ACTIVE, fault.orElse(why.strip()));
    }

    /** Returns whether a stateful member's worker has yet to switch it, for example while it downloads the image. */
    private boolean runsPreviousVersion(OwnedResources all) {
        return all.members().stream()
                .filter(member -> member.spec().updatedAt().isPresent())
                .filter(member -> member.status()
                        .filter(status -> status.state() == InstanceStatus.State.RUNNING)
                        .isPresent())
                .flatMap(member -> ObservedInstance.of(resources.view(), member.id()).stream())
                .anyMatch(report -> !report.version().equals(Optional.of(version)));
    }

    /** An instance that is still within its start-up deadline has not failed, unless its process has. */
    private boolean hasFailure(OwnedResources all) {
        return members.stream()
                        .anyMatch(m -> m.seen().presence() == Presence.SILENT
                                && !(m.seen().starting() && m.stays()))
                || all.members().stream()
                        .flatMap(instance -> instance.status().stream())
                        .anyMatch(status -> status.state() == InstanceStatus.State.FAILED);
    }

    private static ClusterStatus status(State state, String why) {
        return new ClusterStatus(state, why, List.of());
    }

    /** Explains a replacement that no worker can take, unless room is about to be freed. */
    private Optional<String> noRoom(OwnedResources all) {
        if (!members.stream().allMatch(ElasticMember::stays)) {
            return Optional.empty();
        }
        boolean updating = !isDone() && spec.rollout().mode() == RolloutPolicy.Mode.ROLLING;
        String advice = updating && spec.rollout().maxUnavailable() == 0
                ? "Add a worker, or replace instances in place with a surge of 0 and at most 1 unavailable (--surge 0 --max-unavailable 1)."
                : "Add a worker or free some room.";
        return all.members().stream()
                .filter(i -> i.spec().running())
                .flatMap(i -> i.status().stream())
                .filter(status -> status.node().isEmpty())
                .findFirst()
                .map(status -> " A replacement is waiting. %s %s".formatted(status.why(), advice));
    }

    public static String instancesAre(int number) {
        return PluralForms.count(number, "instance is", "instances are");
    }

    private String progress() {
        int canary = spec.rollout().canary();
        return "%d of %s updated%s."
                .formatted(
                        updatedCount(),
                        instancesAre(size),
                        canary > 0 && updatedCount() >= canary ? "; the rollout is paused" : "");
    }

    /** Returns the status message of the first instance that has one. */
    private Optional<String> firstProblem(OwnedResources all) {
        return all.members().stream()
                .flatMap(i -> Stream.of(FailedChecks.why(resources, i))
                        .filter(why -> !why.isEmpty())
                        .map(why -> i.name() + ": " + why))
                .findFirst();
    }
}
