package dev.covey.node.command;

import dev.covey.model.DisplayNames;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.node.directory.DataDirectory;
import dev.covey.node.directory.NodeFile;
import dev.covey.pki.identity.IdentityDirectory;
import dev.covey.pki.join.JoinString;
import dev.covey.pki.secretfile.SecretFile;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Recognises {@code covey join} on a machine that belongs to the join string's cluster already. */
final class RepeatedJoin {

    private RepeatedJoin() {}

    /**
     * Returns the node that an identical command created, or empty if the directory holds no node of this cluster.
     * Throws if the join string or name differs.
     */
    static Optional<NodeFile> find(DataDirectory directory, JoinString string, @Nullable String name) {
        Optional<NodeFile> node = directory.node().filter(_ -> trusts(directory, string));
        if (node.isEmpty()) {
            return node;
        }
        boolean sameString = SecretFile.readText(directory.joinedWith(), 256).equals(Optional.of(string.secretId()));
        if (sameString
                && (name == null
                        || DisplayNames.normalized(name).equals(node.get().name()))) {
            return node;
        }
        throw new ProblemException(new Problem.Conflict(
                "already_in_cluster",
                "This machine is already node '%s' of this cluster. 'covey doctor' checks it, 'covey up --service' starts it, 'covey master add' on a master changes its role. Only if a recovery left it outside, or it is a copy of another machine's disk: stop it and repeat with --leave-current."
                        .formatted(node.get().name())));
    }

    private static boolean trusts(DataDirectory directory, JoinString string) {
        return new IdentityDirectory(directory.pki())
                .load()
                .flatMap(identity -> identity.authorities().withDigest(string.authorityDigest()))
                .isPresent();
    }
}
