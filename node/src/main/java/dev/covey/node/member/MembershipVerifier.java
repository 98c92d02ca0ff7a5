package dev.covey.node.member;

import dev.covey.master.platform.auth.KeyChange;
import dev.covey.model.Key;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.pki.tls.MemberPolicy;
import dev.covey.pki.tls.PeerIdentity;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.StoreView;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Decides who belongs to the cluster: the nodes in the database, by id and pinned key. A master whose copy of the
 * database is empty or outdated also accepts the nodes that a newer source vouches for. Otherwise no node could bring
 * that master up to date.
 */
public final class MembershipVerifier implements MemberPolicy {

    /** How often connections of removed nodes are closed. */
    public static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private final Supplier<StoreView> view;
    private final Predicate<String> vouchedFor;

    MembershipVerifier(Supplier<StoreView> view, Predicate<String> vouchedFor) {
        this.view = view;
        this.vouchedFor = vouchedFor;
    }

    private Optional<Resource<NodeSpec, NodeStatus>> node(String id) {
        return new Resources(view.get()).get(CoreKinds.NODE, id);
    }

    @Override
    public Verdict evaluate(PeerIdentity peer) {
        String id = peer.name().id();
        Optional<Resource<NodeSpec, NodeStatus>> node = node(id);
        if (node.isEmpty()) {
            return vouchedFor.test(id)
                    ? MemberPolicy.allowed()
                    : MemberPolicy.denied("node " + id + " is no member of this cluster");
        }
        if (node.get()
                .status()
                .filter(s -> s.state() == NodeStatus.State.REMOVED)
                .isPresent()) {
            return MemberPolicy.denied("node " + id + " was removed from this cluster");
        }
        return pins(peer)
                ? MemberPolicy.allowed()
                : MemberPolicy.denied("node " + id + " presented a key other than the pinned one");
    }

    @Override
    public boolean pins(PeerIdentity peer) {
        StoreView now = view.get();
        return new Resources(now)
                .get(CoreKinds.NODE, peer.name().id())
                .filter(node -> KeyChange.fits(now, node, peer.keyPin()))
                .isPresent();
    }

    /** Whether a node was removed, so that it must not keep the connections that it has. */
    public boolean isGone(String id) {
        StoreView now = view.get();
        return now.get(new Key(CoreKinds.NODE, id).specRow()).isEmpty()
                && !now.list(Key.specPrefix(CoreKinds.NODE)).isEmpty()
                && !vouchedFor.test(id);
    }

    /** Whether a node is a master that was not removed. */
    public boolean isMaster(String id) {
        return node(id).filter(node -> node.spec().master())
                .flatMap(Resource::status)
                .filter(status -> status.state() != NodeStatus.State.REMOVED)
                .isPresent();
    }

    /**
     * Verifies a peer on the agent port, rejecting only a wrong key. Removed and unknown nodes pass the handshake so
     * that the dispatcher can tell them why they are refused.
     */
    public Verdict verifyAgent(PeerIdentity peer) {
        return node(peer.name().id()).isPresent() && !pins(peer) ? evaluate(peer) : MemberPolicy.allowed();
    }
}
