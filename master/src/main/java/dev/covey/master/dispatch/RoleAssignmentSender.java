package dev.covey.master.dispatch;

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
            if (!of(session).equals(session.office)) {
                context.barrier().then(session.key("office"), () -> send(session));
            }
        }
    }

    /** Sends a node its role assignment. Leadership must have just been confirmed. */
    void send(AgentSession session) {
        session.office = of(session);
        session.send(FromMaster.newBuilder().setOffice(session.office));
    }

    /** Builds a node's role assignment. Only current and recent masters are looked up in Raft. */
    private RoleAssignment of(AgentSession session) {
        String node = session.node();
        boolean master = context.member(node).filter(n -> n.spec().master()).isPresent();
        boolean was = session.office == null || session.office.getMember();
        return RoleAssignment.newBuilder()
                .setMaster(master)
                .setMember((master || was) && context.ports().group().test(node))
                .build();
    }
}
