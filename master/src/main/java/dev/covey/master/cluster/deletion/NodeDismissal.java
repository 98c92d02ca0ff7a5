package dev.covey.master.cluster.deletion;

import dev.covey.master.platform.dispatch.AgentSession;
import dev.covey.master.platform.dispatch.DispatchContext;
import dev.covey.master.platform.dispatch.DispatchFeature;
import dev.covey.model.cluster.ClusterTombstone;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.runtime.store.StoreView;
import dev.covey.wire.RefusalCodes;
import java.util.List;
import java.util.function.Predicate;

/**
 * Tells workers and witnesses that the cluster is deleted, by refusing their sessions. Workers are told once the
 * deletion is committed, and witnesses once it has finished. Masters need no message, because they find the tombstone
 * in their own replica. A witness cannot read its replica. For the dispatcher's thread.
 */
public record NodeDismissal(DispatchContext context) implements DispatchFeature {

    @Override
    public void everySecond() {
        StoreView view = context.dependencies().store().view();
        DeletionRecord.committed(view).ifPresent(tombstone -> {
            boolean needsQuorum = DeletionRecord.finished(view).isEmpty();
            dismissAllBut(needsQuorum ? NodeSpec::mayVote : NodeSpec::master, tombstone);
        });
    }

    private void dismissAllBut(Predicate<NodeSpec> stays, ClusterTombstone tombstone) {
        for (AgentSession session : List.copyOf(context.sessions().open())) {
            if (context.member(session.node())
                    .filter(node -> stays.test(node.spec()))
                    .isEmpty()) {
                session.refuse(RefusalCodes.CLUSTER_DELETED, tombstone.notice(), true, null);
            }
        }
    }
}
