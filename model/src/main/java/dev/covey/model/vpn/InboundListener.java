package dev.covey.model.vpn;

import dev.covey.model.Key;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.net.HostLiterals;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The entry of an inbound, or one of its later hops. Each is assigned, reported and probed like an inbound of its own
 * (decision 66).
 *
 * @param id the inbound's for the entry; see {@link #id(String, int)}
 * @param number its place in the chain, from 1 for the entry
 * @param spec for a later hop, only its worker, port, site, fingerprint and keys
 * @param previous the id of the worker that connects to it; empty for the entry
 */
public record InboundListener(String id, int number, InboundSpec spec, Optional<String> previous) {

    /** Returns an inbound's listeners in order, the entry first. */
    public static List<InboundListener> of(String inbound, InboundSpec spec) {
        List<InboundListener> all = new ArrayList<>(List.of(new InboundListener(inbound, 1, spec, Optional.empty())));
        for (InboundHop hop : spec.hops()) {
            InboundListener last = all.getLast();
            String site = spec.settings().hopMasquerade(last.number - 1);
            InboundSpec own = new InboundSpec(
                    InboundSettings.of(hop.node(), "", hop.port(), site)
                            .withConnection(ConnectionOptions.DEFAULT.withFingerprint(
                                    spec.settings().connection().fingerprint())),
                    hop.privateKey(),
                    hop.publicKey(),
                    List.of(hop.shortId()));
            all.add(new InboundListener(
                    id(inbound, last.number + 1), last.number + 1, own, Optional.of(last.spec.node())));
        }
        return all;
    }

    /** Returns the id of an inbound's listener at a place in its chain. */
    public static String id(String inbound, int number) {
        return number == 1 ? inbound : inbound + "-hop" + number;
    }

    /** Returns the id of the inbound that a listener belongs to. */
    public static String inboundOf(String listener) {
        return listener.replaceFirst("-hop[0-9]$", "");
    }

    /** Returns the key of its assignment. */
    public String itemKey() {
        return new Key(VpnKinds.INBOUND, id).toString();
    }

    /** Returns the address at which one hop reaches the next. */
    public static String address(NodeSpec from, NodeSpec to) {
        String host = to.addressFrom(from);
        boolean reachable = !HostLiterals.isPrivate(host)
                || HostLiterals.areNeighbours(host, from.bestLink().interfaceAddress());
        return reachable ? host : to.publicAddress();
    }
}
