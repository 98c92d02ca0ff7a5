package dev.covey.master.guests.placement;

import dev.covey.master.platform.version.FeatureLevel;
import dev.covey.model.Resource;
import dev.covey.model.guests.InstanceClass;
import dev.covey.model.guests.InstanceOptions;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.runtime.resource.Resources;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * An instance and the containers that share a volume with it, directly or through others. Their data belongs together,
 * so they have common snapshots, and they migrate and fail over together or not at all (decision 122).
 *
 * @param members at least one, ordered by id
 * @param volumes those of all members, each once; the order is the same for every member
 */
public record SharingGroup(List<Resource<WorkerInstanceSpec, InstanceStatus>> members, List<PlacedVolume> volumes) {

    /** One transaction begins the migrations of all members. */
    private static final int MAX_MIGRATING = 20;

    /** Copies the lists. */
    public SharingGroup {
        members = List.copyOf(members);
        volumes = List.copyOf(volumes);
    }

    /** Returns the group of an instance. It reads all instances for each volume of a container. */
    public static SharingGroup of(Resources resources, Resource<WorkerInstanceSpec, InstanceStatus> instance) {
        List<Resource<WorkerInstanceSpec, InstanceStatus>> members = new ArrayList<>(List.of(instance));
        Set<String> seenInstances = new HashSet<>(Set.of(instance.id()));
        Set<String> seenVolumes = new HashSet<>();
        for (int next = 0; next < members.size() && instance.spec().canShareVolumes(); next++) {
            PlacedVolume.attachedTo(resources, members.get(next).spec()).stream()
                    .filter(volume -> seenVolumes.add(volume.id()))
                    .flatMap(volume -> volume.users(resources).stream())
                    .filter(user -> seenInstances.add(user.id()))
                    .forEach(members::add);
        }
        members.sort(Comparator.comparing(Resource::id));
        return new SharingGroup(
                members,
                members.stream()
                        .flatMap(member -> PlacedVolume.attachedTo(resources, member.spec()).stream())
                        .distinct()
                        .toList());
    }

    /** Returns the group that uses a volume; empty if the volume is detached. */
    public static Optional<SharingGroup> around(Resources resources, PlacedVolume volume) {
        return volume.users(resources).stream().findFirst().map(user -> of(resources, user));
    }

    /** Returns whether it has only one member. */
    public boolean isAlone() {
        return members.size() == 1;
    }

    /** Returns the members apart from the one with this id. */
    public List<Resource<WorkerInstanceSpec, InstanceStatus>> beside(String instance) {
        return members.stream().filter(member -> !member.id().equals(instance)).toList();
    }

    /** Returns whether a member should run. The stopped ones then fail over with it. */
    public boolean shouldRun() {
        return members.stream().anyMatch(member -> member.spec().running());
    }

    /** Returns the member whose start on the target proves a migration. */
    public Resource<WorkerInstanceSpec, InstanceStatus> leader() {
        return members.stream()
                .filter(member -> member.spec().running())
                .findFirst()
                .orElse(members.getFirst());
    }

    /** Returns why the members cannot migrate together, as a clause; empty if they can. */
    public Optional<String> whyUnmovable(Resources resources) {
        if (members.size() > MAX_MIGRATING || volumes.size() > InstanceOptions.MAX_VOLUMES) {
            return Optional.of("at most %d containers with %d volumes can move together"
                    .formatted(MAX_MIGRATING, InstanceOptions.MAX_VOLUMES));
        }
        // A worker of release 0.2.0 would leave all but one of them running.
        return Optional.of("containers that share a volume can move only after 'covey upgrade finalize'")
                .filter(_ -> !isAlone() && !FeatureLevel.isKnownToReach(resources.view(), 3));
    }

    /** Returns whether a drain or a reboot may move it with the member of this id. */
    public boolean follows(Resources resources, String instance) {
        return whyHeld(instance).isEmpty() && whyUnmovable(resources).isEmpty();
    }

    /** Returns why the others keep a member from failing over, in words that follow "because"; empty if they do not. */
    public Optional<String> whyHeld(String instance) {
        // One transaction moves all volumes.
        if (volumes.size() > InstanceOptions.MAX_VOLUMES) {
            return Optional.of("it and the containers that share its volumes have more than %d volumes"
                    .formatted(InstanceOptions.MAX_VOLUMES));
        }
        return beside(instance).stream()
                .filter(other -> other.spec().kind() != InstanceClass.SINGLETON
                        || !other.spec().placement().node().isEmpty())
                .findFirst()
                .map(other -> "it shares data with instance '%s', which is %s"
                        .formatted(
                                other.name(),
                                other.spec().kind() == InstanceClass.SINGLETON ? "pinned" : "not a singleton"));
    }
}
