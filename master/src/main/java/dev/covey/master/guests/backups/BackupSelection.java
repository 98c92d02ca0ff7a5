package dev.covey.master.guests.backups;

import dev.covey.master.guests.archives.InstanceManifest;
import dev.covey.master.guests.instances.status.OwnDiskData;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.model.Resource;
import dev.covey.model.cluster.BackupSchedule;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.model.guests.storage.ImageSpec;
import dev.covey.runtime.resource.Resources;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Chooses what one backup saves.
 *
 * @param others find what there is besides instances, volumes and images
 */
record BackupSelection(Resources resources, List<BackupSubject.Finder> others) {
    /**
     * Returns what to save in a repository, and adds a failure for each scheduled instance that is missing.
     *
     * @param ids of the instances that were asked for; if there are none, the schedule chooses
     */
    List<BackupSubject> of(BackupRepository repository, List<String> ids, List<String> failures) {
        if (!ids.isEmpty()) {
            return instances()
                    .filter(instance -> ids.contains(instance.id()))
                    .<BackupSubject>map(InstanceBackup::new)
                    .toList();
        }
        if (repository.spec().isOfCluster()) {
            return everything(ClusterRepositories.schedule(resources)
                    .map(BackupSchedule::selection)
                    .orElse(BackupSchedule.DataSelection.ALL));
        }
        Optional<List<Resource<WorkerInstanceSpec, InstanceStatus>>> named = Optional.of(repository)
                .filter(_ -> !repository.spec().schedule().instances().isEmpty())
                .map(_ -> named(repository, failures));
        return Stream.<BackupSubject>concat(
                        found(named),
                        named.map(List::stream).orElseGet(this::copyable).map(InstanceBackup::new))
                .toList();
    }

    /** Returns all that the cluster needs besides its records. What a project has is not saved a second time. */
    List<BackupSubject> everything(BackupSchedule.DataSelection selection) {
        List<BackupSubject> all = new ArrayList<>(found(Optional.empty()).toList());
        Set<String> ofProjects = volumesOf(all);
        copyable()
                .filter(instance -> instance.spec().owner().isEmpty()
                        || new OwnDiskData(resources, instance).describe().isPresent()
                        || instance.spec().options().volumes().stream()
                                .anyMatch(mount -> !ofProjects.contains(mount.volume())))
                .forEach(instance -> all.add(new InstanceBackup(instance)));
        Set<String> covered = volumesOf(all);
        resources.stream(GuestKinds.VOLUME)
                .filter(volume -> !covered.contains(volume.id()))
                .map(volume -> PlacedVolume.of(resources, volume))
                .filter(DetachedVolumeBackup::hasData)
                .forEach(volume -> all.add(new DetachedVolumeBackup(volume)));
        all.removeIf(subject -> !selection.includes(subject.name()));
        List<ImageSpec> images = resources.stream(GuestKinds.IMAGE)
                .filter(image -> image.spec().complete() && selection.includes(image.name()))
                .map(Resource::spec)
                .toList();
        if (!images.isEmpty()) {
            all.add(new ImageBackup(images));
        }
        return all;
    }

    private Set<String> volumesOf(List<BackupSubject> subjects) {
        return subjects.stream().flatMap(subject -> subject.volumes(resources)).collect(Collectors.toSet());
    }

    private Stream<BackupSubject> found(Optional<List<Resource<WorkerInstanceSpec, InstanceStatus>>> named) {
        return others.stream().flatMap(other -> other.find(resources, named).stream());
    }

    private Stream<Resource<WorkerInstanceSpec, InstanceStatus>> instances() {
        return resources.stream(GuestKinds.WORKER_INSTANCE).sorted(Comparator.comparing(Resource::name));
    }

    private Stream<Resource<WorkerInstanceSpec, InstanceStatus>> copyable() {
        return instances()
                .filter(instance ->
                        InstanceManifest.obstacle(resources, instance).isEmpty());
    }

    private List<Resource<WorkerInstanceSpec, InstanceStatus>> named(
            BackupRepository repository, List<String> failures) {
        List<Resource<WorkerInstanceSpec, InstanceStatus>> named = new ArrayList<>();
        for (String name : repository.currentSchedule(resources).instances()) {
            resources
                    .named(GuestKinds.WORKER_INSTANCE, name)
                    .ifPresentOrElse(
                            named::add,
                            () -> failures.add("There is no instance '%s'. Restore it, or take it out of the schedule."
                                    .formatted(name)));
        }
        return List.copyOf(named);
    }
}
