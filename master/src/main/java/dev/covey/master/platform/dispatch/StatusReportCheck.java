package dev.covey.master.platform.dispatch;

import dev.covey.wire.v1.ItemStatus;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Checks status reports against a plausible rate and against the node's assignments. For one thread. */
final class StatusReportCheck {

    /** A node may send ten reports a second, and a thousand at once. */
    private static final long NANOS_PER_REPORT = Duration.ofMillis(100).toNanos();

    private static final long BURST_NANOS = 1000 * NANOS_PER_REPORT;

    /** How long an agent may take to mention for the first time an assignment that it has already lost. */
    private static final long GRACE_NANOS = Duration.ofMinutes(5).toNanos();

    /** The existing assignments in a session's last report. */
    private static final class Mentioned {
        Set<String> keys = Set.of();
    }

    private final DispatchContext context;
    private final ReportAlarms tooMany;
    private final ReportAlarms foreign;

    /** The monotonic time at which each node's token bucket is full again. It outlasts sessions. */
    private final Map<String, Long> fullAt = new HashMap<>();

    StatusReportCheck(DispatchContext context) {
        this.context = context;
        this.tooMany = new ReportAlarms(context, "report_rate_implausible");
        this.foreign = new ReportAlarms(context, "status_implausible");
    }

    /** Forgets the buckets that are full. */
    void prune() {
        long now = context.now().getAsLong();
        fullAt.values().removeIf(at -> at - now <= 0);
    }

    /** Counts a report, and returns whether to read it. The agent repeats one that is not acknowledged. */
    boolean admit(String node) {
        long now = context.now().getAsLong();
        long debt = Math.max(0, fullAt.getOrDefault(node, now) - now) + NANOS_PER_REPORT;
        if (debt > BURST_NANOS) {
            tooMany.raise(node, "its state more than ten times a second");
            return false;
        }
        fullAt.put(node, now + debt);
        return true;
    }

    /**
     * Raises an alarm if the node begins to report on another node's assignment. It may go on reporting one that has
     * left it, because its disk or its container engine may be stuck.
     */
    void checkItems(AgentSession session, List<ItemStatus> items) {
        Mentioned before = session.attachment(Mentioned.class, Mentioned::new);
        long quietSince = Math.max(session.opened, session.lostAssignmentAt);
        boolean settled = context.now().getAsLong() - quietSince > GRACE_NANOS;
        Set<String> keys = new HashSet<>();
        for (ItemStatus item : items) {
            context.catalog().nodeOf(item.getKey()).ifPresent(owner -> {
                keys.add(item.getKey());
                if (settled && !owner.equals(session.node()) && !before.keys.contains(item.getKey())) {
                    foreign.raise(session.node(), "the state of an instance or other work of another worker");
                }
            });
        }
        before.keys = keys;
    }
}
