package dev.covey.master.elastic.control;

import dev.covey.master.guests.groups.ElasticState;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.LifecyclePolicy;
import dev.covey.runtime.resource.Resources;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The state of the rollout of one version. Operations, commands, the controller and the API all take it from here. It
 * depends only on stored rows and the time, so every master derives the same.
 *
 * @param message What the rollout has achieved, what it waits for, or why it has failed.
 * @param updated How many instances have this version, are healthy and stay.
 * @param desired Desired number of instances.
 * @param outdated How many instances have another version, including those that are finishing their requests.
 * @param deadline When the rollout counts as stalled unless it makes progress. Only a running rollout has one.
 */
public record RolloutStatus(
        int version,
        RolloutPhase phase,
        String message,
        int updated,
        int desired,
        int outdated,
        Optional<Instant> deadline) {

    /** How long a rollout may make no progress, beyond the waits that its settings allow. */
    private static final Duration PROGRESS_TIMEOUT = Duration.ofMinutes(10);

    /**
     * Returns the status of a version's rollout. Throws if there is no such cluster.
     *
     * @param now cluster time
     */
    public static RolloutStatus of(Resources resources, String clusterId, int version, Instant now) {
        ElasticSpec spec = ElasticSpec.of(
                        resources.require(CoreKinds.CLUSTER, clusterId).spec())
                .orElseThrow();
        ElasticState state =
                ElasticState.of(resources.view(), clusterId).orElseGet(() -> ElasticState.first(spec.initialSize()));
        return RolloutFacts.read(resources, clusterId, spec, state, version).status(now);
    }

    /** Returns the status of a specification's own version. The specification and the state need not be stored yet. */
    public static RolloutStatus current(
            Resources resources, String clusterId, ElasticSpec spec, ElasticState state, Instant now) {
        return RolloutFacts.read(resources, clusterId, spec, state, spec.version())
                .status(now);
    }

    /** Returns the status of the newest version, which is not the current one after a rollback. */
    public static RolloutStatus latest(
            Resources resources, String clusterId, ElasticSpec spec, ElasticState state, Instant now) {
        return RolloutFacts.read(resources, clusterId, spec, state, Math.max(spec.version(), state.refused()))
                .status(now);
    }

    /** Returns how long a rollout with these settings may go without progress. */
    public static Duration progressTimeout(ElasticSpec spec) {
        LifecyclePolicy lifecycle = spec.lifecycle();
        return PROGRESS_TIMEOUT
                .plus(lifecycle.timeout(true))
                .plusSeconds(spec.rollout().minReady())
                .plus(spec.listener().drainTimeout())
                .plusSeconds(lifecycle.releaseCommand().isEmpty() ? 0 : lifecycle.releaseTimeoutSeconds());
    }

    /** Returns whether the rollout is complete, and the last instance of any other version is gone. */
    public boolean isSettled() {
        return phase == RolloutPhase.COMPLETE && outdated == 0;
    }
}
