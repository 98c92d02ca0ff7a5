package dev.covey.master.cluster.firewall;

import dev.covey.model.Problem;
import dev.covey.model.Resource;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.wire.v1.FirewallReport;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides whether a confirmation proves that the administrator can connect under the new rules.
 *
 * @param trial id of the pending version
 * @param replies by node id
 */
record FirewallConfirmationCheck(
        String trial, List<Resource<NodeSpec, NodeStatus>> nodes, Map<String, FirewallInspector.Reply> replies) {
    /** Returns why a confirmation over these sessions is refused, if it is. */
    Optional<Problem> refusal(List<AdministratorSession> sessions) {
        if (sessions.isEmpty()) {
            return conflict(
                    "unfiltered_connection",
                    "This connection does not pass through the firewall, so it proves nothing."
                            + " Confirm from a new SSH login or from another machine, or keep the rules anyway (--force).");
        }
        return Stream.concat(
                        nodes.stream().filter(FirewallInspector::isOnline).map(this::checkNode),
                        sessions.stream().map(this::checkSession))
                .flatMap(Optional::stream)
                .findFirst();
    }

    private Optional<Problem> checkNode(Resource<NodeSpec, NodeStatus> node) {
        FirewallInspector.Reply reply = replies.get(node.id());
        boolean passes = reply != null
                && (reply.report().getTrial().equals(trial)
                        || reply.report().getState() == FirewallReport.State.STOPPED
                        || reply.report().getState() == FirewallReport.State.UNSUPPORTED);
        return passes
                ? Optional.empty()
                : conflict(
                        "trial_not_running",
                        "Node '%s' does not report the new rules. See 'covey firewall status', then try again or keep the rules anyway (--force)."
                                .formatted(node.name()));
    }

    private Optional<Problem> checkSession(AdministratorSession session) {
        FirewallInspector.Reply reply = replies.get(session.node());
        if (reply == null || !reply.report().getTrial().equals(trial)) {
            return conflict(
                    "unfiltered_connection",
                    "The node that you are connected to does not enforce the new rules. Confirm"
                            + " through another master, or keep the rules anyway (--force).");
        }
        if (session.openedAt() - reply.trialLoadedBy() > 0) {
            return Optional.empty();
        }
        return session.protocol().equals("SSH")
                ? conflict(
                        "old_ssh_session",
                        "This SSH connection is older than the new rules. Keep it open, log in"
                                + " again with 'ssh -S none', and confirm there.")
                : conflict(
                        "old_connection",
                        "This connection is older than the new rules. Confirm again over a new" + " one.");
    }

    private static Optional<Problem> conflict(String code, String message) {
        return Optional.of(new Problem.Conflict(code, message));
    }
}
