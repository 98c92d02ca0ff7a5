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

/** The options for creating or updating a service, a job or an elastic cluster. Most are derived from its settings. */
abstract class ElasticOptions {
    private final SettingOptions derived;
    private @Nullable CommandSpec mixin;

    @Mixin
    SecretOptions secrets = new SecretOptions();

    @ApiField("environment")
    @Option(names = "--env", paramLabel = "NAME=VALUE", description = "Environment variable for each instance.")
    @Nullable
    Map<String, String> environment;

    @ApiField("environment")
    @Option(names = "--unset-env", paramLabel = "NAME", description = "Remove an environment variable.")
    List<String> unset = new ArrayList<>();

    @Option(
            names = "--login",
            paramLabel = "SECRET",
            description = "Secret with the user name and password for the registry in --image. Later pulls use it too.")
    @Nullable
    String login;

    @ApiField("labels")
    @Option(names = "--label", paramLabel = "KEY=VALUE", description = "Label to set; KEY- removes one. Repeatable.")
    List<String> labels = new ArrayList<>();

    ElasticOptions(SettingOptions derived) {
        this.derived = derived;
    }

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
        addOwn(body, global);
        return body;
    }

    /** Adds the hand-written options that only some of the commands have. */
    void addOwn(Api.UpdateClusterRequest body, GlobalOptions global) {}

    private static void addVolumes(
            Api.UpdateClusterRequest body, GlobalOptions global, @Nullable List<String> volumes) {
        if (volumes != null) {
            body.volumes(MountArguments.parse(global, volumes).stream()
                    .map(mount -> Api.UpdateClusterRequest.Volume.of(mount.json()))
                    .toList());
        }
    }

    private static void addHostPorts(Api.UpdateClusterRequest body, @Nullable List<String> hostPorts) {
        if (hostPorts != null) {
            body.hostPorts(PortArguments.parse("--host-port", hostPorts).stream()
                    .map(port -> Api.UpdateClusterRequest.HostPort.of(port.json()))
                    .toList());
        }
    }

    /** The options of a service. */
    static final class OfService extends ElasticOptions {
        @ApiField({"volumes", "volumes.volume", "volumes.path", "volumes.readOnly"})
        @Option(
                names = "--volume",
                paramLabel = "VOLUME:PATH[:ro]",
                description = "Mount a volume, which makes the service stateful. Replaces all volumes; '' for none.")
        @Nullable
        List<String> volumes;

        @ApiField({"hostPorts", "ports.address", "ports.inside", "ports.outside"})
        @Option(
                names = "--host-port",
                paramLabel = PortArguments.LABEL,
                description =
                        "Publish port IN as port OUT on the instance's worker, which makes the service stateful. Replaces all host ports; '' for none.")
        @Nullable
        List<String> hostPorts;

        OfService() {
            super(SettingOptions.forUpdateOf("service"));
        }

        @Override
        void addOwn(Api.UpdateClusterRequest body, GlobalOptions global) {
            addVolumes(body, global, volumes);
            addHostPorts(body, hostPorts);
        }
    }

    /** The options of a job. */
    static final class OfJob extends ElasticOptions {
        @ApiField({"volumes", "volumes.volume", "volumes.path", "volumes.readOnly"})
        @Option(
                names = "--volume",
                paramLabel = "VOLUME:PATH[:ro]",
                description = "Mount a volume. Replaces all volumes; '' for none.")
        @Nullable
        List<String> volumes;

        OfJob() {
            super(SettingOptions.forUpdateOf("job"));
        }

        @Override
        void addOwn(Api.UpdateClusterRequest body, GlobalOptions global) {
            addVolumes(body, global, volumes);
        }
    }

    /** The options of an elastic cluster. It lacks those that only stateful services and jobs need. */
    static final class OfCluster extends ElasticOptions {
        OfCluster() {
            super(SettingOptions.forUpdateOf("cluster", "job", "cron", "runTimeoutSeconds", "stateful", "together"));
        }
    }
}
