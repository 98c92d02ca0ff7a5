package dev.covey.cli.command;

import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.client.TextFile;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Completes the request of {@code covey cloud add} with the secret and the {@code OS_*} variables. */
@Command(
        name = "add",
        description =
                "Verifies credentials and adds a cloud. Omitted options default to the OS_* variables of an openrc file.")
final class CloudLoginOptions implements WriteHook {

    @ApiField("secret")
    @Option(
            names = "--secret-file",
            paramLabel = "FILE",
            description = "File with the password or credential secret, or - for standard input."
                    + " Alternatively, set OS_PASSWORD or OS_APPLICATION_CREDENTIAL_SECRET.")
    @Nullable
    Path secret;

    @Override
    public void complete(GlobalOptions options, ObjectNode body) {
        Optional<String> credential = variable("OS_APPLICATION_CREDENTIAL_ID").filter(_ -> !body.has("user"));
        body.put("authUrl", need(take(body, "authUrl", "OS_AUTH_URL"), "--auth-url"));
        body.put("user", need(credential.or(() -> take(body, "user", "OS_USERNAME")), "--user"));
        String source = credential.isPresent() ? "OS_APPLICATION_CREDENTIAL_SECRET" : "OS_PASSWORD";
        body.put("secret", need(SecretSource.read(secret, source), "--secret-file"));
        take(body, "region", "OS_REGION_NAME").ifPresent(region -> body.put("region", region));
        variable("OS_CACERT")
                .filter(_ -> !body.has("caCertificate"))
                .ifPresent(file -> body.put("caCertificate", TextFile.read(Path.of(file))));
        String domain = take(body, "domain", "OS_USER_DOMAIN_NAME").orElse("default");
        // An application credential is already scoped to a project.
        take(body, "project", "OS_PROJECT_NAME")
                .filter(_ -> credential.isEmpty())
                .ifPresent(project -> body.put("project", project).put("domain", domain));
    }

    /** Removes a field from the request, and returns its value or else the variable's. */
    private static Optional<String> take(ObjectNode body, String field, String variable) {
        return Optional.ofNullable(body.remove(field))
                .map(JsonNode::asString)
                .or(() -> variable(variable))
                .filter(text -> !text.isEmpty());
    }

    private static Optional<String> variable(String name) {
        return Optional.ofNullable(System.getenv(name)).filter(text -> !text.isEmpty());
    }

    private static String need(Optional<String> value, String option) {
        return value.orElseThrow(() -> new CliException(
                ExitCode.USAGE,
                "%s is required unless the variables of the cloud's openrc file are set.".formatted(option)));
    }
}
