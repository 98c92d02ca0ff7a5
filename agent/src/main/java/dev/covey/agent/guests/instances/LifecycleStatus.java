package dev.covey.agent.guests.instances;

import dev.covey.model.guests.InstanceExit;
import dev.covey.wire.v1.InstanceItem;
import dev.covey.wire.v1.ItemStatus;
import java.util.Optional;

/** Collects what a worker reports about one instance. Not thread-safe. */
final class LifecycleStatus {
    private Outcome last = new Outcome(ItemStatus.State.PREPARING, "");
    private InstanceEngine.Details details = InstanceEngine.Details.NONE;
    private Optional<InstanceExit> lastExit = Optional.empty();
    private int version;

    /**
     * The result of a step.
     *
     * @param why sentences for the user; empty if the state says all
     */
    record Outcome(ItemStatus.State state, String why) {

        /** Returns a status with nothing but this outcome. */
        ItemStatus.Builder of(InstanceItem one) {
            return ItemStatus.newBuilder()
                    .setKey(InstanceReconciler.PREFIX + one.getId())
                    .setGeneration(one.getGeneration())
                    .setState(state)
                    .setWhy(why);
        }
    }

    Outcome last() {
        return last;
    }

    Optional<InstanceExit> lastExit() {
        return lastExit;
    }

    void setExit(InstanceExit exit) {
        lastExit = Optional.of(exit);
    }

    void setDetails(InstanceEngine.Details details) {
        this.details = details;
    }

    /** Sets the version of its stateful cluster that it was last seen running; 0 for none. */
    void setVersion(int version) {
        this.version = version;
    }

    /** Returns the status at the end of a step. */
    ItemStatus.Builder report(InstanceItem one, Outcome outcome) {
        last = outcome;
        ItemStatus.Builder status = outcome.of(one)
                .setVersion(version)
                .addAllAfterRestart(details.afterRestart())
                .addAllAddresses(details.addresses());
        lastExit.map(ExitInspector::report).ifPresent(status::setExit);
        return status;
    }
}
