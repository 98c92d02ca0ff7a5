package dev.covey.model.cluster.nodes;

import dev.covey.model.FieldChecks;
import dev.covey.model.ResourceSpec;
import java.time.Instant;
import java.util.Set;

/**
 * The stored form of a join string, which lets machines join the cluster. The secret itself is never stored.
 *
 * @param secretHash hex SHA-256 of the secret
 * @param uses how many machines may join with it, 1-1000
 * @param cidr allowed source addresses; empty for any
 * @param admission whether an administrator must approve each machine
 * @param owner id of the administrator whose account the join string does not outlive; empty for none
 * @param purposes of the nodes that join with it
 */
public record JoinStringSpec(
        Set<NodeRole> roles,
        String secretHash,
        Instant expiresAt,
        int uses,
        String cidr,
        Admission admission,
        String owner,
        Set<NodePurpose> purposes)
        implements ResourceSpec {

    /** Whether a machine with the secret is admitted immediately or after approval. */
    public enum Admission {
        AT_ONCE,
        APPROVED
    }

    public JoinStringSpec {
        FieldChecks.require(!roles.isEmpty(), "role", "must be worker, master or witness.");
        roles = Set.copyOf(roles);
        FieldChecks.range("uses", uses, 1, 1000);
        FieldChecks.text("cidr", cidr, 0, 64);
        purposes = NodePurpose.checked(purposes);
    }

    /** Creates a join string that needs no approval. */
    public static JoinStringSpec withoutApproval(
            Set<NodeRole> roles, String secretHash, Instant expiresAt, int uses, String cidr) {
        return new JoinStringSpec(roles, secretHash, expiresAt, uses, cidr, Admission.AT_ONCE, "", NodePurpose.ALL);
    }

    /** Returns a copy with the given purposes. */
    public JoinStringSpec withPurposes(Set<NodePurpose> others) {
        return new JoinStringSpec(roles, secretHash, expiresAt, uses, cidr, admission, owner, others);
    }

    /** Returns whether an administrator must approve each machine. */
    public boolean approval() {
        return admission == Admission.APPROVED;
    }
}
