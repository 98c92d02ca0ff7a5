package dev.covey.model.cluster;

import dev.covey.model.FieldChecks;
import dev.covey.model.SealedSecret;
import java.time.Instant;
import java.util.Optional;

/**
 * The destination, interval and retention of the cluster's backups.
 *
 * @param since when backups were first configured
 * @param to a directory on the active master, or {@code s3://BUCKET/PREFIX}
 * @param everyHours hours between backups; 0 for on demand only
 * @param keep number of this cluster's backups to retain
 * @param passphrase encrypts the backups
 * @param access present if the destination is a bucket
 * @param mountPoint where the directory's own disk was mounted when the destination was set; absent if it has none
 */
public record BackupSchedule(
        Instant since,
        String to,
        int everyHours,
        int keep,
        SealedSecret passphrase,
        Optional<BucketAccess> access,
        Optional<String> mountPoint) {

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

    /** The maximum interval: two weeks, half the retention period of operations. */
    public static final int MAX_HOURS = 14 * 24;

    /** Maximum number of backups to retain. */
    public static final int MAX_KEPT = 1000;

    public BackupSchedule {
        checkDestination("to", to);
        FieldChecks.range("everyHours", everyHours, 0, MAX_HOURS);
        FieldChecks.range("keep", keep, 1, MAX_KEPT);
        FieldChecks.that(
                access.isPresent() == to.startsWith(BUCKET), "to", "a directory, or a bucket with its access key", to);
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
