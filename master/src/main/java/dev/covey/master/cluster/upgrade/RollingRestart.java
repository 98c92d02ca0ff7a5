package dev.covey.master.cluster.upgrade;

import dev.covey.master.cluster.membership.ObservedNode;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.runtime.quorum.FaultTolerance;
import dev.covey.runtime.quorum.QuorumMember;
import dev.covey.runtime.quorum.QuorumMembership;
import dev.covey.runtime.quorum.QuorumView;
import dev.covey.runtime.time.Clock;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The steps that every job needs which restarts the nodes one at a time. They keep the quorum, and move the job to
 * another master before its own node restarts. Blocks; for the job's thread.
 *
 * @param stopped makes the job's failure from a sentence about its cause
 */
record RollingRestart(
        JobContext context,
        QuorumMembership quorum,
        Clock clock,
        Consumer<Duration> pause,
        Function<String, Problem> stopped) {

    private static final Duration POLL = Duration.ofMillis(500);
    private static final Duration QUORUM_TIMEOUT = Duration.ofMinutes(2);

    /** Returns false if quorum depends on the node only because another voter is unreachable. */
    static boolean mayRestart(QuorumView quorum, String node) {
        FaultTolerance tolerance = quorum.tolerance(_ -> "");
        return quorum.member(node)
                        .filter(QuorumMember::votes)
                        .filter(quorum::isReachable)
                        .isEmpty()
                || tolerance.mayLose() > 0
                || tolerance.reached() == tolerance.votes().size();
    }

    /**
     * Waits until the node with this id may restart. If it is the active master, this ends the leader term, and the
     * successor resumes the job.
     */
    void awaitTurn(String node, String name) throws InterruptedException {
        await(
                name,
                "be able to restart without losing quorum",
                QUORUM_TIMEOUT,
                () -> Optional.of(quorum.view())
                        .filter(view -> !view.changing() && mayRestart(view, node))
                        .filter(view -> !isAnotherVoterLeaving(view, node)));
        CommandPreconditions.unlocked(context.resources());
        if (node.equals(quorum.view().self())) {
            handOver(name);
        }
    }

    /** Waits until a node that has a copy of the database follows the active master again. */
    void awaitDatabase(String node, String name) throws InterruptedException {
        await(
                name,
                "catch up with the database",
                QUORUM_TIMEOUT,
                () -> Optional.of(quorum.view())
                        .filter(view -> view.member(node).isEmpty() || quorum.caughtUp(node)));
    }

    /** A voter whose machine shuts down stays reachable while its singletons move away. */
    private boolean isAnotherVoterLeaving(QuorumView view, String node) {
        return view.member(node).filter(QuorumMember::votes).isPresent()
                && view.voters().stream()
                        .filter(voter -> !voter.node().equals(node))
                        .flatMap(voter ->
                                context
                                        .resources()
                                        .get(CoreKinds.NODE, voter.node())
                                        .flatMap(Resource::status)
                                        .stream())
                        .anyMatch(NodeStatus::stopsMachine);
    }

    /** Prefers a standby that an upgrade has changed already. Returns if no standby can lead. */
    private void handOver(String name) throws InterruptedException {
        QuorumView view = quorum.view();
        UpgradeState state = new UpgradeState(context.resources());
        String own = ObservedNode.of(state.resources().view(), view.self()).version();
        var successor = state.nodes().stream()
                .filter(node -> node.spec().master() && !node.id().equals(view.self()))
                .filter(node -> view.member(node.id())
                        .filter(QuorumMember::votes)
                        .filter(view::isReachable)
                        .isPresent())
                .max(Comparator.comparing(node -> !state.version(node).equals(own)));
        if (successor.isPresent()) {
            context.log("handing over to '%s'".formatted(successor.get().name()));
            // Repeats a failed transfer. After a successful one, the wait's leadership check throws.
            await(name, "hand over", QUORUM_TIMEOUT, () -> {
                quorum.transferLeadership(successor.get().id())
                        .handle((_, _) -> true)
                        .toCompletableFuture()
                        .join();
                return Optional.empty();
            });
        }
    }

    /** Returns the first result of a probe, or fails the job. {@code what} completes "Node 'x' did not". */
    <T> T await(String name, String what, Duration timeout, Supplier<Optional<T>> probe) throws InterruptedException {
        return poll(timeout, probe)
                .orElseThrow(
                        () -> stop("Node '%s' did not %s within %d s.".formatted(name, what, timeout.toSeconds())));
    }

    /** Returns the first result of a probe; empty after the timeout. Throws if the job must end. */
    <T> Optional<T> poll(Duration timeout, Supplier<Optional<T>> probe) throws InterruptedException {
        long since = clock.nanos();
        while (clock.since(since).compareTo(timeout) < 0) {
            context.step();
            Optional<T> result = probe.get();
            if (result.isPresent()) {
                return result;
            }
            pause.accept(POLL);
        }
        return Optional.empty();
    }

    /** Returns the exception that fails the job for this reason. */
    ProblemException stop(String why) {
        return new ProblemException(stopped.apply(why));
    }
}
