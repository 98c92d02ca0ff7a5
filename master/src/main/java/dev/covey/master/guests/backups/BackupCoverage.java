package dev.covey.master.guests.backups;

import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.model.Resource;
import dev.covey.model.cluster.BackupSchedule;
import dev.covey.model.elastic.ProjectSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceClass;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.runtime.resource.Resources;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the data that no schedule saves outside its own server. A failing schedule covers nothing. */
public final class BackupCoverage {
    private static final String INSTANCE = "instance";

    private final Resources resources;
    private final List<BackupRepository> scheduled;

    /** Reads the schedules. */
    public BackupCoverage(Resources resources) {
        this.resources = resources;
        this.scheduled = resources.stream(GuestKinds.REPOSITORY)
                .map(BackupRepository::of)
                .filter(each ->
                        !each.spec().isOfCluster() && each.spec().schedule().everyHours() > 0)
                .filter(each -> each.scheduled(resources, RepositoryJob.Action.SAVE)
                        .failure()
                        .isEmpty())
                .toList();
    }

    /**
     * Data on a worker.
     *
     * @param project the name of the project that it belongs to
     */
    private record Holder(String noun, String name, String node, Optional<String> project) {}

    /** Returns the sentences about that data; empty if there is none. */
    public Optional<String> uncovered() {
        List<Holder> uncovered = Stream.concat(instances(), detachedVolumes())
                .filter(holder -> !holder.node().isEmpty() && !isCovered(holder))
                .sorted(Comparator.comparing(Holder::noun).thenComparing(Holder::name))
                .toList();
        return uncovered.stream()
                .findFirst()
                .map(first -> "The data of %s '%s'%s has no recent backup outside its own server. %s"
                        .formatted(
                                first.noun(),
                                first.name(),
                                uncovered.size() == 1 ? "" : " and %d more".formatted(uncovered.size() - 1),
                                BackupSchedule.ADVICE));
    }

    private Stream<Holder> instances() {
        return resources.stream(GuestKinds.WORKER_INSTANCE)
                .filter(instance -> hasData(instance.spec()))
                .map(instance -> new Holder(
                        INSTANCE,
                        instance.name(),
                        instance.status().map(InstanceStatus::node).orElse(""),
                        instance.spec().owner().flatMap(owner -> projectOf(owner.cluster()))));
    }

    private Stream<Holder> detachedVolumes() {
        return resources.stream(GuestKinds.VOLUME)
                .filter(volume -> volume.spec().instance().isEmpty())
                .map(volume -> PlacedVolume.of(resources, volume))
                .filter(DetachedVolumeBackup::hasData)
                .map(volume ->
                        new Holder("volume", volume.name(), volume.location().node(), projectOf(volume.id())));
    }

    private Optional<String> projectOf(String id) {
        return ProjectSpec.owning(resources, id).map(Resource::name);
    }

    private static boolean hasData(WorkerInstanceSpec instance) {
        return instance.keepsData()
                && (!instance.options().volumes().isEmpty()
                        || (instance.owner().isEmpty()
                                && instance.kind() != InstanceClass.REPLICA
                                && !instance.options().disposableDisk()));
    }

    private boolean isCovered(Holder holder) {
        return ClusterRepositories.schedule(resources)
                        .filter(schedule -> covers(schedule, holder))
                        .isPresent()
                || scheduled.stream().anyMatch(repository -> covers(repository, holder));
    }

    /** What a user has left out needs no warning, and the cluster's schedule warns of its failures itself. */
    private boolean covers(BackupSchedule schedule, Holder holder) {
        boolean elsewhere = schedule.places().stream()
                        .anyMatch(place ->
                                place.access().isPresent() || place.mountPoint().isPresent())
                || !ClusterRepositories.activeMaster(resources).equals(Optional.of(holder.node()));
        return (schedule.everyHours() > 0 && elsewhere)
                || !Stream.concat(Stream.of(holder.name()), holder.project().stream())
                        .allMatch(schedule.selection()::includes);
    }

    /** Such a repository has a detached volume only with its project. */
    private boolean covers(BackupRepository repository, Holder holder) {
        List<String> named = repository.currentSchedule(resources).instances();
        boolean saved = holder.noun().equals(INSTANCE)
                ? named.isEmpty() || named.contains(holder.name())
                : named.isEmpty() && holder.project().isPresent();
        return saved
                && (repository.spec().bucket().isPresent()
                        || !repository.spec().node().equals(holder.node()));
    }
}
