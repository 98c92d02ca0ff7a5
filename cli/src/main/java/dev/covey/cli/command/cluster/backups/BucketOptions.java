package dev.covey.cli.command.cluster.backups;

import dev.covey.cli.api.Api;
import dev.covey.cli.command.ApiField;
import dev.covey.cli.command.SecretSource;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Command-line options for an S3 bucket. The variables are those of AWS's own tools. */
public final class BucketOptions {

    @Option(names = "--endpoint", paramLabel = "URL", description = "S3 endpoint URL. Defaults to AWS.")
    @Nullable
    String endpoint;

    @Option(names = "--region", description = "S3 region. Defaults to us-east-1.")
    @Nullable
    String region;

    @Option(
            names = "--access-key",
            paramLabel = "ID",
            defaultValue = "${env:AWS_ACCESS_KEY_ID:-" + Option.NULL_VALUE + "}",
            description = "Access key id. Defaults to $AWS_ACCESS_KEY_ID.")
    @Nullable
    String accessKey;

    @ApiField("secretKey")
    @Option(
            names = "--secret-key-file",
            paramLabel = "FILE",
            description = "File that contains the secret key. Defaults to $AWS_SECRET_ACCESS_KEY.")
    @Nullable
    Path secretKey;

    /** Returns whether a bucket option was passed explicitly, not just through the environment. */
    boolean asked() {
        return endpoint != null || region != null || secretKey != null;
    }

    /** Returns the options as fields of a request. */
    public Api.AddRepositoryRequest body() {
        return new Api.AddRepositoryRequest()
                .endpoint(endpoint)
                .region(region)
                .accessKey(accessKey)
                .secretKey(secretKey().orElse(null));
    }

    /** The service's URL, if it is given. */
    public Optional<String> endpoint() {
        return Optional.ofNullable(endpoint);
    }

    /** The region, if it is given. */
    public Optional<String> region() {
        return Optional.ofNullable(region);
    }

    /** The id of the access key, if it is given. */
    public Optional<String> accessKey() {
        return Optional.ofNullable(accessKey);
    }

    /** The secret key, if it is given. */
    public Optional<String> secretKey() {
        return SecretSource.read(secretKey, "AWS_SECRET_ACCESS_KEY");
    }
}
