package dev.covey.pki.join;

import dev.covey.model.FieldChecks;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.net.HostPort;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Set;

/**
 * The token that lets a machine join a cluster: the masters' addresses, the CA digest and a secret. Its text form
 * starts with {@code covey1-} and has a checksum to detect copy errors. {@code toString} omits the secret.
 *
 * @param masters HTTPS addresses of masters, 1-16, in order of preference
 * @param authorityDigest hex SHA-256 of the DER-encoded CA certificate
 * @param secretId id of the join string's row
 * @param roles the roles that the machine may take
 * @param expiresAt cluster time, whole seconds; enforced only by masters
 */
public record JoinString(
        List<HostPort> masters,
        String authorityDigest,
        String secretId,
        JoinSecret secret,
        Set<NodeRole> roles,
        Instant expiresAt) {

    /** Maximum number of master addresses in a join string. */
    public static final int MAX_MASTERS = 16;

    public JoinString {
        masters = List.copyOf(masters);
        FieldChecks.range("masters", masters.size(), 1, MAX_MASTERS);
        FieldChecks.that(
                authorityDigest.matches("[0-9a-f]{64}"), "authorityDigest", "64 hexadecimal digits", authorityDigest);
        FieldChecks.id("secretId", secretId);
        FieldChecks.require(!roles.isEmpty(), "roles", "must include at least one role.");
        roles = Set.copyOf(roles);
        expiresAt = expiresAt.truncatedTo(ChronoUnit.SECONDS);
    }

    /** Returns the text form. It contains the secret, so show it only once, to the requester. */
    public String text() {
        return JoinStringCodec.write(this);
    }

    /**
     * Parses the text form, ignoring whitespace. The error codes are {@code join_string_empty},
     * {@code join_string_unknown}, {@code join_string_version}, {@code join_string_too_long} and
     * {@code join_string_damaged}.
     */
    public static JoinString parse(String text) {
        return JoinStringCodec.read(text);
    }
}
