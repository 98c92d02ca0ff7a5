package dev.covey.agent.platform.session;

import dev.covey.model.cluster.OwnClusterSpec;
import dev.covey.runtime.time.AdaptiveTimeout;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * Decides how long an agent waits for a master. The timeout starts short, so that the agent leaves a dead master
 * quickly. It grows with the observed delays, because on a slow machine a new session costs more than waiting does. Its
 * bounds depend on the cluster's node timeout. Not thread-safe.
 */
final class SessionTimeouts {

    private static final Duration MIN = Duration.ofMillis(2_500);

    /** Half of the shortest lease, which leaves time to renew it at another master. */
    private static final Duration MAX_WITH_SINGLETONS = Duration.ofSeconds(4);

    private static final Duration MAX_NODE_TIMEOUT = Duration.ofMinutes(5);
    private static final int MAX_DOUBLINGS = 4;

    private final BooleanSupplier starved;
    private final AdaptiveTimeout delays = new AdaptiveTimeout();
    private final Map<String, Integer> missedWelcomes = new HashMap<>();
    private Duration nodeTimeout = OwnClusterSpec.DEFAULT_NODE_TIMEOUT;
    private String vouchedFor = "";
    private String abandoned = "";
    private Duration abandonedAfter = Duration.ZERO;

    /** {@code starved} tells whether this machine is short of processor time. */
    SessionTimeouts(BooleanSupplier starved) {
        this.starved = starved;
    }

    /** Adopts the cluster's node timeout. */
    void follow(long millis) {
        nodeTimeout = Duration.ofMillis(
                Math.clamp(millis, OwnClusterSpec.DEFAULT_NODE_TIMEOUT.toMillis(), MAX_NODE_TIMEOUT.toMillis()));
    }

    /**
     * Returns the time for connecting and registering; it doubles each time a master misses it.
     *
     * @param hurry whether leases are running out and another master could renew them. The master that has just become
     *     unresponsive has probably lost power, and a busy machine must not spend the leases on waiting for it.
     */
    Duration welcome(String master, boolean hurry, long now) {
        Duration usual = delays.between(min(), max(), now);
        Duration limit = hurry && master.equals(abandoned)
                ? MAX_WITH_SINGLETONS
                : max().multipliedBy(master.equals(vouchedFor) ? 3 : 1);
        return shorter(usual.multipliedBy(1L << missedWelcomes.getOrDefault(master, 0)), limit);
    }

    /**
     * Returns the time for registering at a master that has accepted the connection, for a node without leases. Many
     * agents arrive at once after a failover, and each one that starts over adds a handshake to the queue.
     */
    Duration welcomeWhileConnected(String master, long now) {
        return Collections.max(List.of(max(), welcome(master, false, now)));
    }

    /** Returns how long the master of an open session may be unresponsive. */
    Duration silence(boolean runsSingletons, long now) {
        Duration usual = delays.between(min(), max(), now);
        return runsSingletons ? shorter(usual, MAX_WITH_SINGLETONS) : usual;
    }

    /** Notes the time between two messages of a session. */
    void heard(Duration gap, long now) {
        delays.record(gap, now);
    }

    /**
     * Notes that a standby calls a master active. One that keeps missing its welcome and still leads is slow, not dead,
     * and there is no other to hurry to.
     */
    void namedActive(String master) {
        vouchedFor = master;
    }

    boolean isNamedActive(String master) {
        return master.equals(vouchedFor);
    }

    /** Returns whether a late welcome is probably due to load, which connections to other masters would add to. */
    boolean expectsDelay(String master) {
        return isNamedActive(master) || starved.getAsBoolean();
    }

    void missedWelcome(String master) {
        vouchedFor = master.equals(vouchedFor) ? "" : vouchedFor;
        missedWelcomes.merge(master, 1, (missed, _) -> Math.min(missed + 1, MAX_DOUBLINGS));
    }

    /** Notes that the agent has left a master that was unresponsive. */
    void abandoned(String master, Duration silence) {
        abandoned = master;
        abandonedAfter = silence;
    }

    /** Notes a new session. If its master is the one just left, that master was only slow. */
    void welcomed(String master, Duration took, long now) {
        delays.record(took, now);
        if (master.equals(abandoned)) {
            delays.record(abandonedAfter, now);
        }
        abandoned = "";
        vouchedFor = "";
        missedWelcomes.clear();
    }

    /** Returns the shortest time that any master is given. */
    Duration min() {
        return scaled(Collections.max(List.of(MIN, nodeTimeout.dividedBy(5))));
    }

    /** Leaves a third of the node timeout to reach another master. */
    private Duration max() {
        return scaled(nodeTimeout.multipliedBy(2).dividedBy(3));
    }

    private Duration scaled(Duration time) {
        return starved.getAsBoolean() ? time.multipliedBy(OwnClusterSpec.SLOW_NODE_FACTOR) : time;
    }

    private static Duration shorter(Duration a, Duration b) {
        return a.compareTo(b) < 0 ? a : b;
    }
}
