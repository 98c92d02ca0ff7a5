package dev.covey.master.guests.backups;

import dev.covey.master.guests.instances.status.OwnDiskSearch;
import dev.covey.master.guests.placement.LostServers;
import dev.covey.master.guests.placement.NewestCopy;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.guests.placement.SharingGroup;
import dev.covey.master.guests.scheduler.CandidateNode;
import dev.covey.master.guests.scheduler.ResourceRequirements;
import dev.covey.master.guests.scheduler.Scheduler;
import dev.covey.master.guests.scheduler.WorkerInventory;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.Resource;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.runtime.resource.Resources;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Instances and volumes whose data was on {@link LostServers}, and which must come back together on one worker.
 *
 * @param members none for a volume that no instance keeps
 * @param volumes those of the members' volumes that are lost
 */
record LostGuest(List<Resource<WorkerInstanceSpec, InstanceStatus>> members, List<PlacedVolume> volumes) {
    /** Returns all that the cluster lacks now. What is in the trash does not come back. */
    static List<LostGuest> all(Resources resources) {
        if (LostServers.of(resources.view()).isEmpty()) {
            return List.of();
        }
        Map<String, PlacedVolume> lost = new TreeMap<>();
        resources.stream(GuestKinds.VOLUME)
                .map(volume -> PlacedVolume.of(resources, volume))
                .filter(volume -> volume.isUnverified(resources.view())
                        && !volume.spec().inTrash()
                        && volume.spec().filling().isEmpty())
                .filter(volume -> new NewestCopy(resources, volume).isLost())
                .forEach(volume -> lost.put(volume.id(), volume));
        var disks = new OwnDiskSearch(resources);
        Set<String> seen = new HashSet<>();
        List<LostGuest> all = new ArrayList<>();
        for (var instance : resources.list(GuestKinds.WORKER_INSTANCE)) {
            boolean lacksData = disks.isLost(instance)
                    || instance.spec().options().volumes().stream().anyMatch(mount -> lost.containsKey(mount.volume()));
            if (lacksData && instance.spec().keepsData() && !seen.contains(instance.id())) {
                SharingGroup group = SharingGroup.of(resources, instance);
                group.members().forEach(member -> seen.add(member.id()));
                all.add(new LostGuest(
                        group.members().stream()
                                .filter(member -> member.spec().keepsData())
                                .toList(),
                        group.volumes().stream()
                                .flatMap(volume -> Stream.ofNullable(lost.remove(volume.id())))
                                .toList()));
            }
        }
        lost.values().forEach(volume -> all.add(new LostGuest(List.of(), List.of(volume))));
        return List.copyOf(all);
    }

    /** Returns an id that stays the same while it is lost. */
    String id() {
        return members.isEmpty() ? volumes.getFirst().id() : members.getFirst().id();
    }

    /** Returns what users call it, at the start of a sentence. */
    String title() {
        return members.isEmpty()
                ? "Volume '%s'".formatted(volumes.getFirst().name())
                : "Instance '%s'".formatted(members.getFirst().name());
    }

    /** Returns the members whose own files a backup has. Those of a service are scratch. */
    List<Resource<WorkerInstanceSpec, InstanceStatus>> singleContainers() {
        return members.stream()
                .filter(member -> member.spec().owner().isEmpty()
                        && member.spec().options().machine().isEmpty())
                .toList();
    }

    /** Returns the id of a worker with room for it, if possible that of its own. Throws if there is none. */
    String chooseWorker(Resources resources) {
        if (members.isEmpty()) {
            return BackupFill.roomiestWorker(resources);
        }
        WorkerInventory workers = WorkerInventory.without(
                resources, members.stream().map(Resource::id).collect(Collectors.toSet()));

        List<ResourceRequirements> needs = workers.needsToRestore(
                members.stream().map(member -> pinned(member.spec(), "")).toList(),
                volumes.stream().map(PlacedVolume::id).collect(Collectors.toSet()));
        Scheduler scheduler = workers.scheduler();
        return members.getFirst()
                .status()
                .map(InstanceStatus::node)
                .filter(own -> scheduler.whyNotOn(own, needs).isEmpty())
                .or(() -> scheduler.placeTogether(needs).map(CandidateNode::id))
                .orElseThrow(() -> CommandPreconditions.conflict("no_worker", scheduler.whyNotTogether(needs)));
    }

    /** Returns an instance whose pin, if it has one, names another worker. */
    static WorkerInstanceSpec pinned(WorkerInstanceSpec instance, String node) {
        InstanceSpec.Placement old = instance.placement();
        return old.node().isEmpty()
                ? instance
                : instance.with(new InstanceSpec.Placement(node, old.zone(), old.apart(), old.together(), ""));
    }
}
