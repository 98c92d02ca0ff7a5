package dev.covey.master.platform.dispatch;

import dev.covey.runtime.resource.Resources;
import dev.covey.wire.v1.FromAgent;
import dev.covey.wire.v1.Heartbeat;
import dev.covey.wire.v1.HeartbeatSeen;
import dev.covey.wire.v1.Register;
import dev.covey.wire.v1.Welcome;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A feature's part in the agent protocol, for one leader term. The dispatcher calls every feature on its own thread, in
 * the order of {@link DispatchFeatures#listeners}. No method may block, and each does nothing by default.
 */
public interface DispatchFeature {

    // Following the store.

    /** Returns the row prefixes to watch. No agent gets assignments before all watches have caught up. */
    default List<String> watched() {
        return List.of();
    }

    /** Called before the assignments are read: at the start of the term, and again after changes were missed. */
    default void reset(Resources resources) {}

    /** Called once the items of all {@link AssignmentSource sources} are in the catalog. */
    default void itemsLoaded(Resources resources) {}

    /** Loads one batch of what is too large for one step; returns whether loading is complete. */
    default boolean loadMore() {
        return true;
    }

    /** Called once all features have completed loading. */
    default void loadCompleted() {}

    /** Receives the changed rows of one watch, whichever feature asked for it, before their items are rebuilt. */
    default void changed(Resources resources, List<String> rows) {}

    /** Called when a node's row is gone. */
    default void nodeDeleted(String node) {}

    // Sessions.

    /** Adds to the first message that an admitted agent receives. */
    default void welcome(AgentSession session, Welcome.Builder welcome) {}

    /** Called after the welcome and before any assignment. Leadership has just been confirmed. */
    default void opened(AgentSession session, Register register) {}

    /**
     * Receives each message of an open session except heartbeats and requests for a full set. A status report is
     * acknowledged once the rows that this method queues are committed.
     */
    default void received(AgentSession session, FromAgent message) {}

    /** Adds to the answer to a heartbeat. Leadership has just been confirmed. */
    default void answer(AgentSession session, Heartbeat heartbeat, HeartbeatSeen.Builder answer) {}

    /** Returns whether the session's next message must wait until the feature calls {@link AgentSession#resume}. */
    default boolean isBackedUp(AgentSession session) {
        return false;
    }

    // Steps.

    /** Called once a second, after idle sessions are closed. */
    default void everySecond() {}

    /** Called in every step, before the queued reports are committed. */
    default void tick(long nanos) {}

    /** Starts the feature's own commits. Called in every step, after the commit of the reports has started. */
    default void flush(long nanos) {}

    /** Returns the delay until the feature needs a step; empty if one a second is enough. */
    default Optional<Duration> due(long nanos) {
        return Optional.empty();
    }
}
