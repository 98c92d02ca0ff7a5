package dev.covey.cli.command.elastic;

import dev.covey.cli.api.Api;
import dev.covey.cli.command.ApiField;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.cli.command.SettingOptions;
import dev.covey.cli.command.guests.MountArguments;
import dev.covey.cli.command.guests.PortArguments;
import dev.covey.cli.command.guests.SecretOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options for creating or updating an elastic cluster. Most are derived from its settings. */
final class ElasticOptions {
    private final SettingOptions derived = SettingOptions.forUpdateOf("cluster");
    private @Nullable CommandSpec mixin;

    @Mixin
    SecretOptions secrets = new SecretOptions();

    @ApiField("environment")
    @Option(names = "--env", paramLabel = "NAME=VALUE", description = "Environment variable for each instance.")
    @Nullable
    Map<String, String> environment;

    @Option(names = "--unset-env", paramLabel = "NAME", description = "Remove an environment variable.")
    List<String> unset = new ArrayList<>();

    @Option(
            names = "--login",
            paramLabel = "SECRET",
            description = "Secret with the user name and password for the registry in --image. Later pulls use it too.")
    @Nullable
    String login;

    @ApiField({"volumes", "volumes.volume", "volumes.path", "volumes.readOnly"})
    @Option(
            names = "--volume",
            paramLabel = "VOLUME:PATH[:ro]",
            description = "Mount a volume, which makes the cluster stateful. Replaces all volumes; '' for none.")
    @Nullable
    List<String> volumes;

    @ApiField({"hostPorts", "ports.inside", "ports.outside"})
    @Option(
            names = "--host-port",
            paramLabel = PortArguments.LABEL,
            description =
                    "Publish port IN as port OUT on the instance's worker, which makes the cluster stateful. Replaces all host ports; '' for none.")
    @Nullable
    List<String> hostPorts;

    @ApiField("labels")
    @Option(names = "--label", paramLabel = "KEY=VALUE", description = "Label to set; KEY- removes one. Repeatable.")
    List<String> labels = new ArrayList<>();

    /** picocli calls this while it builds the mixin. */
    @Spec
    void addDerivedOptions(CommandSpec own) {
        mixin = own;
        derived.addTo(own);
    }

    /** Returns a request with the options that were given. */
    Api.UpdateClusterRequest body(GlobalOptions global) {
        Api.UpdateClusterRequest body = Api.UpdateClusterRequest.of(derived.body(Objects.requireNonNull(mixin), global))
                .environment(environment)
                .login(login);
        unset.forEach(variable -> body.editEnvironment().putNull(variable));
        labels.forEach(label -> SettingOptions.putLabel(body.editLabels(), label));
        secrets.addTo(body::editSecrets);
        if (volumes != null) {
            body.volumes(MountArguments.parse(global, volumes).stream()
                    .map(mount -> Api.UpdateClusterRequest.Volume.of(mount.json()))
                    .toList());
        }
        if (hostPorts != null) {
            body.hostPorts(PortArguments.parse("--host-port", hostPorts).stream()
                    .map(port -> Api.UpdateClusterRequest.HostPort.of(port.json()))
                    .toList());
        }
        return body;
    }
}
