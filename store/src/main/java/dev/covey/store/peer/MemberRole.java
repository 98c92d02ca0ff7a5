package dev.covey.store.peer;

import dev.covey.store.proto.MemberStatus;

/** The part of a member's status that the others must learn at once, because elections and forwarding depend on it. */
record MemberRole(boolean running, String leader, String silentLeader, long term, int members, String damage) {

    static MemberRole of(MemberStatus status) {
        return new MemberRole(
                status.getRunning(),
                status.getLeader(),
                status.getSilentLeader(),
                status.getTerm(),
                status.getMembersCount(),
                status.getDamage());
    }
}
