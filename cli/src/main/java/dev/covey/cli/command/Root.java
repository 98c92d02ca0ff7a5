package dev.covey.cli.command;

import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The program itself, and the commands that belong to no group. */
@Command(
        name = "covey",
        description = "Turns separate servers into one cluster.",
        synopsisSubcommandLabel = "COMMAND",
        addMethodSubcommands = false,
        subcommands = HelpCommand.class)
public final class Root {

    private Optional<StatusReport.Source> statusSource = Optional.empty();

    /** Lets the status commands use the node on this machine; otherwise they only call the API. */
    public void statusFrom(StatusReport.Source source) {
        statusSource = Optional.of(source);
    }

    Optional<StatusReport.Source> statusSource() {
        return statusSource;
    }

    @Command(name = "status", description = "How the cluster is, and what to do if it is not well.")
    void status(@Mixin Connection connection, @Mixin StatusOptions options) {
        Overview.status(connection, options);
    }

    @Command(name = "nodes", description = "Lists nodes with their load.")
    void nodes(@Mixin Connection connection, @Mixin StatusOptions options) {
        NodeCommands.print(connection, options);
    }

    @Command(name = "masters", description = "Lists masters: who is active, who votes, who lags.")
    void masters(@Mixin Connection connection, @Mixin StatusOptions options) {
        Overview.masters(connection, options);
    }

    @Command(
            name = "links",
            description = {
                "Lists the addresses under which nodes reach each other. Where a master has"
                        + " several,",
                "the others watch them all and use the best: shown is how many of them it answers,"
                        + " for",
                "how many it carries, and the worst round trip and share of late answers."
            })
    void links(@Mixin Connection connection) {
        LinkCommands.print(connection);
    }

    @Command(name = "operations", description = "Lists operations.")
    void operations(@Mixin Connection connection) {
        OperationCommands.print(connection);
    }

    @Command(name = "events", description = "What happened; -f goes on.")
    void events(
            @Mixin Connection connection,
            @Mixin Last last,
            @Option(
                            names = {"-f", "--follow"},
                            description = "Go on with what happens.")
                    boolean follow) {
        Overview.events(connection, follow, last.items());
    }

    @Command(name = "top", description = "What the nodes are doing now.")
    void top(@Mixin Connection connection) {
        Overview.top(connection);
    }

    @Command(
            name = "join-info",
            description = "Makes a join string: one line that lets a server in.")
    void joinInfo(@Mixin Connection connection, @Mixin JoinCommands.Wish wish) {
        JoinCommands.joinInfo(connection, wish);
    }

    @Command(
            name = "login",
            description =
                    "Remembers --server and --token (better: COVEY_TOKEN) for later commands.")
    void login(
            @Mixin Connection connection,
            @Option(names = "--ca", paramLabel = "FILE", description = "The cluster's authorities.")
                    @Nullable Path authorities) {
        LoginCommands.login(connection, authorities);
    }

    @Command(name = "logout", description = "Forgets what login remembered.")
    void logout(@Mixin Connection connection) {
        LoginCommands.logout(connection);
    }
}
