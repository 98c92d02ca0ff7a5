package dev.covey.master.guests.backups;

import dev.covey.master.cluster.backups.DataBackup;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.kinds.KindCommand;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.operations.StartOperation;
import dev.covey.model.Key;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.ResourceMeta;
import dev.covey.model.cluster.BackupSchedule;
import dev.covey.model.cluster.BackupSchedule.BackupPlace;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.OperationStatus;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.RepositorySchedule;
import dev.covey.model.guests.storage.RepositorySpec;
import dev.covey.model.json.Json;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.wire.v1.RepositoryRequest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;

/**
 * Adds projects, instances, volumes and images to each backup of the cluster. They go to one of the
 * {@link ClusterRepositories}, which only the active master opens, because its passphrase also opens the cluster's
 * keys. Without anything to save there is no repository, and no need for restic.
 *
 * @param others find what there is besides instances, volumes and images
 */
public record GuestDataBackup(BackupServices services, List<BackupSubject.Finder> others) implements DataBackup {
    private static final String NAME = "cluster";
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);
    private static final RepositorySchedule RETENTION =
            RepositorySchedule.DEFAULT.withKeepHourly(24).withVerifyEveryHours(BackupSchedule.MAX_HOURS);

    /** Opening the repository each time also creates it in the directory of a new active master. */
    @Override
    public void prepare(JobContext job, BackupPlace place) throws InterruptedException {
        Resources resources = job.resources();
        if (!hasData(resources)) {
            return;
        }
        BackupRepository wanted = wanted(job, resources, place);
        try {
            wanted.ask(job, RepositoryRequest.newBuilder().setOpen(true), services);
        } catch (ProblemException e) {
            job.step();
            throw failed("Master '%s' cannot open %s. %s"
                    .formatted(
                            resources
                                    .require(CoreKinds.NODE, wanted.worker(resources))
                                    .name(),
                            wanted.spec().to(),
                            e.problem().message()));
        }
        if (resources
                .get(GuestKinds.REPOSITORY, wanted.key().id())
                .filter(old -> old.spec().equals(wanted.spec()))
                .isEmpty()) {
            services.steps().run(job, "repository " + wanted.key().id(), store(wanted));
        }
    }

    private boolean hasData(Resources resources) {
        return ClusterRepositories.schedule(resources)
                .filter(schedule -> !new BackupSelection(resources, others)
                        .everything(schedule.selection())
                        .isEmpty())
                .isPresent();
    }

    /** Returns the repository as the schedule wants it now. */
    private BackupRepository wanted(JobContext job, Resources resources, BackupPlace place) {
        StoreSealer seals = services.seals();
        BackupSchedule schedule = ClusterRepositories.schedule(resources).orElseThrow();
        String clusterRow = resources.needOwnCluster().key().specRow();
        String passphrase = seals.open(clusterRow + BackupSchedule.PASSPHRASE, schedule.passphrase());
        BackupRepository repository = ClusterRepositories.at(resources, place)
                .filter(old ->
                        seals.open(old.key().specRow(), old.spec().passphrase()).equals(passphrase))
                .map(BackupRepository::of)
                .orElseGet(() -> {
                    Key key = new Key(GuestKinds.REPOSITORY, derivedId(job, "repository " + place.to()));
                    var spec = new RepositorySpec(
                            ClusterRepositories.placeIn(place.to(), key.id()),
                            RepositorySpec.ACTIVE_MASTER,
                            seals.seal(key.specRow(), passphrase),
                            Optional.empty(),
                            ClusterRepositories.preferred(resources)
                                    .map(old -> old.spec().schedule())
                                    .orElse(RETENTION),
                            Map.of(),
                            resources
                                    .require(CoreKinds.OPERATION, job.operation())
                                    .meta()
                                    .createdAt());
                    return new BackupRepository(key, resources.freeName(GuestKinds.REPOSITORY, NAME), spec);
                });
        RepositorySpec spec = repository.spec();
        Optional<BackupSchedule.BucketAccess> bucket = place.access()
                .map(access -> new BackupSchedule.BucketAccess(
                        access.endpoint(),
                        access.region(),
                        access.accessKey(),
                        seals.sealUnlessHeld(
                                repository.key().specRow(),
                                seals.open(clusterRow + BackupSchedule.SECRET_KEY, access.secretKey()),
                                spec.bucket().map(BackupSchedule.BucketAccess::secretKey))));
        return new BackupRepository(repository.key(), repository.name(), spec.at(spec.to(), bucket));
    }

    private static Command store(BackupRepository wanted) {
        return new KindCommand(GuestKinds.REPOSITORY, "follow-schedule", context -> {
            TransactionBuilder builder = context.newTransaction();
            context.resources()
                    .get(GuestKinds.REPOSITORY, wanted.key().id())
                    .ifPresentOrElse(
                            old -> builder.update(
                                    old,
                                    old.spec()
                                            .at(
                                                    wanted.spec().to(),
                                                    wanted.spec().bucket())),
                            () -> builder.create(
                                    ResourceMeta.first(wanted.key().id(), wanted.name(), context.now()),
                                    wanted.spec()));
            return CommandPlan.of(builder, wanted.key(), "name " + wanted.name());
        });
    }

    /** Runs the same operation as any other repository's schedule, and waits for it. */
    @Override
    public Optional<String> save(JobContext job, BackupPlace place) throws InterruptedException {
        var repository = ClusterRepositories.at(job.resources(), place).filter(_ -> hasData(job.resources()));
        if (repository.isEmpty()) {
            return Optional.empty();
        }
        await(
                job,
                resources -> !LostDataRestores.isUnderWay(resources)
                        && resources.stream(CoreKinds.NODE).noneMatch(ScheduledRepositoryJobs::isRestartingWorker));
        String id = derivedId(job, "data " + place.to());
        String name = repository.get().name();
        if (!job.resources().exists(CoreKinds.OPERATION, id)) {
            var parameters = new RepositoryJob.Parameters(name, List.of(), Optional.empty(), true);
            services.steps()
                    .run(job, "data " + id, new StartOperation(id, RepositoryJob.Action.SAVE.type, name, parameters));
        }
        job.log("Operation '%s' saves the data."
                .formatted(job.resources().require(CoreKinds.OPERATION, id).name()));
        await(job, resources -> endOf(resources, id).isPresent());
        OperationStatus end = endOf(job.resources(), id).orElseThrow();
        if (end.state() != OperationStatus.State.SUCCEEDED) {
            throw failed(end.result());
        }
        return Optional.of(end.result());
    }

    private static Optional<OperationStatus> endOf(Resources resources, String operation) {
        return resources
                .require(CoreKinds.OPERATION, operation)
                .status()
                .filter(status -> status.state().ended());
    }

    private void await(JobContext job, Predicate<Resources> condition) throws InterruptedException {
        while (!condition.test(job.resources())) {
            services.pause().accept(POLL_INTERVAL);
            job.step();
        }
    }

    private static String derivedId(JobContext job, String purpose) {
        return UUID.nameUUIDFromBytes(Json.utf8(
                        "%s %d %s".formatted(job.operation(), job.spec().attempt(), purpose)))
                .toString();
    }

    private static ProblemException failed(String why) {
        return new ProblemException(
                new Problem.Failed("backup_failed", "The cluster's records were saved, but not all data. " + why));
    }
}
