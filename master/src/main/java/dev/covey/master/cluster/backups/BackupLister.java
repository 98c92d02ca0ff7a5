package dev.covey.master.cluster.backups;

import dev.covey.master.platform.command.StoreSealer;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.cluster.BackupSchedule;
import dev.covey.model.cluster.OwnClusterSpec;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.Comparator;
import java.util.List;

/** Lists the backups at a destination. If the destination does not respond, a call blocks for a few seconds at most. */
public record BackupLister(BackupTargetResolver places, StoreSealer seals) {

    /** One backup file. */
    public record SavedFile(ArchiveName name, long bytes) {}

    /**
     * The result of a listing.
     *
     * @param files newest first
     * @param error why the list may be incomplete; empty if it is complete
     */
    public record Found(List<SavedFile> files, String error) {
        /** Copies the list. */
        public Found {
            files = List.copyOf(files);
        }
    }

    /** Lists a cluster's backups at one of its destinations. */
    public Found of(Resource<OwnClusterSpec, ?> cluster, BackupSchedule.BackupPlace place) {
        String to = place.to();
        try {
            BackupTarget target = places.at(place, cluster.key().specRow(), seals);

            String own =
                    ArchiveName.of(cluster.id(), cluster.meta().createdAt()).cluster();
            List<SavedFile> files = in(target).stream()
                    .filter(file -> file.name().cluster().equals(own))
                    .toList();
            return new Found(files, "");
        } catch (IOException e) {
            return new Found(List.of(), "Cannot read %s: %s.".formatted(to, BackupJob.reason(e)));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ProblemException(new Problem.Failed("interrupted", "This master is shutting down."));
        }
    }

    /** Lists the backups of all clusters in a target, newest first. */
    public static List<SavedFile> in(BackupTarget target) throws IOException, InterruptedException {
        try {
            return target.list().stream()
                    .flatMap(file ->
                            ArchiveName.parse(file.name()).map(name -> new SavedFile(name, file.bytes())).stream())
                    .sorted(Comparator.comparing((SavedFile f) -> f.name().savedAt())
                            .reversed())
                    .toList();
        } catch (NoSuchFileException e) {
            return List.of(); // the first backup creates the directory
        }
    }
}
