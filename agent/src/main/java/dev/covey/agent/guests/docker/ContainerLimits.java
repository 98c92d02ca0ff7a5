package dev.covey.agent.guests.docker;

import dev.covey.model.guests.ContainerPrivileges;
import dev.covey.model.json.Json;
import dev.covey.wire.v1.InstanceItem;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The resource limits, log size and capabilities of a new container. */
final class ContainerLimits {
    private ContainerLimits() {}

    /** Returns them as the API's {@code HostConfig}. */
    static ObjectNode of(InstanceItem instance) {
        ObjectNode host = Json.object()
                .put("Memory", instance.getMemoryBytes())
                .put("MemoryReservation", instance.getMemoryReservationBytes())
                .put("OomScoreAdj", MemoryPool.USUAL_SCORE)
                .put("NanoCpus", instance.getCpuMillis() * 1_000_000L)
                .put("PidsLimit", processes(instance));
        // Docker keeps the previous file as well. Podman has only one, and starts it anew.
        host.putObject("LogConfig")
                .put("Type", "json-file")
                .putObject("Config")
                .put("max-size", "10m")
                .put("max-file", "2");
        // Engines differ in their defaults, so each capability is added or dropped explicitly.
        ArrayNode added = host.putArray("CapAdd");
        ArrayNode dropped = host.putArray("CapDrop");
        for (String name : ContainerPrivileges.DROPPED_BY_DEFAULT) {
            (instance.getCapabilitiesList().contains(name) ? added : dropped).add(name);
        }
        instance.getDroppedCapabilitiesList().forEach(dropped::add);
        if (!instance.getCapabilitiesList().contains(ContainerPrivileges.NEW_PRIVILEGES)) {
            host.putArray("SecurityOpt").add("no-new-privileges");
        }
        if (instance.getProcess().getSharedMemoryBytes() > 0) {
            host.put("ShmSize", instance.getProcess().getSharedMemoryBytes());
        }
        for (String limit : instance.getProcess().getUlimitsList()) {
            String[] parts = limit.split("[=:]", -1);
            host.withArrayProperty("Ulimits")
                    .addObject()
                    .put("Name", parts[0])
                    .put("Soft", Long.parseLong(parts[1]))
                    .put("Hard", Long.parseLong(parts[parts.length - 1]));
        }
        for (String mount : instance.getProcess().getTmpfsList()) {
            String[] parts = mount.split(":", 2);
            host.withObjectProperty("Tmpfs").put(parts[0], parts.length > 1 ? parts[1] : "");
        }
        instance.getProcess()
                .getExtraGroupsList()
                .forEach(group -> host.withArrayProperty("GroupAdd").add(group));
        if (instance.getProcess().getInit()) {
            host.put("Init", true);
        }
        return host.put("ReadonlyRootfs", instance.getProcess().getReadOnlyRoot());
    }

    static long processes(InstanceItem instance) {
        return instance.getMaxProcesses() > 0 ? instance.getMaxProcesses() : ContainerPrivileges.DEFAULT.maxProcesses();
    }
}
