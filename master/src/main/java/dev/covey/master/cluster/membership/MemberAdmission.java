package dev.covey.master.cluster.membership;

import dev.covey.master.platform.dispatch.AgentSession;
import dev.covey.master.platform.dispatch.DispatchContext;
import dev.covey.master.platform.dispatch.NodeAdmission;
import dev.covey.master.platform.version.FeatureLevel;
import dev.covey.master.platform.version.RecoveryRecord;
import dev.covey.model.Epoch;
import dev.covey.model.Problem;
import dev.covey.model.Resource;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.runtime.store.StoreView;
import dev.covey.wire.v1.Register;
import java.time.Duration;
import java.util.Optional;

/**
 * Decides whether to admit an agent that registers. It detects versions that are too old, clones of a node, and nodes
 * from before or after a recovery. For one thread.
 */
public final class MemberAdmission implements NodeAdmission {
    private final DispatchContext context;
    private final DuplicateDetector duplicates;

    public MemberAdmission(DispatchContext context) {
        this.context = context;
        this.duplicates = new DuplicateDetector(context);
    }

    @Override
    public Duration nodeTimeout() {
        return MembershipController.nodeTimeout(context.resources());
    }

    @Override
    public boolean admit(AgentSession session, Register register, Resource<NodeSpec, NodeStatus> node) {
        // An unreadable level must not lock all nodes out.
        Optional<Problem> tooOld = context.resources()
                .faults()
                .isolate(() -> FeatureLevel.of(context.resources().view()))
                .orElse(FeatureLevel.oldest())
                .refusal(register.getVersion());
        if (tooOld.isPresent()) {
            session.refuse(
                    tooOld.get().code(),
                    tooOld.get().message() + " Run 'covey upgrade local --force' on this node.",
                    false,
                    null);
            return false;
        }
        return duplicates.admit(session, register, node);
    }

    @Override
    public Optional<String> whyLeftOutside(String node, Epoch seen) {
        StoreView view = context.dependencies().store().view();
        Optional<RecoveryRecord> excluding = RecoveryRecord.without(view, node);
        boolean sameIncarnation = seen.equals(Epoch.NONE)
                || seen.incarnation() == context.term().epoch().incarnation();
        if (excluding.isEmpty() && sameIncarnation) {
            return Optional.empty();
        }
        return Optional.of(excluding
                .or(() -> RecoveryRecord.all(view).reversed().stream().findFirst())
                .map(recovery -> recovery.explanation(node))
                .orElse("The cluster was restored to a state without this node."));
    }

    @Override
    public void sawLaterIncarnation(Resource<NodeSpec, NodeStatus> node, Epoch seen) {
        new RivalIncarnation(
                        seen.incarnation(),
                        node.name(),
                        context.dependencies().time().now())
                .put(context.dependencies().store().view())
                .ifPresent(context.reports()::write);
    }
}
