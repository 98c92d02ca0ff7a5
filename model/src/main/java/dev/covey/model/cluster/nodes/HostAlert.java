package dev.covey.model.cluster.nodes;

import dev.covey.model.OpenEnum;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A problem that a node has measured on its own machine.
 *
 * @param text one or a few sentences; it stays the same while the problem lasts
 */
public record HostAlert(Cause cause, String text) {

    /** What was measured. */
    @OpenEnum(fallback = "DEGRADED")
    public enum Cause {
        MACHINE_PAUSED,
        CPU_STARVED,
        DISK_SLOW,
        DISK_LOW,
        DISK_FULL,
        CORE_RESTARTED,
        /** The VPN core has exited without being told to. */
        CORE_CRASHED,
        /** The VPN core has ended a session whose data made a parser fail. */
        SESSION_FAULT,
        /** The VPN core has as many connections as its memory allows, and ends those of the largest client. */
        CORE_OVERLOADED,
        /** Another program changed something that Covey needs, and Covey has repaired it. */
        HOST_REPAIRED,
        /** The active master has deleted rows of the database that were written without the masters' key. */
        FORGED_ROWS,
        /** Something that Covey needs is missing and cannot be repaired. The text includes the remedy. */
        DEGRADED;

        /** Returns whether a node with this alert is shown as slow. */
        public boolean slowsNode() {
            return this == CPU_STARVED || this == DISK_SLOW;
        }

        /** Returns whether it is over when it is reported, so that it makes an event but no warning. */
        public boolean isOver() {
            return this == MACHINE_PAUSED || this == HOST_REPAIRED || this == CORE_CRASHED || this == SESSION_FAULT;
        }

        /** The stable word in events and on the wire, such as {@code disk_full}. */
        public String code() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Reads an alert from its code; returns empty for a code that this version does not know. */
    public static Optional<HostAlert> parse(String code, String text) {
        return Stream.of(Cause.values())
                .filter(cause -> cause.code().equals(code))
                .findFirst()
                .map(cause -> new HostAlert(cause, text));
    }

    /** Returns advice for the administrator. */
    public String remedy() {
        return switch (cause) {
            case MACHINE_PAUSED ->
                "If this repeats, reduce the machine's load ('vmstat 1' shows it) or move the" + " node.";
            case CPU_STARVED -> "Give the machine more processor time, or reduce its load ('vmstat 1' shows" + " it).";
            case CORE_RESTARTED -> "Apps reconnect automatically.";
            case CORE_CRASHED -> "Apps reconnect automatically. If there is a trace, please report it.";
            case SESSION_FAULT -> "Nobody else was affected. You can disable a user who keeps doing this.";
            case CORE_OVERLOADED -> "If these are ordinary users, add memory or another server.";
            case FORGED_ROWS -> "Somebody has root on a witness or a master. See the threat model.";
            case HOST_REPAIRED -> "Nothing needs to be done.";
            case DEGRADED -> "'covey doctor' on that node shows more.";
            case DISK_SLOW -> "Find what else uses the disk ('iostat -x 1'), or move to a faster one.";
            case DISK_LOW, DISK_FULL -> "Free some space; 'du -xsh /var/* | sort -h' shows what is large.";
        };
    }
}
