package dev.covey.pki.join;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.cluster.nodes.JoinStringSpec;
import dev.covey.model.cluster.nodes.JoinStringStatus;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.net.CidrBlock;
import java.net.InetAddress;
import java.time.Instant;
import java.util.Set;

/**
 * A machine's attempt to join, which a master validates against the stored join string.
 *
 * @param from the source address
 * @param roles the requested roles
 */
public record JoinAttempt(JoinSecret secret, InetAddress from, Set<NodeRole> roles) {

    public JoinAttempt {
        roles = Set.copyOf(roles);
    }

    /**
     * Throws unless the join string admits this machine. The secret is checked first, so a caller without it learns
     * nothing. The transaction must guard against concurrent use or deletion of the join string.
     *
     * @param now cluster time
     */
    public void check(JoinStringSpec spec, JoinStringStatus status, Instant now) {
        if (!secret.matches(spec.secretHash())) {
            throw unknown();
        }
        if (!now.isBefore(spec.expiresAt())) {
            throw refused("join_string_expired", "it expired at " + spec.expiresAt());
        }
        if (status.usedBy().size() >= spec.uses()) {
            throw refused("join_string_used", "it is used up (limit: %d)".formatted(spec.uses()));
        }
        if (!spec.cidr().isEmpty() && !CidrBlock.parse(spec.cidr()).contains(from)) {
            throw refused(
                    "join_string_address",
                    "it is for machines in %s and this one comes from %s"
                            .formatted(spec.cidr(), from.getHostAddress()));
        }
        if (roles.isEmpty() || !spec.roles().containsAll(roles)) {
            throw refused(
                    "join_string_role",
                    "it is for %s and this machine requested %s".formatted(words(spec.roles()), words(roles)));
        }
    }

    /** Returns the error used for both a wrong secret and a nonexistent join string. */
    public static ProblemException unknown() {
        return new ProblemException(new Problem.Unauthenticated(
                "This cluster does not recognize the join string: it was revoked, or created before a"
                        + " restore. Create a new one with 'covey join-info'."));
    }

    private static String words(Set<NodeRole> roles) {
        return roles.isEmpty()
                ? "nothing"
                : String.join(
                        ",",
                        roles.stream()
                                .sorted()
                                .map(role -> role.name().toLowerCase(java.util.Locale.ROOT))
                                .toList());
    }

    private static ProblemException refused(String code, String why) {
        return new ProblemException(new Problem.Forbidden(
                code,
                "The join string is not valid for this machine: "
                        + why
                        + ". Create a new one with 'covey join-info'."));
    }
}
