package dev.covey.model;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;

/**
 * A machine that has shown a join string which needs an administrator's approval.
 *
 * @param id that the administrator names; never that of a node
 * @param name that it wants; may be empty
 * @param keyPin SHA-256 of its public key, hex: what both sides compare, and by which it is known
 *     when it asks again
 * @param from the address that it asked from
 * @param expiresAt cluster time; after it, the machine must ask again
 * @param decidedBy the administrator; empty while nobody has
 */
public record JoinRequest(
        String id,
        String name,
        Set<Role> roles,
        List<Link> links,
        String keyPin,
        String from,
        Instant expiresAt,
        Decision decision,
        String decidedBy) {

    /** How long a machine may wait, if its join string is good for so long. */
    public static final Duration LASTS = Duration.ofHours(1);

    /** What the administrator said. */
    public enum Decision {
        WAITING,
        APPROVED,
        REJECTED
    }

    public JoinRequest {
        Check.id("id", id);
        Check.text("name", name, 0, 63);
        roles = Set.copyOf(roles);
        links = List.copyOf(links);
        Check.text("from", from, 1, 64);
    }

    /** Whether it still counts. */
    public boolean standsAt(Instant now) {
        return now.isBefore(expiresAt);
    }

    /** The same, decided. */
    public JoinRequest decided(Decision other, String by) {
        return new JoinRequest(id, name, roles, links, keyPin, from, expiresAt, other, by);
    }

    /** What a person calls it. */
    public String title() {
        return name.isEmpty() ? id : name;
    }
}
