package dev.covey.cli.command.cluster;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.command.ApiField;
import dev.covey.cli.command.SecretSource;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The options of {@code covey cluster link}: address, CA digest and token. */
public final class ClusterLinkOptions {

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

    public Api.CreateClusterRequest body() {
        String secret = SecretSource.read(token, VARIABLE)
                .orElseThrow(() -> new CliException(
                        ExitCode.USAGE,
                        "Give a token of the other cluster in --token-file or "
                                + VARIABLE
                                + ". Create one there with 'covey token create'."));
        return new Api.CreateClusterRequest()
                .name(name)
                .link(new Api.CreateClusterRequest.Link()
                        .address(addresses.getFirst())
                        .otherAddresses(addresses.subList(1, addresses.size()))
                        .caDigest(caDigest)
                        .token(secret));
    }
}
