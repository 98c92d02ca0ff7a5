package dev.covey.model.claims;

import dev.covey.model.Copyable;
import dev.covey.model.Key;
import dev.covey.model.Resource;
import dev.covey.model.net.CidrBlock;
import java.util.EnumSet;
import java.util.Locale;

/**
 * The use of a port, an address or a host name by one owner.
 *
 * @param node id of the node. Empty for a port that needs some worker which is not chosen yet, and for an address or a
 *     name that belongs to the whole cluster
 * @param mayWait whether it can be made while another program has the port, because it does not listen yet
 */
@Copyable
public record Claim(ClaimedItem item, String node, ClaimUse use, Owner owner, boolean mayWait)
        implements ClaimBuilder.With {

    /**
     * Who makes claims.
     *
     * @param title names it in messages, such as {@code inbound 'main'}
     */
    public record Owner(Key key, String title) {

        /** Returns a resource as an owner. */
        public static Owner of(Resource<?, ?> resource) {
            return new Owner(resource.key(), "%s '%s'".formatted(resource.noun(), resource.name()));
        }

        /** Returns the same owner with words before its title. */
        public Owner part(String words) {
            return new Owner(key, words + " " + title);
        }

        /** Claims a TCP port. */
        public Claim port(String node, int number, ClaimUse use) {
            return new Claim(new ClaimedItem.Port(number, false), node, use, this, false);
        }

        /** Claims a port of either protocol. */
        public Claim port(String node, ClaimedItem.Port port, ClaimUse use) {
            return new Claim(port, node, use, this, false);
        }

        /** Claims a UDP port. */
        public Claim udpPort(String node, int number, ClaimUse use) {
            return new Claim(new ClaimedItem.Port(number, true), node, use, this, false);
        }

        /** Claims addresses. Nobody else in the cluster gets them, whichever node has them. */
        public Claim addresses(String node, CidrBlock range, ClaimUse use) {
            return new Claim(new ClaimedItem.Addresses(range), node, use, this, false);
        }

        /** Claims a host name. */
        public Claim hostName(String pattern, ClaimUse use) {
            return new Claim(new ClaimedItem.HostName(pattern.toLowerCase(Locale.ROOT)), "", use, this, false);
        }
    }

    /** Returns a copy that may or may not wait for another program to release its port. */
    public Claim waiting(boolean waits) {
        return withMayWait(waits);
    }

    /** Returns a copy for a node. */
    public Claim on(String other) {
        return withNode(other);
    }

    /** Returns whether it is for a port on a worker that is not chosen yet. */
    public boolean isUnplaced() {
        return item instanceof ClaimedItem.Port && node.isEmpty();
    }

    /** Returns whether this claim cannot be made while another one holds. */
    public boolean conflictsWith(Claim other) {
        if (!item.overlaps(other.item) || use.sharesWith(other.use) || (mayWait && other.use == ClaimUse.PROGRAM)) {
            return false;
        }
        boolean bothBalance = use.isBalancer() && other.use.isBalancer();
        // A cluster can hand a port of its load balancers over to its instance, and back.
        boolean handedOver = EnumSet.of(use, other.use).equals(EnumSet.of(ClaimUse.BALANCER, ClaimUse.INSTANCE));
        if (owner.key.equals(other.owner.key) && (use == other.use || bothBalance || handedOver)) {
            return false;
        }
        // All sites move together, and may need their ports on any worker.
        boolean ofSites = bothBalance && (use == ClaimUse.SITES || other.use == ClaimUse.SITES);
        return !(item instanceof ClaimedItem.Port) || (node.equals(other.node) && (!node.isEmpty() || ofSites));
    }
}
