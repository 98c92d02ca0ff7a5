package dev.covey.master.guests.scheduler;

import dev.covey.model.guests.GuestInterface;
import dev.covey.model.guests.MachineSettings;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Filters and scores workers for one instance after another, reserving resources as it goes. */
public final class Scheduler {

    private static final long MEBIBYTE = 1L << 20;

    private final List<CandidateNode> hosts;

    /** Creates a scheduler for these workers. Ties go to the lowest id. */
    public Scheduler(Collection<CandidateNode> hosts) {
        this.hosts =
                hosts.stream().sorted(Comparator.comparing(CandidateNode::id)).toList();
    }

    /** Allocates an instance on its preferred worker, or else the least loaded; empty if none fits. */
    public Optional<CandidateNode> place(ResourceRequirements requirements) {
        Optional<CandidateNode> chosen = choose(requirements, _ -> 0);
        chosen.ifPresent(node -> node.allocate(requirements));
        return chosen;
    }

    /**
     * Chooses a worker without reserving anything.
     *
     * @param rank of a worker id; the lowest wins, and spare room only breaks ties
     */
    public Optional<CandidateNode> choose(ResourceRequirements requirements, ToLongFunction<String> rank) {
        Optional<CandidateNode> home = affinityNode(requirements);
        return preferred(requirements, home).or(() -> leastLoaded(requirements, home, rank));
    }

    /** Allocates one or more instances on the same worker; empty, with nothing allocated, if none takes them all. */
    public Optional<CandidateNode> placeTogether(List<ResourceRequirements> all) {
        Set<String> unfit = hosts.stream()
                .filter(node -> all.stream().anyMatch(each -> obstacle(node, each, affinityNode(each)) != null))
                .map(CandidateNode::id)
                .collect(Collectors.toSet());
        Optional<CandidateNode> chosen = choose(sum(all).failedOn(unfit), _ -> 0);
        chosen.ifPresent(node -> all.forEach(node::allocate));
        return chosen;
    }

    /** Explains in one sentence why {@link #placeTogether} finds no worker. */
    public String whyNotTogether(List<ResourceRequirements> all) {
        return Stream.concat(all.stream(), Stream.of(sum(all)))
                .filter(each -> choose(each, _ -> 0).isEmpty())
                .findFirst()
                .map(this::why)
                .orElse("No single worker can take all containers that share its volumes.");
    }

    /** Explains why a worker cannot take all of some instances; empty if it can. */
    public Optional<String> whyNotOn(String node, List<ResourceRequirements> all) {
        return Stream.concat(all.stream(), Stream.of(sum(all)))
                .flatMap(each -> whyNotOn(node, each).stream())
                .findFirst();
    }

    private static ResourceRequirements sum(List<ResourceRequirements> all) {
        return all.stream().reduce(ResourceRequirements::withRoomFor).orElseThrow();
    }

    private Optional<CandidateNode> leastLoaded(
            ResourceRequirements requirements, Optional<CandidateNode> home, ToLongFunction<String> rank) {
        long lowest = Long.MAX_VALUE;
        CandidateNode best = null;
        double least = Double.MAX_VALUE;
        for (CandidateNode node : hosts) {
            long own = node.isDegraded() ? Long.MAX_VALUE : rank.applyAsLong(node.id());
            boolean better = own < lowest || (own == lowest && node.load() < least);
            if (better && obstacle(node, requirements, home) == null) {
                best = node;
                lowest = own;
                least = node.load();
            }
        }
        return Optional.ofNullable(best);
    }

    private Optional<CandidateNode> preferred(ResourceRequirements requirements, Optional<CandidateNode> home) {
        String preferredNode = requirements.placement().prefer();
        return preferredNode.isEmpty()
                ? Optional.empty()
                : hosts.stream()
                        .filter(node -> node.id().equals(preferredNode))
                        .filter(node -> obstacle(node, requirements, home) == null)
                        .findFirst();
    }

    /** Returns whether the instance fits on its preferred worker. */
    public boolean hasPreferred(ResourceRequirements requirements) {
        return preferred(requirements, affinityNode(requirements)).isPresent();
    }

    /** Returns the worker that already runs the instance's affinity group. */
    private Optional<CandidateNode> affinityNode(ResourceRequirements requirements) {
        return requirements.placement().together().isEmpty()
                ? Optional.empty()
                : hosts.stream().filter(node -> node.hasAffinity(requirements)).findFirst();
    }

