package dev.covey.master.backups;

import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.operations.OperationJob;
import dev.covey.model.BackupSchedule;
import dev.covey.model.ClusterStatus;
import dev.covey.model.OwnClusterSpec;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import dev.covey.pki.RandomSource;
import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/**
 * Writes a backup of the cluster. The file is made on this master's disk first, so that what lies
 * in the place of the backups is whole or not there. It holds every write that was answered before
 * it began.
 */
public final class BackupJob implements OperationJob {

    private static final String WRITE = "Write the backup";
    private static final String STORE = "Store it";
    private static final String TIDY = "Delete old backups";

    private final Dependencies dependencies;

    /** Serializes backups, which share one staging file. */
    private final Semaphore turn = new Semaphore(1);

    /**
     * The job's dependencies.
     *
     * @param contents supplies the current state to back up
     * @param disk local directory for the staging file
     */
    public record Dependencies(
            Supplier<BackupArchive> contents,
            Path disk,
            BackupTargetResolver places,
            StoreSealer seals,
            RandomSource random) {}

    /** Creates the job. */
    public BackupJob(Dependencies dependencies) {
        this.dependencies = dependencies;
    }

    @Override
    public String type() {
        return BackupSchedule.OPERATION;
    }

    @Override
    public List<String> stages() {
        return List.of(WRITE, STORE, TIDY);
    }

    @Override
    public boolean resumable() {
        return true;
    }

    @Override
    public String run(JobContext context) throws InterruptedException {
        turn.acquire();
        try {
            return save(context);
        } finally {
            turn.release();
        }
    }

    private String save(JobContext context) throws InterruptedException {
        Resource<OwnClusterSpec, ClusterStatus> cluster =
                context.resources().list(Type.OWN_CLUSTER).stream().findFirst().orElseThrow();
        BackupSchedule schedule = cluster.spec().backups().orElseThrow(BackupJob::notScheduled);
        String row = cluster.key().specRow();
        Optional<String> elsewhere =
                Optional.ofNullable(context.spec().parameters().get(BackupHistory.ELSEWHERE));
        String to = elsewhere.orElse(schedule.to());
        BackupTarget target = dependencies.places().at(to, schedule, row, dependencies.seals());
        String passphrase =
                dependencies.seals().open(row + BackupSchedule.PASSPHRASE, schedule.passphrase());
        context.stage(WRITE);
        BackupArchive archive = dependencies.contents().get();
        ArchiveName name = ArchiveName.of(archive.origin().cluster(), archive.origin().savedAt());
        Path file = dependencies.disk().resolve("backup.new");
        try {
            write(archive, file, passphrase);
            long bytes = Files.size(file);
            context.stage(STORE);
            target.put(name.toString(), file);
            context.stage(TIDY);
            if (elsewhere.isEmpty()) {
                tidy(context, target, name, schedule.keep());
            }
            return "%s in %s, %d bytes".formatted(name, to, bytes);
        } catch (IOException e) {
            throw failed(to, e);
        } finally {
            delete(file);
        }
    }

    private void write(BackupArchive archive, Path file, String passphrase) throws IOException {
        Files.deleteIfExists(file);
        Files.createFile(
                file,
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        archive.write(file, passphrase, dependencies.random());
    }

    /** Deletes old backups. A failure here does not fail the new backup. */
    private static void tidy(JobContext context, BackupTarget target, ArchiveName newest, int keep)
            throws InterruptedException {
        try {
            List<ArchiveName> own =
                    BackupLister.in(target).stream()
                            .map(BackupLister.SavedFile::name)
                            .filter(name -> name.cluster().equals(newest.cluster()))
                            .toList();
            for (ArchiveName old : own.subList(Math.min(keep, own.size()), own.size())) {
                target.delete(old.toString());
                context.log("deleted " + old);
            }
        } catch (IOException e) {
            context.log("old backups could not be deleted: " + reason(e));
        }
    }

    private static void delete(Path file) {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            // The next backup overwrites it.
        }
    }

    private static ProblemException notScheduled() {
        return new ProblemException(
                new Problem.Conflict(
                        "no_backup_place",
                        "Expected a backup destination, but none is set. Run 'covey backup schedule"
                                + " --to ...'."));
    }

    private static ProblemException failed(String to, IOException e) {
        return new ProblemException(
                new Problem.Failed(
                        "backup_failed",
                        "Expected to save the cluster to %s, but: %s.".formatted(to, reason(e))));
    }

    /** Returns a readable description of an I/O error. */
    static String reason(IOException e) {
        if (e instanceof ConnectException || e instanceof HttpTimeoutException) {
            return "it does not answer";
        }
        boolean plain = e.getClass() == IOException.class;
        return (plain ? "" : e.getClass().getSimpleName() + " ") + e.getMessage();
    }
}
