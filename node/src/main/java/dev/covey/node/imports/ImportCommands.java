package dev.covey.node.imports;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.CommandWaiter;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.cli.command.guests.ProxmoxImportCommand;
import dev.covey.importer.PanelSwitch;
import dev.covey.importer.panel.SourcePanel;
import dev.covey.model.json.Json;
import dev.covey.runtime.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The {@code covey import} commands. */
@Command(
        name = "import",
        description = {
            "Imports another VPN panel, or a machine from Proxmox VE.",
            "Imported subscription URLs and cached server lines keep working. Repeating an import changes only what is new."
        })
public final class ImportCommands {
    private static final Duration START_TIMEOUT = Duration.ofSeconds(30);
    private static final String NAME = "The panel's name in Covey.";

    private ImportCommands() {}

    /** Returns the group, with one command for each panel. */
    public static CommandLine create() {
        CommandLine group = new CommandLine(new ImportCommands());
        for (SourcePanel panel : SourcePanel.values()) {
            CommandLine command = new CommandLine(new PanelImportCommand(panel));
            command.getCommandSpec()
                    .usageMessage()
                    .description("Imports the database of %s, and never writes to it.".formatted(panel.word()));
            group.addSubcommand(panel.word(), command);
        }
        return group.addSubcommand(new ProxmoxImportCommand());
    }

    @Command(
            description = {
                "Starts a panel's inbounds and imported subscription URLs.",
                "It waits until the inbounds are active."
            })
    void start(@Mixin GlobalOptions options, @Parameters(paramLabel = "PANEL", description = NAME) String name) {
        var panel = new PanelSwitch(options.client(), name);
        panel.set(true);
        awaitActive(options, panel);
        options.output()
                .done(
                        Json.object().put("name", name).put("started", true),
                        "The inbounds are active, and the imported subscription URLs are on.");
    }

    @Command(
            description = {
                "Stops a panel's inbounds and imported subscription URLs.",
                "It also stops the fallbacks, and frees all their ports."
            })
    void stop(@Mixin GlobalOptions options, @Parameters(paramLabel = "PANEL", description = NAME) String name) {
        new PanelSwitch(options.client(), name).release();
        options.output()
                .done(
                        Json.object().put("name", name).put("started", false),
                        "The nodes release the ports within seconds. The users stay.");
    }

    private static void awaitActive(GlobalOptions options, PanelSwitch panel) {
        var waiter = new CommandWaiter(Clock.system(), START_TIMEOUT, options.output()::note);
        if (waiter.poll(() -> Optional.of(inactive(panel)).filter(String::isEmpty))
                .isEmpty()) {
            throw new CliException(
                    ExitCode.FAILED, "Covey keeps trying, but not all inbounds are active: " + inactive(panel));
        }
    }

    private static String inactive(PanelSwitch panel) {
        return panel.inbounds().stream()
                .map(Api.Inbound::of)
                .filter(inbound -> !inbound.status().state().equals("Active"))
                .map(inbound ->
                        "'%s' (%s)".formatted(inbound.name(), inbound.status().why()))
                .collect(Collectors.joining(", "));
    }
}
