package dev.covey.master.guests.backups;

import dev.covey.master.guests.archives.ArchiveTransfer;
import dev.covey.master.guests.archives.CopyInstanceRequest;
import dev.covey.master.guests.archives.InstanceCopyJob;
import dev.covey.master.guests.archives.InstanceManifest;
import dev.covey.master.guests.images.ImageReceiver;
import dev.covey.master.guests.instances.LastBackup;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.operations.JobCommandRunner;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.operations.OperationJob;
import dev.covey.master.platform.requests.NodeRequestBroker;
import dev.covey.model.PluralForms;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.StoredAt;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.model.guests.storage.RepositorySchedule;
import dev.covey.model.guests.storage.RepositorySpec;
import dev.covey.pki.Sha256Digests;
import dev.covey.runtime.resource.Resources;
import dev.covey.wire.v1.ArchiveReply;
import dev.covey.wire.v1.ArchiveRequest;
import dev.covey.wire.v1.RepositoryRequest;
import dev.covey.wire.v1.StoredBackup;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

/** Saves instances to a repository, verifies it, or deletes a backup from it. */
public final class RepositoryJob implements OperationJob {
    static final String RESTORE = "instance-restore";

    private static final String RETAIN = "Delete old backups";

    /**
     * The parameters of an {@link Action}.
     *
     * @param repository its name, under {@link RepositorySpec#PARAMETER}
     * @param instances ids of the instances to save; if there are none, the schedule chooses them
     * @param backup id of the backup to delete
     */
    @StoredAt("parameters/repository")
    record Parameters(String repository, List<String> instances, Optional<String> backup, boolean scheduled) {}

    /** The parameters of a restore, which is an {@link InstanceCopyJob}. */
    @StoredAt("parameters/instance-restore")
    record RestoreParameters(CopyInstanceRequest target, boolean machine, String repository, String backup) {}

    enum Action {
        SAVE("instance-backup", "Back up the instances"),
        VERIFY("backup-verify", "Read and check all data"),
        DELETE("backup-delete", "Delete the backup");

        final String type;
        final String stage;

        Action(String type, String stage) {
            this.type = type;
            this.stage = stage;
        }
    }

    private final Action action;
    private final NodeRequestBroker broker;
    private final StoreSealer seals;
    private final JobCommandRunner steps;
    private final Executor threads;

    private RepositoryJob(
            Action action, NodeRequestBroker broker, StoreSealer seals, JobCommandRunner steps, Executor threads) {
        this.action = action;
        this.broker = broker;
        this.seals = seals;
        this.steps = steps;
        this.threads = threads;
    }

    /** Returns the jobs for all operations on repositories, including restores. */
    public static List<OperationJob> all(ImageReceiver images, StoreSealer seals, Executor threads) {
        List<OperationJob> all = new ArrayList<>();
        Stream.of(Action.values())
                .forEach(action -> all.add(new RepositoryJob(action, images.broker(), seals, images.steps(), threads)));
        all.add(new InstanceCopyJob(
                RESTORE,
                job -> {
                    RestoreParameters asked = job.parameters(RestoreParameters.class);
                    BackupRepository repository = repository(job, asked.repository());
                    String worker = images.steps()
                            .once(
                                    job,
                                    "reader",
                                    () -> repository.spec().node().isEmpty()
                                            ? InstanceCopyJob.worker(job, "")
                                            : repository.worker(job.resources()));
                    return Optional.of(repository.source(worker, asked.backup(), seals));
                },
                images,
                seals,
                threads));
        return all;
    }

    private static BackupRepository repository(JobContext job, String name) {
        return BackupRepository.of(job.resources().find(GuestKinds.REPOSITORY, name));
    }

    @Override
    public String type() {
        return action.type;
    }

    @Override
    public List<String> stages() {
        return action == Action.SAVE ? List.of(action.stage, RETAIN) : List.of(action.stage);
    }

    @Override
    public boolean resumable() {
        return true;
    }

