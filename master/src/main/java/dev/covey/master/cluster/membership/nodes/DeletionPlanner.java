package dev.covey.master.cluster.membership.nodes;

import dev.covey.master.cluster.membership.DeleteNode;
import dev.covey.master.cluster.membership.masters.VoterRemovalCheck;
import dev.covey.master.cluster.workloads.NodeWorkloads;
import dev.covey.master.platform.api.LiveState;
import dev.covey.master.platform.api.PlanView;
import dev.covey.model.Resource;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.runtime.quorum.QuorumView;
import dev.covey.runtime.resource.Resources;
import java.util.ArrayList;
import java.util.List;

/** Describes the removal of a node or a master for {@code ?plan=true}, without changing anything. Not thread-safe. */
final class DeletionPlanner {

    private final Resources resources;
    private final LiveState live;
    private final NodeWorkloads workloads;
    private final List<Resource<?, ?>> removes = new ArrayList<>();
    private final List<String> effects = new ArrayList<>();

    DeletionPlanner(Resources resources, LiveState live, NodeWorkloads workloads) {
        this.workloads = workloads;
        this.resources = resources;
        this.live = live;
    }

    PlanView node(Resource<NodeSpec, NodeStatus> node) {
        describe(node);
        return PlanView.deletion(removes, effects).checkedBy(() -> checkRemovable(node, false));
    }

    PlanView compromised(Resource<NodeSpec, NodeStatus> node, CompromiseResponse response) {
        describe(node);
        effects.addAll(response.describe(resources, node));
        return PlanView.deletion(removes, effects).checkedBy(() -> checkRemovable(node, true));
    }

    private void describe(Resource<NodeSpec, NodeStatus> node) {
        removes.add(node);
        removes.addAll(DeleteNode.parts(resources, node.id()));
        effects.addAll(workloads.describeRemoval(resources, node.id()));
        if (node.spec().mayVote()) {
            effects.add(oneLess(node));
        }
    }

    /** Returns the effects of demoting a master to worker. */
    PlanView master(Resource<NodeSpec, NodeStatus> node) {
        effects.add(
                "Node '%s' continues as a worker; its copy of the database and its master keys".formatted(node.name())
                        + " are deleted.");
        effects.add(oneLess(node));
        QuorumView group = live.quorum().view();
        if (group.leader().filter(node.id()::equals).isPresent()) {
            effects.add("It is the active master and hands over to another one first.");
        }
        return PlanView.deletion(removes, effects).checkedBy(() -> checkRemovable(node, false));
    }

    private String oneLess(Resource<NodeSpec, NodeStatus> node) {
        VoterRemovalCheck.ToleranceChange change =
                new VoterRemovalCheck(live.quorum().view(), resources).of(node);
        String tolerance = change.after() == change.before()
                ? ""
                : "; it may lose %d more instead of %d".formatted(change.after(), change.before());
        return "The cluster has one %s less%s.".formatted(VoterRemovalCheck.word(node.spec()), tolerance);
    }

    private void checkRemovable(Resource<NodeSpec, NodeStatus> node, boolean abandon) {
        DeleteNode.check(resources, node, "");
        if (!abandon) {
            DeleteNode.checkEmpty(resources, node, workloads);
        }
        if (node.spec().mayVote()) {
            new VoterRemovalCheck(live.quorum().view(), resources).check(node, false);
        }
    }
}
