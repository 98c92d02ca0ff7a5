package dev.covey.agent.session;

import java.time.Duration;

/** What comes of a message or a step. */
sealed interface Verdict {
    /** The session lives; step it again after this time at the latest. */
    record GoOn(Duration sleep) implements Verdict {}

    /** It is over; try the next way to a master. */
    record End(String why) implements Verdict {}

    /** It is over; the list of masters has changed: ask its active one. */
    record AskAnother(String why) implements Verdict {}

    /** It is over forever. */
    record Removed(String why) implements Verdict {}

    /** Another machine runs as this node; the agent stays away for a long time. */
    record Duplicate(String why) implements Verdict {}
}
