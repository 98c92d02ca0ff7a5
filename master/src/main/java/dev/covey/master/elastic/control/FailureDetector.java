package dev.covey.master.elastic.control;

import dev.covey.master.guests.groups.ElasticState;
import dev.covey.master.guests.groups.JobRun;
import dev.covey.master.guests.instances.status.ObservedInstance;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.SecretBinding;
import dev.covey.runtime.resource.Resources;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether the current version of an elastic cluster has failed. A version that works never fails, once its
 * {@link VersionWatch} is over.
 *
 * @param state before this pass
 */
record FailureDetector(ElasticSpec spec, ElasticState state, Resources resources, Instant now) {
    private static final int MAX_CRASHES = 3;

    /** An instance that cannot be started moves to another worker within this time, if there is one. */
    private static final Duration FIRST_WORKER_TIMEOUT = Duration.ofSeconds(30);

    private static final Duration SECOND_WORKER_TIMEOUT = Duration.ofSeconds(10);

    /**
     * Returns why the version has failed: its release command has, or it has no healthy instance and one is hopeless.
     */
    Optional<ClusterVersion.Failure> detect(List<ElasticMember> members) {
        if (state.hasProven(spec.version()) && state.fallback().isEmpty()) {
            return Optional.empty();
        }
        Optional<InstanceSpec> restored = state.predecessorOf(spec.version()).map(ElasticState.Version::member);
        Optional<JobRun> release = state.failedRelease(spec.version());
        if (release.isPresent()) {
            return release.map(run -> new ClusterVersion.Failure(
                    RollbackNotice.message(resources, spec, restored, run), run.instance(), run.node()));
        }
        List<ElasticMember> fresh = members.stream()
                .filter(member -> member.version() == spec.version())
                .toList();
        if (fresh.stream().anyMatch(ElasticMember::isHealthy)) {
            return Optional.empty();
        }
        return fresh.stream()
                .sorted(Comparator.comparing(ElasticMember::createdAt))
                .flatMap(member -> cause(member).stream()
                        .map(cause -> new ClusterVersion.Failure(
                                RollbackNotice.message(
                                        resources,
                                        spec,
                                        restored,
                                        cause,
                                        resources.require(GuestKinds.INSTANCE, member.id())),
                                member.id(),
                                spec.shape().inCloud() ? "" : member.worker())))
                .findFirst();
    }

    private Optional<String> cause(ElasticMember member) {
        if (member.ended() && member.seen().crashCount() > 0) {
            return Optional.of("an instance has ended");
        }
        if (member.isOverdue(spec.lifecycle(), now)) {
            return Optional.of("its instances did not answer within " + DeadlineNotice.startup(spec.lifecycle()));
        }
        // A database restarts with its new password at the same time, and a roll-back would keep the old one.
        boolean rotated = state.predecessorOf(spec.version())
                .filter(proven -> SecretBinding.isRotated(proven.member(), spec.member()))
                .isPresent();
        int crashes = member.seen().crashCount();
        if (crashes >= MAX_CRASHES && !rotated) {
            return Optional.of("an instance crashed %d times".formatted(crashes));
        }
        return Optional.of("an instance could not be started").filter(_ -> isUnstartable(member));
    }

    private boolean isUnstartable(ElasticMember member) {
        var instance = resources.require(GuestKinds.INSTANCE, member.id());
        if (instance.spec().updatesInPlace() && state.proven().isPresent()) {
            // It has run here before, and no other worker will try it.
            return member.seen().crashCount() == 0
                    && member.hasBeen(ElasticState.Presence.SILENT, SECOND_WORKER_TIMEOUT, now)
                    && instance.status()
                            .filter(status -> status.state() == InstanceStatus.State.FAILED)
                            .isPresent();
        }
        boolean moved =
                instance.status().filter(status -> !status.before().isEmpty()).isPresent();
        return member.hasBeen(ElasticState.Presence.SILENT, moved ? SECOND_WORKER_TIMEOUT : FIRST_WORKER_TIMEOUT, now)
                && ObservedInstance.of(resources.view(), member.id())
                        .filter(report -> report.node().equals(member.worker()) && report.neverStarted())
                        .isPresent();
    }
}
