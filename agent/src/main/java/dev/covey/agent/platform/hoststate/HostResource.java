package dev.covey.agent.platform.hoststate;

import java.io.IOException;
import java.util.Optional;

/**
 * Something that Covey needs on its machine and that another program can change. Two resources are equal if they
 * describe the same wanted state. A {@link ResourceKeeper} calls the methods, one at a time; they may block.
 */
public interface HostResource {
    /**
     * Returns a number that changes whenever the resource may have changed. It is read every two seconds, so it must
     * not start a program; see {@link ChangeCounters}.
     *
     * @param now monotonic nanoseconds
     */
    long changeCounter(long now);

    /** Returns a sentence that says how the machine differs from the wanted state; empty if it does not. */
    Optional<String> drift() throws IOException;

    /**
     * Brings the machine to the wanted state, whatever it is in. Idempotent.
     *
     * @throws IOException with a sentence for users
     */
    void apply() throws IOException;

    /** Returns a sentence with the command that an administrator runs if {@link #apply} fails. */
    String remedy();

    /** Returns whether a check of it asks the container engine, and so hangs with that. */
    default boolean asksEngine() {
        return false;
    }

    /** Returns whether it filters packets, so that no guest may start without it. */
    default boolean isFilter() {
        return false;
    }
}
