package dev.covey.master.cluster.dispatch;

import dev.covey.wire.v1.FromMaster;
import dev.covey.wire.v1.RoleAssignment;

/** Sends each node its role whenever that changes. For one thread. */
final class RoleAssignmentSender {
    private final DispatchContext context;

    RoleAssignmentSender(DispatchContext context) {
        this.context = context;
    }

    /** Sends changed role assignments after confirming leadership. */
    void sendChanges() {
        for (AgentSession session : context.sessions().open()) {
            if (!of(session).equals(session.roles)) {
                context.barrier().then(session.key("roles"), () -> send(session));
            }
        }
    }

    /** Sends a node its role assignment. Leadership must have just been confirmed. */
    void send(AgentSession session) {
        session.roles = of(session);
        session.send(FromMaster.newBuilder().setRoles(session.roles));
    }

    /** Builds a node's role assignment. Only current and recent masters are looked up in Raft. */
    private RoleAssignment of(AgentSession session) {
        String node = session.node();
        boolean master = context.member(node).filter(n -> n.spec().master()).isPresent();
        boolean was = session.roles == null || session.roles.getMember();
        return RoleAssignment.newBuilder()
                .setMaster(master)
                .setMember((master || was) && context.dependencies().group().test(node))
                .build();
    }
}
