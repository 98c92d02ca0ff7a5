package dev.covey.agent.cluster.files;

import dev.covey.model.files.ConfigProtocol;

/** Sends requests of the {@link ConfigProtocol} to the active master. Thread-safe. */
@FunctionalInterface
public interface ConfigMaster {
    /**
     * Returns the body of the response. Blocks for a bounded time.
     *
     * @throws dev.covey.model.ProblemException with the code of the master's refusal, {@code unavailable} if no master
     *     has quorum, or {@code unknown} if a write may have been applied
     */
    byte[] post(String path, Record request);
}
