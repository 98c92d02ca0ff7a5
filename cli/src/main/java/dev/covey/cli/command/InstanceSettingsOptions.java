package dev.covey.cli.command;

import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.client.TextFile;
import dev.covey.cli.output.CellFormatter;
import dev.covey.model.InstanceClass;
import dev.covey.model.MachineSettings;
import dev.covey.model.json.Json;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ObjectNode;

/** The options that {@code covey instance create} and {@code update} share. */
final class InstanceSettingsOptions {

    @Mixin
    LaunchOptions launch = new LaunchOptions();

    @Option(
            names = "--flavor",
            paramLabel = "FLAVOR",
            description = "Named size. --cpu, --memory and --disk override parts of it.")
    @Nullable
    String flavor;

    @ApiField("cpuMillis")
    @Option(
            names = "--cpu",
            paramLabel = "N",
            description = "Number of processors, such as 2; for a container also 0.5. Defaults to 1.")
    @Nullable
    BigDecimal cpu;

    @ApiField("memoryBytes")
    @Option(
            names = "--memory",
            paramLabel = "SIZE",
            description = "Memory, such as 2G. Defaults to 1G for a virtual machine, else 512M.")
    @Nullable
    String memory;

    @ApiField("diskBytes")
    @Option(
            names = "--disk",
            paramLabel = "SIZE",
            description = "Size of a virtual machine's root disk (10G), or what a container may write.")
    @Nullable
    String disk;

    @ApiField({"ports", "ports.inside", "ports.outside"})
    @Option(
            names = "--port",
            paramLabel = "OUT:IN",
            description = "Publish port IN as port OUT on the worker. Replaces all ports; '' for none.")
    @Nullable
    List<String> ports;

    @ApiField("environment")
    @Option(names = "--env", paramLabel = "NAME=VALUE", description = "Set an environment variable of a container.")
    @Nullable
    Map<String, String> environment;

    @Option(
            names = "--ssh-key",
            paramLabel = "FILE",
            description = "Public key that can log in: its file, or the key itself; '' for none.")
    @Nullable
    String sshKey;

    @Option(
            names = "--class",
            paramLabel = "CLASS",
            description = "What happens when the worker is lost. keep (default): the instance waits for"
                    + " it, with its disk. replica: a replacement starts elsewhere. singleton:"
                    + " a replacement starts once the old one is certain to have stopped.")
    @Nullable
    InstanceClass instanceClass;

    @Option(
            names = "--restart-policy",
            paramLabel = "POLICY",
            description = "When it starts again after it exits: always (default for containers),"
                    + " on-failure (default for virtual machines) or never.")
    @Nullable
    String restartPolicy;

    @ApiField("shutdownSeconds")
    @Option(
            names = "--shutdown-timeout",
            paramLabel = "DURATION",
            description =
                    "Time to shut down before it is killed. Defaults to 60s for a virtual machine," + " else 10s.")
    @Nullable
    String shutdownTimeout;

    @Option(
            names = "--boot-order",
            paramLabel = "N",
            description = "Start after the instances on its worker with a lower number; 0 for none.")
    @Nullable
    Integer bootOrder;

    @ApiField("bootDelaySeconds")
    @Option(
            names = "--boot-delay",
            paramLabel = "DURATION",
            description = "How long instances with a higher boot order wait after its start.")
    @Nullable
    String bootDelay;

    @Option(
            names = "--firmware",
            paramLabel = "FIRMWARE",
            description = "Firmware of a virtual machine: bios (default) or uefi.")
    MachineSettings.@Nullable Firmware firmware;

    @Option(
            names = "--cpu-model",
            paramLabel = "MODEL",
            description = "Processor of a virtual machine: x86-64-v1 to x86-64-v4, or host. Defaults to"
                    + " the best that all workers have.")
    @Nullable
    String cpuModel;

    @ApiField("bridges")
    @Option(
            names = "--bridge",
            paramLabel = "BRIDGE",
            description = "Give a virtual machine a card in this bridge of the worker. Replaces all; ''" + " for none.")
    @Nullable
    List<String> bridges;

    /** Returns the options that were given, as API fields. */
    ObjectNode body() {
        ObjectNode body = ApiRequests.body(
                "flavor",
                flavor,
                "cpuMillis",
                cpu == null ? null : ApiRequests.milli("--cpu", cpu),
                "memoryBytes",
                memory == null ? null : ApiRequests.capacity(memory),
                "diskBytes",
                disk == null ? null : ApiRequests.capacity(disk),
                "ports",
                ports == null
                        ? null
                        : given(ports).stream()
                                .map(InstanceSettingsOptions::port)
                                .toList(),
                "environment",
                environment,
                "sshKey",
                sshKey == null ? null : publicKey(sshKey),
                "class",
                instanceClass,
                "restartPolicy",
                restartPolicy,
                "shutdownSeconds",
                seconds(shutdownTimeout),
                "bootOrder",
                bootOrder,
                "bootDelaySeconds",
                seconds(bootDelay),
                "firmware",
                firmware,
                "cpuModel",
                cpuModel,
                "bridges",
                bridges == null ? null : given(bridges));
        return body.setAll(launch.body());
    }

    private static List<String> given(List<String> values) {
        return values.stream().filter(value -> !value.isEmpty()).toList();
    }

    private static @Nullable Long seconds(@Nullable String duration) {
        return duration == null ? null : ApiRequests.parseDuration(duration).toSeconds();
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

    private static ObjectNode port(String text) {
        if (!text.matches("[0-9]{1,5}:[0-9]{1,5}")) {
            throw new CliException(
                    ExitCode.USAGE, "--port must look like 8080:80, not '%s'.".formatted(CellFormatter.quoted(text)));
        }
        int colon = text.indexOf(':');
        return Json.object()
                .put("outside", Integer.parseInt(text.substring(0, colon)))
                .put("inside", Integer.parseInt(text.substring(colon + 1)));
    }
}
