package dev.covey.cli.command.elastic;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.TextFile;
import dev.covey.cli.command.ApiField;
import dev.covey.cli.command.guests.SecretOptions;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The launch options of an elastic cluster's instances, such as network and keypair. */
final class LaunchOptions {

    @ApiField("backendNetwork")
    @Option(
            names = "--network",
            paramLabel = "NETWORK",
            description = "Network to attach to. In a cloud, it overrides the cloud's default network.")
    @Nullable
    String network;

    @Option(names = "--keypair", paramLabel = "KEYPAIR", description = "Keypair that can log in as root.")
    @Nullable
    String keypair;

    @Option(
            names = "--user-data",
            paramLabel = "FILE",
            description = "User data: a start-up script if it begins with #!, otherwise cloud-init" + " configuration.")
    @Nullable
    Path userData;

    @ApiField("capabilities")
    @Option(
            names = "--cap-add",
            paramLabel = "CAPABILITY",
            split = ",",
            description = "Grants MKNOD, NET_RAW, or NEW_PRIVILEGES for sudo; '' for none.")
    @Nullable
    List<String> capabilities;

    @Option(names = "--max-processes", paramLabel = "N", description = "The limit on its processes and threads (2048).")
    @Nullable
    Integer maxProcesses;

    @Mixin
    SecretOptions secrets = new SecretOptions();

    private @Nullable List<String> capabilities() {
        return capabilities == null
                ? null
                : capabilities.stream().filter(name -> !name.isBlank()).toList();
    }

    /** Returns these options as API fields. */
    Api.UpdateClusterRequest body() {
        Api.UpdateClusterRequest body = new Api.UpdateClusterRequest()
                .backendNetwork(network)
                .keypair(keypair)
                .capabilities(capabilities())
                .maxProcesses(maxProcesses)
                .userData(userData == null ? null : TextFile.read(userData));
        secrets.addTo(body::editSecrets);
        return body;
    }
}
