package dev.covey.master.command.instances;

import dev.covey.master.command.Expect;
import dev.covey.model.InstanceSpec;
import dev.covey.model.InstanceStatus;
import dev.covey.model.Resource;

/** Checks that an instance runs on a worker, for actions that need an agent. */
public final class OnWorker {

    private OnWorker() {}

    /** Rejects a cloud server, which has no agent. */
    public static void expect(Resource<InstanceSpec, InstanceStatus> instance) {
        if (instance.spec().runsInCloud()) {
            throw Expect.conflict(
                    "in_cloud",
                    "Expected instance '%s' to be on a worker, but it is a cloud server. Log in to it with its cluster's keypair."
                            .formatted(instance.name()));
        }
    }
}
