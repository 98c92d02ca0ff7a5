package dev.covey.master.guests.networks;

import dev.covey.model.Resource;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.elastic.ElasticClusterSpec;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.SegmentSpec;
import dev.covey.runtime.resource.Resources;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the services and jobs in other private networks that those of one network share a name with (decision 141). A
 * name is shared once any service has it as an external network. Immutable.
 */
public final class SharedNetworks {
    /** The members of each shared network that reaches from this private network into another, oldest first. */
    private final Map<String, List<Resource<ElasticClusterSpec, ClusterStatus>>> members = new TreeMap<>();

    private final Resources resources;
    private final String network;

    /** Reads them for the private network with this id. */
    public SharedNetworks(Resources resources, String network) {
        this.resources = resources;
        this.network = network;
        var all = resources.list(ElasticKinds.ELASTIC_CLUSTER);
        all.stream()
                .flatMap(each -> each.spec().definition().access().externalNetworks().stream())
                .distinct()
                .forEach(name -> members.put(
                        name,
                        all.stream()
                                .filter(each ->
                                        each.spec().definition().access().shares(name))
                                .sorted(NetworkDirectory.OLDEST_FIRST)
                                .toList()));
        members.values()
                .removeIf(sharing -> sharing.stream().allMatch(this::isForeign)
                        || sharing.stream().noneMatch(this::isForeign));
    }

    private boolean isForeign(Resource<ElasticClusterSpec, ClusterStatus> cluster) {
        return !cluster.spec().definition().member().setting().network().equals(network);
    }

    /** Returns the services and jobs of other private networks in each shared network, by its name. */
    public Map<String, List<Resource<ElasticClusterSpec, ClusterStatus>>> foreignByName() {
        Map<String, List<Resource<ElasticClusterSpec, ClusterStatus>>> foreign = new TreeMap<>(members);
        foreign.replaceAll((_, all) -> all.stream().filter(this::isForeign).toList());
        return foreign;
    }

    /** Returns all of those, oldest first. */
    List<Resource<ElasticClusterSpec, ClusterStatus>> foreign() {
        return members.values().stream()
                .flatMap(List::stream)
                .filter(this::isForeign)
                .distinct()
                .sorted(NetworkDirectory.OLDEST_FIRST)
                .toList();
    }

    /** Returns the instances of some clusters, with the runs of their commands. */
    Stream<Resource<InstanceSpec, InstanceStatus>> instancesOf(
            List<Resource<ElasticClusterSpec, ClusterStatus>> clusters) {
        Set<String> ids = clusters.stream().map(Resource::id).collect(Collectors.toSet());
        return ids.isEmpty()
                ? Stream.empty()
                : resources.stream(GuestKinds.INSTANCE)
                        .filter(each -> !each.spec().setting().address().isEmpty()
                                && each.spec()
                                        .owner()
                                        .filter(owner -> !owner.isBastion() && ids.contains(owner.cluster()))
                                        .isPresent());
    }

    /** Returns the addresses of each shared network: those of its instances, and the virtual ones that it has here. */
    List<SegmentSpec.AddressGroup> groups(List<SegmentSpec.ClusterService> services) {
        List<SegmentSpec.AddressGroup> groups = new ArrayList<>();
        members.forEach((name, clusters) -> {
            Stream<String> virtual = services.stream()
                    .filter(service ->
                            clusters.stream().anyMatch(each -> each.id().equals(service.cluster())))
                    .map(SegmentSpec.ClusterService::address);
            Stream<String> own =
                    instancesOf(clusters).map(each -> each.spec().setting().address());
            groups.add(new SegmentSpec.AddressGroup(
                    name, Stream.concat(own, virtual).sorted().toList()));
        });
        return groups;
    }
}
