package dev.covey.simulation.worker;

import dev.covey.agent.guests.instances.InstanceReconciler;
import dev.covey.agent.guests.volumes.VolumeReconciler;
import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.wire.v1.InstanceItem;
import dev.covey.wire.v1.Item;
import dev.covey.wire.v1.ItemStatus;
import dev.covey.wire.v1.VolumeItem;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Stands in for the virtual machines and disks of all workers: whatever is assigned is ready at once. For one thread.
 */
public final class SimulatedHypervisor {

    private final Map<String, InstanceItem> bootedWith = new HashMap<>();
    private final Set<String> shutDown = new HashSet<>();
    private final Map<String, Instant> replicated = new HashMap<>();

    /** The guest switches itself off, and stays off until it is restarted. */
    public void shutDown(String instance) {
        shutDown.add(instance);
    }

    /** Boots the guest with its present settings. */
    public void restart(String instance) {
        shutDown.remove(instance);
        bootedWith.remove(instance);
    }

    /** Gives the volume's replica the data of that time. */
    public void replicate(String volume, Instant dataFrom) {
        replicated.put(volume, dataFrom);
    }

    /** Returns what a worker reports about its virtual machines, volumes and replicas. */
    Map<String, ItemStatus> statuses(DesiredState desired) {
        Map<String, ItemStatus> statuses = new TreeMap<>();
        for (Item item : desired.withPrefixes(
                        InstanceReconciler.PREFIX, VolumeReconciler.PREFIX, VolumeReconciler.REPLICA_PREFIX)
                .items()
                .values()) {
            if (item.hasVolume() || item.getInstance().hasMachine()) {
                ItemStatus.Builder status = item.hasVolume() ? status(item.getVolume()) : status(item.getInstance());
                statuses.put(item.getKey(), status.setKey(item.getKey()).build());
            }
        }
        return statuses;
    }

    private ItemStatus.Builder status(VolumeItem volume) {
        return ItemStatus.newBuilder()
                .setGeneration(volume.getGeneration())
                .setCopy(volume.getCopy())
                .setState(volume.getDelete() ? ItemStatus.State.DELETED : ItemStatus.State.ACTIVE)
                .setReplicatedMillis(
                        replicated.getOrDefault(volume.getId(), Instant.EPOCH).toEpochMilli());
    }

    private ItemStatus.Builder status(InstanceItem instance) {
        ItemStatus.Builder status = ItemStatus.newBuilder().setGeneration(instance.getGeneration());
        if (instance.hasMigration()) {
            status.setMigration(instance.getMigration());
        }
        if (!instance.getRunning() || shutDown.contains(instance.getId())) {
            bootedWith.remove(instance.getId());
            return status.setState(ItemStatus.State.STOPPED);
        }
        InstanceItem booted = bootedWith.computeIfAbsent(instance.getId(), _ -> instance);
        if (booted.getCpuMillis() != instance.getCpuMillis()) {
            status.addAfterRestart("cpuMillis");
        }
        if (booted.getMachine().getUefi() != instance.getMachine().getUefi()) {
            status.addAfterRestart("firmware");
        }
        return status.setState(ItemStatus.State.ACTIVE);
    }
}
