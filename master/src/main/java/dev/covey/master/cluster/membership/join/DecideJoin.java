package dev.covey.master.cluster.membership.join;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.EventSpec;
import dev.covey.model.cluster.nodes.JoinRequest;
import dev.covey.model.cluster.nodes.JoinRequest.Decision;
import dev.covey.model.cluster.nodes.JoinStringSpec;
import dev.covey.model.cluster.nodes.JoinStringStatus;
import dev.covey.runtime.resource.TimeOrderedIds;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.List;

/**
 * Approves or rejects a pending join. An approved machine joins on its next attempt, if its join string, name and
 * address are still valid.
 *
 * @param joinString id or name
 * @param request id of the request
 */
public record DecideJoin(String joinString, String request, boolean approved) implements Command {

    @Override
    public Kind kind() {
        return CoreKinds.JOIN_STRING;
    }

    @Override
    public String verb() {
        return approved ? "approve" : "reject";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        Resource<JoinStringSpec, JoinStringStatus> string = context.resources().find(CoreKinds.JOIN_STRING, joinString);
        JoinStringStatus status = string.status().orElse(JoinStringStatus.NONE);
        JoinRequest asked = status.requests().stream()
                .filter(r -> r.id().equals(request) && r.isValidAt(context.now()))
                .findFirst()
                .orElseThrow(() -> CommandPreconditions.conflict(
                        "not_waiting",
                        "The join request is no longer pending: the machine has joined or the request has"
                                + " expired. See 'covey join-info --pending'."));
        Decision decision = approved ? Decision.APPROVED : Decision.REJECTED;
        String detail = "name %s, from %s".formatted(asked.title(), asked.from());
        TransactionBuilder builder = context.newTransaction();
        if (asked.decision() == decision) {
            return CommandPlan.of(builder, string.key(), detail);
        }
        String by = context.actor().name();
        List<JoinRequest> requests = status.requests().stream()
                .map(r -> r.equals(asked) ? r.decided(decision, by) : r)
                .toList();
        builder.status(string.key(), status.withRequests(requests));
        builder.event(
                TimeOrderedIds.id(context.now(), context.ids()),
                context.now(),
                new EventSpec(
                        EventSpec.Severity.NOTICE,
                        approved ? "join_approved" : "join_rejected",
                        string.key().toString(),
                        "%s %s '%s' at %s."
                                .formatted(by, approved ? "approves" : "rejects", asked.title(), asked.from())));
        return CommandPlan.of(builder, string.key(), detail);
    }
}
