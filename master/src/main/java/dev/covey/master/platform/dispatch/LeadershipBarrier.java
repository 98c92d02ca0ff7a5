package dev.covey.master.platform.dispatch;

import dev.covey.model.Epoch;
import dev.covey.runtime.store.StoreLeadership;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delays an action until a quorum has confirmed that this master still leads. One confirmation serves all waiting
 * actions. For one thread.
 */
public final class LeadershipBarrier {
    private static final Logger LOG = LoggerFactory.getLogger(LeadershipBarrier.class);
    private static final Duration RETRY = Duration.ofMillis(200);

    /** Minimum interval between confirmations, so that thousands of agents share one. */
    private static final Duration APART = Duration.ofMillis(10);

    /**
     * The same while only heartbeats wait. Agents wait for twice the longest gap between answers, and at least 2.5 s,
     * so up to 250 ms do not delay a failover.
     */
    private static final Duration HEARTBEATS_APART = Duration.ofMillis(200);

    private static final Duration OVERDUE = Duration.ofSeconds(1);

    private final Epoch epoch;
    private final StoreLeadership leadership;
    private final DispatchMailbox mailbox;
    private final Map<String, Runnable> waiting = new LinkedHashMap<>();
    private boolean asking;
    private OptionalLong unconfirmedSince = OptionalLong.empty();
    private long notBefore = Long.MIN_VALUE;
    private long heartbeatsNotBefore = Long.MIN_VALUE;

    LeadershipBarrier(Epoch epoch, StoreLeadership leadership, DispatchMailbox mailbox) {
        this.epoch = epoch;
        this.leadership = leadership;
        this.mailbox = mailbox;
    }

    /** Runs an action once leadership is confirmed. Replaces a pending action with the same key. */
    public void then(String key, Runnable what) {
        waiting.put(key, what);
        heartbeatsNotBefore = Long.MIN_VALUE;
    }

    /** Like {@link #then}, for the answer to a heartbeat, which waits longer for others to share its confirmation. */
    void thenAnswerHeartbeat(String key, Runnable answer) {
        waiting.put(key, answer);
    }

    private long nextAt() {
        return Math.max(notBefore, heartbeatsNotBefore);
    }

    /** Cancels pending actions whose keys start with a prefix. */
    void forget(String prefix) {
        waiting.keySet().removeIf(key -> key.startsWith(prefix));
    }

    /** Starts a confirmation if any action is pending. */
    void begin(long nanos) {
        if (asking || isIdle() || nanos < nextAt()) {
            return;
        }
        asking = true;
        unconfirmedSince = OptionalLong.of(unconfirmedSince.orElse(nanos));
        notBefore = nanos + APART.toNanos();
        heartbeatsNotBefore = nanos + HEARTBEATS_APART.toNanos();
        Map<String, Runnable> asked = new LinkedHashMap<>(waiting);
        waiting.clear();
        leadership.confirm().whenComplete((ok, failure) -> mailbox.post(() -> ended(asked, failure == null, nanos)));
    }

    /** After a failure it asks again even if all agents have left, to learn when that is over. */
    private boolean isIdle() {
        return waiting.isEmpty() && unconfirmedSince.isEmpty();
    }

    private void ended(Map<String, Runnable> asked, boolean confirmed, long nanos) {
        asking = false;
        if (confirmed && leadership.leadershipState().epoch().equals(Optional.of(epoch))) {
            unconfirmedSince = OptionalLong.empty();
            asked.forEach(LeadershipBarrier::run);
        } else {
            notBefore = nanos + RETRY.toNanos();
            asked.forEach(waiting::putIfAbsent);
        }
    }

    /** Runs one action, isolating the others from its failure. */
    private static void run(String key, Runnable what) {
        try {
            what.run();
        } catch (RuntimeException e) {
            LOG.error("{} failed", key, e);
        }
    }

    /** Returns whether the quorum has failed to confirm the leadership for more than a second. */
    boolean isOverdue(long nanos) {
        return unconfirmedSince.isPresent() && nanos - unconfirmedSince.getAsLong() > OVERDUE.toNanos();
    }

    /** How long until a confirmation can begin; empty if nothing waits or one is under way. */
    Optional<Duration> due(long nanos) {
        return asking || isIdle() ? Optional.empty() : Optional.of(Duration.ofNanos(Math.max(0, nextAt() - nanos)));
    }
}
