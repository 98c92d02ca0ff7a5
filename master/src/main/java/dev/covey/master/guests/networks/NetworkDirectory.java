package dev.covey.master.guests.networks;

import dev.covey.master.guests.groups.ElasticState;
import dev.covey.model.Resource;
import dev.covey.model.cluster.ClusterSpec;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.NetworkAccess;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.NetworkNames;
import dev.covey.model.guests.SegmentSpec;
import dev.covey.model.guests.SegmentSpec.ClusterService;
import dev.covey.model.guests.SegmentSpec.Neighbour;
import dev.covey.runtime.resource.Resources;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Decides what the names in one private network resolve to. If an instance and an elastic cluster have the same host
 * name, the older resource keeps the name, so that creating something never redirects traffic.
 */
public final class NetworkDirectory {

    static final Comparator<Resource<?, ?>> OLDEST_FIRST = Comparator.<Resource<?, ?>, Instant>comparing(
                    each -> each.meta().createdAt())
            .thenComparing(Resource::id);

    private final Resources resources;
    private final List<Resource<InstanceSpec, InstanceStatus>> instances;
    private final List<Resource<ClusterSpec, ClusterStatus>> clusters;

    /** The oldest instance or cluster of each host name. */
    private final Map<String, Resource<?, ?>> owners = new HashMap<>();

    /** Reads a network. A cluster that moves to another network stays in this one while it has members here. */
    public NetworkDirectory(Resources resources, String network) {
        this.resources = resources;
        this.instances = resources.list(GuestKinds.INSTANCE).stream()
                .filter(each -> isIn(each.spec(), network))
                .toList();
        Set<String> present =
                instances.stream().map(NetworkDirectory::clusterOf).collect(Collectors.toSet());
        this.clusters = resources.list(CoreKinds.CLUSTER).stream()
                .filter(each -> ElasticSpec.of(each.spec())
                        .filter(spec -> present.contains(each.id()) || isIn(spec.member(), network))
                        .isPresent())
                .sorted(OLDEST_FIRST)
                .toList();
        Stream.<Resource<?, ?>>concat(clusters.stream(), instances.stream())
                .sorted(OLDEST_FIRST)
                .forEach(each -> owners.putIfAbsent(NetworkNames.host(each.name()), each));
    }

    private static boolean isIn(InstanceSpec instance, String network) {
        return !network.isEmpty()
                && !instance.runsInCloud()
                && instance.setting().network().equals(network);
    }

    /** Returns the id of the cluster that an instance is a member of; empty for none. */
    private static String clusterOf(Resource<InstanceSpec, InstanceStatus> instance) {
        return instance.spec()
                .owner()
                .filter(owner -> owner.isMember())
                .map(InstanceSpec.Owner::cluster)
                .orElse("");
    }

    /** Returns a cluster's host names, its aliases first; none if it is not in the network. */
    public List<String> names(String cluster) {
        return clusters.stream()
                .filter(each -> each.id().equals(cluster))
                .findFirst()
                .map(this::names)
                .orElse(List.of());
    }

    /** An alias yields to the names and aliases of older resources, and to the name of any cluster. */
    private List<String> names(Resource<ClusterSpec, ClusterStatus> cluster) {
        Stream<String> aliases = aliases(cluster).stream()
                .filter(alias -> Stream.ofNullable(owners.get(alias))
                        .noneMatch(owner ->
                                owner.spec() instanceof ClusterSpec || OLDEST_FIRST.compare(owner, cluster) < 0))
                .filter(alias -> clusters.stream()
                        .takeWhile(other -> !other.id().equals(cluster.id()))
                        .noneMatch(older -> aliases(older).contains(alias)));
        return Stream.concat(aliases, ownNames(cluster).stream()).toList();
    }

    private static List<String> aliases(Resource<ClusterSpec, ClusterStatus> cluster) {
        return ElasticSpec.of(cluster.spec()).orElseThrow().aliases();
    }

    private List<String> ownNames(Resource<ClusterSpec, ClusterStatus> cluster) {
        String host = NetworkNames.host(cluster.name());
        String qualified = NetworkNames.qualified(cluster.name());
        if (cluster.equals(owners.get(host))) {
            return List.of(host, qualified);
        }
        boolean shadowed = clusters.stream()
                .takeWhile(other -> !other.id().equals(cluster.id()))
                .anyMatch(older -> NetworkNames.host(older.name()).equals(host));
        return List.of(shadowed ? NetworkNames.qualified(cluster.id()) : qualified);
    }

    /** Returns the instances that are placed on a worker. */
    List<Resource<InstanceSpec, InstanceStatus>> placed() {
        return instances.stream()
                .filter(each ->
                        !each.status().map(InstanceStatus::node).orElse("").isEmpty())
                .toList();
    }

    /** Returns the placed instances of this network, and those of others that share a network with it. */
    List<Resource<InstanceSpec, InstanceStatus>> reachable(SharedNetworks shared) {
        Stream<Resource<InstanceSpec, InstanceStatus>> foreign = shared.instancesOf(shared.foreign())
                .filter(each ->
                        !each.status().map(InstanceStatus::node).orElse("").isEmpty());
        return Stream.concat(placed().stream(), foreign).distinct().toList();
    }

