package dev.covey.agent.guests.migration;

import dev.covey.agent.guests.instances.InstanceException;
import dev.covey.agent.guests.transfer.TransferChannel;
import dev.covey.wire.v1.InstanceItem;
import dev.covey.wire.v1.MigrationOffer;
import dev.covey.wire.v1.TransferRequest;
import java.io.IOException;

/** What an engine contributes to a migration. The caller holds the instance's lock. Calls block. */
public interface MigrationEngine {

    /** Describes an instance for the target, and throws if it cannot move as it is. */
    MigrationOffer offer(InstanceItem instance) throws InstanceException, IOException;

    /**
     * Copies the instances and leaves them stopped or paused. After a failure, the reconciler's next step resumes or
     * restarts them.
     */
    void send(OutgoingGroup group) throws InstanceException, IOException;

    /** Replaces what is left of the instance here with one that waits for the source's data. */
    Arrival receive(InstanceItem instance, MigrationOffer offer) throws InstanceException, IOException;

    /** An instance that is arriving. */
    interface Arrival {
        /** Serves a connection with one of the engine's own purposes, on that connection's thread. */
        void serve(TransferRequest.Purpose purpose, TransferChannel channel) throws IOException;

        /** Returns once the instance is complete, so that starting it continues where it stopped. */
        void finish() throws InstanceException, IOException;

        /** Discards what has arrived. */
        void abort() throws InstanceException, IOException;
    }
}
