package dev.covey.master.cluster.upgrade;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.operations.StartOperation;
import java.util.List;

/** Gives simulations the command with which the API starts a rolling reboot. */
public final class RebootRequests {
    private static final int TIMEOUT_SECONDS = 120;

    private RebootRequests() {}

    /** Takes the operation's id, and the nodes' ids in their order. */
    public static Command start(String operation, List<String> nodes, boolean update) {
        var options = new RebootJob.Parameters(nodes.size(), update, false, TIMEOUT_SECONDS);
        return new RebootEndpoint.StartReboot(
                new StartOperation(operation, RebootJob.TYPE, "nodes", options), nodes, List.of());
    }
}
