package dev.covey.master.guests.instances.status;

import dev.covey.master.guests.placement.InstanceMigration;
import dev.covey.model.Resource;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.runtime.resource.Resources;
import java.time.Instant;
import java.util.Map;

/** Decides the status of an instance while it migrates. The migration feature implements it, without side effects. */
@FunctionalInterface
public interface MigrationPolicy {

    /** What would become of an instance without a migration. */
    interface Rescheduling {
        /** Returns the resources that the plan rests on. */
        Resources resources();

        /** Returns the instance's new status. */
        InstanceStatus computeStatus(Resource<WorkerInstanceSpec, InstanceStatus> instance, InstanceStatus before);

        /** Returns whether an instance is a singleton that has certainly stopped on its lost worker. */
        boolean isFenced(WorkerInstanceSpec instance, InstanceStatus status);
    }

    /**
     * The next state of an instance and its migration, which are committed together.
     *
     * @param copies the copies that the instance's volumes become, by volume id
     */
    record Decision(InstanceStatus status, InstanceMigration migration, Map<String, String> copies) {}

    /** Decides the next step of an active migration. */
    Decision decide(
            Rescheduling rescheduler,
            Instant now,
            Resource<WorkerInstanceSpec, InstanceStatus> instance,
            InstanceMigration migration);
}
