package dev.covey.node.recovery;

import dev.covey.master.cluster.backups.ArchiveName;
import dev.covey.master.cluster.backups.BackupLister;
import dev.covey.master.cluster.backups.BackupTarget;
import dev.covey.master.cluster.backups.BackupTargetResolver;
import dev.covey.master.cluster.backups.S3Credentials;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.cluster.BackupSchedule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/**
 * A local backup file to restore from. A download from a bucket stays encrypted and is deleted on close.
 *
 * @param name the display name
 * @param destination the directory or the bucket's prefix that has it
 * @param fetched whether the file is a temporary download
 */
public record FetchedBackup(Path file, String name, String destination, boolean fetched) implements AutoCloseable {
    private static final Duration CLOCK_TOLERANCE = Duration.ofHours(1);

    /**
     * Locates or downloads a backup.
     *
     * @param from a file, or a directory or bucket whose newest backup is used
     * @param near the data directory, which may not exist yet; downloads are stored beside it
     */
    public static FetchedBackup of(String from, Optional<S3Credentials> access, Path near, InstantSource clock) {
        try {
            if (from.startsWith(BackupSchedule.BUCKET)) {
                return download(from, access, near, clock);
            }
            Path path = Path.of(from).toAbsolutePath();
            if (!Files.exists(path)) {
                throw failed(from, "there is none");
            }
            if (!Files.isDirectory(path)) {
                return new FetchedBackup(
                        path, from, String.valueOf(path.normalize().getParent()), false);
            }
            String name = newest(new BackupTargetResolver(clock).at(path.toString(), access), from, clock.instant());
            return new FetchedBackup(path.resolve(name), name, path.normalize().toString(), false);
        } catch (IOException e) {
            throw failed(from, String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw failed(from, "it was interrupted");
        }
    }

    private static FetchedBackup download(String from, Optional<S3Credentials> access, Path near, InstantSource clock)
            throws IOException, InterruptedException {
        int slash = from.lastIndexOf('/');
        String last = from.substring(slash + 1);
        boolean one = ArchiveName.parse(last).isPresent();
        String destination = one ? from.substring(0, slash) : from;
        BackupTarget target = new BackupTargetResolver(clock).at(destination, access);
        String name = one ? last : newest(target, from, clock.instant());
        Path file = Files.createTempFile(existingAncestor(near), ".covey-", ".backup");
        try {
            target.get(name, file);
            return new FetchedBackup(file, name, destination, true);
        } catch (IOException | InterruptedException | RuntimeException e) {
            Files.deleteIfExists(file);
            throw e;
        }
    }

    /** Returns the closest existing ancestor directory. */
    private static Path existingAncestor(Path near) {
        Path above = near.toAbsolutePath().getParent();
        while (above != null && !Files.isDirectory(above)) {
            above = above.getParent();
        }
        return above == null ? Path.of("/") : above;
    }

    /** Refuses to guess between clusters, or between backups whose dates cannot all be right. */
    private static String newest(BackupTarget target, String from, Instant now)
            throws IOException, InterruptedException {
        List<ArchiveName> all = BackupLister.in(target).stream()
                .map(BackupLister.SavedFile::name)
                .toList();
        ArchiveName newest = all.stream().findFirst().orElseThrow(() -> failed(from, "there is none"));
        for (ArchiveName other : all) {
            if (!other.cluster().equals(newest.cluster())) {
                throw failed(
                        from,
                        "it has backups of several clusters, such as %s and %s. Name the file"
                                .formatted(newest, other));
            }
            if (newest.savedAt().isAfter(now.plus(CLOCK_TOLERANCE))
                    && !other.savedAt().isAfter(now)) {
                throw failed(
                        from, "%s is dated in the future, so %s may be newer. Name the file".formatted(newest, other));
            }
        }
        return newest.toString();
    }

    private static ProblemException failed(String from, String why) {
        return new ProblemException(
                new Problem.Failed("backup_unread", "Cannot get a backup from %s: %s.".formatted(from, why)));
    }

    @Override
    public void close() {
        try {
            if (fetched) {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            // A leftover encrypted file is harmless.
        }
    }
}
