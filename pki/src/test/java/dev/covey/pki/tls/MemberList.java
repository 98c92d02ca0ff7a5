package dev.covey.pki.tls;

import dev.covey.model.Sha256Digests;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A membership policy backed by pinned keys and a deny list of removed nodes. Immutable; replace it when membership
 * changes.
 *
 * @param pins node id to hex SHA-256 of its public key
 * @param removed ids of removed nodes
 */
public record MemberList(Map<String, String> pins, Set<String> removed) implements MemberPolicy {

    public MemberList {
        pins = Map.copyOf(pins);
        removed = Set.copyOf(removed);
    }

    @Override
    public Verdict evaluate(PeerIdentity peer) {
        String id = peer.name().id();
        if (removed.contains(id)) {
            return MemberPolicy.denied("node " + id + " was removed from the cluster");
        }
        @Nullable String pin = pins.get(id);
        if (pin == null) {
            return MemberPolicy.denied("node " + id + " is not a member");
        }
        return Sha256Digests.constantTimeEquals(pin, peer.keyPin())
                ? MemberPolicy.allowed()
                : MemberPolicy.denied("node " + id + " has a different key than it joined with");
    }
}
