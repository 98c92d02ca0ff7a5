package dev.covey.simulation.worker;

import dev.covey.wire.v1.MemberItem;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/** How many instances clients of each port find, at every moment. For one thread. */
public final class AvailabilityTracker {

    private final List<SimulatedBalancers> allBalancers = new ArrayList<>();
    private final Set<String> running = new HashSet<>();
    private final Map<Integer, Integer> fewest = new HashMap<>();

    void add(SimulatedBalancers balancers) {
        allBalancers.add(balancers);
    }

    void now(String machine, String instance, boolean runs) {
        String place = instance + "@" + machine + ".example";
        boolean _ = runs ? running.add(place) : running.remove(place);
        sample();
    }

    boolean runs(MemberItem member) {
        return running.contains(member.getInstance() + "@" + member.getHost());
    }

    /** Remembers the worst since somebody asked. */
    void sample() {
        fewest.replaceAll((port, least) -> Math.min(least, now(port)));
    }

    /** How many there are now behind the load balancer that leads to the fewest; 0 without any. */
    public int now(int port) {
        return allBalancers.stream()
                .filter(balancers -> balancers.has(port))
                .flatMapToInt(balancers -> IntStream.of(balancers.led(port)))
                .min()
                .orElse(0);
    }

    /** The fewest that there were since this was asked before; now, the first time. */
    public int fewest(int port) {
        int least = fewest.getOrDefault(port, now(port));
        fewest.put(port, now(port));
        return least;
    }
}
