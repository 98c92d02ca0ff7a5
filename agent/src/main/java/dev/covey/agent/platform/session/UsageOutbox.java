package dev.covey.agent.platform.session;

import dev.covey.wire.v1.UsageBatch;
import dev.covey.wire.v1.UsageMark;
import java.io.IOException;
import java.util.List;

/** Holds batches of counted traffic until the session has delivered them to the masters. Thread-safe. */
public interface UsageOutbox {

    /** Returns the uncommitted batches in the order in which they must be sent. */
    List<UsageBatch> sealed();

    /**
     * Drops the batches that a master has committed, up to a mark. A mark beyond the last sealed batch means that local
     * data was lost; counting then restarts after the mark.
     */
    void committed(UsageMark mark) throws IOException;
}
