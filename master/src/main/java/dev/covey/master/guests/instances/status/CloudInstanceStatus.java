package dev.covey.master.guests.instances.status;

import dev.covey.master.guests.groups.ObservedStack;
import dev.covey.model.Resource;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.InstanceStatus.State;
import dev.covey.runtime.resource.Resources;
import java.util.Optional;

/** Derives the status of instances that run in a cloud. */
record CloudInstanceStatus(Resources resources) {

    /** Returns the last observed status, with the cloud's id in place of a worker's. */
    InstanceStatus computeStatus(Resource<InstanceSpec, InstanceStatus> instance) {
        Optional<ObservedStack.Server> server = instance.spec()
                .owner()
                .flatMap(owner -> ObservedStack.of(resources.view(), owner.cluster()))
                .flatMap(stack -> Optional.ofNullable(stack.servers().get(instance.id())));
        return new InstanceStatus(
                server.map(CloudInstanceStatus::state).orElse(State.PENDING),
                instance.spec().setting().cloud(),
                server.map(ObservedStack.Server::why).orElse(""));
    }

    private static State state(ObservedStack.Server server) {
        return switch (server.state()) {
            case PREPARING -> State.PENDING;
            case RUNNING -> State.RUNNING;
            case FAILED -> State.FAILED;
        };
    }
}
