package dev.covey.master.cluster.membership.masters;

import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.ReadResult;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.quorum.QuorumMember;
import dev.covey.runtime.quorum.QuorumMembership;
import dev.covey.runtime.quorum.QuorumView;
import dev.covey.runtime.resource.Resources;
import java.time.Duration;
import java.util.Optional;

/** Handles requests to transfer leadership, and checks that a master can be removed safely. */
public final class LeadershipTransferHandler {

    private static final Problem DEPOSED = new Problem.Unavailable(
            "Another master has just taken over. Check which one is active and try again.", Duration.ofSeconds(1));

    private final CommandExecutor executor;
    private final QuorumMembership quorum;
    private final StoreSealer seals;
    private final IdGenerator ids;

    /** Creates the handler. */
    public LeadershipTransferHandler(
            CommandExecutor executor, QuorumMembership quorum, StoreSealer seals, IdGenerator ids) {
        this.executor = executor;
        this.quorum = quorum;
        this.seals = seals;
        this.ids = ids;
    }

    /** Transfers leadership to a standby. For a worker or observer, starts a swap that waits for confirmation. */
    public ApiResponse makeMaster(ApiCall call) {
        ReadResult result = executor.reading(call);
        Resource<NodeSpec, NodeStatus> node = result.resources().find(CoreKinds.NODE, call.variable("node"));
        CommandPreconditions.unlocked(result.resources());
        QuorumView view = quorum.view();
        if (!node.spec().master() || node.spec().observer()) {
            String active = view.leader().orElse("");
            return executor.accept(call, new StartSwap(ids.id(), node.id(), active, seals));
        }
        if (view.leader().filter(node.id()::equals).isEmpty()) {
            checkVoter(node, view);
            executor.execute(call, new RecordLeadershipTransfer(node.id()));
            handOver(call, node.id());
        }
        call.endDryRun("It is the active master already.");
        return executor.show(executor.reading(call), node);
    }

    /** Transfers leadership; tells the caller to retry if this master has lost it meanwhile. */
    private void handOver(ApiCall call, String to) {
        try {
            CommandExecutor.await(call, quorum.transferLeadership(to));
        } catch (ProblemException e) {
            throw e.problem().code().equals("not_leader") ? new ProblemException(DEPOSED) : e;
        }
    }

    private static void checkVoter(Resource<NodeSpec, NodeStatus> node, QuorumView view) {
        Optional<QuorumMember> member = view.member(node.id());
        if (member.filter(QuorumMember::votes).isEmpty()) {
            throw CommandPreconditions.conflict(
                    "not_a_standby",
                    "Node '%s' is not a standby master that votes.".formatted(node.name())
                            + " Wait for it to catch up, or for a third master to join: with two"
                            + " masters, only one votes. To make it active anyway, run 'covey"
                            + " master remove' and then 'covey master swap' for it.");
        }
    }

    /** Rejects removing the active master and, unless forced, any removal that reduces fault tolerance. */
    public void checkRemovable(String name, boolean forced) {
        Resources resources = executor.reader().local();
        Resource<NodeSpec, NodeStatus> node = resources.find(CoreKinds.NODE, name);
        QuorumView view = quorum.view();
        boolean others = view.voters().stream().anyMatch(m -> !m.node().equals(node.id()));
        if (view.leader().filter(node.id()::equals).isPresent() && others) {
            throw CommandPreconditions.conflict(
                    "active_master",
                    "Node '%s' is the active master. Make another master active first, with".formatted(node.name())
                            + " 'covey master transfer'.");
        }
        // DeleteNode refuses the last master, but not the only one that votes.
        if (others
                || resources.list(CoreKinds.NODE).stream()
                                .filter(n -> n.spec().master())
                                .count()
                        > 1) {
            VoterRemovalCheck check = new VoterRemovalCheck(view, resources);
            check.check(node, forced);
            check.checkMayStopAtOnce(node);
        }
    }
}
