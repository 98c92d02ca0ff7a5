package dev.covey.master.elastic.control;

import dev.covey.master.guests.groups.ElasticState;
import dev.covey.master.guests.groups.HealthCheckState;
import dev.covey.master.guests.groups.HealthCheckState.Trial;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.HealthCheck;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides whether a change of the current version's health check stays. It applies at once to the running instances of
 * that version, so a wrong path would take them all out of service. A check that comes with a new version needs no
 * guard, because the instances of earlier versions keep theirs.
 *
 * @param state before this pass
 * @param members of all versions, as they are now
 */
record HealthCheckGuard(ElasticSpec spec, ElasticState state, List<ElasticMember> members, Instant now) {

    /** A check that is replaced during its trial has passed, if an instance is still healthy after this time. */
    private static final Duration FIRST_REPORTS = Duration.ofSeconds(5);

    /** Load balancers get a new check and report on it well within this time, plus the check's own times. */
    private static final Duration REPORTS_WITHIN = Duration.ofSeconds(15);

    /** Returns the check to go back to, if no instance passes the one on trial. */
    Optional<HealthCheck> toRestore() {
        return next().filter(checks -> checks.trial().isPresent() && !isAnyHealthy())
                .map(HealthCheckState::passed);
    }

    /** Returns the state after this pass; empty if there is no check that could be restored. */
    Optional<HealthCheckState> next() {
        if (!spec.shape().hasWorkerBalancers() || !spec.listener().servesHttp()) {
            return Optional.empty();
        }
        HealthCheck wanted = HealthCheck.of(spec.listener());
        Optional<HealthCheckState> passing = Optional.of(HealthCheckState.passing(spec.version(), wanted));
        Optional<HealthCheckState> known = state.healthCheckOf(spec.version());
        if (known.isEmpty()) {
            return passing.filter(_ -> isAnyHealthy());
        }
        HealthCheckState before = known.get()
                .trial()
                .filter(replaced -> !replaced.check().equals(wanted)
                        && wasAnyHealthy()
                        && now.isAfter(replaced.since().plus(FIRST_REPORTS)))
                .map(replaced -> HealthCheckState.passing(spec.version(), replaced.check()))
                .orElse(known.get());
        if (before.passed().equals(wanted)) {
            return before.trial().isPresent() ? passing : Optional.of(before);
        }
        if (before.trial().isEmpty() && !wasAnyHealthy()) {
            // The old check fails too, and the new one may be the repair.
            return Optional.empty();
        }
        Trial trial = before.trial().filter(each -> each.check().equals(wanted)).orElse(new Trial(wanted, now));
        return isOver(trial) && isAnyHealthy()
                ? passing
                : Optional.of(
                        new HealthCheckState(spec.version(), before.passed(), Optional.of(trial), Optional.empty()));
    }

    private boolean isOver(Trial trial) {
        Duration length = REPORTS_WITHIN
                .plusSeconds(spec.listener().backend().healthIntervalSeconds())
                .plusSeconds(spec.listener().backend().healthTimeoutSeconds());
        return now.isAfter(trial.since().plus(length));
    }

    /** Returns the instances that have the check. */
    Stream<ElasticMember> checked() {
        return members.stream().filter(member -> member.version() == spec.version());
    }

    private boolean isAnyHealthy() {
        return checked().anyMatch(ElasticMember::isHealthy);
    }

    private boolean wasAnyHealthy() {
        return checked()
                .map(member -> state.seen().get(member.id()))
                .anyMatch(seen -> seen != null && seen.presence() == ElasticState.Presence.HEALTHY);
    }
}
