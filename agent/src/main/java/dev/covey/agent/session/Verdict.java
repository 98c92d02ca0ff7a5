package dev.covey.agent.session;

import java.time.Duration;

/** Tells the {@link Session} what to do after a session has handled a message or a step. */
sealed interface Verdict {
    /** Keep the session and step it again within this time. */
    record GoOn(Duration sleep) implements Verdict {}

    /** Close the session and try the next address. */
    record End(String why) implements Verdict {}

    /** Close the session and dial the active master of the updated list. */
    record AskAnother(String why) implements Verdict {}

    /** The node was removed from the cluster; never reconnect. */
    record Removed(String why) implements Verdict {}

    /** Another machine runs as this node; wait a long time before reconnecting. */
    record Duplicate(String why) implements Verdict {}
}
