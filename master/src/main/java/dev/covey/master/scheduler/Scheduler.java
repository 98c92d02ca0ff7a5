package dev.covey.master.scheduler;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Filters and scores workers for one instance after another, reserving resources as it goes. */
public final class Scheduler {

    private static final long MEBIBYTE = 1L << 20;

    private final List<Host> hosts;

    /** Creates a scheduler for these workers. Ties go to the lowest id. */
    public Scheduler(Collection<Host> hosts) {
        this.hosts = hosts.stream().sorted(Comparator.comparing(Host::id)).toList();
    }

    /**
     * Allocates an instance on its preferred worker, or else the least loaded; empty if none fits.
     */
    public Optional<Host> place(Need need) {
        Optional<Host> chosen = choose(need, _ -> 0);
        chosen.ifPresent(host -> host.take(need));
        return chosen;
    }

    /**
     * Chooses a worker without reserving anything.
     *
     * @param rank of a worker id; the lowest wins, and spare room only breaks ties
     */
    public Optional<Host> choose(Need need, ToLongFunction<String> rank) {
        Optional<Host> home = home(need);
        return preferred(need, home).or(() -> emptiest(need, home, rank));
    }

    private Optional<Host> emptiest(Need need, Optional<Host> home, ToLongFunction<String> rank) {
        long lowest = Long.MAX_VALUE;
        Host best = null;
        double least = Double.MAX_VALUE;
        for (Host host : hosts) {
            long own = rank.applyAsLong(host.id());
            boolean better = own < lowest || (own == lowest && host.load() < least);
            if (better && obstacle(host, need, home) == null) {
                best = host;
                lowest = own;
                least = host.load();
            }
        }
        return Optional.ofNullable(best);
    }

    private Optional<Host> preferred(Need need, Optional<Host> home) {
        String wished = need.wish().prefer();
        return wished.isEmpty()
                ? Optional.empty()
                : hosts.stream()
                        .filter(host -> host.id().equals(wished))
                        .filter(host -> obstacle(host, need, home) == null)
                        .findFirst();
    }

    /** Returns whether the instance fits on its preferred worker. */
    public boolean hasPreferred(Need need) {
        return preferred(need, home(need)).isPresent();
    }

    /** Returns the worker that already runs the instance's affinity group. */
    private Optional<Host> home(Need need) {
        return need.wish().together().isEmpty()
                ? Optional.empty()
                : hosts.stream().filter(host -> host.draws(need)).findFirst();
    }

    private static @Nullable Obstacle obstacle(Host host, Need need, Optional<Host> home) {
        Obstacle own = host.obstacle(need);
        boolean elsewhere = home.isPresent() && home.get() != host;
        return elsewhere && (own == null || own.compareTo(Obstacle.TOGETHER) > 0)
                ? Obstacle.TOGETHER
                : own;
    }

    /** Allocates as many identical instances as fit, up to a limit, and returns the count. */
    public int room(Need need, int most) {
        int placed = 0;
        while (placed < most && place(need).isPresent()) {
            placed++;
        }
        return placed;
    }

    /** Explains in one sentence why an instance cannot be scheduled. */
    public String why(Need need) {
        Optional<Host> home = home(need);
        Map<Obstacle, List<Host>> all = new EnumMap<>(Obstacle.class);
        for (Host host : hosts) {
            Obstacle obstacle = obstacle(host, need, home);
            if (obstacle != null) {
                all.computeIfAbsent(obstacle, _ -> new ArrayList<>()).add(host);
            }
        }
        if (all.isEmpty()) {
            return hosts.isEmpty() ? "There is no worker." : "There is room for it now.";
        }
        return all.entrySet().stream()
                .map(each -> words(each.getKey(), each.getValue(), need))
                .collect(Collectors.joining("; ", "No worker can take it: ", "."));
    }

    private static String words(Obstacle obstacle, List<Host> hosts, Need need) {
        String count = hosts.size() == 1 ? "1 " : hosts.size() + " ";
        return count
                + switch (obstacle) {
                    case ANOTHER_NODE -> "not the requested node";
                    case ANOTHER_ZONE -> "not in zone '%s'".formatted(need.wish().zone());
                    case CLOSED -> closed(hosts);
                    case FAILED -> "on which it already failed";
                    case LEASH -> "that cannot stop a singleton by itself";
                    case NETWORK -> "without WireGuard (packages wireguard-tools and nftables)";
                    case TOGETHER -> "without the others of '%s'".formatted(need.wish().together());
                    case APART -> "with another '%s'".formatted(need.wish().apart());
                    case PORTS -> "where another instance has its port";
                    case MEMORY ->
                            "without %d MiB of free memory (the most is %d)"
                                    .formatted(need.memoryBytes() / MEBIBYTE, freest(hosts));
                    case DISK ->
                            "without %d MiB of free disk".formatted(need.diskBytes() / MEBIBYTE);
                    case CPU -> "with too few processors";
                };
    }

    private static String closed(List<Host> hosts) {
        return hosts.stream()
                .map(Host::closed)
                .distinct()
                .sorted()
                .collect(Collectors.joining(", "));
    }

    private static long freest(List<Host> hosts) {
        return hosts.stream().mapToLong(Host::freeMemoryBytes).max().orElse(0) / MEBIBYTE;
    }
}
