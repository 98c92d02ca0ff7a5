package dev.covey.master.cluster.membership.join;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.Kind;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.EventSpec;
import dev.covey.model.cluster.nodes.JoinRequest;
import dev.covey.model.cluster.nodes.JoinStringStatus;
import dev.covey.model.json.EnumNames;
import dev.covey.pki.join.JoinAttempt;
import dev.covey.pki.x509.X509Fingerprint;
import dev.covey.runtime.resource.TimeOrderedIds;
import dev.covey.runtime.resource.TransactionBuilder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Queues a joining machine for approval, if its join string requires that. Its name and address are not reserved, but
 * checked when it joins.
 *
 * @param secretId id of the join string
 */
public record RequestJoinApproval(String secretId, JoinAttempt attempt, JoinCandidate joiner) implements Command {

    @Override
    public Kind kind() {
        return CoreKinds.JOIN_STRING;
    }

    @Override
    public String verb() {
        return "ask";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        ValidatedJoinString string = ValidatedJoinString.of(context, secretId, attempt, joiner);
        boolean asked = !string.mustWait(joiner, context.now())
                || string.request(joiner, context.now()).isPresent();
        TransactionBuilder builder = context.newTransaction();
        var key = string.string().key();
        String detail = "name %s, from %s".formatted(joiner.name(), from());
        if (asked) {
            return CommandPlan.of(builder, key, detail);
        }
        JoinStringStatus status = string.status();
        List<JoinRequest> requests = new ArrayList<>(standing(status, context.now()));
        requests.add(request(context, string.string().spec().expiresAt()));
        builder.status(key, status.withRequests(requests));
        builder.event(
                TimeOrderedIds.id(context.now(), context.ids()),
                context.now(),
                new EventSpec(EventSpec.Severity.NOTICE, "join_waiting", key.toString(), sentence()));
        return CommandPlan.of(builder, key, detail);
    }

    /** Returns the unexpired requests of other machines. */
    private List<JoinRequest> standing(JoinStringStatus status, Instant now) {
        List<JoinRequest> others = status.requests().stream()
                .filter(r -> r.isValidAt(now) && !r.keyPin().equals(joiner.keyPin()))
                .toList();
        if (others.size() >= JoinStringStatus.MAX_REQUESTS) {
            throw CommandPreconditions.conflict(
                    "too_many_requests",
                    "This join string already has %d pending requests. Ask an administrator to approve or reject them, or create another join string."
                            .formatted(JoinStringStatus.MAX_REQUESTS));
        }
        return others;
    }

    private JoinRequest request(CommandContext context, Instant stringExpires) {
        Instant latest = context.now().plus(JoinRequest.LIFETIME);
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
        String roles = joiner.roles().stream().sorted().map(EnumNames::of).collect(Collectors.joining(","));
        return "A machine at %s asks to join as %s%s; its key is %s. Approve or reject it."
                .formatted(
                        from(),
                        roles,
                        joiner.name().isEmpty() ? "" : " '" + joiner.name() + "'",
                        X509Fingerprint.brief(joiner.keyPin()));
    }
}
