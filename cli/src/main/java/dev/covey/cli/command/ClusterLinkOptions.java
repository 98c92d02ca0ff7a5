package dev.covey.cli.command;

import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

/** The options of {@code covey cluster link}: address, CA digest and token. */
final class ClusterLinkOptions {

    private static final String VARIABLE = "COVEY_LINK_TOKEN";

    @Parameters(
            paramLabel = "URL",
            arity = "1..8",
            description =
                    "URLs of the cluster's masters, such as https://203.0.113.5:8443. They are" + " tried in order.")
    List<String> addresses = List.of();

    @ApiField("link.caDigest")
    @Option(
            names = "--ca-digest",
            paramLabel = "sha256:…",
            required = true,
            description = "The CA digest that 'covey cluster show' prints on that cluster.")
    String caDigest = "";

    @ApiField("link.token")
    @Option(
            names = "--token-file",
            paramLabel = "FILE",
            description = "File with an API token of the other cluster on its first line, or - for"
                    + " standard input. Alternatively, set "
                    + VARIABLE
                    + ".")
    @Nullable
    Path token;

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "Local name for the cluster. Defaults to its own name.")
    @Nullable
    String name;

    ObjectNode body() {
        String secret = SecretSource.read(token, VARIABLE)
                .orElseThrow(() -> new CliException(
                        ExitCode.USAGE,
                        "Give a token of the other cluster in --token-file or "
                                + VARIABLE
                                + ". Create one there with 'covey token create'."));
        ObjectNode body = ApiRequests.body("name", name);
        ObjectNode link = body.putObject("link");
        link.put("address", addresses.getFirst());
        addresses.stream().skip(1).forEach(link.withArray("otherAddresses")::add);
        link.put("caDigest", caDigest).put("token", secret);
        return body;
    }
}
