package dev.covey.node.command;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.pki.join.JoinString;
import java.util.TreeSet;
import picocli.CommandLine.Command;

/** The {@code covey standby follow} command, which joins as an observer. */
@Command(
        name = "follow",
        description = "Joins this machine as an observer. Use a join string from 'join-info --role" + " observer'.")
final class FollowCommand extends JoinCommand {

    @Override
    void check(JoinString string) {
        if (!string.roles().contains(NodeRole.OBSERVER)) {
            throw new ProblemException(new Problem.Conflict(
                    "not_for_observers",
                    "This join string is for %s, not for an observer. Create one with 'covey join-info --role observer', or use 'covey join'."
                            .formatted(new TreeSet<>(string.roles()))));
        }
    }
}
