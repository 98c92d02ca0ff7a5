package dev.covey.master.elastic.balancers;

import dev.covey.master.guests.groups.ObservedBalancer;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.cluster.ClusterSpec;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.BalancerDrain.Phase;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.LoadBalancerSpec;
import dev.covey.model.net.HostLiterals;
import dev.covey.runtime.resource.Resources;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Handles the masters' side of floating addresses. The workers elect the holder of an address themselves. Any number of
 * clusters may name the same address.
 */
public record FloatingAddresses(Resources resources) {

    /**
     * Who holds a floating address.
     *
     * @param heldBy The names of the workers that hold it; one, unless something is wrong.
     * @param problem What keeps it from working or from failing over; empty if nothing does.
     */
    public record FloatingAddressState(List<String> heldBy, String problem) {}

    /** Returns the address that DNS should offer for a cluster: its floating address, if a worker can hold that. */
    public Optional<String> published(String cluster) {
        return ready(cluster)
                .filter(balancer ->
                        report(balancer).filter(r -> r.problem().isEmpty()).isPresent())
                .map(balancer -> balancer.spec().listener().floatingAddress())
                .filter(address -> !address.isEmpty())
                .findFirst();
    }

    /** Describes the floating address of a cluster that has one. */
    public FloatingAddressState state(String cluster) {
        List<String> holders =
                ready(cluster).filter(this::holds).map(this::worker).sorted().toList();
        Optional<String> failure = ready(cluster)
                .flatMap(balancer -> report(balancer).map(ObservedBalancer.Floating::problem).stream()
                        .filter(problem -> !problem.isEmpty())
                        .map(problem -> worker(balancer) + ": " + problem))
                .findFirst();
        String election = switch (holders.size()) {
            case 0 -> "No worker holds it yet.";
            case 1 -> "";
            default -> "Several workers hold it. Let multicast VRRP (IP protocol 112) pass between them.";
        };
        return new FloatingAddressState(holders, failure.orElse(election));
    }

    /** Refuses an address whose VRRP router id another floating address has. */
    public void requireOwnRouterId(String cluster, String address) {
        if (address.isEmpty()) {
            return;
        }
        for (var other : resources.list(CoreKinds.CLUSTER)) {
            String taken = addressOf(other);
            boolean clashes = !taken.isEmpty() && !taken.equals(address) && routerId(taken) == routerId(address);
            if (clashes && !other.id().equals(cluster)) {
                throw CommandPreconditions.conflict(
                        "address_in_use",
                        "Service '%s' has the floating address %s. Share it, or choose one that ends in another number."
                                .formatted(other.name(), taken));
            }
        }
    }

    /**
     * Returns the workers that a cluster's load balancers should be on, because the holder of its address must serve
     * every cluster that shares it. They follow the oldest such cluster.
     */
    Set<String> preferredWorkers(LoadBalancerSpec wanted) {
        String address = wanted.listener().floatingAddress();
        if (address.isEmpty()) {
            return Set.of();
        }
        return resources.list(CoreKinds.CLUSTER).stream()
                .filter(cluster -> addressOf(cluster).equals(address))
                .min(Comparator.comparing(
                                (Resource<?, ?> cluster) -> cluster.meta().createdAt())
                        .thenComparing(Resource::id))
                .filter(oldest -> !oldest.id().equals(wanted.cluster()))
                .stream()
                .flatMap(oldest -> balancers(oldest.id()))
                .map(Resource::spec)
                .filter(balancer -> balancer.drain().isEmpty())
                .map(LoadBalancerSpec::node)
                .collect(Collectors.toSet());
    }

    /**
     * Returns the IP address of the draining worker that may have connections to a cluster's floating address; empty
     * for none. Of several, that is the holder, and after the move the one that was named before.
     *
     * @param chosen ids of the workers that stay in service
     */
    String predecessor(String cluster, String address, List<String> chosen) {
        if (address.isEmpty()) {
            return "";
        }
        List<String> named = balancers(cluster)
                .map(balancer -> balancer.spec().predecessor())
                .filter(host -> !host.isEmpty())
                .toList();
        // A worker keeps its connections while its agent restarts.
        return balancers(cluster)
                .filter(balancer -> !balancer.spec().isIn(Phase.STOPPED))
                .filter(balancer ->
                        BalancerDrainer.isServing(resources, balancer.spec().node()))
                .filter(balancer -> !chosen.contains(balancer.spec().node()))
                .min(Comparator.comparing((Resource<LoadBalancerSpec, NoStatus> balancer) -> !holds(balancer))
                        .thenComparing(balancer -> !named.contains(nearest(balancer, address))))
                .map(balancer -> nearest(balancer, address))
                .orElse("");
    }

    /** Returns the worker's address that has the longest prefix in common with the floating one. */
    private String nearest(Resource<LoadBalancerSpec, NoStatus> balancer, String address) {
        return resources.require(CoreKinds.NODE, balancer.spec().node()).spec().hosts().stream()
                .filter(HostLiterals::isCanonicalIpv4)
                .max(Comparator.comparingInt(host -> Integer.numberOfLeadingZeros(number(host) ^ number(address))))
                .orElse("");
    }

    private Stream<Resource<LoadBalancerSpec, NoStatus>> balancers(String cluster) {
        return resources.list(ElasticKinds.LOAD_BALANCER).stream()
                .filter(balancer -> balancer.spec().cluster().equals(cluster));
    }

    private Stream<Resource<LoadBalancerSpec, NoStatus>> ready(String cluster) {
        return balancers(cluster)
                .filter(balancer -> !balancer.spec().isIn(Phase.STOPPED))
                .filter(balancer ->
                        BalancerDrainer.isReady(resources, balancer.spec().node()));
    }

    private Optional<ObservedBalancer.Floating> report(Resource<LoadBalancerSpec, NoStatus> balancer) {
        return ObservedBalancer.of(resources.view(), balancer.id()).flatMap(ObservedBalancer::floating);
    }

    private boolean holds(Resource<LoadBalancerSpec, NoStatus> balancer) {
        return report(balancer).filter(ObservedBalancer.Floating::held).isPresent();
    }

    private String worker(Resource<LoadBalancerSpec, NoStatus> balancer) {
        return resources.require(CoreKinds.NODE, balancer.spec().node()).name();
    }

    private static String addressOf(Resource<ClusterSpec, ClusterStatus> cluster) {
        return ElasticSpec.of(cluster.spec())
                .map(spec -> spec.listener().floatingAddress())
                .orElse("");
    }

    /** An address that ends in 0 has the id 255. */
    private static int routerId(String address) {
        return (number(address) & 0xff) % 255;
    }

    private static int number(String address) {
        return ByteBuffer.wrap(InetAddress.ofLiteral(address).getAddress()).getInt();
    }
}
