package dev.covey.master.cluster.membership.masters;

import dev.covey.master.cluster.membership.quorum.QuorumController;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandRunner;
import dev.covey.master.platform.metrics.ClusterMetrics;
import dev.covey.master.platform.operations.JobCommandRunner;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.operations.OperationJob;
import dev.covey.model.PluralForms;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.OperationSpec;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.runtime.quorum.QuorumMember;
import dev.covey.runtime.quorum.QuorumMembership;
import dev.covey.runtime.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces a master with a worker, either as a planned swap or as a stand-in for a lost master. A stand-in skips the
 * leadership transfer. Stages are idempotent, so the next active master can restart the job. A failure before the
 * transfer is rolled back.
 */
public final class SwapJob implements OperationJob {

    private static final Logger LOG = LoggerFactory.getLogger(SwapJob.class);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
    private static final Duration COPIED_WITHIN = Duration.ofMinutes(30);
    private static final Duration SETTLED_WITHIN = Duration.ofMinutes(2);
    private static final Duration FOLLOWED_WITHIN = Duration.ofSeconds(30);
    private static final int MAX_TRANSFERS = 8;

    private final Dependencies dependencies;
    private final String type;
    private final List<SwapStage> stages;

    /**
     * The job's dependencies.
     *
     * @param pause sleeps for the given duration
     */
    public record Dependencies(
            CommandRunner commands,
            QuorumMembership quorum,
            ClusterMetrics metrics,
            Clock clock,
            Consumer<Duration> pause) {}

    private SwapJob(Dependencies dependencies, String type, SwapStage... stages) {
        this.dependencies = dependencies;
        this.type = type;
        this.stages = List.of(stages);
    }

    /** Creates the job that replaces the active master with a worker. */
    public static SwapJob swap(Dependencies dependencies) {
        return new SwapJob(
                dependencies,
                OperationSpec.MASTER_SWAP,
                SwapStage.JOIN,
                SwapStage.VOTE,
                SwapStage.LEAD,
                SwapStage.FOLLOW,
                SwapStage.RETIRE);
    }

    /** Creates the job that replaces a lost master with a worker. */
    public static SwapJob standIn(Dependencies dependencies) {
        return new SwapJob(
                dependencies, OperationSpec.MASTER_STAND_IN, SwapStage.JOIN, SwapStage.VOTE, SwapStage.REPLACE);
    }

    @Override
    public String type() {
        return type;
    }

    @Override
    public List<String> stages() {
        return stages.stream().map(SwapStage::title).toList();
    }

    @Override
    public boolean resumable() {
        return true;
    }

    @Override
    public String run(JobContext context) throws InterruptedException {
        String to = context.spec().successor().orElseThrow();
        String from = context.spec().predecessor().orElseThrow();
        // A resumed job must not roll back once the old master has lost its role: both masters would be gone.
        if (!isDemoted(context, from) || !votes(to)) {
            promote(context, to);
        }
        if (stages.contains(SwapStage.FOLLOW)) {
            follow(context);
        } else if (isBack(context, from) && !isDemoted(context, from)) {
            undo(context, to);
            context.log("'%s' is back and keeps its place".formatted(name(context, from)));
            return from;
        }
        retire(context, from);
        return to;
    }

    private void promote(JobContext context, String to) throws InterruptedException {
        try {
            join(context, to);
            vote(context, to);
            if (stages.contains(SwapStage.LEAD)) {
                lead(context, to);
            }
        } catch (ProblemException e) {
            undo(context, to);
            throw e;
        }
    }

    private static boolean isDemoted(JobContext context, String from) {
        return context.resources()
                .get(CoreKinds.NODE, from)
                .filter(node -> !node.spec().mayVote())
                .isPresent();
    }

    private static boolean isBack(JobContext context, String lost) {
        return context.resources()
                .get(CoreKinds.NODE, lost)
                .filter(SwapJob::isReady)
                .isPresent();
    }

    private void join(JobContext context, String to) throws InterruptedException {
        begin(context, SwapStage.JOIN);
        command(context, "add", new AddMaster(to, context.operation()));
        until(
                context,
                COPIED_WITHIN,
                "node '%s' to have a copy of the database".formatted(name(context, to)),
                () -> votes(to) || dependencies.quorum().caughtUp(to));
    }

    private void vote(JobContext context, String to) throws InterruptedException {
        begin(context, SwapStage.VOTE);
        int after = dependencies.quorum().view().voters().size() + (votes(to) ? 0 : 1);
        if (after == 2) {
            context.log("until the old master is removed, losing either master blocks all writes");
        }
        until(context, SETTLED_WITHIN, "node '%s' to have a vote".formatted(name(context, to)), () -> votes(to));
    }