    @Override
    public String run(JobContext job) throws InterruptedException {
        job.stage(action.stage);
        Parameters asked = job.parameters(Parameters.class);
        BackupRepository repository = repository(job, asked.repository());
        return switch (action) {
            case SAVE -> saveAll(job, repository);
            case VERIFY -> {
                ask(job, repository, RepositoryRequest.newBuilder().setVerify(true));
                yield "repository '%s'".formatted(repository.name());
            }
            case DELETE -> {
                String backup = asked.backup().orElseThrow();
                ask(job, repository, RepositoryRequest.newBuilder().setDelete(backup));
                Optional<String> instance =
                        LastBackup.instanceOf(job.resources().view(), backup);
                if (instance.isPresent()) {
                    steps.run(job, "forget", new RecordLastBackup(instance.get(), Optional.empty()));
                }
                yield "backup " + backup;
            }
        };
    }

    private void ask(JobContext job, BackupRepository repository, RepositoryRequest.Builder request)
            throws InterruptedException {
        String step = request.getActionCase().name();
        String worker = steps.once(job, step + " worker", () -> repository.worker(job.resources()));
        broker.start(job, step, worker, repository.request(request, seals)).awaitEnd();
    }

    /** One instance that fails does not keep the others from being saved. */
    private String saveAll(JobContext job, BackupRepository repository) throws InterruptedException {
        ask(job, repository, RepositoryRequest.newBuilder().setUnlock(true));
        List<String> saved = new ArrayList<>();
        List<String> failures = new ArrayList<>();
        for (var instance : chosen(job, repository, failures)) {
            job.step();
            String failure = steps.once(job, instance.id(), () -> trySave(job, repository, instance));
            if (failure.isEmpty()) {
                saved.add(instance.id());
            } else {
                failures.add(failure);
            }
        }
        // After a failed check, the older backups may be the only intact ones, so the retention must not delete them.
        boolean suspect = !repository.error(job.resources(), Action.VERIFY).isEmpty();
        if (suspect && failures.isEmpty()) {
            throw new ProblemException(new Problem.Failed(
                    "repository_damaged",
                    "The backups were written, but may reuse damaged data, because repository '%s' failed its last check. Run 'covey backup instance verify' again, or back up to a new repository."
                            .formatted(repository.name())));
        }
        if (!saved.isEmpty() && !suspect) {
            job.stage(RETAIN);
            ask(job, repository, retention(repository.spec().schedule(), saved));
        }
        if (!failures.isEmpty()) {
            throw new ProblemException(new Problem.Failed(
                    "backup_failed",
                    "%d of %s failed. %s"
                            .formatted(
                                    failures.size(),
                                    PluralForms.count(failures.size() + saved.size(), "backup"),
                                    failures.getFirst())));
        }
        return PluralForms.count(saved.size(), "instance");
    }

    /** Returns the request that deletes those backups of some instances which no rule keeps. */
    static RepositoryRequest.Builder retention(RepositorySchedule rules, List<String> instances) {
        return RepositoryRequest.newBuilder()
                .setRetain(RepositoryRequest.Retention.newBuilder()
                        .addAllInstances(instances)
                        .setLast(rules.keepLast())
                        .setHourly(rules.keepHourly())
                        .setDaily(rules.keepDaily())
                        .setWeekly(rules.keepWeekly())
                        .setMonthly(rules.keepMonthly()));
    }

