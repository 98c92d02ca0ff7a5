package dev.covey.master.cluster.backups;

import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.operations.OperationJob;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.cluster.BackupSchedule;
import dev.covey.model.cluster.BackupSchedule.BackupPlace;
import dev.covey.model.cluster.BackupSchedule.BucketAccess;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.OwnClusterSpec;
import dev.covey.pki.RandomSource;
import dev.covey.runtime.resource.Resources;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes a backup of the cluster. The file is first written to this master's disk, so that the destination never holds
 * a partial backup. The backup contains every write that was acknowledged before the backup began.
 */
public final class BackupJob implements OperationJob {

    private static final String WRITE = "Write the backup";
    private static final String STORE = "Store the backup";
    private static final String TIDY = "Delete old backups";
    private static final String DATA = "Save the data";

    private final Dependencies dependencies;
    private final List<DataBackup> data;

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
    public BackupJob(Dependencies dependencies, List<DataBackup> data) {
        this.data = List.copyOf(data);
        this.dependencies = dependencies;
    }

    @Override
    public String type() {
        return BackupSchedule.OPERATION;
    }

    @Override
    public List<String> stages() {
        return List.of(WRITE, STORE, TIDY, DATA);
    }

    @Override
    public boolean resumable() {
        return true;
    }

    /**
     * The records come first, so that no fault of a worker or of restic keeps them from being saved. Neither does one
     * destination hold up the other.
     */
    @Override
    public String run(JobContext context) throws InterruptedException {
        return new Run(
                        context,
                        context.parameters(BackupHistory.Parameters.class).to())
                .save();
    }

    @FunctionalInterface
    private interface Step {
        void at(Destination destination) throws IOException, InterruptedException;
    }

    /** One backup. */
    private final class Run {
        private final JobContext context;
        private final boolean regular;
        private final List<Destination> destinations;

        /** The first failure of each destination. */
        private final Map<String, Problem> failures = new LinkedHashMap<>();

        Run(JobContext context, Optional<String> elsewhere) {
            this.context = context;
            this.regular = elsewhere.isEmpty();
            this.destinations = destinations(context.resources(), elsewhere);
        }

        String save() throws InterruptedException {
            List<DataBackup> wanted = regular ? data : List.of();
            context.stage(WRITE);
            for (DataBackup each : wanted) {
                atEach(destination -> {
                    destination.target().requireUsable();
                    each.prepare(context, destination.place());
                });
            }
            Set<String> saved = new LinkedHashSet<>();
            turn.acquire();
            try {
                saved.add(saveRecords());
            } finally {
                turn.release();
            }
            context.stage(DATA);
            for (DataBackup each : wanted) {
                atEach(destination -> {
                    if (!failures.containsKey(destination.to())) {
                        each.save(context, destination.place()).ifPresent(saved::add);
                    }
                });
            }
            if (!failures.isEmpty()) {
                throw failure();
            }
            return String.join(", with ", saved);
        }

        private void atEach(Step step) throws InterruptedException {
            for (Destination destination : destinations) {
                try {
                    step.at(destination);
                } catch (IOException e) {
                    failures.put(destination.to(), failed(destination.to(), e).problem());
                } catch (ProblemException e) {
                    context.step(); // a cancellation is not this destination's failure
                    failures.putIfAbsent(destination.to(), e.problem());
                }
            }
        }

        private ProblemException failure() {
            Stream<String> complete = destinations.stream()
                    .filter(destination -> !failures.containsKey(destination.to()))
                    .map("The backup in %s is complete."::formatted);
            return new ProblemException(
                    destinations.size() == 1
                            ? failures.values().iterator().next()
                            : new Problem.Failed(
                                    "backup_failed",
                                    Stream.concat(
                                                    failures.values().stream()
                                                            .map(Problem::message)
                                                            .distinct(),
                                                    complete)
                                            .collect(Collectors.joining(" "))));
        }

        private String saveRecords() throws InterruptedException {
            Path file = dependencies.disk().resolve("backup.new");
            String places = destinations.stream().map(Destination::to).collect(Collectors.joining(" and "));
            try {
                ArchiveName name = name(write(file, destinations.getFirst().passphrase()));
                List<Destination> stored = new ArrayList<>();
                context.stage(STORE);
                atEach(destination -> {
                    destination.target().put(name.toString(), file);
                    stored.add(destination);
                });
                if (stored.isEmpty()) {
                    throw failure();
                }
                context.stage(TIDY);
                for (Destination destination : regular ? stored : List.<Destination>of()) {
                    tidy(context, destination.target(), name, destination.keep());
                }
                return "%s in %s, %d bytes".formatted(name, places, Files.size(file));
            } catch (IOException e) {
                throw failed(places, e);
            } finally {
                delete(file);
            }
        }
    }

