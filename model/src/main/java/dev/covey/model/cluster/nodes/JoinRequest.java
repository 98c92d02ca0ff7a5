package dev.covey.model.cluster.nodes;

import dev.covey.model.DisplayNames;
import dev.covey.model.FieldChecks;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;

/**
 * A machine's request to join with a join string that requires an administrator's approval.
 *
 * @param id the request's id; never a node id
 * @param name the requested node name; may be empty
 * @param keyPin hex SHA-256 of the machine's public key, which both sides compare and which identifies it on retries
 * @param from the source address
 * @param expiresAt cluster time after which the machine must send a new request
 * @param decidedBy the administrator; empty while pending
 */
public record JoinRequest(
        String id,
        String name,
        Set<NodeRole> roles,
        List<NodeLink> links,
        String keyPin,
        String from,
        Instant expiresAt,
        Decision decision,
        String decidedBy) {

    /** How long a request is valid, unless its join string expires first. */
    public static final Duration LIFETIME = Duration.ofHours(1);

    /** The administrator's decision. */
    public enum Decision {
        WAITING,
        APPROVED,
        REJECTED
    }

    public JoinRequest {
        FieldChecks.id("id", id);
        FieldChecks.text("name", name, 0, DisplayNames.MAX_LENGTH);
        roles = Set.copyOf(roles);
        links = List.copyOf(links);
        FieldChecks.text("from", from, 1, 64);
    }

    /** Returns whether the request has not expired yet. */
    public boolean isValidAt(Instant now) {
        return now.isBefore(expiresAt);
    }

    /** Returns a copy with the given decision. */
    public JoinRequest decided(Decision other, String by) {
        return new JoinRequest(id, name, roles, links, keyPin, from, expiresAt, other, by);
    }

    /** Returns the name to display, or the id if there is none. */
    public String title() {
        return name.isEmpty() ? id : name;
    }
}
