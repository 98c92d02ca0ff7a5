package dev.covey.store.peer;

import dev.covey.store.proto.MemberStatus;
import java.util.Optional;

/**
 * What the last poll found out about another member.
 *
 * @param status its last report; all defaults before the first
 * @param rolledBack whether it runs from an outdated copy of its data directory
 * @param caughtUp whether it has applied nearly all that was committed here one poll earlier
 * @param healthyAt when its etcd last ran with sound data, in monotonic nanoseconds
 */
public record PeerState(
        Reachability reachability,
        MemberStatus status,
        boolean rolledBack,
        boolean caughtUp,
        Optional<Long> healthyAt) {

    /** A member that has never answered. */
    public static final PeerState UNKNOWN =
            new PeerState(Reachability.SILENT, MemberStatus.getDefaultInstance(), false, false, Optional.empty());

    /** How the last poll ended. */
    public enum Reachability {
        /** It answered. */
        CONNECTED,
        /** Nothing came back: it may be busy, cut off or switched off. */
        SILENT,
        /** Its machine refused the connection, so its process has ended. */
        REFUSED
    }

    /** Returns whether it answered the last poll. */
    public boolean isConnected() {
        return reachability == Reachability.CONNECTED;
    }

    /** Returns whether it can take part in Raft. */
    public boolean isHealthy() {
        return isConnected() && status.getRunning() && !rolledBack;
    }

    /** Returns whether it is known to be down, and not merely slow. */
    public boolean isDown() {
        return reachability == Reachability.REFUSED || (isConnected() && !status.getRunning());
    }

    PeerState lost(Reachability how) {
        return new PeerState(how, status, rolledBack, false, healthyAt);
    }
}
