package dev.covey.cli.command;

import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.TableColumn;
import dev.covey.cli.output.TextTable;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** The {@code covey config rule} commands. */
@Command(name = "rule", description = "Manages access, checks and on-change commands by path.")
final class ConfigRuleCommands {
    static final String RULES = ApiRequests.of("config-rules");
    static final TableColumn PATH = new TableColumn(
            "PATH", rule -> "/" + CellFormatter.safe(rule.path("path").asString("")));

    enum Audience {
        ALL,
        MASTERS
    }

    @Command(name = "list", description = "Lists the rules.")
    void list(@Mixin GlobalOptions options) {
        options.output()
                .list(
                        options.client().get(RULES).json(),
                        new TextTable(
                                PATH,
                                TableColumn.at("READERS", "/readers"),
                                TableColumn.at("WRITERS", "/writers"),
                                TableColumn.at("SUFFIX", "/suffix"),
                                TableColumn.at("CHECK", "/check"),
                                TableColumn.at("ON CHANGE", "/onChange"),
                                TableColumn.at("NODES", "/nodes")),
                        "There are no rules. Every node can read and write everything except" + " private/.");
    }

    @Command(
            name = "set",
            description = {
                "Creates or replaces the rule for a file or directory.",
                "Options that you leave out return to their defaults."
            })
    void set(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "PATH", description = ConfigCommands.PATH) String path,
            @Option(
                            names = "--readers",
                            paramLabel = "all|masters",
                            description = "Nodes that see the files. Defaults to all.")
                    @Nullable
                    Audience readers,
            @Option(
                            names = "--writers",
                            paramLabel = "all|masters",
                            description = "Nodes that may change the files. Defaults to masters.")
                    @Nullable
                    Audience writers,
            @Option(
                            names = "--suffix",
                            paramLabel = "TEXT",
                            description = "Limit both commands to names with this ending, such as .cfg.")
                    @Nullable
                    String suffix,
            @Option(
                            names = "--check",
                            paramLabel = "COMMAND",
                            description = "Shell command that must accept $FILE before it is saved. Runs"
                                    + " as root on the active master.")
                    @Nullable
                    String check,
            @Option(
                            names = "--on-change",
                            paramLabel = "COMMAND",
                            description = "Shell command that nodes run as root, now and after each" + " change.")
                    @Nullable
                    String onChange,
            @Option(
                            names = "--nodes",
                            paramLabel = "NODE",
                            description = "Where --on-change runs: node names, masters, workers or"
                                    + " LABEL=VALUE. Defaults to all nodes.")
                    @Nullable
                    List<String> nodes) {
        JsonNode rule = ApiRequests.body(
                "path",
                ConfigFileClient.relative(path),
                "readers",
                readers,
                "writers",
                writers,
                "suffix",
                suffix,
                "check",
                check,
                "onChange",
                onChange,
                "nodes",
                new NameArguments(options, "nodes").split(nodes));
        options.client().post(RULES, rule);
        options.output().done(rule, onChange == null ? "Rule saved." : "Rule saved. See 'covey config results'.");
    }

    @Command(name = "delete", description = "Deletes a rule and keeps its files.")
    void delete(
            @Mixin GlobalOptions options,
            @Mixin ConfirmOption confirm,
            @Parameters(paramLabel = "PATH", description = ConfigCommands.PATH) String path) {
        confirm.ask("Delete the rule for '%s' and lift its restrictions".formatted(CellFormatter.quoted(path)));
        options.client().delete(RULES + ApiRequests.query("path", ConfigFileClient.relative(path)));
        options.output().deleted(path, "Rule deleted.");
    }
}
