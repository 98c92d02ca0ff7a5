package dev.covey.master.cluster.firewall.rules;

import dev.covey.master.cluster.membership.ObservedAddresses;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.StableAddress;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.model.net.HostLiterals;
import dev.covey.runtime.resource.Resources;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The nodes and instances of a cluster with their addresses, at one revision. Immutable. */
public final class FirewallInventory {
    private final Resources resources;
    private final List<Resource<WorkerInstanceSpec, InstanceStatus>> instances;
    private final Map<String, List<String>> nodeAddresses = new TreeMap<>();

    /** Reads the inventory from the store. */
    public FirewallInventory(Resources resources) {
        this.resources = resources;
        this.instances = resources.list(GuestKinds.WORKER_INSTANCE);
        for (var node : resources.list(CoreKinds.NODE)) {
            List<String> hosts = new ArrayList<>(node.spec().hosts());
            hosts.addAll(ObservedAddresses.of(resources.view(), node.id()));
            stableAddress().virtualIp().filter(_ -> node.spec().master()).ifPresent(ip -> hosts.add(ip.address()));
            nodeAddresses.put(
                    node.id(),
                    hosts.stream()
                            .filter(HostLiterals::isAddress)
                            .map(host -> InetAddress.ofLiteral(host).getHostAddress())
                            .distinct()
                            .toList());
        }
    }

    /** Returns the view that the inventory was read from. */
    public Resources resources() {
        return resources;
    }

    /** Returns the id of the node that has an address. */
    public Optional<String> nodeAt(InetAddress address) {
        return nodeAddresses.entrySet().stream()
                .filter(node -> node.getValue().contains(address.getHostAddress()))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /** Returns the instance that has an address in a private network. */
    public Optional<Resource<WorkerInstanceSpec, InstanceStatus>> instanceAt(InetAddress address) {
        return instances.stream()
                .filter(instance -> instance.spec().setting().address().equals(address.getHostAddress()))
                .findFirst();
    }

    /** Returns the addresses of the node, instance or cluster with an id, the public one first. */
    public List<String> addressesOf(String id) {
        if (id.equals(resources.needOwnCluster().id())) {
            return allNodeAddresses();
        }
        return Optional.ofNullable(nodeAddresses.get(id))
                .orElseGet(() -> instances.stream()
                        .filter(instance ->
                                instance.id().equals(id) || ownerOf(instance).equals(id))
                        .map(instance -> instance.spec().setting().address())
                        .filter(address -> !address.isEmpty())
                        .toList());
    }

    /** Finds what a reference such as {@code node:berlin} names, by name or id. */
    public Optional<Resource<?, ?>> find(String reference) {
        return find(reference, reference.split(":", 2)[1]);
    }

    /** Finds another resource of the same kind as a reference. */
    Optional<Resource<?, ?>> find(String reference, String nameOrId) {
        Type<?, ?> type = switch (reference.split(":", 2)[0]) {
            case "node" -> CoreKinds.NODE;
            case "instance" -> GuestKinds.INSTANCE;
            default -> CoreKinds.CLUSTER;
        };
        try {
            return Optional.of(resources.find(type, nameOrId));
        } catch (ProblemException e) {
            return Optional.empty();
        }
    }

    static boolean isReference(String word) {
        return word.matches("(node|instance|cluster):.{1,128}");
    }

    List<String> allNodeAddresses() {
        return nodeAddresses.values().stream().flatMap(List::stream).toList();
    }

    StableAddress stableAddress() {
        return resources.needOwnCluster().spec().address().orElse(StableAddress.NONE);
    }

    List<Resource<WorkerInstanceSpec, InstanceStatus>> instancesOn(String node) {
        return instances.stream()
                .filter(instance -> nodeOf(instance).equals(node))
                .toList();
    }

    static String nodeOf(Resource<WorkerInstanceSpec, InstanceStatus> instance) {
        return instance.status().map(InstanceStatus::node).orElse("");
    }

    static String ownerOf(Resource<WorkerInstanceSpec, InstanceStatus> instance) {
        return instance.spec().owner().map(InstanceSpec.Owner::cluster).orElse("");
    }
}