    /** Returns the instances to save, and adds a failure for each scheduled one that is missing. */
    private static List<Resource<WorkerInstanceSpec, InstanceStatus>> chosen(
            JobContext job, BackupRepository repository, List<String> failures) {
        Resources resources = job.resources();
        Stream<Resource<WorkerInstanceSpec, InstanceStatus>> all =
                resources.list(GuestKinds.WORKER_INSTANCE).stream().sorted(Comparator.comparing(Resource::name));
        List<String> ids = job.parameters(Parameters.class).instances();
        if (!ids.isEmpty()) {
            return all.filter(instance -> ids.contains(instance.id())).toList();
        }
        if (repository.spec().schedule().instances().isEmpty()) {
            return all.filter(instance ->
                            InstanceManifest.obstacle(resources, instance).isEmpty())
                    .toList();
        }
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

    /** Returns why the backup failed; empty if it did not. */
    private String trySave(
            JobContext job, BackupRepository repository, Resource<WorkerInstanceSpec, InstanceStatus> instance)
            throws InterruptedException {
        try {
            save(job, repository, instance);
            return "";
        } catch (ProblemException e) {
            job.step(); // a cancellation is not this instance's failure
            String failure = "Instance '%s' was not backed up: %.300s"
                    .formatted(instance.name(), e.problem().message());
            job.log(failure);
            return failure;
        }
    }

    private void save(
            JobContext job, BackupRepository repository, Resource<WorkerInstanceSpec, InstanceStatus> instance)
            throws InterruptedException {
        ArchiveTransfer.End source = InstanceManifest.source(job.resources(), instance.id(), seals);
        String seed = "%s %d %s".formatted(job.operation(), job.spec().attempt(), instance.id());
        StoredBackup backup = StoredBackup.newBuilder()
                .setId(Sha256Digests.hex(seed).substring(0, 12))
                .setInstance(instance.id())
                .setName(instance.name())
                .setMachine(instance.spec().options().machine().isPresent())
                .setDiskBytes(source.request().getInstance().getSizesList().stream()
                        .mapToLong(Long::longValue)
                        .sum())
                .build();
        ArchiveReply saved = transfer(job, repository, source, backup, false);
        if (saved.getBaseUnreadable()) {
            saved = transfer(job, repository, source, backup, true);
        }
        if (saved.getBaseUnreadable()) {
            throw new ProblemException(new Problem.Failed("backup_failed", "Its worker sent an unreadable archive."));
        }
        job.log("Saved '%s' as backup %s, with %d KiB of new data."
                .formatted(instance.name(), backup.getId(), saved.getAddedBytes() >> 10));
        Instant began = job.resources()
                .require(CoreKinds.OPERATION, job.operation())
                .meta()
                .createdAt();

        steps.run(
                job,
                "record " + instance.id(),
                new RecordLastBackup(
                        instance.id(),
                        Optional.of(new LastBackup(repository.key().id(), backup.getId(), began))));
    }

    /**
     * Another worker with a directory gets only the difference from the last backup. With a bucket it gets all data,
     * because it would otherwise download the rest.
     */
    private ArchiveReply transfer(
            JobContext job,
            BackupRepository repository,
            ArchiveTransfer.End instance,
            StoredBackup backup,
            boolean fromScratch)
            throws InterruptedException {
        String node = repository.spec().node().isEmpty() ? instance.node() : repository.worker(job.resources());
        boolean difference = !node.equals(instance.node())
                && repository.spec().bucket().isEmpty()
                && instance.request().getInstance().getSparse();
        ArchiveRequest.Builder read = instance.request().toBuilder();
        if (difference) {
            read.setInstance(read.getInstance().toBuilder()
                    .setDifferenceIn(repository.key().id())
                    .setBackup(backup.getId())
                    .setFromScratch(fromScratch));
        }
        var source = new ArchiveTransfer.End(instance.node(), read.build());
        var sink = new ArchiveTransfer.End(
                node,
                ArchiveRequest.newBuilder()
                        .setSave(ArchiveRequest.BackupSink.newBuilder()
                                .setRepository(repository.access(seals))
                                .setBackup(backup)
                                .setDifference(difference))
                        .build());
        String step = backup.getInstance() + (fromScratch ? " from scratch" : "");
        try (ArchiveTransfer transfer = ArchiveTransfer.between(job, step, source, sink, broker, threads)) {
            ArchiveReply reply = transfer.next().getArchive();
            var _ = transfer.next(); // the worker has deleted its snapshot
            return reply;
        }
    }
}
