package dev.covey.cli.command;

import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.client.TextFile;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ObjectNode;

/** OpenStack credentials from command-line options or {@code OS_*} variables. */
final class CloudLoginOptions {

    @Option(names = "--auth-url", paramLabel = "URL", description = "Keystone URL. Defaults to $OS_AUTH_URL.")
    @Nullable
    String authUrl;

    @Option(
            names = "--region",
            paramLabel = "REGION",
            description = "Region. Defaults to $OS_REGION_NAME, or the only region.")
    @Nullable
    String region;

    @Option(
            names = "--user",
            paramLabel = "USER",
            description = "User name or credential id. Defaults to $OS_APPLICATION_CREDENTIAL_ID or" + " $OS_USERNAME.")
    @Nullable
    String user;

    @Option(
            names = "--project",
            paramLabel = "PROJECT",
            description = "Project. Defaults to $OS_PROJECT_NAME; omit it with an application" + " credential.")
    @Nullable
    String project;

    @Option(
            names = "--domain",
            paramLabel = "DOMAIN",
            description = "Domain of the user and project. Defaults to $OS_USER_DOMAIN_NAME or" + " 'default'.")
    @Nullable
    String domain;

    @ApiField("secret")
    @Option(
            names = "--secret-file",
            paramLabel = "FILE",
            description = "File with the password or credential secret, or - for standard input."
                    + " Alternatively, set OS_PASSWORD or OS_APPLICATION_CREDENTIAL_SECRET.")
    @Nullable
    Path secret;

    @ApiField("caCertificate")
    @Option(
            names = "--ca-cert",
            paramLabel = "FILE",
            description = "CA certificates for the cloud's API. Defaults to $OS_CACERT.")
    @Nullable
    Path authorities;

    /** Builds a request body from these options and extra name-value pairs. */
    ObjectNode body(@Nullable Object... more) {
        Optional<String> credential = given(null, "OS_APPLICATION_CREDENTIAL_ID");
        boolean byCredential = user == null && credential.isPresent();
        ObjectNode body = ApiRequests.body(more);
        body.setAll(ApiRequests.body(
                "authUrl",
                need(given(authUrl, "OS_AUTH_URL"), "--auth-url"),
                "region",
                given(region, "OS_REGION_NAME").orElse(null),
                "user",
                byCredential ? credential.get() : need(given(user, "OS_USERNAME"), "--user"),
                "secret",
                need(
                        SecretSource.read(secret, byCredential ? "OS_APPLICATION_CREDENTIAL_SECRET" : "OS_PASSWORD"),
                        "--secret-file")));
        Optional.ofNullable(authorities)
                .or(() -> given(null, "OS_CACERT").map(Path::of))
                .ifPresent(file -> body.put("caCertificate", TextFile.read(file)));
        // An application credential is already scoped to a project.
        Optional<String> in = byCredential ? Optional.empty() : given(project, "OS_PROJECT_NAME");
        in.ifPresent(name -> body.put("project", name)
                .put("domain", given(domain, "OS_USER_DOMAIN_NAME").orElse("default")));
        return body;
    }

    private static Optional<String> given(@Nullable String option, String variable) {
        return Optional.ofNullable(option)
                .or(() -> Optional.ofNullable(System.getenv(variable)))
                .filter(text -> !text.isEmpty());
    }

    private static String need(Optional<String> value, String option) {
        return value.orElseThrow(() -> new CliException(
                ExitCode.USAGE,
                "%s is required unless the variables of the cloud's openrc file are set.".formatted(option)));
    }
}
