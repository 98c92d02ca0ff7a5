package dev.covey.master.cluster.membership;

import dev.covey.master.platform.dispatch.AgentSession;
import dev.covey.master.platform.dispatch.DispatchContext;
import dev.covey.model.Resource;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.wire.v1.FromMaster;
import dev.covey.wire.v1.RoleAssignment;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Sends each node its role whenever that changes. For one thread. */
final class RoleAssignmentSender {
    /** The role assignment last sent in a session. */
    private static final class SentRoles {
        @Nullable
        RoleAssignment last;
    }

    private final DispatchContext context;
    private final Predicate<String> group;

    RoleAssignmentSender(DispatchContext context, Predicate<String> group) {
        this.context = context;
        this.group = group;
    }

    /** Sends changed role assignments after confirming leadership. */
    void sendChanges() {
        for (AgentSession session : context.sessions().open()) {
            if (!of(session).equals(sent(session).last)) {
                context.barrier().then(session.key("roles"), () -> send(session));
            }
        }
    }

    /** Sends a node its role assignment. Leadership must have just been confirmed. */
    void send(AgentSession session) {
        RoleAssignment roles = of(session);
        sent(session).last = roles;
        session.send(FromMaster.newBuilder().setRoles(roles));
    }

    /** Builds a node's role assignment. Only current and recent masters are looked up in Raft. */
    private RoleAssignment of(AgentSession session) {
        String node = session.node();
        Optional<NodeSpec> spec = context.member(node).map(Resource::spec);
        boolean master = spec.filter(NodeSpec::master).isPresent();
        RoleAssignment last = sent(session).last;
        boolean was = last == null || last.getMember();
        return RoleAssignment.newBuilder()
                .setMaster(master)
                .setMember((master || was) && group.test(node))
                .addAllPurposes(spec.map(NodeSpec::servedPurposes).orElse(List.of()))
                .build();
    }

    private static SentRoles sent(AgentSession session) {
        return session.attachment(SentRoles.class, SentRoles::new);
    }
}
