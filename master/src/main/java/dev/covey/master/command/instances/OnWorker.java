package dev.covey.master.command.instances;

import dev.covey.master.command.Expect;
import dev.covey.model.InstanceSpec;
import dev.covey.model.InstanceStatus;
import dev.covey.model.Resource;

/** What only the agent of a worker can do. */
public final class OnWorker {

    private OnWorker() {}

    /** Refuses a server of a cloud, in which there is no agent. */
    public static void expect(Resource<InstanceSpec, InstanceStatus> instance) {
        if (instance.spec().isAbroad()) {
            throw Expect.conflict(
                    "in_cloud",
                    "Expected instance '%s' to be on a worker, but it is a cloud server. Log in to it with its cluster's keypair."
                            .formatted(instance.name()));
        }
    }
}
