package dev.covey.master.vpn.subscription.choice;

import dev.covey.model.vpn.RouteSpec;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.ToDoubleFunction;

/**
 * Detects overloaded inbounds of least-loaded routes, so that subscriptions avoid them (consistent hashing with bounded
 * loads; Mirrokni, Thorup, Zadimoghaddam 2018). To prevent flapping, an inbound becomes busy above {@link #ABOVE} times
 * its route's mean load and recovers below {@link #UNTIL} times.
 */
final class OverloadDetector {

    /** An inbound with more than this multiple of the mean becomes busy. */
    static final double ABOVE = 1.25;

    /** A busy inbound recovers below this multiple of the mean. */
    static final double UNTIL = 1.1;

    /** Bytes per second below which nothing is busy: a single user's browsing. */
    static final double LEAST = 128 * 1024;

    private OverloadDetector() {}

    /**
     * Returns the ids of the busy inbounds.
     *
     * @param before the previous result
     * @param load an inbound's load in weighted bytes per second
     */
    static Set<String> of(List<RoutePool> pools, Set<String> before, ToDoubleFunction<InboundCandidate> load) {
        Set<String> busy = new HashSet<>();
        for (RoutePool pool : pools.stream().flatMap(RoutePool::stacks).toList()) {
            if (pool.algorithm() == RouteSpec.Algorithm.LEAST_LOADED
                    && pool.live().size() > 1) {
                add(busy, pool.live(), before, load);
            }
        }
        return Set.copyOf(busy);
    }

    private static void add(
            Set<String> busy,
            List<InboundCandidate> live,
            Set<String> before,
            ToDoubleFunction<InboundCandidate> load) {
        double mean = live.stream().mapToDouble(load).average().orElse(0);
        for (InboundCandidate candidate : live) {
            double multiple = before.contains(candidate.inbound()) ? UNTIL : ABOVE;
            double now = load.applyAsDouble(candidate);
            if (now > LEAST && now > multiple * mean) {
                busy.add(candidate.inbound());
            }
        }
    }
}
