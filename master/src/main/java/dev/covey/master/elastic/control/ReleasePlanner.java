package dev.covey.master.elastic.control;

import dev.covey.master.guests.groups.ElasticState;
import dev.covey.master.guests.groups.JobRun;
import dev.covey.master.guests.groups.JobRun.RunState;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.WorkloadShape;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.List;
import java.util.Optional;

/**
 * Runs the release command once for each new version, and holds the version back until it has succeeded.
 *
 * @param state before this pass
 */
public record ReleasePlanner(JobRuns runs, ElasticState state, ReconcileContext context) {
    /** Returns whether no instance of the current version may start yet. */
    public static boolean blocks(ElasticSpec spec, ElasticState state) {
        boolean due = !spec.lifecycle().releaseCommand().isEmpty()
                && spec.rollbackTo().isEmpty()
                && state.release()
                        .filter(run -> run.is(spec.version(), RunState.SUCCEEDED))
                        .isEmpty();
        return !state.hasProven(spec.version()) && (due || running(state).isPresent());
    }

    /** Starts the command or notes its end. Returns the run if it has changed. */
    Optional<JobRun> reconcile(List<JobRun> ended, TransactionBuilder builder) {
        // A newer version waits for it too: an interrupted migration does more harm than a delay.
        Optional<JobRun> running = running(state);
        if (running.isPresent()) {
            return ended.stream()
                    .filter(run -> run.instance().equals(running.get().instance()))
                    .findFirst();
        }
        return blocks(runs.spec(), state)
                        && state.failedRelease(runs.spec().version()).isEmpty()
                ? Optional.of(start(builder))
                : Optional.empty();
    }

    /** Returns a sentence for the cluster's status while the command holds a version back. */
    Optional<String> notice() {
        return state.release()
                .filter(_ -> blocks(runs.spec(), state))
                .map(run -> run.state() == RunState.RUNNING
                        ? (run.message() + " " + runs.why(run)).strip()
                        : run.message() + retryAdvice(runs.spec()));
    }

    /** Returns the sentence that follows a failure of the release command. {@code covey job} has no roll-outs. */
    static String retryAdvice(ElasticSpec spec) {
        return " To run it again, use 'covey %s rollout'."
                .formatted(spec.shape() instanceof WorkloadShape.Service ? "service" : "cluster");
    }

    private static Optional<JobRun> running(ElasticState state) {
        return state.release().filter(run -> run.state() == RunState.RUNNING);
    }

    private JobRun start(TransactionBuilder builder) {
        ElasticSpec spec = runs.spec();
        return runs.start(
                context.id(runs.cluster().id() + " release " + spec.version()),
                JobRun.RunTrigger.RELEASE,
                new ElasticState.Version(spec.version(), spec.member()),
                spec.lifecycle().releaseArguments(),
                builder);
    }
}
