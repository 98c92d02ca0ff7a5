package dev.covey.agent.guests.logs;

/**
 * One line of a container's output.
 *
 * @param nanos when it was written, since the epoch
 * @param error whether it is from standard error
 * @param complete whether a newline has ended it
 * @param text without that newline
 */
@SuppressWarnings("ArrayRecordComponent") // a line is copied often enough
public record OutputLine(long nanos, boolean error, boolean complete, byte[] text) {}
