package dev.covey.master.elastic.control;

import dev.covey.master.elastic.settings.CronSchedule;
import dev.covey.master.guests.groups.ElasticState;
import dev.covey.master.guests.groups.JobRun;
import dev.covey.master.guests.groups.JobRun.RunState;
import dev.covey.master.guests.groups.JobRun.RunTrigger;
import dev.covey.model.ShellWords;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.EventSpec;
import dev.covey.model.elastic.WorkloadShape;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.resource.TransactionBuilder;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;

/**
 * Starts the runs of a job on its schedule. The runs that were missed while no master was active are made up for by
 * one. Two runs of the job's own command never overlap on schedule.
 */
record JobScheduler(JobRuns runs, ReconcileContext context, TransactionBuilder builder) {

    /** Starts the run that is due, if one is, and returns the next. */
    Optional<ElasticState.NextRun> reconcile(Optional<ElasticState.NextRun> planned) {
        String cron = runs.spec().jobs().cron();
        if (cron.isEmpty()) {
            return Optional.empty();
        }
        ZoneId zone = runs.resources().timeZone();
        if (planned.filter(next -> next.cron().equals(cron) && next.zone().equals(zone.getId()))
                .isPresent()) {
            if (context.time().isBefore(planned.get().at())
                    || runs.releasedVersion().isEmpty()) {
                return planned;
            }
            start();
        }
        return CronSchedule.next(cron, context.time(), zone)
                .map(at -> new ElasticState.NextRun(at, cron, zone.getId()));
    }

    private void start() {
        Optional<JobRun> previous = runs.running().stream().filter(this::isOwn).findFirst();
        if (previous.isPresent()) {
            event(
                    EventSpec.Severity.WARNING,
                    "job_skipped",
                    "skips a run, because '%s' has not ended."
                            .formatted(previous.get().name()));
        } else {
            var _ = runs.start(
                    context.id(runs.cluster().id() + " scheduled"),
                    RunTrigger.SCHEDULE,
                    runs.releasedVersion().orElseThrow(),
                    List.of(),
                    builder);
        }
    }

    /** Returns the status of a job whose last run has failed. One that was cancelled does not count. */
    Optional<ClusterStatus> failure() {
        return runs.list().stream()
                .filter(run -> isOwn(run) && run.state() != RunState.RUNNING)
                .filter(run -> !run.message().endsWith(JobRuns.CANCELLED))
                .findFirst()
                .filter(run -> run.state() == RunState.FAILED)
                .map(run -> new ClusterStatus(ClusterStatus.State.DEGRADED, explained(run), List.of()));
    }

    private static String explained(JobRun run) {
        return "%s See 'covey instance logs %s'.".formatted(run.message(), ShellWords.lastArgument(run.name()));
    }

    private boolean isOwn(JobRun run) {
        return runs.spec().shape() instanceof WorkloadShape.Job && run.command().isEmpty();
    }

    private void event(EventSpec.Severity severity, String reason, String text) {
        context.event(
                builder,
                new EventSpec(
                        severity,
                        reason,
                        runs.cluster().key().toString(),
                        "Job '%s' %s".formatted(runs.cluster().name(), text)));
    }
}
