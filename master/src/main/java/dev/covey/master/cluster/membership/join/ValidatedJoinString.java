package dev.covey.master.cluster.membership.join;

import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.version.RecoveryRecord;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.access.AccessRole;
import dev.covey.model.cluster.nodes.JoinRequest;
import dev.covey.model.cluster.nodes.JoinRequest.Decision;
import dev.covey.model.cluster.nodes.JoinStringSpec;
import dev.covey.model.cluster.nodes.JoinStringStatus;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.pki.join.JoinAttempt;
import dev.covey.runtime.resource.Resources;
import java.time.Instant;
import java.util.Optional;

/**
 * A join string that has been validated for a joining machine.
 *
 * @param earlier the machine's existing node, which may get its credentials again. This is either a node whose join was
 *     interrupted before it first reported, or a worker of a restored cluster.
 */
record ValidatedJoinString(
        Resource<JoinStringSpec, JoinStringStatus> string, Optional<Resource<NodeSpec, NodeStatus>> earlier) {

    /** Validates the join string. A caller without its secret learns nothing else. */
    static ValidatedJoinString of(
            CommandContext context, String secretId, JoinAttempt attempt, JoinCandidate candidate) {
        Resources resources = context.resources();
        Resource<JoinStringSpec, JoinStringStatus> string = resources
                .get(CoreKinds.JOIN_STRING, secretId)
                .filter(each -> isOwnerAdmin(each.spec(), resources))
                .orElseThrow(JoinAttempt::unknown);
        ValidatedJoinString joinString = new ValidatedJoinString(string, earlier(resources, candidate));
        JoinStringStatus others = joinString
                .earlier
                .map(node -> joinString.status().without(node.id()))
                .orElseGet(joinString::status);
        attempt.check(string.spec(), others, context.now());
        return joinString;
    }

    private static Optional<Resource<NodeSpec, NodeStatus>> earlier(Resources resources, JoinCandidate candidate) {
        return resources.list(CoreKinds.NODE).stream()
                .filter(node -> node.spec().keyPin().equals(candidate.keyPin()))
                .filter(node -> node.spec().roles().equals(candidate.roles()))
                .filter(node -> neverHeard(node) || isRestoredWorker(resources, node))
                .findFirst();
    }

    /** The workers of a deleted cluster keep their keys but need new certificates after a restore. */
    static boolean isRestoredWorker(Resources resources, Resource<NodeSpec, NodeStatus> node) {
        return !node.spec().mayVote()
                && RecoveryRecord.all(resources.view()).stream()
                        .anyMatch(
                                recovery -> !recovery.at().isBefore(node.meta().createdAt()));
    }

    private static boolean neverHeard(Resource<NodeSpec, NodeStatus> node) {
        return node.status().map(s -> s.state() == NodeStatus.State.JOINING).orElse(true);
    }

    JoinStringStatus status() {
        return string.status().orElse(JoinStringStatus.NONE);
    }

    /** The id that the machine has as a node, or will have. */
    String nodeId(JoinCandidate candidate) {
        return earlier.map(Resource::id).orElse(candidate.id());
    }

    /** Returns whether approval is still needed; throws if the request was rejected. */
    boolean mustWait(JoinCandidate candidate, Instant now) {
        boolean before =
                earlier.filter(node -> status().usedBy().contains(node.id())).isPresent();
        if (!string.spec().approval() || before) {
            return false;
        }
        Optional<JoinRequest> request = request(candidate, now);
        request.filter(r -> r.decision() == Decision.REJECTED).ifPresent(r -> {
            throw rejected(r);
        });
        return request.filter(r -> r.decision() == Decision.APPROVED).isEmpty();
    }

    /** Returns the machine's unexpired join request, if any. */
    Optional<JoinRequest> request(JoinCandidate candidate, Instant now) {
        return status().requestOf(candidate.keyPin()).filter(r -> r.isValidAt(now));
    }

    private static ProblemException rejected(JoinRequest request) {
        return new ProblemException(new Problem.Forbidden(
                "join_rejected", "%s rejected this machine. Ask them why.".formatted(request.decidedBy())));
    }

    private static boolean isOwnerAdmin(JoinStringSpec string, Resources resources) {
        return string.owner().isEmpty()
                || resources
                        .get(CoreKinds.ADMIN, string.owner())
                        .filter(owner -> owner.spec().role() == AccessRole.ADMIN)
                        .isPresent();
    }
}
