package dev.covey.master.cluster.membership.nodes;

import dev.covey.master.platform.claims.ClaimRegistry;
import dev.covey.model.claims.ClaimedItem;
import dev.covey.runtime.resource.Resources;
import java.util.Comparator;
import java.util.List;

/**
 * A port, an address or a host name of a node, with what it is used for.
 *
 * @param type One of port, address and hostName.
 * @param value A TCP port such as 443, a UDP port such as 8447/udp, an address, a range or a host name.
 * @param owner Who uses it, such as inbound 'main'.
 * @param resource The owner as KIND/ID. For another program, that is the node.
 */
record ClaimView(String type, String value, String owner, String resource) {

    /**
     * Returns the claims on a node, with the ports first and in ascending order, and the cluster's addresses and names.
     */
    static List<ClaimView> on(Resources resources, String node) {
        return ClaimRegistry.of(resources)
                .all()
                .filter(claim -> claim.node().equals(node) || (claim.node().isEmpty() && !claim.isUnplaced()))
                .sorted(Comparator.comparingInt(
                        claim -> claim.item() instanceof ClaimedItem.Port port ? port.number() : Integer.MAX_VALUE))
                .map(claim -> new ClaimView(
                        switch (claim.item()) {
                            case ClaimedItem.Port _ -> "port";
                            case ClaimedItem.Addresses _, ClaimedItem.Mac _ -> "address";
                            case ClaimedItem.HostName _ -> "hostName";
                        },
                        claim.item().toString(),
                        claim.owner().title(),
                        claim.owner().key().toString()))
                .distinct()
                .toList();
    }
}
