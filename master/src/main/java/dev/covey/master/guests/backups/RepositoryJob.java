package dev.covey.master.guests.backups;

import dev.covey.master.guests.archives.CopyInstanceRequest;
import dev.covey.master.guests.archives.InstanceCopyJob;
import dev.covey.master.guests.instances.LastBackup;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.operations.OperationJob;
import dev.covey.model.PluralForms;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.StoredAt;
import dev.covey.model.guests.storage.RepositorySpec;
import dev.covey.wire.v1.RepositoryRequest;
import dev.covey.wire.v1.StoredBackup;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Saves instances and projects to a repository, verifies it, or deletes a backup from it. */
public final class RepositoryJob implements OperationJob {
    static final String RESTORE = "instance-restore";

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
        SAVE("instance-backup", "Back up"),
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
    private final BackupServices services;
    private final List<BackupSubject.Finder> others;

    private RepositoryJob(Action action, BackupServices services, List<BackupSubject.Finder> others) {
        this.action = action;
        this.services = services;
        this.others = others;
    }

    /**
     * Returns the jobs for all operations on repositories, including restores.
     *
     * @param others find what a schedule saves besides instances
     */
    public static List<OperationJob> all(BackupServices services, List<BackupSubject.Finder> others) {
        List<OperationJob> all = new ArrayList<>();
        Stream.of(Action.values()).forEach(action -> all.add(new RepositoryJob(action, services, others)));
        all.addAll(List.of(
                new InstanceInPlaceJob(services), new VolumeRestoreJob(services), new UndoRestoreJob(services)));
        all.add(new InstanceCopyJob(
                RESTORE,
                job -> {
                    RestoreParameters asked = job.parameters(RestoreParameters.class);
                    BackupRepository repository = BackupRepository.find(job.resources(), asked.repository());
                    String worker = services.steps()
                            .once(
                                    job,
                                    "reader",
                                    () -> repository.spec().node().isEmpty()
                                            ? InstanceCopyJob.worker(job, "")
                                            : repository.worker(job.resources()));
                    return Optional.of(repository.source(worker, asked.backup(), services.seals()));
                },
                services.images(),
                services.seals(),
                services.threads()));
        return all;
    }

    @Override
    public String type() {
        return action.type;
    }

    @Override
    public List<String> stages() {
        return action == Action.SAVE ? List.of(action.stage, BackupRun.RETAIN) : List.of(action.stage);
    }

    @Override
    public boolean resumable() {
        return true;
    }

    @Override
    public String run(JobContext job) throws InterruptedException {
        job.stage(action.stage);
        Parameters asked = job.parameters(Parameters.class);
        BackupRepository repository = BackupRepository.find(job.resources(), asked.repository());
        var queue = new RepositoryQueue(job, repository, services.pause());
        return switch (action) {
            case SAVE -> saveAll(BackupRun.begin(job, asked.repository(), services));
            case VERIFY -> {
                queue.awaitTurn();
                repository.ask(job, RepositoryRequest.newBuilder().setVerify(true), services);
                long compared = new VolumeComparison(job, repository, services).run();
                yield "repository '%s'%s"
                        .formatted(
                                repository.name(),
                                compared == 0
                                        ? ""
                                        : ", and compared %s with the newest backups"
                                                .formatted(PluralForms.count(compared, "volume")));
            }
            case DELETE -> {
                queue.awaitTurn();
                queue.awaitRestores();
                yield delete(job, repository, asked.backup().orElseThrow());
            }
        };
    }

    /** Afterwards nothing shows the backup as its last one. */
    private String delete(JobContext job, BackupRepository repository, String backup) throws InterruptedException {
        String owner = services.steps()
                .once(
                        job,
                        "owner",
                        () -> repository.backups(job, services).stream()
                                .filter(each -> each.getId().equals(backup))
                                .map(StoredBackup::getInstance)
                                .findFirst()
                                .orElse(""));
        repository.ask(job, RepositoryRequest.newBuilder().setDelete(backup), services);
        Optional<String> instance = LastBackup.instanceOf(job.resources().view(), backup);
        if (instance.isPresent()) {
            services.steps().run(job, "forget", new RecordLastBackup(instance.get(), Optional.empty()));
        }
        Optional<BackupSubject> subject = others.stream()
                .flatMap(finder -> finder.find(job.resources(), Optional.empty()).stream())
                .filter(each -> each.owner().equals(owner))
                .findFirst();
        if (subject.isPresent()) {
            Optional<Instant> newest = repository.backups(job, services).stream()
                    .filter(each -> each.getInstance().equals(owner))
                    .map(each -> Instant.ofEpochMilli(each.getSavedMillis()))
                    .findFirst();
            subject.get().afterDeletion(job, services, newest);
        }
        return "backup " + backup;
    }

    /** One backup that fails does not keep the others from being saved. */
    private String saveAll(BackupRun run) throws InterruptedException {
        JobContext job = run.job();
        List<BackupSubject> saved = new ArrayList<>();
        List<String> failures = new ArrayList<>();
        for (BackupSubject subject : new BackupSelection(job.resources(), others)
                .of(run.repository(), job.parameters(Parameters.class).instances(), failures)) {
            job.step();
            String failure = services.steps().once(job, subject.owner(), () -> trySave(run, subject));
            if (failure.isEmpty()) {
                saved.add(subject);
            } else {
                failures.add(failure);
            }
        }
        if (failures.isEmpty() || !run.isSuspect()) {
            run.finish(saved);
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
        return saved.isEmpty()
                ? "0 instances"
                : saved.stream()
                        .collect(Collectors.groupingBy(
                                BackupSubject::noun, TreeMap::new, Collectors.summingLong(BackupSubject::count)))
                        .entrySet()
                        .stream()
                        .map(each -> PluralForms.count(each.getValue(), each.getKey()))
                        .collect(Collectors.joining(", "))
                        .replaceFirst(", ([^,]*)$", " and $1");
    }

    /** Returns why the backup failed; empty if it did not. */
    private static String trySave(BackupRun run, BackupSubject subject) throws InterruptedException {
        try {
            var _ = subject.save(run);
            return "";
        } catch (ProblemException | IOException e) {
            run.job().step(); // a cancellation is not this subject's failure
            String failure = "The %s '%s' was not backed up: %.300s"
                    .formatted(
                            subject.noun(),
                            subject.name(),
                            e instanceof ProblemException refusal
                                    ? refusal.problem().message()
                                    : e.getMessage());
            run.job().log(failure);
            return failure;
        }
    }
}
