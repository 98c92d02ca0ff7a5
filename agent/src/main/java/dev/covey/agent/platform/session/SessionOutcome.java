package dev.covey.agent.platform.session;

import java.time.Duration;

/** Tells the {@link MasterConnector} what to do after a session has handled a message or a step. */
sealed interface SessionOutcome {
    /** Keep the session and step it again within this time. */
    record Continue(Duration sleep) implements SessionOutcome {}

    /** Close the session and try the next address. */
    record Close(String why) implements SessionOutcome {}

    /** Close the session and connect to the active master of the updated list. */
    record Redirect(String why) implements SessionOutcome {}

    /** The node was removed from the cluster; never reconnect. */
    record Removed(String code, String why) implements SessionOutcome {}

    /** Another machine runs as this node; wait a long time before reconnecting. */
    record Duplicate(String why) implements SessionOutcome {}
}
