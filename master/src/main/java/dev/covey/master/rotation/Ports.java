package dev.covey.master.rotation;

import dev.covey.master.command.Command;
import dev.covey.master.command.Commands;
import dev.covey.master.control.operations.JobContext;
import dev.covey.master.control.operations.Steps;
import dev.covey.model.NodeSpec;
import dev.covey.model.NodeStatus;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import dev.covey.runtime.quorum.Quorum;
import dev.covey.runtime.quorum.QuorumView;
import dev.covey.runtime.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * What rotations work with.
 *
 * @param pause lets that much time pass
 */
public record Ports(Commands commands, Quorum quorum, Clock clock, Consumer<Duration> pause) {

    private static final Duration LOOK_AGAIN = Duration.ofMillis(200);
    private static final Duration WITHIN = Duration.ofMinutes(3);
    private static final int MOST_NAMES = 5;

    /**
     * Runs a command in the name of who asked for the operation.
     *
     * @param step unique in the attempt
     */
    void command(JobContext context, String step, Command command) throws InterruptedException {
        context.step();
        new Steps(commands).run(context, step, command);
    }

    /** Takes something back though the operation was cancelled. */
    void undo(JobContext context, Command command) throws InterruptedException {
        context.scope().confirmNow();
        new Steps(commands).run(context, "undo", command);
    }

    /** Whether somebody has asked the operation to stop. */
    boolean isCancelled(JobContext context) {
        return context.resources()
                .get(Type.OPERATION, context.operation())
                .filter(operation -> operation.spec().cancelled())
                .isPresent();
    }

    /** Whether every member of the masters' group answers and keeps up, as its leader sees it. */
    boolean allMastersAreHere() {
        QuorumView view = quorum.view();
        return view.members().stream()
                .filter(member -> !member.leads())
                .allMatch(member -> view.answers(member) && quorum.caughtUp(member.node()));
    }

    /** The nodes that are there now. */
    static List<Resource<NodeSpec, NodeStatus>> ready(JobContext context) {
        return context.resources().list(Type.NODE).stream().filter(Ports::isReady).toList();
    }

    static boolean isReady(Resource<NodeSpec, NodeStatus> node) {
        return node.status().filter(s -> s.state() == NodeStatus.State.READY).isPresent();
    }

    /**
     * Waits for all nodes that are there. Who goes away meanwhile is not waited for.
     *
     * @param nodes asked again and again
     * @param what they are to do, for a person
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
            List<String> missing =
                    nodes.get().stream().filter(done.negate()).map(Resource::name).toList();
            if (missing.isEmpty()) {
                return;
            }
            if (clock.since(since).compareTo(WITHIN) > 0) {
                throw stuck(what, missing);
            }
            pause.accept(LOOK_AGAIN);
        }
    }

    private static ProblemException stuck(String what, List<String> missing) {
        String names = String.join(", ", missing.subList(0, Math.min(MOST_NAMES, missing.size())));
        String others =
                missing.size() > MOST_NAMES
                        ? " and %d more".formatted(missing.size() - MOST_NAMES)
                        : "";
        return new ProblemException(
                new Problem.Failed(
                        "rotation_stuck",
                        "Expected all nodes to %s within %d s, but these have not: %s%s. See 'covey events'; a retry resumes from this step."
                                .formatted(what, WITHIN.toSeconds(), names, others)));
    }
}