    /**
     * A backup that was stored and read back.
     *
     * @param location path or S3 URL of the file
     * @param bucket the S3 service; empty for a path
     */
    public record VerifiedBackup(BackupArchive.Origin origin, String location, Optional<BucketAccess> bucket) {}

    /**
     * Writes a backup to the configured destination and reads it back. Blocks.
     *
     * @throws ProblemException if it cannot be stored, or the stored file differs
     */
    public VerifiedBackup saveVerified(Resources resources) throws InterruptedException {
        Destination destination = destinations(resources, Optional.empty()).getFirst();
        String to = destination.to();
        Path file = dependencies.disk().resolve("backup.new");
        Path copy = dependencies.disk().resolve("backup.check");
        turn.acquire();
        try {
            BackupArchive.Origin origin = write(file, destination.passphrase());
            String name = name(origin).toString();
            destination.target().put(name, file);
            destination.target().get(name, createPrivate(copy));
            if (Files.mismatch(file, copy) >= 0) {
                throw new IOException("the stored file differs from what was written");
            }
            return new VerifiedBackup(
                    origin,
                    to.replaceFirst("/*$", "/") + name,
                    destination.place().access());
        } catch (IOException e) {
            throw failed(to, e);
        } finally {
            delete(file);
            delete(copy);
            turn.release();
        }
    }

    private record Destination(BackupPlace place, BackupTarget target, String passphrase, int keep) {
        String to() {
            return place.to();
        }

        @Override
        public String toString() {
            return to();
        }
    }

    private List<Destination> destinations(Resources resources, Optional<String> elsewhere) {
        Resource<OwnClusterSpec, ClusterStatus> cluster = resources.needOwnCluster();
        BackupSchedule schedule = cluster.spec().backups().orElseThrow(BackupJob::notScheduled);
        String row = cluster.key().specRow();
        String passphrase = dependencies.seals().open(row + BackupSchedule.PASSPHRASE, schedule.passphrase());
        return elsewhere
                .map(to -> List.of(new BackupPlace(to, schedule.access(), schedule.mountPoint())))
                .orElseGet(schedule::places)
                .stream()
                .map(place -> new Destination(
                        place, dependencies.places().at(place, row, dependencies.seals()), passphrase, schedule.keep()))
                .toList();
    }

    private static ArchiveName name(BackupArchive.Origin origin) {
        return ArchiveName.of(origin.cluster(), origin.savedAt());
    }

    private BackupArchive.Origin write(Path file, String passphrase) throws IOException {
        BackupArchive archive = dependencies.contents().get();
        archive.write(createPrivate(file), passphrase, dependencies.random());
        return archive.origin();
    }

    private static Path createPrivate(Path file) throws IOException {
        Files.deleteIfExists(file);
        return Files.createFile(
                file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    }

    /**
     * Deletes old backups. A failure here does not fail the new backup. Those with a later date were made while the
     * clock was wrong, and must not displace the real ones.
     */
    private static void tidy(JobContext context, BackupTarget target, ArchiveName newest, int keep)
            throws InterruptedException {
        try {
            List<ArchiveName> own = BackupLister.in(target).stream()
                    .map(BackupLister.SavedFile::name)
                    .filter(name -> name.cluster().equals(newest.cluster())
                            && !name.savedAt().isAfter(newest.savedAt()))
                    .toList();
            Set<LocalDate> days = new HashSet<>();
            for (int i = 0; i < own.size(); i++) {
                ArchiveName old = own.get(i);
                boolean lastOfItsDay = days.add(LocalDate.ofInstant(old.savedAt(), ZoneOffset.UTC));
                if (i < keep || (lastOfItsDay && days.size() <= keep)) {
                    continue;
                }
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
        return new ProblemException(new Problem.Conflict(
                "no_backup_place", "No backup destination is set. Run 'covey backup schedule --to ...'."));
    }

    private static ProblemException failed(String to, IOException e) {
        return new ProblemException(
                new Problem.Failed("backup_failed", "Cannot save the cluster to %s: %s.".formatted(to, reason(e))));
    }

    /** Returns a readable description of an I/O error. */
    static String reason(IOException e) {
        return switch (e) {
            case NoSuchFileException _ -> e.getMessage() + " does not exist and cannot be created";
            case AccessDeniedException _ -> e.getMessage() + " may not be accessed";
            case NotDirectoryException _, FileAlreadyExistsException _ -> e.getMessage() + " is not a directory";
            default -> Objects.requireNonNullElse(e.getMessage(), "it does not answer");
        };
    }
}
