package dev.covey.master.cluster.upgrade;

import dev.covey.master.cluster.workloads.NodeWorkloads;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.operations.OperationJob;
import dev.covey.runtime.quorum.QuorumMembership;
import dev.covey.runtime.time.Clock;
import java.io.IOException;
import java.util.List;

/**
 * Runs a rolling upgrade. Progress is read from the nodes and not stored, so the next active master resumes the job by
 * running it again.
 */
public record UpgradeJob(
        NodeUpgradeClient nodes,
        ReleaseRepository releases,
        QuorumMembership quorum,
        Clock clock,
        NodeWorkloads workloads)
        implements OperationJob {
    static final String TYPE = "upgrade";
    static final String DISTRIBUTE = "Distribute the package";
    static final String RESTART = "Restart node by node";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public List<String> stages() {
        return List.of(DISTRIBUTE, RESTART);
    }

    @Override
    public boolean resumable() {
        return true;
    }

    @Override
    public String run(JobContext context) throws InterruptedException, IOException {
        return new RollingUpgrade(this, context).run();
    }
}
