package dev.covey.master.backup;

import dev.covey.master.backup.place.Folder;
import dev.covey.master.backup.place.Place;
import dev.covey.master.backup.s3.Access;
import dev.covey.master.backup.s3.Bucket;
import dev.covey.master.command.Seals;
import dev.covey.model.BackupSchedule;
import dev.covey.model.BackupSchedule.BucketAccess;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import java.net.URI;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;

/**
 * Finds the place that is meant by a text such as {@code /mnt/backups} or {@code s3://bucket/x}.
 *
 * @param clock of this machine
 */
public record Places(InstantSource clock) {

    /**
     * A place.
     *
     * @param access to the bucket, if it is one
     */
    public Place at(String to, Optional<Access> access) {
        BackupSchedule.place("to", to);
        if (!to.startsWith(BackupSchedule.BUCKET)) {
            return new Folder(Path.of(to));
        }
        String[] parts = to.substring(BackupSchedule.BUCKET.length()).split("/", 2);
        String prefix = parts.length == 1 ? "" : parts[1].replaceAll("/+$", "");
        return new Bucket(
                access.orElseThrow(Places::noAccess),
                parts[0],
                prefix.isEmpty() ? "" : prefix + "/",
                clock);
    }

    /** The place of a schedule, or another one that is reached in the same way. */
    Place at(String to, BackupSchedule schedule, String row, Seals seals) {
        return at(to, schedule.access().map(known -> open(known, row, seals)));
    }

    private static Access open(BucketAccess known, String row, Seals seals) {
        return new Access(
                URI.create(known.endpoint()),
                known.region(),
                known.accessKey(),
                seals.open(row + BackupSchedule.SECRET_KEY, known.secretKey()));
    }

    private static ProblemException noAccess() {
        return new ProblemException(
                new Problem.Conflict(
                        "no_bucket_access",
                        "Expected an access key for the bucket, but there is none. Set one with"
                                + " 'covey backup schedule'."));
    }
}
