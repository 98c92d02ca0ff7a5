package dev.covey.master.platform.auth;

import dev.covey.model.Resource;
import dev.covey.model.Sha256Digests;
import dev.covey.model.StoredAt;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.runtime.store.RowMutation;
import dev.covey.runtime.store.StoreView;
import java.util.Optional;

/**
 * A node's pending key rotation, in the row {@code k/ID}. Both keys are valid until the node presents the new one,
 * which deletes the row.
 *
 * @param next SHA-256 of the new public key, hex; empty until the node has generated it
 */
@StoredAt(KeyChange.PREFIX)
public record KeyChange(String next) {

    /** The prefix of all these rows. */
    public static final String PREFIX = "k/";

    /** The key of a node's row. */
    public static String row(String node) {
        return PREFIX + node;
    }

    /** Returns a node's pending rotation, if any. */
    public static Optional<KeyChange> of(StoreView view, String node) {
        return view.get(row(node)).map(row -> row.decode(KeyChange.class));
    }

    /** Returns whether a key is the node's pinned or pending key. */
    public static boolean fits(StoreView view, Resource<NodeSpec, NodeStatus> node, String pin) {
        return Sha256Digests.constantTimeEquals(node.spec().keyPin(), pin) || isNext(view, node.id(), pin);
    }

    /** Returns whether a key is the node's pending key. */
    public static boolean isNext(StoreView view, String node, String pin) {
        return of(view, node)
                .filter(change -> Sha256Digests.constantTimeEquals(change.next(), pin))
                .isPresent();
    }

    /** The change that writes it. */
    public RowMutation.Put put(String node) {
        return new RowMutation.Put(row(node), this);
    }
}