    /** Transfers leadership. This ends the leader term, and the new leader resumes the job. */
    private void lead(JobContext context, String to) throws InterruptedException {
        begin(context, SwapStage.LEAD);
        for (int attempt = 1; !leads(to); attempt++) {
            // The vote shows before its change has ended, and the group makes one change at a time.
            until(
                    context,
                    SETTLED_WITHIN,
                    "the change of masters to end",
                    () -> !dependencies.quorum().view().changing()
                            && !QuorumController.isPromoting(context.resources().view(), to));
            try {
                JobCommandRunner.await(dependencies.quorum().transferLeadership(to));
                context.step();
                return;
            } catch (ProblemException e) {
                // A transfer lasts one election timeout, which a starved machine may miss.
                if (attempt == MAX_TRANSFERS) {
                    throw e;
                }
                context.step();
            }
        }
        context.step();
    }

    /** Waits briefly for nodes to reconnect. Late ones find the new master on their own. */
    private void follow(JobContext context) throws InterruptedException {
        begin(context, SwapStage.FOLLOW);
        long since = dependencies.clock().nanos();
        // Fixed now, so that a node which is declared lost meanwhile still counts as missing.
        var expected = context.resources().list(CoreKinds.NODE).stream()
                .filter(SwapJob::isReady)
                .toList();
        while (!missing(expected).isEmpty() && dependencies.clock().since(since).compareTo(FOLLOWED_WITHIN) < 0) {
            context.step();
            dependencies.pause().accept(POLL_INTERVAL);
        }
        List<String> missing = missing(expected);
        context.log(
                missing.isEmpty()
                        ? "all nodes have reconnected"
                        : PluralForms.count(missing.size(), "node has", "nodes have")
                                + " not reconnected yet, such as '%s'".formatted(missing.getFirst()));
    }

    private List<String> missing(List<Resource<NodeSpec, NodeStatus>> nodes) {
        return nodes.stream()
                .filter(node -> dependencies.metrics().latest(node.id()).isEmpty())
                .map(Resource::name)
                .toList();
    }

    private void retire(JobContext context, String from) throws InterruptedException {
        begin(context, stages.getLast());
        if (context.resources().get(CoreKinds.NODE, from).isEmpty()) {
            return;
        }
        command(context, "remove", new RemoveMaster(from, context.operation()));
        until(
                context,
                SETTLED_WITHIN,
                "node '%s' to leave the masters".formatted(name(context, from)),
                () -> dependencies.quorum().view().member(from).isEmpty());
    }

    /** Rolls back only while this master leads; otherwise the next leader resumes the job. */
    private void undo(JobContext context, String to) throws InterruptedException {
        context.confirmLeadership();
        try {
            new JobCommandRunner(dependencies.commands())
                    .run(context, "undo", new RemoveMaster(to, context.operation()));
        } catch (ProblemException e) {
            LOG.warn("could not roll back the swap: {}", e.problem().message());
            context.log("rollback failed: " + e.problem().message());
        }
    }

    private static void begin(JobContext context, SwapStage stage) throws InterruptedException {
        context.stage(stage.title());
    }

    private void until(JobContext context, Duration bound, String what, BooleanSupplier so)
            throws InterruptedException {
        long since = dependencies.clock().nanos();
        while (!so.getAsBoolean()) {
            context.step();
            if (dependencies.clock().since(since).compareTo(bound) > 0) {
                throw new ProblemException(new Problem.Failed(
                        "swap_stuck",
                        "Timed out waiting for %s after %d s. See 'covey events'.".formatted(what, bound.toSeconds())));
            }
            dependencies.pause().accept(POLL_INTERVAL);
        }
    }

    private void command(JobContext context, String step, Command command) throws InterruptedException {
        context.step();
        new JobCommandRunner(dependencies.commands()).run(context, step, command);
    }

    private boolean votes(String node) {
        return dependencies
                .quorum()
                .view()
                .member(node)
                .filter(QuorumMember::votes)
                .isPresent();
    }

    private boolean leads(String node) {
        return dependencies.quorum().view().leader().filter(node::equals).isPresent();
    }

    private static boolean isReady(Resource<NodeSpec, NodeStatus> node) {
        return node.status().filter(s -> s.state() == NodeStatus.State.READY).isPresent();
    }

    private static String name(JobContext context, String node) {
        return context.resources().get(CoreKinds.NODE, node).map(Resource::name).orElse(node);
    }
}
