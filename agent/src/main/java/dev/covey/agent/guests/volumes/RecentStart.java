package dev.covey.agent.guests.volumes;

import dev.covey.model.cluster.FailoverSettings;

/**
 * Tells the masters that a replica's worker has started only a moment ago. If the volume's own worker has not been
 * heard since, both have probably lost their power together, and the other one is still booting. The masters then
 * accept no loss of data for as long as this lasts.
 *
 * @param id differs from that of the agent's earlier starts, and is not 0
 * @param startedNanos the start of the agent, by the monotonic clock
 */
public record RecentStart(long id, long startedNanos) {
    /** Returns the id while the start is recent, and 0 afterwards. */
    public long at(long nanos) {
        return nanos - startedNanos < FailoverSettings.COLD_START_WAIT.toNanos() ? id : 0;
    }
}
