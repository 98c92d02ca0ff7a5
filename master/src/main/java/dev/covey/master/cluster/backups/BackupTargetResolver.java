package dev.covey.master.cluster.backups;

import dev.covey.master.platform.command.StoreSealer;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.cluster.BackupSchedule;
import dev.covey.model.cluster.BackupSchedule.BackupPlace;
import dev.covey.model.cluster.BackupSchedule.BucketAccess;
import java.net.URI;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;

/**
 * Resolves a destination such as {@code /mnt/backups} or {@code s3://bucket/x} to a backup target.
 *
 * @param clock of this machine
 */
public record BackupTargetResolver(InstantSource clock) {

    /**
     * Returns the target for a destination.
     *
     * @param access credentials, required for a bucket
     */
    public BackupTarget at(String to, Optional<S3Credentials> access) {
        BackupSchedule.checkDestination("to", to);
        if (!to.startsWith(BackupSchedule.BUCKET)) {
            return new DirectoryTarget(Path.of(to));
        }
        String[] parts = to.substring(BackupSchedule.BUCKET.length()).split("/", 2);
        String prefix = parts.length == 1 ? "" : parts[1].replaceAll("/+$", "");
        return new S3BucketTarget(
                access.orElseThrow(BackupTargetResolver::noAccess),
                parts[0],
                prefix.isEmpty() ? "" : prefix + "/",
                clock);
    }

    /** Returns the target for a destination, whose key is sealed for the cluster's row. */
    BackupTarget at(BackupPlace place, String row, StoreSealer seals) {
        BackupTarget target = at(place.to(), place.access().map(known -> open(known, row, seals)));
        return target instanceof DirectoryTarget local
                ? new DirectoryTarget(local.directory(), place.mountPoint())
                : target;
    }

    private static S3Credentials open(BucketAccess known, String row, StoreSealer seals) {
        return new S3Credentials(
                URI.create(known.endpoint()),
                known.region(),
                known.accessKey(),
                seals.open(row + BackupSchedule.SECRET_KEY, known.secretKey()));
    }

    private static ProblemException noAccess() {
        return new ProblemException(new Problem.Conflict(
                "no_bucket_access", "There is no access key for the bucket. Set one with 'covey backup schedule'."));
    }
}
