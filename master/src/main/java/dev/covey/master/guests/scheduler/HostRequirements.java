package dev.covey.master.guests.scheduler;

import dev.covey.master.cluster.membership.ObservedNode;
import dev.covey.model.guests.GuestInterface;
import dev.covey.model.guests.MachineSettings;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What an instance needs of a worker's software, hardware and storage, apart from room.
 *
 * @param machine whether it is a virtual machine
 * @param hardware of a virtual machine that asks for any
 * @param hasVolumes whether the instance can use its volumes on the worker with this id
 */
public record HostRequirements(boolean machine, Optional<MachineSettings> hardware, Predicate<String> hasVolumes) {

    /** The needs of a container without volumes. */
    public static final HostRequirements CONTAINER = new HostRequirements(false, Optional.empty(), _ -> true);

    /** Returns why a worker does not meet them; null if it does. */
    @Nullable
    UnschedulableReason obstacle(String node, CandidateNode.NodeCapacity capacity) {
        if (!hasVolumes.test(node)) {
            return UnschedulableReason.VOLUMES;
        }
        if (!machine) {
            return capacity.containers() ? null : UnschedulableReason.CONTAINER_ENGINE;
        }
        if (capacity.machines().isEmpty()) {
            return UnschedulableReason.HYPERVISOR;
        }
        return hardware.isEmpty()
                ? null
                : obstacle(hardware.get(), capacity.machines().get());
    }

    private static @Nullable UnschedulableReason obstacle(MachineSettings wanted, ObservedNode.Machines offered) {
        if (!MachineSettings.supports(offered.cpuModel(), wanted.cpuModel())) {
            return UnschedulableReason.CPU_MODEL;
        }
        if (wanted.firmware() == MachineSettings.Firmware.UEFI && !offered.uefi()) {
            return UnschedulableReason.FIRMWARE;
        }
        return offered.bridges()
                        .containsAll(wanted.bridgedCards().stream()
                                .map(GuestInterface::bridge)
                                .toList())
                ? null
                : UnschedulableReason.BRIDGE;
    }
}
