package dev.covey.cli.command.cluster;

import dev.covey.cli.api.Api;
import dev.covey.cli.apply.ApplyWaiter;
import dev.covey.cli.apply.ManifestApplier;
import dev.covey.cli.apply.ManifestReader;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.command.ApiRequests;
import dev.covey.cli.command.ConfirmOption;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.cli.command.TakeOverOption;
import dev.covey.cli.command.cluster.settings.SshLogin;
import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.OutputPrinter;
import dev.covey.cli.project.ProjectDeployer;
import dev.covey.cli.project.ProjectReport;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ObjectNode;

/** The {@code covey apply} command. */
@Command(
        name = "apply",
        description = {
            "Creates and updates resources from YAML files and Compose files.",
            "Each document has a kind, a name and the fields of the API's create and update requests."
                    + " Fields that a document leaves out keep their values.",
            "It pulls images, rolls out changes, and fails unless the instances and clusters then run.",
            "Write a secret as {fromEnv: NAME} or {fromFile: PATH}."
        })
public final class ApplyCommand implements Runnable {

    @Mixin
    GlobalOptions options = new GlobalOptions();

    @Option(
            names = {"-f", "--file"},
            paramLabel = "FILE",
            required = true,
            description = "A file, a directory of .yaml and .yml files, or - for standard input. Repeatable.")
    List<Path> files = new ArrayList<>();

    @Option(
            names = "--read",
            paramLabel = "PATH",
            description = "Let the files read this file or directory outside their own directory. Repeatable.")
    List<Path> readable = new ArrayList<>();

    @Option(names = "--plan", description = "Show the differences and change nothing.")
    boolean plan;

    @Option(names = "--prune", description = "Delete the undeclared resources of the kinds that the files name.")
    boolean prune;

    @Option(
            names = "--resend",
            description = "Also update the fields that cannot be compared, such as a webhook's URL.")
    boolean resend;

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            description =
                    "Maximum time to wait for each image, pool, instance or roll-out, such as 10m. Defaults to 1h.")
    String timeout = "1h";

    @Option(
            names = "--no-wait",
            description = "Do not wait for instances and roll-outs, and restart no instance. Images are still awaited.")
    boolean noWait;

    @Mixin
    ConfirmOption confirm = new ConfirmOption();

    @Mixin
    TakeOverOption takeOver = new TakeOverOption();

    private final InstantSource clock;

    /** Creates the command with the clock that bounds its waits. */
    public ApplyCommand(InstantSource clock) {
        this.clock = clock;
    }

    @Override
    public void run() {
        Duration maxWait = ApiRequests.parseDuration(timeout);
        ManifestReader reader = new ManifestReader(files, readable, System.in);
        if (prune && !reader.composeFiles().isEmpty()) {
            throw new CliException(
                    ExitCode.USAGE,
                    "--prune: A Compose file needs no pruning, because it is its project's whole state. Nothing was changed.");
        }
        ManifestApplier applier = new ManifestApplier(
                reader,
                options.client(),
                options.output(),
                new ManifestApplier.ApplyOptions(prune, resend, System.getenv()));
        Supplier<List<ObjectNode>> projects = () -> ProjectDeployer.group(reader.composeFiles()).stream()
                .flatMap(texts -> deploy(texts, reader, maxWait).stream())
                .toList();
        if (plan) {
            applier.printPlan(projects);
        } else {
            applier.confirm(confirm::ask);
            applier.apply(
                    clock, maxWait, !noWait, SshLogin::find, losses -> confirm.askToDestroy(options, losses), projects);
        }
    }

    /** Plans or deploys one project, and returns its entries for the report. */
    private List<ObjectNode> deploy(SequencedMap<Path, String> texts, ManifestReader reader, Duration maxWait) {
        var choices = new ProjectDeployer.DeployChoices(Optional.empty(), false, System.getenv());
        OutputPrinter output = options.output();
        try (var deployer = new ProjectDeployer(texts, reader.projectFiles(), choices, options.client(), output)) {
            if (plan) {
                deployer.printPlan();
                return ProjectReport.entries(deployer.plan(), Optional.empty(), Set.of());
            }
            var waiter = new ApplyWaiter(options.client(), output::note, clock, maxWait);
            String title = "project '%s'".formatted(deployer.plan().project());
            Api.Operation started = deployer.deploy(
                    takeovers -> takeOver.ask(options, takeovers),
                    losses -> confirm.askToDestroy(options, losses),
                    operation -> {
                        if (!noWait) {
                            output.note(CellFormatter.text(
                                    waiter.succeeded(title, operation).status().result()));
                        }
                    });
            return ProjectReport.entries(
                    deployer.plan(), Optional.of(started.id()), noWait ? Set.of() : deployer.changedBy(started));
        }
    }
}
