package dev.covey.model;

import java.util.List;

/**
 * One worker's part of a private network, with the tunnels to other workers.
 *
 * @param network id of the network
 * @param node id of the worker
 * @param range address range of the whole network
 * @param peers ordered by key
 * @param neighbours all instances in the network, ordered by address
 */
public record SegmentSpec(String network, String node, String range, List<Peer> peers, List<Neighbour> neighbours)
        implements ResourceSpec {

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

    public SegmentSpec {
        FieldChecks.id("network", network);
        FieldChecks.id("node", node);
        peers = List.copyOf(peers);
        neighbours = List.copyOf(neighbours);
    }
}
