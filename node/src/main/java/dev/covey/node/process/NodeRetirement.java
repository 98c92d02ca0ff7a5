package dev.covey.node.process;

import dev.covey.model.Problem;
import dev.covey.node.directory.DataDirectory;
import dev.covey.node.directory.NodeFile;
import dev.covey.node.directory.RetirementReason;
import dev.covey.wire.RefusalCodes;
import java.nio.file.Files;
import java.util.Optional;

/** Retires a node that was removed or whose cluster was deleted: stops its workloads and erases its secrets. Blocks. */
public final class NodeRetirement {

    private static final String AFTERWARDS =
            " It has stopped and erased its credentials. Join it again with 'covey join STRING"
                    + " --service', or run 'covey uninstall --yes'.";

    private NodeRetirement() {}

    /** Returns whether a problem means that the node must never run in its cluster again. */
    public static boolean isDismissal(Problem why) {
        return why.code().equals(RefusalCodes.REMOVED) || why.code().equals(RefusalCodes.LEFT_OUTSIDE);
    }

    /** Records that the node retires, if the problem that ends it calls for that. */
    static boolean begin(DataDirectory directory, Problem why) {
        if (why.code().equals(RefusalCodes.CLUSTER_DELETED)) {
            directory.markRetiring(RetirementReason.CLUSTER_DELETED, why.message());
            return true;
        }
        if (!isDismissal(why) || Files.exists(directory.keepData())) {
            return false;
        }
        if (why.code().equals(RefusalCodes.REMOVED)) {
            directory.markRetiring(RetirementReason.REMOVED, "This node was removed from its cluster." + AFTERWARDS);
            return true;
        }
        // A database that a recovery left outside may hold changes that no other has.
        if (directory.node().filter(NodeFile::mayVote).isPresent()) {
            return false;
        }
        directory.markRetiring(RetirementReason.LEFT_OUTSIDE, why.message() + AFTERWARDS);
        return true;
    }

    /**
     * Retires a stopped node that has learned that it has ended. After a crash, the next call completes the work.
     *
     * @return whether the node is retired
     */
    public static boolean finishIfDue(DataDirectory directory) {
        Optional<RetirementReason> reason = directory.retirementReason();
        Optional<NodeFile> node = directory.node();
        if (reason.isPresent() && node.isPresent()) {
            WorkloadTeardown.run(directory, node.get(), reason.get() == RetirementReason.REMOVED);
            directory.retire(reason.get());
        }
        return reason.isPresent();
    }

    /** Stops daemons, instances and tunnels, and removes the firewall. Instances keep their disks. */
    public static void stopWorkloads(DataDirectory directory, NodeFile node) {
        WorkloadTeardown.run(directory, node, false);
    }

    /** Like {@link #stopWorkloads}, and deletes the instances with their environments. */
    public static void deleteWorkloads(DataDirectory directory, NodeFile node) {
        WorkloadTeardown.run(directory, node, true);
    }
}
