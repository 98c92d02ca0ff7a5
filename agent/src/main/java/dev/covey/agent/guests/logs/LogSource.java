package dev.covey.agent.guests.logs;

import dev.covey.wire.v1.InstanceItem;

/**
 * Who writes a log.
 *
 * @param instance id
 * @param owner id of its elastic cluster; empty for none
 */
public record LogSource(String instance, String name, String owner) {
    /** Returns the source of an instance's log. */
    public static LogSource of(InstanceItem instance) {
        return new LogSource(instance.getId(), instance.getName(), instance.getOwner());
    }

    /** Returns the source of the exact copy of a run's output, which no search finds. */
    public static LogSource exactCopyOf(String instance) {
        return new LogSource(instance + "-exact", instance + "-exact", "");
    }
}
