package dev.covey.master.guests.backups;

import dev.covey.master.guests.archives.ArchiveTransfer;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.version.FeatureLevel;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Sha256Digests;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.RepositorySchedule;
import dev.covey.wire.BackupOwners;
import dev.covey.wire.v1.ArchiveReply;
import dev.covey.wire.v1.ArchiveRequest;
import dev.covey.wire.v1.RepositoryRequest;
import dev.covey.wire.v1.StoredBackup;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/** One job's turn at saving to a repository. Its methods block, and are for that job's thread. */
public final class BackupRun {
    /** The last stage of a job that saves. */
    public static final String RETAIN = "Delete old backups";

    /** More than a project has parts. */
    private static final int MAX_EARLIER = 200;

    private final JobContext job;
    private final BackupRepository repository;
    private final BackupServices services;

    /** What the repository had when the turn began, newest first. */
    private final List<StoredBackup> earlier;

    private BackupRun(
            JobContext job, BackupRepository repository, BackupServices services, List<StoredBackup> earlier) {
        this.job = job;
        this.repository = repository;
        this.services = services;
        this.earlier = earlier;
    }

    /** Waits for the job's turn at the repository with this name. */
    public static BackupRun begin(JobContext job, String name, BackupServices services) throws InterruptedException {
        new RepositoryQueue(job, BackupRepository.find(job.resources(), name), services.pause()).awaitTurn();
        BackupRepository repository = BackupRepository.find(job.resources(), name);
        return new BackupRun(job, repository, services, repository.backups(job, services));
    }

    public JobContext job() {
        return job;
    }

    public BackupServices services() {
        return services;
    }

    BackupRepository repository() {
        return repository;
    }

    String repositoryId() {
        return repository.key().id();
    }

    /** Returns when the backups were asked for. They have all writes from before that. */
    public Instant began() {
        return job.resources()
                .require(CoreKinds.OPERATION, job.operation())
                .meta()
                .createdAt();
    }

    /** Returns an id for a backup, which is the same for a resumed job. */
    public String backupId(String subject) {
        return Sha256Digests.hex(
                        "%s %d %s".formatted(job.operation(), job.spec().attempt(), subject))
                .substring(0, 12);
    }

    /** Returns whether the repository had a backup with this id when the turn began. */
    public boolean has(String backup) {
        return earlier.stream().anyMatch(each -> each.getId().equals(backup));
    }

    /** Returns whether a backup may reuse an earlier one in a way that release 0.2.0 cannot read. */
    public boolean mayBuildOnEarlier() {
        return FeatureLevel.isKnownToReach(job.resources().view(), 3);
    }

    /** Saves what a worker reads, and returns how many bytes were new. */
    public long save(StoredBackup backup, ArchiveTransfer.End source) throws InterruptedException {
        ArchiveReply saved = transfer(backup, source, false);
        if (saved.getBaseUnreadable()) {
            saved = transfer(backup, source, true);
        }
        if (saved.getBaseUnreadable()) {
            throw new ProblemException(new Problem.Failed("backup_failed", "Its worker sent an unreadable archive."));
        }
        return saved.getAddedBytes();
    }

    /** Saves what this master writes. */
    public void save(StoredBackup backup, ArchiveUpload.Content content) throws IOException, InterruptedException {
        var sink = new ArchiveTransfer.End(repository.worker(job.resources()), sink(backup, false));
        ArchiveUpload.send(job, backup.getId(), sink, content, services);
    }

