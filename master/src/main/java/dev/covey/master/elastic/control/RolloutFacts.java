package dev.covey.master.elastic.control;

import dev.covey.master.guests.groups.ElasticState;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.RolloutPolicy;
import dev.covey.model.elastic.WorkloadShape;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.SecretBinding;
import dev.covey.runtime.resource.Resources;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Holds all that the phase of a rollout depends on, and derives the {@link RolloutStatus} from it.
 *
 * @param version the version whose rollout is asked about
 * @param history the kept versions
 * @param members the cluster's instances
 */
record RolloutFacts(
        ElasticSpec spec, ElasticState state, int version, List<ClusterVersion> history, List<Member> members) {

    /**
     * One instance of the cluster.
     *
     * @param stopped whether a user has stopped it, and no other instance can take its place
     */
    record Member(String id, String name, int version, boolean stopped) {}

    static RolloutFacts read(Resources resources, String cluster, ElasticSpec spec, ElasticState state, int version) {
        List<Member> members = resources.list(GuestKinds.INSTANCE).stream()
                .flatMap(instance -> instance
                        .spec()
                        .owner()
                        .filter(owner -> owner.cluster().equals(cluster))
                        .flatMap(InstanceSpec.Owner::memberVersion)
                        .map(number -> new Member(
                                instance.id(),
                                instance.name(),
                                number,
                                instance.spec().updatesInPlace()
                                        && !instance.spec().wantsToRun()))
                        .stream())
                .toList();
        // The controller asks in every pass, and nearly always about the version that is healthy.
        List<ClusterVersion> history =
                state.hasProven(version) ? List.of() : new VersionHistory(resources.view(), cluster).list();
        return new RolloutFacts(spec, state, version, history, members);
    }

    RolloutStatus status(Instant now) {
        Optional<Instant> deadline = storedProgress().map(last -> last.at().plus(RolloutStatus.progressTimeout(spec)));
        RolloutPhase phase = phase(deadline.filter(at -> !now.isBefore(at)).isPresent());
        return new RolloutStatus(
                version,
                phase,
                message(phase),
                updated(),
                state.size(),
                (int) members.stream()
                        .filter(member -> member.version() != version)
                        .count(),
                deadline.filter(_ -> phase.isRunning()));
    }

    /**
     * Returns the progress to store. Only a step further than any before moves the deadline, so an instance that keeps
     * failing and recovering does not. A rollout that is not running has none, and resumes with a new deadline.
     */
    Optional<ElasticState.Progress> progress(Instant now) {
        if (!phase(false).isRunning()) {
            return Optional.empty();
        }
        int steps = ReleasePlanner.blocks(spec, state) ? 0 : 1 + updated();
        return storedProgress()
                .filter(last -> last.steps() >= steps)
                .or(() -> Optional.of(new ElasticState.Progress(version, steps, now)));
    }

    private RolloutPhase phase(boolean overdue) {
        if (state.hasProven(version)) {
            return RolloutPhase.COMPLETE;
        }
        if (failure().isPresent()) {
            boolean restored = spec.version() < version
                    || (spec.version() > version
                            && history.stream().anyMatch(each -> each.healthy() && each.number() < version));
            return restored ? RolloutPhase.ROLLED_BACK : RolloutPhase.FAILED;
        }
        if (spec.version() != version) {
            return entry().filter(ClusterVersion::healthy).isPresent()
                    ? RolloutPhase.COMPLETE
                    : RolloutPhase.SUPERSEDED;
        }
        boolean releasing = ReleasePlanner.blocks(spec, state);
        if (spec.stopped() || (!releasing && isLazy())) {
            return RolloutPhase.DEFERRED;
        }
        if (hasHealthyCanaries()) {
            return RolloutPhase.PAUSED;
        }
        if (stoppedMember().isPresent()) {
            return RolloutPhase.BLOCKED;
        }
        if (overdue) {
            return RolloutPhase.STALLED;
        }
        return releasing ? RolloutPhase.RELEASING : RolloutPhase.PROGRESSING;
    }

    private String message(RolloutPhase phase) {
        String why = state.status().why();
        String noun = spec.shape().noun();
        return switch (phase) {
            case RELEASING, PROGRESSING -> why;
            case STALLED ->
                "Nothing has changed for %d minutes; the %s keeps trying. %s"
                        .formatted(RolloutStatus.progressTimeout(spec).toMinutes(), noun, why)
                        .strip();
            case PAUSED ->
                "%d of %s updated. 'covey %s rollout' replaces the others."
                        .formatted(updated(), ElasticStatusBuilder.instancesAre(state.size()), noun);
            case DEFERRED -> "Only instances created from now on use the new settings. " + why;
            case BLOCKED ->
                "Instance '%1$s' is stopped. It gets this version after 'covey instance start %1$s'."
                        .formatted(stoppedMember().orElseThrow().name());
            case COMPLETE ->
                spec.shape() instanceof WorkloadShape.Job
                        ? "The job is ready to run"
                        : ElasticStatusBuilder.instancesAre(state.healthy()) + " healthy";
            case FAILED, ROLLED_BACK -> failure().orElseThrow();
            case SUPERSEDED -> "A newer change superseded this update.";
        };
    }

    private Optional<ClusterVersion> entry() {
        return history.stream().filter(each -> each.number() == version).findFirst();
    }

    private Optional<String> failure() {
        return entry().flatMap(ClusterVersion::failure).map(ClusterVersion.Failure::message);
    }

    private Optional<ElasticState.Progress> storedProgress() {
        return state.progress().filter(last -> last.version() == version);
    }

    /** A job has no instances to keep. Even a lazy cluster replaces those that have an old value of a secret. */
    private boolean isLazy() {
        return spec.rollout().mode() == RolloutPolicy.Mode.LAZY
                && !(spec.shape() instanceof WorkloadShape.Job)
                && state.proven()
                        .filter(proven -> !SecretBinding.isRotated(proven.member(), spec.member()))
                        .isPresent();
    }

    private boolean hasHealthyCanaries() {
        // An old instance leaves only when a new one has stayed healthy for the time that the rollout demands.
        boolean replaced = state.leaving().isEmpty() && state.seen().size() <= state.size();
        return spec.rollout().canary() > 0 && updated() >= spec.rollout().canary() && replaced;
    }

    private Optional<Member> stoppedMember() {
        return members.stream().filter(Member::stopped).findFirst();
    }

    private int updated() {
        return (int) members.stream()
                .filter(member ->
                        member.version() == version && !state.leaving().containsKey(member.id()))
                .map(member -> state.seen().get(member.id()))
                .filter(seen -> seen != null && seen.presence() == ElasticState.Presence.HEALTHY)
                .count();
    }
}
