package dev.covey.master.vpn.assignments;

import dev.covey.master.cluster.membership.UsageMark;
import dev.covey.master.platform.dispatch.DispatchContext;
import dev.covey.master.platform.dispatch.EventLimiter;
import dev.covey.model.PluralForms;
import dev.covey.model.Resource;
import dev.covey.model.cluster.EventSpec.Severity;
import dev.covey.model.units.ByteSizes;
import dev.covey.wire.v1.UsageBatch;
import dev.covey.wire.v1.UserBytes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Rejects reported traffic that a worker cannot have served. That is the traffic of users who were not assigned to the
 * worker, and traffic above {@link #BYTES_PER_SECOND}. A rejection raises an alarm that names the worker. For one
 * thread and one leader term.
 */
final class UsageCheck {

    /** About 25 Gbit/s, both directions together. */
    private static final long BYTES_PER_SECOND = 3_000_000_000L;

    /** How much of its unused rate a connected worker may save up. */
    private static final long MAX_SAVED_BYTES = 120 * BYTES_PER_SECOND;

    /** After connecting, a worker has this long to report the traffic of its absence. */
    private static final Duration BACKLOG_WINDOW = Duration.ofMinutes(10);

    /** A new active master does not know who was assigned before its term, so at first it checks only the rate. */
    private static final Duration UNKNOWN_HISTORY = Duration.ofMinutes(1);

    private static final int ALARMS_PER_HOUR = 3;

    /** What one worker may still report. Times are monotonic nanoseconds. */
    private static final class Allowance {
        final long firstSession;
        long saved = MAX_SAVED_BYTES;
        long savedAt;
        long backlog;
        long backlogUntil;

        Allowance(long now) {
            firstSession = now;
            savedAt = now;
            backlogUntil = now;
        }

        boolean take(long bytes, long now) {
            saved = Math.min(MAX_SAVED_BYTES, saved + bytesIn(Duration.ofNanos(now - savedAt)));
            savedAt = now;
            backlog = now - backlogUntil < 0 ? backlog : 0;
            if (bytes > backlog + saved) {
                return false;
            }
            saved -= Math.max(0, bytes - backlog);
            backlog = Math.max(0, backlog - bytes);
            return true;
        }
    }

    private final DispatchContext context;
    private final UserCatalog users;
    private final EventLimiter alarms;
    private final Map<String, Allowance> allowances = new HashMap<>();
    private final Map<String, Set<String>> formerTags = new HashMap<>();
    private final Map<Long, AccessGroupKey> formerAccess = new HashMap<>();

    UsageCheck(DispatchContext context, UserCatalog users) {
        this.context = context;
        this.users = users;
        this.alarms = new EventLimiter(context, ALARMS_PER_HOUR);
    }

    private static long bytesIn(Duration time) {
        return Math.clamp(time.toMillis(), 0, Duration.ofDays(3650).toMillis()) * (BYTES_PER_SECOND / 1000);
    }

    /** Grants a worker that connects the traffic of its absence. Call it before its heartbeat is recorded. */
    void connected(String node, UsageMark committed) {
        long now = context.now().getAsLong();
        Instant counted = committed
                .countedAt()
                .or(() -> context.member(node).map(member -> member.meta().createdAt()))
                .orElse(Instant.EPOCH);
        Duration absence = context.heartbeats()
                .lastHeard(node)
                .map(heard -> Duration.ofNanos(now - heard))
                .orElseGet(() ->
                        Duration.between(counted, context.dependencies().time().now()));
        Allowance allowance = allowances.computeIfAbsent(node, _ -> new Allowance(now));
        allowance.backlog = (now - allowance.backlogUntil < 0 ? allowance.backlog : 0) + bytesIn(absence);
        allowance.backlogUntil = now + BACKLOG_WINDOW.toNanos();
    }

    /** Remembers a worker's routes before one of its inbounds changes; it may yet report their traffic. */
    void inboundChanging(String node) {
        formerTags
                .computeIfAbsent(node, _ -> new HashSet<>())
                .addAll(context.catalog().node(node).tags());
    }

    /** Remembers the routes that a user has had, likewise. */
    void userChanged(UserAssignment before, @Nullable UserAssignment now) {
        if (now == null) {
            formerAccess.remove(before.number());
        } else if (!now.access().equals(before.access())) {
            formerAccess.merge(before.number(), before.access(), AccessGroupKey::union);
        }
    }

    void nodeDeleted(String node) {
        allowances.remove(node);
        formerTags.remove(node);
    }

    /** Returns the batch without the rejected traffic. Call it once for each batch. */
    UsageBatch plausible(String node, UsageBatch batch) {
        long now = context.now().getAsLong();
        Allowance allowance = allowances.computeIfAbsent(node, _ -> new Allowance(now));
        boolean historyKnown = now - allowance.firstSession > UNKNOWN_HISTORY.toNanos();
        Set<String> tags = new HashSet<>(context.catalog().node(node).tags());
        tags.addAll(formerTags.getOrDefault(node, Set.of()));
        UsageBatch.Builder kept = batch.toBuilder().clearBytes();
        List<UserBytes> rejected = new ArrayList<>();
        for (UserBytes each : batch.getBytesList()) {
            if ((!historyKnown || wasAssigned(each.getNumber(), tags)) && allowance.take(NodeLedger.total(each), now)) {
                kept.addBytes(each);
            } else {
                rejected.add(each);
            }
        }
        if (!rejected.isEmpty()) {
            raiseAlarm(node, rejected);
        }
        return kept.build();
    }

    /** A deleted user passes, because their routes are no longer known. Only their owner is charged. */
    private boolean wasAssigned(long number, Set<String> tags) {
        return users.account(number)
                .map(user -> user.access().union(formerAccess.getOrDefault(number, user.access())))
                .map(access -> access.reaches(tags))
                .orElse(true);
    }

    private void raiseAlarm(String node, List<UserBytes> rejected) {
        String text = ("Node '%s' reported %s for %s that it cannot have served. They are not charged."
                        + " Somebody else may control that machine.")
                .formatted(
                        context.member(node).map(Resource::name).orElse(node),
                        ByteSizes.decimal(
                                rejected.stream().mapToLong(NodeLedger::total).sum()),
                        PluralForms.count(rejected.size(), "user"));
        alarms.write(DispatchContext.nodeEvent(Severity.ALARM, "usage_implausible", node, text));
    }
}
