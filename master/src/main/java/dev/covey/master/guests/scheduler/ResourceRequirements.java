package dev.covey.master.guests.scheduler;

import dev.covey.model.claims.ClaimedItem;
import dev.covey.model.guests.FlavorSpec;
import dev.covey.model.guests.InstanceClass;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.PublishedPort;
import dev.covey.model.guests.WorkerInstanceSpec;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The resources and constraints that a worker must satisfy for an instance.
 *
 * @param ports the worker's ports that the instance needs
 * @param watchdog whether it must never run twice, so that the worker must be able to stop it
 * @param network whether it is in a network, in which others must reach it
 * @param failedOn ids of workers on which it did not run
 */
public record ResourceRequirements(
        int cpuMillis,
        long memoryBytes,
        long diskBytes,
        Set<ClaimedItem.Port> ports,
        boolean watchdog,
        boolean network,
        InstanceSpec.Placement placement,
        Set<String> failedOn,
        HostRequirements host) {

    /** Creates the requirements of a container without volumes. */
    public ResourceRequirements(
            int cpuMillis,
            long memoryBytes,
            long diskBytes,
            Set<ClaimedItem.Port> ports,
            boolean watchdog,
            boolean network,
            InstanceSpec.Placement placement,
            Set<String> failedOn) {
        this(
                cpuMillis,
                memoryBytes,
                diskBytes,
                ports,
                watchdog,
                network,
                placement,
                failedOn,
                HostRequirements.CONTAINER);
    }

    /** Copies the sets. */
    public ResourceRequirements {
        ports = Set.copyOf(ports);
        failedOn = Set.copyOf(failedOn);
    }

    /** Returns a copy that excludes the workers on which the instance failed. */
    public ResourceRequirements failedOn(Set<String> workers) {
        return new ResourceRequirements(
                cpuMillis, memoryBytes, diskBytes, ports, watchdog, network, placement, workers, host);
    }

    /** Returns a copy that also needs the memory and the disk space of another instance. */
    ResourceRequirements withRoomFor(ResourceRequirements other) {
        return new ResourceRequirements(
                cpuMillis,
                memoryBytes + other.memoryBytes,
                diskBytes + other.diskBytes,
                ports,
                watchdog,
                network,
                placement,
                failedOn,
                host);
    }

    /** Returns the requirements of a flavor, without placement constraints. */
    public static ResourceRequirements of(FlavorSpec flavor) {
        return new ResourceRequirements(
                flavor.reservedCpuMillis(),
                flavor.reservedMemoryBytes(),
                flavor.diskBytes(),
                Set.of(),
                false,
                false,
                InstanceSpec.Placement.NONE,
                Set.of());
    }

    /** Returns the requirements of an instance that needs {@code diskBytes} of new disk space. */
    static ResourceRequirements of(
            WorkerInstanceSpec instance, FlavorSpec flavor, long diskBytes, HostRequirements host) {
        return new ResourceRequirements(
                flavor.reservedCpuMillis(),
                flavor.reservedMemoryBytes(),
                diskBytes,
                instance.allPorts().stream().map(PublishedPort::onWorker).collect(Collectors.toUnmodifiableSet()),
                instance.kind() == InstanceClass.SINGLETON,
                !instance.setting().network().isEmpty(),
                instance.placement(),
                Set.of(),
                host);
    }
}
