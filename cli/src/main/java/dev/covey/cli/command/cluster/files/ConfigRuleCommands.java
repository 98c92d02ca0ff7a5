package dev.covey.cli.command.cluster.files;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.ApiReply;
import dev.covey.cli.command.ApiRequests;
import dev.covey.cli.command.ConfirmOption;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.cli.command.NameArguments;
import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.TableRow;
import dev.covey.cli.output.TextTable;
import dev.covey.model.json.EnumNames;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code covey config rule} commands. */
@Command(name = "rule", description = "Manages access, checks and on-change commands by path.")
final class ConfigRuleCommands {
    static final String RULES = ApiRequests.of("config-rules");

    enum Audience {
        ALL,
        MASTERS
    }

    @Command(name = "list", description = "Lists the rules.")
    void list(@Mixin GlobalOptions options) {
        TextTable<Api.ConfigRules.Item> table = new TextTable<>(
                Api.ConfigRules.Item::of,
                rule -> new TableRow()
                        .text("PATH", "/" + rule.path())
                        .text("READERS", rule.readers())
                        .text("WRITERS", rule.writers())
                        .text("SUFFIX", rule.suffix())
                        .text("CHECK", rule.check())
                        .text("ON CHANGE", rule.onChange())
                        .text("NODES", rule.nodes()));
        ApiReply reply = options.client().get(RULES);
        options.output()
                .list(
                        reply,
                        table,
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
        Api.ConfigRuleRequest rule = new Api.ConfigRuleRequest()
                .path(ConfigFileClient.relative(path))
                .readers(readers == null ? null : EnumNames.of(readers))
                .writers(writers == null ? null : EnumNames.of(writers))
                .suffix(suffix)
                .check(check)
                .onChange(onChange)
                .nodes(new NameArguments(options, "nodes").split(nodes));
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
