package dev.covey.master.elastic.control;

import dev.covey.master.guests.groups.ElasticState;
import dev.covey.master.guests.groups.HealthCheckState;
import dev.covey.master.guests.groups.HealthCheckState.HealthCheck;
import dev.covey.master.guests.groups.HealthCheckState.Trial;
import dev.covey.model.elastic.ElasticSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Decides whether a new health check stays. It applies at once to the running instances, so a wrong path would take
 * them all out of service. The trial of a check that comes with a new version lasts until that version has worked or
 * was rolled back, unless the running instances stay.
 *
 * @param state before this pass
 * @param rollout the phase of the latest rollout; asked only during a trial
 */
record HealthCheckGuard(ElasticSpec spec, ElasticState state, Supplier<RolloutPhase> rollout, Instant now) {

    /** A check that is replaced during its trial has passed, if an instance is still healthy after this time. */
    private static final Duration FIRST_REPORTS = Duration.ofSeconds(5);

    /** Load balancers get a new check and report on it well within this time, plus the check's own times. */
    private static final Duration REPORTS_WITHIN = Duration.ofSeconds(15);

    /** Returns the check to go back to, if no instance passes the one on trial. */
    Optional<HealthCheck> toRestore(List<ElasticMember> members) {
        return next(members)
                .filter(checks -> checks.trial().isPresent() && !anyHealthy(members) && instancesStay())
                .map(HealthCheckState::passed);
    }

    /** Returns the state after this pass; empty if there is no check that could be restored. */
    Optional<HealthCheckState> next(List<ElasticMember> members) {
        ElasticSpec.ListenerSpec listener = spec.listener();
        if (!spec.shape().hasWorkerBalancers()
                || listener.port() == 0
                || listener.protocol() != ElasticSpec.ListenerSpec.Protocol.HTTP) {
            return Optional.empty();
        }
        HealthCheck wanted = HealthCheck.of(listener);
        Optional<HealthCheckState> passing = Optional.of(HealthCheckState.passing(wanted));
        if (state.healthCheck().isEmpty()) {
            return passing.filter(_ -> anyHealthy(members));
        }
        HealthCheckState before = state.healthCheck()
                .get()
                .trial()
                .filter(replaced -> !replaced.check().equals(wanted)
                        && state.healthy() > 0
                        && now.isAfter(replaced.since().plus(FIRST_REPORTS)))
                .map(replaced -> HealthCheckState.passing(replaced.check()))
                .orElse(state.healthCheck().get());
        if (before.passed().equals(wanted)) {
            return before.trial().isPresent() ? passing : Optional.of(before);
        }
        if (before.trial().isEmpty() && state.healthy() == 0) {
            // The old check fails too, and the new one may be the repair.
            return Optional.empty();
        }
        Trial trial = before.trial().filter(each -> each.check().equals(wanted)).orElse(new Trial(wanted, now));
        return isOver(trial) && anyHealthy(members)
                ? passing
                : Optional.of(new HealthCheckState(before.passed(), Optional.of(trial), Optional.empty()));
    }

    private boolean isOver(Trial trial) {
        Duration length = REPORTS_WITHIN
                .plusSeconds(spec.listener().backend().healthIntervalSeconds())
                .plusSeconds(spec.listener().backend().healthTimeoutSeconds());
        return now.isAfter(trial.since().plus(length)) && instancesStay();
    }

    /** Returns whether no rollout is about to bring the instances for which the check may be meant. */
    private boolean instancesStay() {
        return state.hasProven(spec.version()) || rollout.get() == RolloutPhase.DEFERRED;
    }

    private static boolean anyHealthy(List<ElasticMember> members) {
        return members.stream().anyMatch(ElasticMember::isHealthy);
    }
}
