package dev.covey.master.dispatch;

import dev.covey.wire.v1.FromMaster;
import dev.covey.wire.v1.Office;

/** Sends each node its role whenever that changes. For one thread. */
final class Offices {
    private final Room room;

    Offices(Room room) {
        this.room = room;
    }

    /** Sends changed role assignments after confirming leadership. */
    void look() {
        for (Session session : room.sessions().open()) {
            if (!of(session).equals(session.office)) {
                room.confirmations().then(session.key("office"), () -> tell(session));
            }
        }
    }

    /** Sends a node its role assignment. Leadership must have just been confirmed. */
    void tell(Session session) {
        session.office = of(session);
        session.send(FromMaster.newBuilder().setOffice(session.office));
    }

    /** Builds a node's role assignment. Only current and recent masters are looked up in Raft. */
    private Office of(Session session) {
        String node = session.node();
        boolean master = room.member(node).filter(n -> n.spec().master()).isPresent();
        boolean was = session.office == null || session.office.getMember();
        return Office.newBuilder()
                .setMaster(master)
                .setMember((master || was) && room.ports().group().test(node))
                .build();
    }
}
