package dev.covey.cli.command.guests;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.command.ApiRequests;
import dev.covey.cli.command.ConfirmOption;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.cli.command.WaitOptions;
import dev.covey.cli.disks.ProxmoxConfig;
import dev.covey.cli.disks.ProxmoxImport;
import dev.covey.cli.disks.ProxmoxPlan;
import dev.covey.cli.disks.ProxmoxSource;
import dev.covey.cli.disks.SettingVerdict;
import dev.covey.cli.disks.SourceHost;
import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.OutputPrinter;
import dev.covey.model.DisplayNames;
import dev.covey.model.ShellWords;
import dev.covey.model.json.EnumNames;
import dev.covey.model.json.Json;
import dev.covey.runtime.time.Clock;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code covey import proxmox}. */
@Command(
        name = "proxmox",
        description = {
            "Imports a stopped virtual machine of Proxmox VE, and never writes to it.",
            "The plan lists every setting as kept, changed or refused. Repeat the command to go on after an interruption."
        })
public final class ProxmoxImportCommand implements Runnable {

    @Mixin
    GlobalOptions options = new GlobalOptions();

    @Mixin
    ConfirmOption confirm = new ConfirmOption();

    @Parameters(
            paramLabel = "MACHINE",
            description = "Its configuration file, such as 100.conf. With --host, its number.")
    String machine = "";

    @Option(
            names = "--host",
            paramLabel = "USER@HOST",
            description = "Read it from this Proxmox host, which your ssh must reach with a key.")
    @Nullable
    String host;

    @Option(
            names = "--disks",
            paramLabel = "DIR",
            description = "Directory with its disks. Defaults to that of the configuration file.")
    @Nullable
    Path directory;

    @Option(
            names = "--disk",
            paramLabel = "KEY=FILE",
            description = "File of one disk, such as scsi0=root.qcow2. Repeatable.")
    Map<String, Path> disks = new TreeMap<>();

    @Option(
            names = "--bridge",
            paramLabel = "OLD=NEW",
            description = "Use another bridge, such as vmbr0=br0. Repeatable.")
    Map<String, String> bridges = new TreeMap<>();

    @Option(names = "--name", paramLabel = "NAME", description = "Name of the instance. Defaults to the machine's.")
    @Nullable
    String name;

    @Option(
            names = "--node",
            paramLabel = "NODE",
            description = "Its worker. Defaults to the first that has its bridges.")
    @Nullable
    String node;

    @Option(
            names = "--pool",
            paramLabel = "POOL",
            description = "Pool of its volumes. Defaults to the worker's data directory.")
    @Nullable
    String pool;

    @Option(names = "--start", description = "Start it afterwards. Make sure that the original never starts again.")
    boolean start;

    @Option(names = "--plan", description = "Show what becomes of each setting, and change nothing.")
    boolean planOnly;

    /** The document of {@code --plan -o json}. */
    private record PlanDocument(List<SettingVerdict> settings, List<String> obstacles) {}

    @Override
    public void run() {
        ProxmoxSource source = source();
        ProxmoxConfig config = source.config();
        ProxmoxPlan plan = new ProxmoxPlan(config, bridges);
        print(plan);
        if (!plan.obstacles().isEmpty()) {
            throw new CliException(
                    ExitCode.CONFLICT, "This machine cannot be imported. " + String.join(" ", plan.obstacles()));
        }
        if (planOnly) {
            options.output()
                    .note(
                            "The plan has read only the configuration. The import checks the disks, bridges and MAC addresses before it copies anything.");
            return;
        }
        source.requireStopped();
        if (start && host != null && config.startsAtBoot()) {
            throw new CliException(
                    ExitCode.CONFLICT,
                    "The original starts when its host boots, with the same MAC addresses. Run 'qm set %s --onboot 0' there, or leave out --start."
                            .formatted(machine));
        }
        String instance = name != null
                ? name
                : config.settings().getOrDefault("name", "vm-" + machine.replaceAll(".*/|\\.conf$", ""));
        WaitOptions waitOptions = new WaitOptions();
        var job = new ProxmoxImport(options.client(), waitOptions.waiter(options, Clock.system()), source, plan);
        String worker = job.worker(Optional.ofNullable(node));
        if (plan.verdicts().stream().anyMatch(verdict -> verdict.outcome() == SettingVerdict.Outcome.REFUSED)) {
            confirm.ask("Import it without the refused settings");
        }
        Api.Instance created = Api.Instance.of(job.run(instance, worker, pool));
        if (start) {
            new InstanceWaiter(options, waitOptions, Clock.system())
                    .finish(options.client()
                            .patch(
                                    ApiRequests.of("instances", created.id()),
                                    new Api.UpdateInstanceRequest().running(true)));
        } else {
            String shown = CellFormatter.text(created.name());
            options.output()
                    .done(
                            created,
                            "Instance '%s' is imported. Make sure that the original stays off, and run 'covey instance start %s'."
                                    .formatted(shown, ShellWords.lastArgument(shown)));
        }
    }

    private ProxmoxSource source() {
        if (host == null) {
            Path file = ApiRequests.parsePath(machine).toAbsolutePath();
            return new ProxmoxSource.LocalFiles(file, directory == null ? file.resolveSibling("") : directory, disks);
        }
        if (!machine.matches("[0-9]{1,9}") || directory != null || !disks.isEmpty()) {
            throw new CliException(
                    ExitCode.USAGE,
                    "With --host, give only the machine's number, such as 100. Its disks are read there.");
        }
        return new ProxmoxSource.RemoteHost(new SourceHost(Optional.of(host)), Integer.parseInt(machine));
    }

    private void print(ProxmoxPlan plan) {
        OutputPrinter output = options.output();
        if (output.isMachineReadable()) {
            if (planOnly) {
                output.document(Json.tree(new PlanDocument(plan.verdicts(), plan.obstacles())));
            }
            return;
        }
        for (SettingVerdict verdict : plan.verdicts()) {
            output.value(CellFormatter.safe("%-8s %s %s"
                    .formatted(
                            EnumNames.of(verdict.outcome()),
                            verdict.setting(),
                            DisplayNames.abbreviated(verdict.value(), 90))
                    .strip()));
            if (!verdict.note().isEmpty()) {
                output.value("           " + CellFormatter.safe(verdict.note()));
            }
        }
    }
}
