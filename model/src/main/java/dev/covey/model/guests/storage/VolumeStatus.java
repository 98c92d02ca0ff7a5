package dev.covey.model.guests.storage;

import dev.covey.model.OmitsAbsentFields;
import dev.covey.model.ResourceStatus;
import dev.covey.model.StateEnum;
import java.time.Instant;
import java.util.Optional;

/**
 * The observed state and the location of a volume.
 *
 * @param why the reason for the state, or why replication fails; empty if all is well
 * @param generation of the specification that its worker has applied
 * @param replica present while replication is configured
 * @param failover the latest one, if there was any
 * @param writesEnded since when its singleton has been stopped or without a lease; a failover loses the writes up to
 *     then
 * @param space absent until its worker has measured it
 */
public record VolumeStatus(
        State state,
        String why,
        long generation,
        Location location,
        Optional<Replica> replica,
        Optional<Failover> failover,
        Optional<Instant> writesEnded,
        Optional<VolumeSpace> space)
        implements ResourceStatus {

    /** Creates the status of a volume whose space is unknown. */
    public VolumeStatus(
            State state,
            String why,
            long generation,
            Location location,
            Optional<Replica> replica,
            Optional<Failover> failover,
            Optional<Instant> writesEnded) {
        this(state, why, generation, location, replica, failover, writesEnded, Optional.empty());
    }

    /** Returns the status of a volume whose worker has yet to report on the disk at a location. */
    public static VolumeStatus pendingAt(Location location, Optional<VolumeSpace> space) {
        return new VolumeStatus(
                State.PENDING, "", 0, location, Optional.empty(), Optional.empty(), Optional.empty(), space);
    }

    /** Returns a copy with the space. A lack of it shows in the state and the reason, unless there is another fault. */
    public VolumeStatus withSpace(Optional<VolumeSpace> next) {
        Optional<VolumeSpace> shown = next.filter(each -> state == State.READY && (each.isFull() || why.isEmpty()));
        return new VolumeStatus(
                shown.filter(VolumeSpace::isFull).isPresent() ? State.DEGRADED : state,
                shown.map(VolumeSpace::why).orElse(why),
                generation,
                location,
                replica,
                failover,
                writesEnded,
                next);
    }

    /** Returns whether a lack of space is all that is wrong. */
    public boolean lacksOnlySpace() {
        return !why.isEmpty() && space.filter(each -> each.why().equals(why)).isPresent();
    }

    /** The lifecycle states of a volume. */
    public enum State implements StateEnum {
        /** It has no worker yet, or its worker is creating it. */
        PENDING,
        READY,
        /** It can be used, but it is full, or the replica that it should have is lost or too old. */
        DEGRADED,
        FAILED,
        /** Its worker is not responding. */
        UNREACHABLE,
        /** Using it could lose writes, so its instance waits for a worker or for an administrator's decision. */
        BLOCKED,
        DELETING;

        /** Returns whether the volume's own copy is in order, whatever the state of its replica. */
        public boolean isUsable() {
            return this == READY || this == DEGRADED;
        }
    }

    /**
     * Where the current data of a volume is.
     *
     * @param node id of the only worker that may open it; empty while it has none
     * @param copy the name of the data in that worker's pool
     * @param provisioned whether the copy was ever created; from then on it is never created again
     * @param released whether another worker may take over this volume of a shared pool
     * @param previousNode id of the worker that had it before; empty if it never moved
     * @param failovers how often a replica has taken the place of the volume
     * @param moves how often it has changed workers; of two copies, the one with more moves is the newer
     * @param incarnation the last incarnation of the cluster that has known this to be the newest copy
     * @param replicaCopy the name of the replica's data, if that is not derived from {@code failovers}
     */
    @OmitsAbsentFields
    public record Location(
            String node,
            String copy,
            boolean provisioned,
            boolean released,
            String previousNode,
            int failovers,
            int moves,
            long incarnation,
            Optional<String> replicaCopy) {
        /** Creates a location whose replica has the derived name. */
        public Location(
                String node,
                String copy,
                boolean provisioned,
                boolean released,
                String previousNode,
                int failovers,
                int moves,
                long incarnation) {
            this(node, copy, provisioned, released, previousNode, failovers, moves, incarnation, Optional.empty());
        }

        /** Returns the same location with another name for the replica's data. */
        public Location withReplicaCopy(Optional<String> name) {
            return new Location(node, copy, provisioned, released, previousNode, failovers, moves, incarnation, name);
        }

        /** Returns the location after a move to another worker. */
        public Location movedTo(String otherNode, String otherCopy) {
            return new Location(
                    otherNode, otherCopy, provisioned, false, node, failovers, moves + 1, incarnation, replicaCopy);
        }

        /** Returns the location after a failover to the replica. */
        public Location failedOverTo(String otherNode, String replica) {
            return new Location(otherNode, replica, true, false, node, failovers + 1, moves + 1, incarnation);
        }
    }

    /**
     * The standby copy of a volume.
     *
     * @param node id of its worker
     * @param dataFrom when its data was current; absent until the first replication is complete
     */
    public record Replica(String node, Optional<Instant> dataFrom) {}

    /**
     * A switch to the replica after the volume's worker was lost.
     *
     * @param dataFrom writes between this time and the failover are missing from the volume
     */
    public record Failover(Instant at, Instant dataFrom) {}
}
