package dev.covey.node.witness;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.cluster.nodes.NodePorts;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.node.directory.DataDirectory;
import dev.covey.node.directory.NodeFile;
import dev.covey.node.preflight.PreflightChecks;
import dev.covey.pki.identity.IdentityDirectory;
import dev.covey.pki.identity.NodeIdentity;
import dev.covey.pki.join.JoinString;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The data directory and ports for an additional witness on this machine.
 *
 * @param directory of its own
 * @param portBase the ports that it listens on, as in {@link NodePorts#at}
 */
public record WitnessSlot(DataDirectory directory, int portBase) {

    private static final Set<NodeRole> WITNESS = Set.of(NodeRole.WITNESS);

    /** The distance between the port bases of two witnesses. */
    private static final int STEP = 10;

    /** The maximum number of additional witnesses; each holds a database in memory. */
    private static final int MOST = 100;

    /**
     * Returns the slot for a join string; empty unless this machine is a witness and the string is for a witness of
     * another cluster. The same string always maps to the same directory.
     */
    public static Optional<WitnessSlot> beside(DataDirectory first, JoinString string) {
        Optional<NodeFile> node = first.node().filter(NodeFile::witness);
        if (node.isEmpty() || !string.roles().equals(WITNESS) || isIn(first, string)) {
            return Optional.empty();
        }
        DataDirectory own = first.other(string.authorityDigest().substring(0, 16));
        return Optional.of(new WitnessSlot(own, base(first, node.get())));
    }

    /** Two votes of one cluster on one machine would be lost together. */
    private static boolean isIn(DataDirectory directory, JoinString string) {
        return new IdentityDirectory(directory.pki())
                .load()
                .map(NodeIdentity::authorities)
                .flatMap(known -> known.withDigest(string.authorityDigest()))
                .isPresent();
    }

    private static int base(DataDirectory first, NodeFile node) {
        Set<NodePorts> taken = Stream.concat(Stream.of(first), first.others().stream())
                .flatMap(each -> each.node().stream())
                .map(NodeFile::ports)
                .collect(java.util.stream.Collectors.toSet());
        int own = node.ports().https() - NodePorts.at(1).https() + 1;
        return IntStream.rangeClosed(1, MOST)
                .map(i -> own + i * STEP)
                .filter(base -> !taken.contains(NodePorts.at(base)))
                .filter(base -> isFree(node.listen(), NodePorts.at(base)))
                .findFirst()
                .orElseThrow(() -> new ProblemException(new Problem.Conflict(
                        "too_many", "There are no free ports for another witness. Choose ports with --port-base.")));
    }

    private static boolean isFree(String listen, NodePorts ports) {
        return Stream.of(ports.https(), ports.agents(), ports.raft())
                .allMatch(port -> PreflightChecks.free(listen, port));
    }
}
