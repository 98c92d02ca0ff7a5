package dev.covey.wire.request;

/** What agents and masters agree on about the pattern of a search of logs. */
public final class LogPatterns {
    /** The beginning of an agent's failure if the pattern is at fault. The reason for the client follows. */
    public static final String INVALID = "The pattern ";

    private LogPatterns() {}
}
