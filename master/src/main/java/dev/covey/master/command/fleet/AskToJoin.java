package dev.covey.master.command.fleet;

import dev.covey.master.command.Command;
import dev.covey.master.command.Drafted;
import dev.covey.master.command.Expect;
import dev.covey.master.command.Moment;
import dev.covey.model.EventSpec;
import dev.covey.model.JoinRequest;
import dev.covey.model.JoinStringStatus;
import dev.covey.model.Kind;
import dev.covey.model.json.EnumNames;
import dev.covey.pki.join.JoinAttempt;
import dev.covey.pki.x509.X509Fingerprint;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.resource.TimeOrderedIds;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Queues a joining machine for approval, if its join string requires that. Its name and address are
 * not reserved, but checked when it joins.
 *
 * @param secretId id of the join string
 */
public record AskToJoin(String secretId, JoinAttempt attempt, Joiner joiner) implements Command {

    @Override
    public Kind kind() {
        return Kind.JOIN_STRING;
    }

    @Override
    public String verb() {
        return "ask";
    }

    @Override
    public Drafted draft(Moment moment) {
        Invitation invitation = Invitation.of(moment, secretId, attempt, joiner);
        boolean asked =
                !invitation.mustWait(joiner, moment.now())
                        || invitation.request(joiner, moment.now()).isPresent();
        TransactionBuilder builder = moment.draft();
        var key = invitation.string().key();
        String detail = "name %s, from %s".formatted(joiner.name(), from());
        if (asked) {
            return Drafted.of(builder, key, detail);
        }
        JoinStringStatus status = invitation.status();
        List<JoinRequest> requests = new ArrayList<>(standing(status, moment.now()));
        requests.add(request(moment, invitation.string().spec().expiresAt()));
        builder.status(key, status.withRequests(requests));
        builder.event(
                TimeOrderedIds.id(moment.now(), moment.ids()),
                moment.now(),
                new EventSpec(
                        EventSpec.Severity.NOTICE, "join_waiting", key.toString(), sentence()));
        return Drafted.of(builder, key, detail);
    }

    /** Returns the unexpired requests of other machines. */
    private List<JoinRequest> standing(JoinStringStatus status, Instant now) {
        List<JoinRequest> others =
                status.requests().stream()
                        .filter(r -> r.isValidAt(now) && !r.keyPin().equals(joiner.keyPin()))
                        .toList();
        if (others.size() >= JoinStringStatus.MAX_REQUESTS) {
            throw Expect.conflict(
                    "too_many_requests",
                    "Expected fewer than %d pending requests for one join string. Ask an administrator to approve or reject them, or create another join string."
                            .formatted(JoinStringStatus.MAX_REQUESTS));
        }
        return others;
    }

    private JoinRequest request(Moment moment, Instant stringExpires) {
        Instant latest = moment.now().plus(JoinRequest.LIFETIME);
        return new JoinRequest(
                joiner.id(),
                joiner.name(),
                joiner.roles(),
                joiner.links(),
                joiner.keyPin(),
                from(),
                latest.isBefore(stringExpires) ? latest : stringExpires,
                JoinRequest.Decision.WAITING,
                "");
    }

    private String from() {
        return attempt.from().getHostAddress();
    }

    private String sentence() {
        String roles =
                joiner.roles().stream().sorted().map(EnumNames::of).collect(Collectors.joining(","));
        return "A machine at %s asks to join as %s%s; its key is %s. Approve or reject it."
                .formatted(
                        from(),
                        roles,
                        joiner.name().isEmpty() ? "" : " '" + joiner.name() + "'",
                        X509Fingerprint.brief(joiner.keyPin()));
    }
}
