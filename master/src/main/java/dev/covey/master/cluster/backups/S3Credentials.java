package dev.covey.master.cluster.backups;

import java.net.URI;

/**
 * The endpoint and credentials for an S3 service. {@code toString} omits the secret.
 *
 * @param endpoint URL of the service, without a path
 */
public record S3Credentials(URI endpoint, String region, String accessKey, String secretKey) {

    @Override
    public String toString() {
        return "Access[" + endpoint + ", " + accessKey + "]";
    }
}
