package dev.covey.cli.command.guests;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.client.TextFile;
import dev.covey.cli.command.ApiField;
import dev.covey.cli.command.ApiRequests;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.cli.command.WaitOptions;
import dev.covey.cli.command.WriteHook;
import dev.covey.model.json.Json;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** What {@code covey instance create} and {@code update} add to their derived options: parsing and waiting. */
public abstract class InstanceWrites implements WriteHook {

    final InstantSource clock;

    @Mixin
    WaitOptions waitOptions = new WaitOptions();

    @ApiField({"ports", "ports.address", "ports.inside", "ports.outside"})
    @Option(
            names = "--port",
            paramLabel = PortArguments.LABEL,
            description = "Publish port IN as port OUT on the worker. Replaces all ports; '' for none.")
    @Nullable
    List<String> ports;

    @ApiField({
        "interfaces",
        "interfaces.bridge",
        "interfaces.mac",
        "interfaces.vlan",
        "interfaces.model",
        "interfaces.slot"
    })
    @Option(
            names = "--interface",
            paramLabel = "BRIDGE[,vlan=N][,mac=MAC][,model=MODEL][,slot=N]",
            description =
                    "Network interface of a virtual machine, in a bridge or 'routed'. Repeatable. Replaces all; '' for only the routed one.")
    @Nullable
    List<String> interfaces;

    @ApiField("environment")
    @Option(names = "--env", paramLabel = "NAME=VALUE", description = "Set an environment variable of a container.")
    Map<String, String> environment = new TreeMap<>();

    @Mixin
    SecretOptions secrets = new SecretOptions();

    @Option(
            names = "--ssh-key",
            paramLabel = "FILE",
            description = "Public key that can log in: its file, or the key itself; '' for none.")
    @Nullable
    String sshKey;

    private final PositionalParamSpec command = PositionalParamSpec.builder()
            .index("1..*")
            .arity("0..*")
            .paramLabel("COMMAND")
            .type(List.class)
            .auxiliaryTypes(String.class)
            .description("Command of a container, instead of its image's.")
            .build();

    private InstanceWrites(InstantSource clock) {
        this.clock = clock;
    }

    /** Adds volumes to {@code covey instance create}, and waits for the instance. */
    public static final class Create extends InstanceWrites {

        @ApiField({"volumes", "volumes.volume", "volumes.path", "volumes.readOnly"})
        @Option(
                names = "--volume",
                paramLabel = "VOLUME[:PATH[:ro]]",
                description =
                        "Attach a volume; a container mounts it at PATH. With the path / it is the root disk of a virtual machine.")
        List<String> volumes = new ArrayList<>();

        public Create(InstantSource clock) {
            super(clock);
        }

        @Override
        public void complete(GlobalOptions options, ObjectNode body) {
            super.complete(options, body);
            List<Api.CreateInstanceRequest.Volume> mounts = MountArguments.parse(options, volumes);
            Api.CreateInstanceRequest.of(body).volumes(mounts.isEmpty() ? null : mounts);
        }

        @Override
        public void finish(GlobalOptions options, JsonNode answer, String sentence) {
            Api.Instance written = Api.Instance.of(answer);
            new InstanceWaiter(options, waitOptions, clock).finish(written);
            if (waitOptions.wait && written.guest().vm()) {
                warnOfEmulation(options, written);
            }
        }
    }

    /** Adds unsetting variables and restarting to {@code covey instance update}. */
    @Command(
            name = "update",
            description = {
                "Changes an instance.",
                "What can change while it runs does so at once. The rest waits for its next start."
            })
    public static final class Update extends InstanceWrites {

        /** When an update restarts the instance. */
        enum RestartTime {
            NOW,
            LATER
        }

        @Option(names = "--unset-env", paramLabel = "NAME", description = "Remove an environment variable.")
        List<String> unset = new ArrayList<>();

