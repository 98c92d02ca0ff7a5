package dev.covey.cli.command.elastic;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.client.TextFile;
import dev.covey.cli.command.ApiField;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.cli.command.SecretSource;
import dev.covey.cli.command.WriteHook;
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
public final class CloudLoginOptions implements WriteHook {

    @ApiField("secret")
    @Option(
            names = "--secret-file",
            paramLabel = "FILE",
            description = "File with the password or credential secret, or - for standard input."
                    + " Alternatively, set OS_PASSWORD or OS_APPLICATION_CREDENTIAL_SECRET.")
    @Nullable
    Path secret;

    @Override
    public void complete(GlobalOptions options, ObjectNode fields) {
        Api.CreateCloudRequest body = Api.CreateCloudRequest.of(fields);
        Optional<String> credential = variable("OS_APPLICATION_CREDENTIAL_ID").filter(_ -> !body.hasUser());
        body.authUrl(need(take(body, Api.CreateCloudRequest.AUTH_URL, "OS_AUTH_URL"), "--auth-url"));
        body.user(need(credential.or(() -> take(body, Api.CreateCloudRequest.USER, "OS_USERNAME")), "--user"));
        String source = credential.isPresent() ? "OS_APPLICATION_CREDENTIAL_SECRET" : "OS_PASSWORD";
        body.secret(need(SecretSource.read(secret, source), "--secret-file"));
        take(body, Api.CreateCloudRequest.REGION, "OS_REGION_NAME").ifPresent(region -> body.region(region));
        variable("OS_CACERT")
                .filter(_ -> !body.hasCaCertificate())
                .ifPresent(file -> body.caCertificate(TextFile.read(Path.of(file))));
        String domain =
                take(body, Api.CreateCloudRequest.DOMAIN, "OS_USER_DOMAIN_NAME").orElse("default");
        // An application credential is already scoped to a project.
        take(body, Api.CreateCloudRequest.PROJECT, "OS_PROJECT_NAME")
                .filter(_ -> credential.isEmpty())
                .ifPresent(project -> body.project(project).domain(domain));
    }

    /** Removes a field from the request, and returns its value or else the variable's. */
    private static Optional<String> take(Api.CreateCloudRequest body, String field, String variable) {
        return Optional.ofNullable(body.object().remove(field))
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
