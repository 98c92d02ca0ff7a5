package dev.covey.master.cluster.membership.masters;

import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.operations.OperationJob;
import java.util.List;

/** What the controller knows of a job; it is carried out by the test. */
public record JobDescriptor(String type) implements OperationJob {

    @Override
    public List<String> stages() {
        return List.of("only");
    }

    @Override
    public boolean resumable() {
        return true;
    }

    @Override
    public String run(JobContext context) {
        throw new UnsupportedOperationException();
    }
}
