package dev.covey.model.cluster.nodes;

import dev.covey.model.FieldChecks;
import java.util.Set;

/**
 * The ports that a node listens on.
 *
 * @param https console, API, joining, subscriptions
 * @param agents agents to masters, mutual TLS
 * @param raft between masters, mutual TLS
 * @param inbound suggested port for the node's first inbound
 */
public record NodePorts(int https, int agents, int raft, int inbound) {

    /** The base of the default ports. */
    public static final int DEFAULT_BASE = 8440;

    private static final int TUNNELS_OFFSET = 7;

    public NodePorts {
        FieldChecks.port("ports.https", https);
        FieldChecks.port("ports.agents", agents);
        FieldChecks.port("ports.raft", raft);
        FieldChecks.port("ports.inbound", inbound);
    }

    /** The ports that follow from a base: base + 3, + 4, + 5, + 6. */
    public static NodePorts at(int base) {
        FieldChecks.range("port-base", base, 1, 65520);
        return new NodePorts(base + 3, base + 4, base + 5, base + 6);
    }

    /** Returns the ports reserved for the node itself, excluding inbounds. */
    public Set<Integer> own() {
        return Set.of(https, agents, raft);
    }

    /** Returns the TCP and UDP port of the name servers, which listen only on private networks' bridges: the base. */
    public static int nameServers(NodePorts of) {
        return of.https() - 3;
    }

    /** Returns the TCP port on which a worker receives migrations and replicas: base + 2. */
    public static int transfers(NodePorts of) {
        return of.https() - 1;
    }

    /** Returns the UDP port for private network tunnels: base + 7. */
    public static int tunnels(NodePorts of) {
        return of.https() - 3 + TUNNELS_OFFSET;
    }

    /**
     * Returns the loopback port that serves imported subscription URLs while an inbound or the sites have theirs: base
     * + 1.
     */
    public static int importedUrls(NodePorts of) {
        return of.https() - 2;
    }
}
