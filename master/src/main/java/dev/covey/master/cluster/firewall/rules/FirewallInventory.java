package dev.covey.master.cluster.firewall.rules;

import dev.covey.master.cluster.membership.ObservedAddresses;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import dev.covey.model.catalog.KindCatalog;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.StableAddress;
import dev.covey.model.net.HostLiterals;
import dev.covey.runtime.resource.Resources;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** The nodes and instances of a cluster with their addresses, at one revision. Immutable. */
public final class FirewallInventory {
    private final Resources resources;
    private final List<FirewallSource> sources;
    private final List<FirewallSource.FilteredWorkload> instances;
    private final Map<String, List<String>> nodeAddresses = new TreeMap<>();

    /** Reads the inventory from the store. */
    public FirewallInventory(Resources resources, List<FirewallSource> sources) {
        this.sources = sources;
        this.resources = resources;
        this.instances = ask(source -> source.workloads(resources));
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
    public Optional<FirewallSource.FilteredWorkload> instanceAt(InetAddress address) {
        return instances.stream()
                .filter(instance -> instance.address().equals(address.getHostAddress()))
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
                                instance.id().equals(id) || instance.group().equals(id))
                        .map(instance -> instance.address())
                        .filter(address -> !address.isEmpty())
                        .toList());
    }

    /** Finds what a reference such as {@code node:berlin} names, by name or id. */
    public Optional<Resource<?, ?>> find(String reference) {
        return find(reference, reference.split(":", 2)[1]);
    }

    /** Finds another resource of the same kind as a reference. */
    Optional<Resource<?, ?>> find(String reference, String nameOrId) {
        Type<?, ?> type = KindCatalog.ofWord(reference.split(":", 2)[0])
                .orElse(CoreKinds.CLUSTER)
                .type();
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

    List<FirewallSource.FilteredWorkload> instancesOn(String node) {
        return instances.stream()
                .filter(instance -> instance.node().equals(node))
                .toList();
    }

    /** Puts a question to each product, and returns all answers. */
    <T> List<T> ask(Function<FirewallSource, List<T>> question) {
        return sources.stream()
                .flatMap(source -> question.apply(source).stream())
                .toList();
    }

    List<FirewallSource.FilteredWorkload> instances() {
        return instances;
    }

    Optional<FirewallSource.RuleTarget> target(Resource<?, ?> resource) {
        return sources.stream()
                .flatMap(source -> source.target(resource.spec()).stream())
                .findFirst();
    }
}