        @Option(
                names = "--restart",
                paramLabel = "WHEN",
                description = "now: restart it if a change needs that. Defaults to later.")
        RestartTime restart = RestartTime.LATER;

        public Update(InstantSource clock) {
            super(clock);
        }

        @Override
        public void complete(GlobalOptions options, ObjectNode body) {
            super.complete(options, body);
            unset.forEach(variable ->
                    Api.UpdateInstanceRequest.of(body).editEnvironment().putNull(variable));
        }

        /** A guest may bind its addresses to a MAC address or a slot, and nothing else remembers those. */
        @Override
        public void before(GlobalOptions options, String name) {
            if (interfaces == null) {
                return;
            }
            String given = String.join(" ", interfaces).toLowerCase(Locale.ROOT);
            Api.Instance.of(options.client().get(ApiRequests.of("instances", name)))
                    .guest()
                    .machine()
                    .interfaces()
                    .stream()
                    .filter(card -> !card.mac().isEmpty() && !given.contains(card.mac()))
                    .forEach(card -> options.output()
                            .note(
                                    "It loses the MAC address %1$s. To keep it, repeat the command with mac=%1$s,slot=%2$d,model=%3$s in its interface."
                                            .formatted(card.mac(), card.slot(), card.model())));
        }

        @Override
        public boolean actsWithoutChange() {
            return restart == RestartTime.NOW;
        }

        @Override
        public void checkBulk(ObjectNode body) {
            if (restart == RestartTime.NOW) {
                throw new CliException(
                        ExitCode.USAGE, "--restart now works on one instance. Name it instead of using --filter.");
            }
        }

        @Override
        public void finish(GlobalOptions options, JsonNode answer, String sentence) {
            Api.Instance written = Api.Instance.of(answer);
            InstanceWaiter waiter = new InstanceWaiter(options, waitOptions, clock);
            Predicate<Api.Instance> applied = item -> restart == RestartTime.LATER
                    || InstanceWaiter.afterRestart(item).isEmpty();
            if (restart == RestartTime.NOW && !applied.test(waiter.await(written, _ -> true))) {
                String path = ApiRequests.of("instances", written.name());
                var _ = options.client().post(path + ":restart", Json.object());
            }
            waiter.finish(written, applied);
        }
    }

    @Override
    public void complete(GlobalOptions options, ObjectNode fields) {
        Api.UpdateInstanceRequest body = Api.UpdateInstanceRequest.of(fields);
        if (ports != null) {
            body.ports(PortArguments.parse("--port", ports));
        }
        if (interfaces != null) {
            body.interfaces(InterfaceArguments.parse(interfaces));
        }
        body.sshKey(sshKey == null ? null : publicKey(sshKey));
        environment.forEach((name, value) -> body.editEnvironment().put(name, value));
        secrets.addTo(body::editSecrets);
        body.command(command.getValue());
    }

    @Override
    public List<PositionalParamSpec> parameters() {
        return List.of(command);
    }

    private static void warnOfEmulation(GlobalOptions options, Api.Instance instance) {
        String node = Api.Instance.of(options.client().get(ApiRequests.of("instances", instance.id())))
                .status()
                .node();
        if (Api.Node.of(options.client().get(ApiRequests.of("nodes", node)))
                .machines()
                .accelerator()
                .equals("tcg")) {
            options.output().note("Its worker has no working KVM, so the guest runs in slow software emulation.");
        }
    }

    private static String publicKey(String fileOrKey) {
        String key = fileOrKey.isEmpty() || fileOrKey.matches("(ssh|ecdsa|sk)-\\S+ .*")
                ? fileOrKey
                : TextFile.read(ApiRequests.parsePath(fileOrKey));
        if (key.contains("PRIVATE KEY")) {
            throw new CliException(ExitCode.USAGE, "--ssh-key is a private key. Use its .pub file.");
        }
        return key;
    }

    @Override
    public boolean confirmsCreation() {
        return true;
    }
}
