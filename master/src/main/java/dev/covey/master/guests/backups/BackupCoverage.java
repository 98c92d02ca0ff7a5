package dev.covey.master.guests.backups;

import dev.covey.model.Resource;
import dev.covey.model.cluster.BackupSchedule;
import dev.covey.model.elastic.ProjectSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceClass;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the instances whose data no schedule saves outside their own server. A failing schedule covers nothing. */
public final class BackupCoverage {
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

    /** Returns a sentence for the cluster's status. */
    public Optional<String> warning() {
        List<String> names = resources.stream(GuestKinds.WORKER_INSTANCE)
                .filter(instance ->
                        hasData(instance.spec()) && !nodeOf(instance).isEmpty() && !isCovered(instance))
                .map(Resource::name)
                .sorted()
                .toList();
        return names.stream()
                .findFirst()
                .map(first -> "The data of instance '%s'%s has no recent backup outside its own server. %s"
                        .formatted(
                                first,
                                names.size() == 1 ? "" : " and %d more".formatted(names.size() - 1),
                                BackupSchedule.ADVICE));
    }

    private static boolean hasData(WorkerInstanceSpec instance) {
        return instance.keepsData()
                && (!instance.options().volumes().isEmpty()
                        || (instance.owner().isEmpty()
                                && instance.kind() != InstanceClass.REPLICA
                                && !instance.options().disposableDisk()));
    }

    private static String nodeOf(Resource<WorkerInstanceSpec, InstanceStatus> instance) {
        return instance.status().map(InstanceStatus::node).orElse("");
    }

    private boolean isCovered(Resource<WorkerInstanceSpec, InstanceStatus> instance) {
        return ClusterRepositories.schedule(resources)
                        .filter(schedule -> covers(schedule, instance))
                        .isPresent()
                || scheduled.stream().anyMatch(repository -> covers(repository, instance));
    }

    /** What a user has left out needs no warning, and the cluster's schedule warns of its failures itself. */
    private boolean covers(BackupSchedule schedule, Resource<WorkerInstanceSpec, InstanceStatus> instance) {
        boolean elsewhere = schedule.access().isPresent()
                || schedule.mountPoint().isPresent()
                || !ClusterRepositories.activeMaster(resources).equals(Optional.of(nodeOf(instance)));
        Stream<String> project = instance.spec().owner().stream()
                .flatMap(owner -> ProjectSpec.owning(resources, owner.cluster()).stream())
                .map(Resource::name);
        return (schedule.everyHours() > 0 && elsewhere)
                || !Stream.concat(Stream.of(instance.name()), project).allMatch(schedule.selection()::includes);
    }

    private boolean covers(BackupRepository repository, Resource<WorkerInstanceSpec, InstanceStatus> instance) {
        List<String> named = repository.currentSchedule(resources).instances();
        return (named.isEmpty() || named.contains(instance.name()))
                && (repository.spec().bucket().isPresent()
                        || !repository.spec().node().equals(nodeOf(instance)));
    }
}