    private static @Nullable UnschedulableReason obstacle(
            CandidateNode node, ResourceRequirements requirements, Optional<CandidateNode> home) {
        UnschedulableReason own = node.obstacle(requirements);
        boolean elsewhere = home.isPresent() && home.get() != node;
        return elsewhere && (own == null || own.compareTo(UnschedulableReason.TOGETHER) > 0)
                ? UnschedulableReason.TOGETHER
                : own;
    }

    /** Allocates as many identical instances as fit, up to a limit, and returns the count. */
    public int countFitting(ResourceRequirements requirements, int most) {
        int placed = 0;
        while (placed < most && place(requirements).isPresent()) {
            placed++;
        }
        return placed;
    }

    /** Explains in one sentence why an instance cannot be scheduled. */
    public String why(ResourceRequirements requirements) {
        Optional<CandidateNode> home = affinityNode(requirements);
        Map<UnschedulableReason, List<CandidateNode>> all = new EnumMap<>(UnschedulableReason.class);
        for (CandidateNode node : hosts) {
            UnschedulableReason reason = obstacle(node, requirements, home);
            if (reason != null) {
                all.computeIfAbsent(reason, _ -> new ArrayList<>()).add(node);
            }
        }
        if (all.isEmpty()) {
            return hosts.isEmpty() ? "There is no worker." : "There is room for it now.";
        }
        return all.entrySet().stream()
                .map(each -> each.getValue().size() + " " + words(each.getKey(), each.getValue(), requirements))
                .collect(Collectors.joining("; ", "No worker can take it: ", "."));
    }

    /** Explains why one worker cannot take an instance; empty if it can. */
    public Optional<String> whyNotOn(String node, ResourceRequirements requirements) {
        return hosts.stream()
                .filter(host -> host.id().equals(node))
                .findFirst()
                .map(host -> Optional.ofNullable(obstacle(host, requirements, affinityNode(requirements)))
                        .map(reason -> words(reason, List.of(host), requirements)))
                .orElse(Optional.of("not a worker"));
    }

    /** Explains why the worker of an instance cannot follow a change of its requirements; empty if it can. */
    public Optional<String> whyNotChanged(String node, ResourceRequirements before, ResourceRequirements after) {
        return hosts.stream()
                .filter(host -> host.id().equals(node))
                .findFirst()
                .flatMap(host -> Optional.ofNullable(host.worsenedBy(before, after))
                        .map(reason -> words(reason, List.of(host), after)));
    }

    private static String words(
            UnschedulableReason reason, List<CandidateNode> hosts, ResourceRequirements requirements) {
        Optional<MachineSettings> hardware = requirements.host().hardware();
        return switch (reason) {
            case VOLUMES -> "without its volumes, their pool or a replica";
            case CONTAINER_ENGINE ->
                "without a working Podman or Docker (install one with 'covey node prepare NODE', or run 'covey doctor' there)";
            case HYPERVISOR -> "without QEMU (run 'covey node prepare NODE --for machines')";
            case CPU_MODEL ->
                "with a processor below "
                        + hardware.map(MachineSettings::cpuModel).orElse("");
            case FIRMWARE -> "without UEFI firmware (package ovmf)";
            case BRIDGE ->
                "without the bridge "
                        + hardware.stream()
                                .flatMap(each -> each.bridgedCards().stream())
                                .map(GuestInterface::bridge)
                                .distinct()
                                .collect(Collectors.joining(" or "));
            case ANOTHER_NODE -> "not the requested node";
            case ANOTHER_ZONE ->
                "not in zone '%s'".formatted(requirements.placement().zone());
            case CLOSED -> closed(hosts);
            case FAILED -> "on which it already failed";
            case NO_WATCHDOG -> "that cannot stop a singleton by itself";
            case NETWORK -> "without WireGuard (run 'covey node prepare NODE')";
            case TOGETHER ->
                "without the others of '%s'".formatted(requirements.placement().together());
            case APART -> "with another '%s'".formatted(requirements.placement().apart());
            case PORTS -> "where its port is taken";
            case MEMORY ->
                "without %d MiB of free memory (the most is %d)"
                        .formatted(requirements.memoryBytes() / MEBIBYTE, freest(hosts));
            case DISK -> "without %d MiB of free disk".formatted(requirements.diskBytes() / MEBIBYTE);
            case CPU -> "with too few processors";
        };
    }

    private static String closed(List<CandidateNode> hosts) {
        return hosts.stream().map(CandidateNode::closed).distinct().sorted().collect(Collectors.joining(", "));
    }

    private static long freest(List<CandidateNode> hosts) {
        return hosts.stream().mapToLong(CandidateNode::freeMemoryBytes).max().orElse(0) / MEBIBYTE;
    }
}
