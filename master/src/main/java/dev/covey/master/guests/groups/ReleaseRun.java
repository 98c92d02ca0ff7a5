package dev.covey.master.guests.groups;

import java.time.Instant;

/**
 * The latest run of an elastic cluster's release command.
 *
 * @param version The version of the cluster's template that it runs for.
 * @param instance Id of its container, which is deleted when the command has ended.
 * @param name The container's name.
 * @param node Id of the worker that has its log; empty until it has ended.
 * @param since When it entered this state.
 * @param message The outcome, with the exit code of a failure.
 */
public record ReleaseRun(
        int version, ReleaseState state, String instance, String name, String node, Instant since, String message) {

    /** How far the command is. */
    public enum ReleaseState {
        RUNNING,
        SUCCEEDED,
        FAILED
    }

    /** Returns whether the command of this version is in this state. */
    public boolean is(int number, ReleaseState wanted) {
        return version == number && state == wanted;
    }
}