    private ArchiveReply transfer(StoredBackup backup, ArchiveTransfer.End from, boolean fromScratch)
            throws InterruptedException {
        String node = repository.spec().node().isEmpty() ? from.node() : repository.worker(job.resources());
        ArchiveRequest.InstanceSource.Builder read = from.request().getInstance().toBuilder();
        // If all data is read, another worker with a directory still gets only what it lacks. With a bucket it gets
        // everything, because it would otherwise download the rest.
        boolean difference = !node.equals(from.node())
                && repository.spec().bucket().isEmpty()
                && read.getId().equals(backup.getInstance());
        if (difference) {
            read.setDifferenceIn(repositoryId()).setBackup(backup.getId()).setFromScratch(fromScratch);
        }
        if (mayBuildOnEarlier()) {
            read.setSeries(series(backup, fromScratch));
        }
        var source = new ArchiveTransfer.End(
                from.node(), ArchiveRequest.newBuilder().setInstance(read).build());
        var sink = new ArchiveTransfer.End(
                node,
                sink(
                        backup.toBuilder()
                                .setVersion(read.getSeries().getVersion())
                                .addAllVolumes(read.getVolumesList())
                                .addAllSizes(read.getSizesList())
                                .build(),
                        difference));
        String step = backup.getId() + (fromScratch ? " from scratch" : "");
        try (var transfer = ArchiveTransfer.between(job, step, source, sink, services.broker(), services.threads())) {
            ArchiveReply reply = transfer.next().getArchive();
            var _ = transfer.next(); // the worker has deleted its snapshot
            return reply;
        }
    }

    /** No two readings may have one version, not even those of a resumed job. */
    private ArchiveRequest.Series series(StoredBackup backup, boolean fromScratch) {
        String reading = "%s %s %s %d"
                .formatted(
                        backup.getId(),
                        fromScratch,
                        services.clock().instant(),
                        services.clock().nanos());
        return ArchiveRequest.Series.newBuilder()
                .setName(repositoryId() + " " + backup.getInstance())
                .setVersion(Sha256Digests.hex(reading).substring(0, 32))
                .addAllEarlier(earlier.stream()
                        .filter(each -> each.getInstance().equals(backup.getInstance()))
                        .map(StoredBackup::getVersion)
                        .filter(version -> !version.isEmpty())
                        .limit(fromScratch ? 0 : MAX_EARLIER)
                        .toList())
                .build();
    }

    private ArchiveRequest sink(StoredBackup backup, boolean difference) {
        return ArchiveRequest.newBuilder()
                .setSave(ArchiveRequest.BackupSink.newBuilder()
                        .setRepository(repository.access(services.seals()))
                        .setBackup(backup)
                        .setDifference(difference))
                .build();
    }

    /**
     * Deletes the backups of what was saved that the repository's rules do not keep. After a failed check, the older
     * backups may be the only intact ones, so this throws instead.
     */
    public void finish(List<BackupSubject> saved) throws InterruptedException {
        if (isSuspect()) {
            throw new ProblemException(new Problem.Failed(
                    "repository_damaged",
                    "The backups were written, but may reuse damaged data, because repository '%s' failed its last check. Run 'covey backup instance verify' again, or back up to a new repository."
                            .formatted(repository.name())));
        }
        if (saved.isEmpty()) {
            return;
        }
        job.stage(RETAIN);
        new RepositoryQueue(job, repository, services.pause()).awaitRestores();
        RepositorySchedule rules = job.resources()
                .require(GuestKinds.REPOSITORY, repositoryId())
                .spec()
                .schedule();
        repository.ask(
                job,
                RepositoryRequest.newBuilder()
                        .setRetain(RepositoryRequest.Retention.newBuilder()
                                .addAllInstances(
                                        saved.stream().map(BackupSubject::owner).toList())
                                .setLast(rules.keepLast())
                                .setHourly(rules.keepHourly())
                                .setDaily(rules.keepDaily())
                                .setWeekly(rules.keepWeekly())
                                .setMonthly(rules.keepMonthly())
                                .setLeavesData(!isTimeToTidy(saved))),
                services);
    }

    /**
     * Freeing space costs what the repository has, not what has changed. So it follows only the first backup of a day,
     * and the first after a change of the rules. A list of images is saved too seldom to tell.
     */
    private boolean isTimeToTidy(List<BackupSubject> saved) {
        long since = Math.max(
                began().truncatedTo(ChronoUnit.DAYS).toEpochMilli(),
                repository.spec().since().toEpochMilli());
        return saved.stream()
                .map(BackupSubject::owner)
                .filter(owner -> saved.size() == 1 || !owner.equals(BackupOwners.IMAGES))
                .flatMap(owner -> earlier.stream()
                        .filter(each -> each.getInstance().equals(owner))
                        .limit(1))
                .anyMatch(newest -> newest.getSavedMillis() < since);
    }

    boolean isSuspect() {
        return !repository.error(job.resources(), RepositoryJob.Action.VERIFY).isEmpty();
    }
}
