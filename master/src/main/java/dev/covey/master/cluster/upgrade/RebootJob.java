package dev.covey.master.cluster.upgrade;

import dev.covey.master.cluster.workloads.NodeWorkloads;
import dev.covey.master.platform.operations.JobCommandRunner;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.operations.OperationJob;
import dev.covey.model.StoredAt;
import dev.covey.runtime.quorum.QuorumMembership;
import dev.covey.runtime.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/**
 * Reboots machines one at a time (decision 128). Any later master, and a retry, go on from its {@link RebootProgress}.
 */
public record RebootJob(
        NodeRebootClient nodes,
        JobCommandRunner steps,
        QuorumMembership quorum,
        Clock clock,
        Consumer<Duration> pause,
        NodeWorkloads workloads)
        implements OperationJob {

    static final String TYPE = "node-reboot";
    static final String REBOOT = "Reboot node by node";

    /** The options of {@link RebootEndpoint.RebootRequest}, and the number of nodes. */
    @StoredAt("parameters/node-reboot")
    record Parameters(int nodes, boolean update, boolean ifNeeded, int timeoutSeconds) {}

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public List<String> stages() {
        return List.of(REBOOT);
    }

    @Override
    public boolean resumable() {
        return true;
    }

    @Override
    public String run(JobContext context) throws InterruptedException {
        return new RollingReboot(this, context).run();
    }
}
