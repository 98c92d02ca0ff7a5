package dev.covey.model.guests;

import dev.covey.model.FieldChecks;
import dev.covey.model.ResourceSpec;
import dev.covey.model.Setting;
import dev.covey.model.SinceLevel;
import dev.covey.model.net.HostPort;
import java.util.List;

/**
 * One worker's part of a private network, with the tunnels to other workers.
 *
 * @param network id of the network
 * @param node id of the worker
 * @param range address range of the whole network
 * @param peers ordered by key
 * @param neighbours the instances that have a name in the network, ordered by address
 * @param services the elastic clusters in the network, oldest first
 * @param groups the addresses that may exchange traffic, for each network group; none if all may
 * @param confined addresses of the instances that may not reach anything outside the network
 * @param shared the addresses in this and other networks that may exchange traffic, for each shared network
 */
public record SegmentSpec(
        String network,
        String node,
        String range,
        List<Peer> peers,
        List<Neighbour> neighbours,
        List<ClusterService> services,
        List<AddressGroup> groups,
        List<String> confined,
        @SinceLevel(3) @Setting(byDefault = "[]") List<AddressGroup> shared)
        implements ResourceSpec {

    /**
     * One network group.
     *
     * @param addresses those of its instances and the virtual ones of its services, ascending
     */
    public record AddressGroup(String name, List<String> addresses) {}

    /**
     * Another worker with instances in the same network.
     *
     * @param key its WireGuard public key, base64
     * @param at its UDP tunnel endpoint
     * @param addresses addresses of its instances, ascending
     */
    public record Peer(String key, HostPort at, List<String> addresses) {
        public Peer {
            addresses = List.copyOf(addresses);
        }
    }

    /** An instance in the network, on any worker. */
    public record Neighbour(String name, String address) {}

    /**
     * An elastic cluster in the network.
     *
     * @param cluster its id
     * @param names its host names, the shortest first
     * @param address its virtual address
     * @param members addresses of the instances that take new connections, ascending
     */
    public record ClusterService(String cluster, List<String> names, String address, List<String> members) {
        public ClusterService {
            names = List.copyOf(names);
            members = List.copyOf(members);
        }
    }

    public SegmentSpec {
        FieldChecks.id("network", network);
        FieldChecks.id("node", node);
        peers = List.copyOf(peers);
        neighbours = List.copyOf(neighbours);
        services = List.copyOf(services);
    }
}