    /** Returns the placed instances, except those whose name belongs to a cluster. */
    List<Neighbour> neighbours() {
        Set<String> taken =
                clusters.stream().flatMap(each -> names(each).stream()).collect(Collectors.toSet());
        return placed().stream()
                .filter(each -> !taken.contains(NetworkNames.host(each.name())))
                .map(each -> new Neighbour(each.name(), each.spec().setting().address()))
                .sorted(Comparator.comparing(Neighbour::address))
                .toList();
    }

    /**
     * Returns the clusters with their virtual addresses. A new address follows from the name, so that a cluster which
     * is deleted and created again is where its clients remember it.
     *
     * @param before what the workers have now; these addresses stay
     */
    List<ClusterService> services(List<ClusterService> before, SharedNetworks shared) {
        Map<String, String> addresses = new HashMap<>();
        before.forEach(each -> addresses.put(each.cluster(), each.address()));
        Set<String> taken = new HashSet<>(addresses.values());
        Map<String, List<Resource<InstanceSpec, InstanceStatus>>> members =
                reachable(shared).stream().collect(Collectors.groupingBy(NetworkDirectory::clusterOf));
        Map<Resource<?, ?>, List<String>> named = new LinkedHashMap<>();
        clusters.forEach(cluster -> named.put(cluster, names(cluster)));
        // A name of this network keeps its meaning, whatever joins it.
        Set<String> used = new HashSet<>(owners.keySet());
        named.values().forEach(used::addAll);
        for (var cluster : shared.foreign()) {
            Stream<String> own = Stream.of(NetworkNames.host(cluster.name()), NetworkNames.qualified(cluster.name()));
            named.put(
                    cluster,
                    Stream.concat(cluster.spec().definition().aliases().stream(), own)
                            .filter(used::add)
                            .toList());
        }

        List<ClusterService> services = new ArrayList<>();
        Set<String> listed = new HashSet<>();
        named.forEach((cluster, names) -> {
            List<String> serving = serving(cluster.id(), members.getOrDefault(cluster.id(), List.of()));
            Optional.ofNullable(addresses.get(cluster.id()))
                    .or(() -> allocate(cluster.name(), taken))
                    .filter(_ -> listed.add(cluster.id())) // one that moves between networks is in both lists
                    .ifPresent(address -> services.add(new ClusterService(cluster.id(), names, address, serving)));
        });
        return services;
    }

    /** Returns the network groups that its services and jobs name. */
    List<SegmentSpec.AddressGroup> groups(List<ClusterService> services) {
        return clusters.stream()
                .flatMap(cluster -> accessOf(cluster.id()).networkGroups().stream())
                .distinct()
                .sorted()
                .map(group -> new SegmentSpec.AddressGroup(
                        group,
                        Stream.concat(
                                        addresses(access -> access.isIn(group)),
                                        services.stream()
                                                .filter(service -> clusters.stream()
                                                        .anyMatch(
                                                                own -> own.id().equals(service.cluster())))
                                                .filter(service -> accessOf(service.cluster())
                                                        .isIn(group))
                                                .map(ClusterService::address))
                                .sorted()
                                .toList()))
                .toList();
    }

    /** Returns the addresses of the instances that may not reach anything outside the network. */
    List<String> confined() {
        return addresses(NetworkAccess::internalOnly).sorted().toList();
    }

    /** Includes the instances without a worker, so that their rules arrive before they start. */
    private Stream<String> addresses(Predicate<NetworkAccess> wanted) {
        return instances.stream()
                .filter(each -> wanted.test(each.spec()
                        .owner()
                        .map(owner -> accessOf(owner.cluster()))
                        .orElse(NetworkAccess.OPEN)))
                .map(each -> each.spec().setting().address());
    }

    private NetworkAccess accessOf(String cluster) {
        return resources
                .get(CoreKinds.CLUSTER, cluster)
                .flatMap(found -> ElasticSpec.of(found.spec()))
                .map(ElasticSpec::access)
                .orElse(NetworkAccess.OPEN);
    }

    private static Optional<String> allocate(String name, Set<String> taken) {
        Optional<String> free = IntStream.range(0, NetworkNames.SERVICE_ADDRESSES)
                .mapToObj(step -> NetworkNames.serviceAddress(name.hashCode() + step))
                .filter(address -> !taken.contains(address))
                .findFirst();
        free.ifPresent(taken::add);
        return free;
    }

    /**
     * Returns the addresses of the members that are healthy and not draining. A stateful one has no alternative. While
     * there is none, the previous version's members serve again, as they do behind the load balancers.
     */
    private List<String> serving(String cluster, List<Resource<InstanceSpec, InstanceStatus>> members) {
        ElasticState state = ElasticState.of(resources.view(), cluster).orElseGet(() -> ElasticState.first(0));
        Function<Predicate<Resource<InstanceSpec, InstanceStatus>>, List<String>> addresses = wanted -> members.stream()
                .filter(wanted)
                .map(member -> member.spec().setting().address())
                .sorted()
                .toList();
        List<String> serving = addresses.apply(member ->
                (member.spec().updatesInPlace() && members.size() == 1) || state.takesConnections(member.id()));
        return serving.isEmpty() && state.fallback().isPresent()
                ? addresses.apply(member -> state.isHealthy(member.id()))
                : serving;
    }
}
