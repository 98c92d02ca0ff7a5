package dev.covey.cli.command.cluster;

import dev.covey.cli.command.CommandLineState;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.cli.command.StatusOptions;
import dev.covey.cli.command.TailOption;
import dev.covey.cli.command.cluster.administrators.LoginCommands;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The top-level {@code covey} command and the commands without subcommands. */
@Command(
        name = "covey",
        description = "Turns separate servers into one cluster.",
        synopsisSubcommandLabel = "COMMAND",
        addMethodSubcommands = false,
        subcommands = HelpCommand.class)
public final class RootCommand extends CommandLineState {

    @Command(name = "status", description = "Shows the cluster's health and suggests fixes.")
    void status(@Mixin GlobalOptions globalOptions, @Mixin StatusOptions options) {
        OverviewCommands.status(globalOptions, options);
    }

    @Command(name = "nodes", description = "Lists nodes with their load.")
    void nodes(@Mixin GlobalOptions globalOptions, @Mixin StatusOptions options) {
        NodeCommands.print(globalOptions, options);
    }

    @Command(name = "masters", description = "Lists masters with their role, vote and lag.")
    void masters(@Mixin GlobalOptions globalOptions, @Mixin StatusOptions options) {
        OverviewCommands.masters(globalOptions, options);
    }

    @Command(
            name = "links",
            description = {
                "Lists the network links between nodes.",
                "If a master has several network links, other nodes monitor them all and use the best one.",
                "The table shows how many nodes reach and use each network link, and the worst latency and loss."
            })
    void links(@Mixin GlobalOptions globalOptions) {
        LinkCommands.print(globalOptions);
    }

    @Command(name = "operations", description = "Lists operations.")
    void operations(@Mixin GlobalOptions globalOptions) {
        OperationCommands.print(globalOptions);
    }

    @Command(name = "events", description = "Lists cluster events.")
    void events(
            @Mixin GlobalOptions globalOptions,
            @Mixin TailOption option,
            @Option(
                            names = {"-f", "--follow"},
                            description = "Keep streaming new events.")
                    boolean follow) {
        OverviewCommands.events(globalOptions, follow, option.items());
    }

    @Command(name = "top", description = "Shows the current load of each node.")
    void top(@Mixin GlobalOptions globalOptions) {
        OverviewCommands.top(globalOptions);
    }

    @Command(name = "join-info", description = "Creates a join string for adding a server.")
    void joinInfo(@Mixin GlobalOptions globalOptions, @Mixin JoinCommands.JoinInfoOptions infoOptions) {
        JoinCommands.joinInfo(globalOptions, infoOptions);
    }

    @Command(name = "login", description = "Saves a server and token for later commands.")
    void login(
            @Mixin GlobalOptions globalOptions,
            @Option(names = "--ca", paramLabel = "FILE", description = "File with the cluster's CA certificates.")
                    @Nullable
                    Path authorities) {
        LoginCommands.login(globalOptions, authorities);
    }

    @Command(name = "logout", description = "Deletes the saved login.")
    void logout(@Mixin GlobalOptions globalOptions) {
        LoginCommands.logout(globalOptions);
    }
}
