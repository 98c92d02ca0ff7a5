package dev.covey.model.cluster;

import dev.covey.model.DisplayNames;
import dev.covey.model.FieldChecks;
import dev.covey.model.SealedSecret;
import dev.covey.model.SinceLevel;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The destination, interval and retention of the cluster's backups.
 *
 * @param since when backups were first configured
 * @param to a directory on the active master, or {@code s3://BUCKET/PREFIX}
 * @param everyHours hours between backups; 0 for on demand only
 * @param keep how many of the newest backups of the cluster's records stay, and for how many days the last one
 * @param passphrase encrypts the backups
 * @param access present if the destination is a bucket
 * @param mountPoint where the directory's own disk was mounted when the destination was set; absent if it has none
 * @param at a time of day in the cluster's zone at which a backup begins, such as {@code 03:30}
 * @param data absent in a schedule of an earlier release, which saves only the records
 * @param second another destination, which gets the same
 */
public record BackupSchedule(
        Instant since,
        String to,
        int everyHours,
        int keep,
        SealedSecret passphrase,
        Optional<BucketAccess> access,
        Optional<String> mountPoint,
        @SinceLevel(3) Optional<String> at,
        @SinceLevel(3) Optional<DataSelection> data,
        @SinceLevel(3) Optional<BackupPlace> second) {

    /** The prefix of S3 destinations. */
    public static final String BUCKET = "s3://";

    /** The default AWS region, also used for services without regions. */
    public static final String DEFAULT_REGION = "us-east-1";

    /** The type of the backup operation. */
    public static final String OPERATION = "backup";

    /** Appended to the cluster's row key to form the sealing context of the passphrase. */
    public static final String PASSPHRASE = "#backups.passphrase";

    /** Appended to the cluster's row key to form the sealing context of the bucket's secret key. */
    public static final String SECRET_KEY = "#backups.secretKey";

    /** Ends the warning about data without backups. That warning changes with each new instance, so it is no event. */
    public static final String ADVICE = "Run 'covey backup schedule' with a bucket or another disk.";
    /** The maximum interval: two weeks, half the retention period of operations. */
    public static final int MAX_HOURS = 14 * 24;

    /** Maximum number of backups to retain. */
    public static final int MAX_KEPT = 1000;

    /**
     * Whether backups have the data of the products too.
     *
     * @param excluded the names of what they leave out
     */
    public record DataSelection(boolean enabled, List<String> excluded) {
        /** The default. */
        public static final DataSelection ALL = new DataSelection(true, List.of());

        public DataSelection {
            excluded =
                    excluded.stream().map(DisplayNames::normalized).distinct().toList();
            FieldChecks.maxCount("excluded", excluded.size(), 200);
            excluded.forEach(name -> FieldChecks.text("excluded", name, 1, DisplayNames.MAX_LENGTH));
        }

        public boolean includes(String name) {
            return enabled && !excluded.contains(name);
        }
    }

    /** A destination. Its fields are like those of the schedule. */
    public record BackupPlace(String to, Optional<BucketAccess> access, Optional<String> mountPoint) {}

    public BackupSchedule {
        second.ifPresent(other -> {
            checkDestination("second.to", other.to());
            FieldChecks.require(
                    !other.to().replaceFirst("/+$", "").equals(to.replaceFirst("/+$", "")),
                    "second.to",
                    "must differ from the first destination.");
        });
        at.ifPresent(time -> FieldChecks.that(
                time.matches("([01][0-9]|2[0-3]):[0-5][0-9]"), "at", "a time of day such as 03:30", time));
        checkDestination("to", to);
        FieldChecks.range("everyHours", everyHours, 0, MAX_HOURS);
        FieldChecks.range("keep", keep, 1, MAX_KEPT);
        FieldChecks.that(
                access.isPresent() == to.startsWith(BUCKET), "to", "a directory, or a bucket with its access key", to);
    }

    /** Returns its destinations, in their order. */
    public List<BackupPlace> places() {
        return Stream.concat(Stream.of(new BackupPlace(to, access, mountPoint)), second.stream())
                .toList();
    }

    /** Returns which data it saves besides the records. */
    public DataSelection selection() {
        return data.orElse(new DataSelection(false, List.of()));
    }

    /** Returns when the backup after one of this time is due. The schedule must have an interval. */
    public Instant after(Instant last, ZoneId zone) {
        if (at.isEmpty()) {
            return last.plus(Duration.ofHours(everyHours));
        }
        LocalDateTime begun = LocalDateTime.ofInstant(last, zone);
        LocalDateTime sameDay = begun.with(LocalTime.parse(at.get()));
        return Stream.iterate(
                        sameDay.isAfter(begun) ? sameDay.minusDays(1) : sameDay, time -> time.plusHours(everyHours))
                .map(time -> time.atZone(zone).toInstant())
                .filter(last::isBefore)
                .findFirst()
                .orElseThrow();
    }

    /** Returns the AWS S3 endpoint of a region. */
    public static String endpoint(String region) {
        return "https://s3." + region + ".amazonaws.com";
    }

    /** Validates that a destination is an absolute directory path or a bucket URL. */
    public static void checkDestination(String field, String to) {
        FieldChecks.text(field, to, 1, 512);
        boolean bucket = to.matches("s3://[a-z0-9][a-z0-9.-]{1,61}[a-z0-9](/[A-Za-z0-9._/-]*)?");
        FieldChecks.that(
                bucket || to.startsWith("/"), field, "a directory such as /mnt/backups, or s3://BUCKET/PREFIX", to);
    }

    /**
     * The endpoint and credentials of an S3 bucket.
     *
     * @param endpoint URL of the S3 service
     * @param region used to sign requests
     */
    public record BucketAccess(String endpoint, String region, String accessKey, SealedSecret secretKey) {

        public BucketAccess {
            FieldChecks.text("endpoint", endpoint, 8, 255);
            FieldChecks.that(
                    endpoint.matches("https?://[A-Za-z0-9.:\\[\\]-]+/?"),
                    "endpoint",
                    "a URL such as https://s3.example.org",
                    endpoint);
            FieldChecks.text("region", region, 1, 63);
            FieldChecks.text("accessKey", accessKey, 1, 128);
        }
    }
}
