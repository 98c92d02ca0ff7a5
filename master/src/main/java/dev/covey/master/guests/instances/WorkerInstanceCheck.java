package dev.covey.master.guests.instances;

import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.Resource;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;

/** Checks that an instance runs on a worker, for actions that need an agent. */
public final class WorkerInstanceCheck {

    private WorkerInstanceCheck() {}

    /** Rejects a cloud server, which has no agent. */
    public static void expect(Resource<InstanceSpec, InstanceStatus> instance) {
        if (instance.spec().runsInCloud()) {
            throw CommandPreconditions.conflict(
                    "in_cloud",
                    "Instance '%s' is a cloud server and does not run on a worker. Log in to it with its cluster's keypair."
                            .formatted(instance.name()));
        }
    }
}
