package dev.covey.agent.cluster.firewall;

import dev.covey.wire.v1.FirewallChain;
import dev.covey.wire.v1.FirewallRuleset;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Tracks the published ports of instances that have just been removed from the node's firewall rules. The containers
 * take a while to stop, and their ports must not be open to everyone meanwhile. Not thread-safe.
 */
final class ClosingPorts {
    private static final Duration GRACE = Duration.ofMinutes(2);

    private final Map<Integer, Long> deadlines = new TreeMap<>();
    private List<Integer> published = List.of();

    /** Takes the rules that are about to be loaded; returns how long each port stays closed. */
    Map<Integer, Duration> update(FirewallRuleset ruleset, long now) {
        published.forEach(port -> deadlines.put(port, now + GRACE.toNanos()));
        published = ruleset.getRulesList().stream()
                .filter(rule -> rule.getChain() == FirewallChain.PUBLISHED)
                .map(rule -> rule.getPorts(0).getFirst())
                .toList();
        published.forEach(deadlines::remove);
        deadlines.values().removeIf(deadline -> deadline - now <= 0);
        Map<Integer, Duration> remaining = new TreeMap<>();
        deadlines.forEach((port, deadline) -> remaining.put(port, Duration.ofNanos(deadline - now)));
        return remaining;
    }
}
