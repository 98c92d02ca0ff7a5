package dev.covey.agent.guests.docker;

import com.github.dockerjava.api.model.Capability;
import com.github.dockerjava.api.model.HostConfig;
import dev.covey.model.ContainerPrivileges;
import dev.covey.wire.v1.InstanceItem;

/** The resource limits and capabilities of a new container. */
final class ContainerLimits {
    private ContainerLimits() {}

    static HostConfig of(InstanceItem instance) {
        // Engines differ in their defaults, so each capability is added or dropped explicitly.
        return HostConfig.newHostConfig()
                .withMemory(instance.getMemoryBytes())
                .withNanoCPUs(instance.getCpuMillis() * 1_000_000L)
                .withPidsLimit(processes(instance))
                .withCapAdd(capabilities(instance, true))
                .withCapDrop(capabilities(instance, false));
    }

    static long processes(InstanceItem instance) {
        return instance.getMaxProcesses() > 0 ? instance.getMaxProcesses() : ContainerPrivileges.DEFAULT.maxProcesses();
    }

    private static Capability[] capabilities(InstanceItem instance, boolean requested) {
        return ContainerPrivileges.DROPPED_BY_DEFAULT.stream()
                .filter(name -> instance.getCapabilitiesList().contains(name) == requested)
                .map(Capability::valueOf)
                .toArray(Capability[]::new);
    }
}
