package dev.covey.master.vpn.subscription.choice;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Deterministically chooses which inbound of a route a user's subscription offers. */
public final class InboundSelector {

    private InboundSelector() {}

    /**
     * The inbound that a user is given; absent if no inbound of the route is live.
     *
     * @param number of the user
     * @param busy ids of inbounds that should get no more users
     */
    public static Optional<InboundCandidate> of(RoutePool pool, long number, Set<String> busy) {
        if (pool.live().size() <= 1) {
            return pool.live().stream().findFirst();
        }
        return switch (pool.algorithm()) {
            case LEAST_LOADED, ALL -> leastLoaded(pool.live(), number, busy);
            case ROUND_ROBIN -> Optional.of(roundRobin(pool, number));
        };
    }

    /**
     * Picks the first inbound that is not busy in a per-user order (rendezvous hashing, Thaler and Ravishankar 1998).
     * Displaced users spread evenly, and no one else moves.
     */
    private static Optional<InboundCandidate> leastLoaded(List<InboundCandidate> live, long number, Set<String> busy) {
        Comparator<InboundCandidate> order = Comparator.<InboundCandidate, Boolean>comparing(
                        c -> !busy.contains(c.inbound()))
                .thenComparingLong(c -> score(number, c.inbound()))
                .thenComparing(InboundCandidate::inbound);
        return live.stream().max(order);
    }

    /** Assigns users, by number, to inbounds in id order. */
    private static InboundCandidate roundRobin(RoutePool pool, long number) {
        List<InboundCandidate> all = pool.candidates();
        long turn = number - 1;
        InboundCandidate own = all.get((int) Math.floorMod(turn, (long) all.size()));
        if (own.live()) {
            return own;
        }
        // The users of a dead inbound take turns on the live ones.
        long round = Math.floorDiv(turn, (long) all.size());
        return pool.live().get((int) Math.floorMod(round, (long) pool.live().size()));
    }

    /** Hashes a user and an inbound (SplitMix64 finalizer, Steele et al. 2014). */
    private static long score(long number, String inbound) {
        long mixed = number * 0x9E3779B97F4A7C15L;
        for (int i = 0; i < inbound.length(); i++) {
            mixed = (mixed ^ inbound.charAt(i)) * 0x100000001B3L;
        }
        mixed = (mixed ^ (mixed >>> 30)) * 0xBF58476D1CE4E5B9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94D049BB133111EBL;
        return mixed ^ (mixed >>> 31);
    }
}
