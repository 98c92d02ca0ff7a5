package dev.covey.master.cluster.deletion;

import dev.covey.master.platform.dispatch.AgentSession;
import dev.covey.master.platform.dispatch.DispatchContext;
import dev.covey.master.platform.dispatch.DispatchFeature;
import dev.covey.model.ClusterTombstone;
import dev.covey.wire.RefusalCodes;
import java.util.List;

/** Sends the workers away once the cluster's deletion is committed. For the dispatcher's thread. */
public record WorkerDismissal(DispatchContext context) implements DispatchFeature {

    @Override
    public void everySecond() {
        DeletionRecord.committed(context.dependencies().store().view()).ifPresent(this::dismissWorkers);
    }

    /** Masters and witnesses stay to keep the quorum; they find the tombstone in their own replica. */
    private void dismissWorkers(ClusterTombstone tombstone) {
        for (AgentSession session : List.copyOf(context.sessions().open())) {
            if (context.member(session.node())
                    .filter(node -> node.spec().mayVote())
                    .isEmpty()) {
                session.refuse(RefusalCodes.CLUSTER_DELETED, tombstone.notice(), true, null);
            }
        }
    }
}
