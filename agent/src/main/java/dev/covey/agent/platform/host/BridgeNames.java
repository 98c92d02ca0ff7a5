package dev.covey.agent.platform.host;

import dev.covey.model.Sha256Digests;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Set;
import java.util.function.Predicate;

/** Derives the name of a network's bridge on a node, as the kernel and the container engine use it. */
public final class BridgeNames {

    /** The beginning of the names of all bridges, tap devices and tunnels. */
    public static final String PREFIX = "cvy-";

    /** Interface names are limited to 15 characters. */
    private static final int BYTES = 5;

    private BridgeNames() {}

    /**
     * Returns a bridge name that is unique even if nodes share a machine.
     *
     * @param node the node's id
     * @param network the network's id
     */
    public static String name(String node, String network) {
        return PREFIX + digest(node + "/" + network);
    }

    /** Returns the name of a node's tunnel device. */
    public static String tunnel(String node) {
        return name(node, "");
    }

    /** Returns the family and name of a node's table of nftables for a purpose. */
    public static String table(String node, String purpose) {
        return "inet %s-%s".formatted(tunnel(node), purpose);
    }

    /** Returns the first digits of a text's SHA-256. */
    public static String digest(String text) {
        byte[] all = Sha256Digests.sha256(text.getBytes(StandardCharsets.UTF_8));
        return HexFormat.of().formatHex(all, 0, BYTES);
    }

    /** Returns whether an interface belongs to a private network or a guest, and not to the engine's own ranges. */
    public static Predicate<String> ofNetworks(String node) {
        Set<String> ofEngine = Set.of(shared(node), forNodes(node));
        return name -> name.startsWith(PREFIX) && !ofEngine.contains(name);
    }

    /** Returns the bridge of a node's containers that are in no network. */
    public static String shared(String node) {
        return name(node, "no network");
    }

    /** Returns the bridge of a node's containers that are in no network and are nodes themselves. */
    public static String forNodes(String node) {
        return name(node, "nodes");
    }
}
