package dev.covey.node.imports;

import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.cli.output.OutputPrinter;
import dev.covey.importer.ImportOptions;
import dev.covey.importer.ImportReportText;
import dev.covey.importer.PanelImport;
import dev.covey.importer.panel.PanelData;
import dev.covey.importer.panel.PanelFiles;
import dev.covey.importer.panel.SourcePanel;
import dev.covey.model.FieldChecks;
import dev.covey.model.ShellWords;
import dev.covey.model.json.Json;
import dev.covey.model.vpn.ImportReport;
import dev.covey.runtime.time.Clock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code covey import} command of one panel. */
@Command
final class PanelImportCommand implements Runnable {
    private static final int MAX_USERS_IN_CONSOLE = 5000;

    @Mixin
    GlobalOptions globalOptions = new GlobalOptions();

    @Parameters(
            paramLabel = "PATH",
            description = "An SQLite file, a MySQL dump or a pg_dump text, or the directory that holds it.")
    Path path = Path.of("");

    @Option(names = "--plan", description = "Show what comes over, what changes and what cannot come. Change nothing.")
    boolean plan;

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "The panel's name in Covey. Defaults to ${DEFAULT-VALUE}.")
    String name;

    @Option(
            names = "--node",
            paramLabel = "NODE",
            description =
                    "Worker that gets the inbounds. NODE=ADDRESS also gives it the panel's hosts at that address. Repeatable. Defaults to those of the last import, or the only one.")
    List<String> nodes = new ArrayList<>();

    @Option(names = "--inbound", paramLabel = "TAG", description = "Put only this inbound on the workers. Repeatable.")
    List<String> inbounds = new ArrayList<>();

    @Option(
            names = "--url",
            paramLabel = "URL",
            description =
                    "One of the panel's subscription URLs without its token, such as https://panel.example.org:8000/sub. Repeatable. Defaults to the panel's settings.")
    List<String> urls = new ArrayList<>();

    @Option(
            names = "--start",
            negatable = true,
            description =
                    "Switch the inbounds and imported subscription URLs on or off. By default the first import starts them, and later ones leave them.")
    @Nullable
    Boolean start;

    @Option(
            names = "--xray-config",
            paramLabel = "FILE",
            description = "Marzban's Xray configuration, unless it lies beside the database.")
    @Nullable
    Path xrayConfig;

    @Option(names = "--env", paramLabel = "FILE", description = "The panel's .env, unless it lies beside the database.")
    @Nullable
    Path environment;

    @Option(
            names = "--read",
            paramLabel = "PATH",
            description =
                    "A file or directory that the panel's data may name, such as that of its certificates. Repeatable.")
    List<Path> readable = new ArrayList<>();

    @Option(names = "--any-version", description = "Also read a newer version or a fork, if it has the needed columns.")
    boolean anyVersion;

    @Option(names = "--uploaded", hidden = true, description = "Shorten the report.")
    boolean uploaded;

    private final SourcePanel panel;

    PanelImportCommand(SourcePanel panel) {
        this.panel = panel;
        this.name = panel.word();
    }

    @Override
    public void run() {
        FieldChecks.require(
                xrayConfig == null || panel == SourcePanel.MARZBAN,
                "xrayConfig",
                "is only for Marzban: this panel has the configuration in its database.");
        FieldChecks.require(
                environment == null || panel != SourcePanel.XUI,
                "env",
                "is not for 3x-ui, which has its settings in its database.");
        var options = new ImportOptions(name, nodes, inbounds, urls, Optional.ofNullable(start), plan);
        var files = new PanelFiles(path, Optional.ofNullable(xrayConfig), Optional.ofNullable(environment), readable);
        PanelData data = panel.read(
                files,
                new IsolatedReader(Duration.ofMinutes(1)),
                anyVersion,
                Clock.system().instant());
        ImportReport report = new PanelImport(panel, files, options).run(globalOptions.client(), data);
        OutputPrinter output = globalOptions.output();
        if (output.isMachineReadable()) {
            output.document(Json.tree(uploaded ? report.limitedTo(MAX_USERS_IN_CONSOLE) : report));
        } else {
            output.lines(ImportReportText.lines(report));
            output.note(nextStep(report));
        }
        if (report.hasRefusals() && !plan) {
            throw new CliException(
                    ExitCode.FAILED,
                    "Some users or inbounds were refused; the rest was imported. Remove the causes and repeat the import.");
        }
    }

    private String nextStep(ImportReport report) {
        if (plan) {
            return "This is a plan. Nothing was changed.";
        }
        return report.started()
                ? "The inbounds and imported subscription URLs are on. See 'covey inbound list'."
                : "The inbounds and imported subscription URLs are off. Once their ports are free, run: covey import start "
                        + ShellWords.quote(name);
    }
}
