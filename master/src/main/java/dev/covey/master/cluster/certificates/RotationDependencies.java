package dev.covey.master.cluster.certificates;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandRunner;
import dev.covey.master.platform.operations.JobCommandRunner;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.runtime.quorum.QuorumMembership;
import dev.covey.runtime.quorum.QuorumView;
import dev.covey.runtime.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The dependencies of key and CA rotations.
 *
 * @param pause sleeps for the given duration
 */
public record RotationDependencies(
        CommandRunner commands, QuorumMembership quorum, Clock clock, Consumer<Duration> pause) {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
    private static final Duration WITHIN = Duration.ofMinutes(3);
    private static final int MAX_NAMES = 5;

    /**
     * Runs a command on behalf of the operation's initiator.
     *
     * @param step unique within the attempt
     */
    void command(JobContext context, String step, Command command) throws InterruptedException {
        context.step();
        new JobCommandRunner(commands).run(context, step, command);
    }

    /** Runs a rollback command, even if the operation was cancelled. */
    void undo(JobContext context, Command command) throws InterruptedException {
        context.scope().confirmNow();
        new JobCommandRunner(commands).run(context, "undo", command);
    }

    /** Returns whether the operation was cancelled. */
    boolean isCancelled(JobContext context) {
        return context.resources()
                .get(CoreKinds.OPERATION, context.operation())
                .filter(operation -> operation.spec().cancelled())
                .isPresent();
    }

    /** Returns whether every Raft member is reachable and caught up. */
    boolean allMastersOnline() {
        QuorumView view = quorum.view();
        return view.members().stream()
                .filter(member -> !member.leads())
                .allMatch(member -> view.isReachable(member) && quorum.caughtUp(member.node()));
    }

    /** Returns the nodes that a rotation waits for: those that are ready, and those that are restarting. */
    static List<Resource<NodeSpec, NodeStatus>> ready(JobContext context) {
        return context.resources().complete().list(CoreKinds.NODE).stream()
                .filter(node ->
                        node.status().filter(NodeStatus::hasCurrentReports).isPresent())
                .toList();
    }

    /**
     * Waits until all supplied nodes are done.
     *
     * @param nodes re-evaluated on each poll, so nodes that go offline are skipped
     * @param what the expected action, for the error message
     */
    void until(
            JobContext context,
            String what,
            Supplier<List<Resource<NodeSpec, NodeStatus>>> nodes,
            Predicate<Resource<NodeSpec, NodeStatus>> done)
            throws InterruptedException {
        long since = clock.nanos();
        while (true) {
            context.step();
            List<String> missing = nodes.get().stream()
                    .filter(done.negate())
                    .map(Resource::name)
                    .toList();
            if (missing.isEmpty()) {
                return;
            }
            if (clock.since(since).compareTo(WITHIN) > 0) {
                throw stuck(what, missing);
            }
            pause.accept(POLL_INTERVAL);
        }
    }

    private static ProblemException stuck(String what, List<String> missing) {
        String names = String.join(", ", missing.subList(0, Math.min(MAX_NAMES, missing.size())));
        String others = missing.size() > MAX_NAMES ? " and %d more".formatted(missing.size() - MAX_NAMES) : "";
        return new ProblemException(new Problem.Failed(
                "rotation_stuck",
                "These nodes did not %s within %d s: %s%s. See 'covey events'; a retry resumes from this step."
                        .formatted(what, WITHIN.toSeconds(), names, others)));
    }
}
