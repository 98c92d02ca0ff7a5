package dev.covey.cli.command.cluster.files;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.command.ConfirmOption;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.OutputPrinter;
import dev.covey.cli.output.TableRow;
import dev.covey.cli.output.TextTable;
import dev.covey.model.FieldChecks;
import dev.covey.model.files.ConfigPaths;
import dev.covey.model.json.Json;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** The {@code covey config} commands. */
@Command(
        name = "config",
        description = "Manages configuration files that all nodes share.",
        subcommands = ConfigRuleCommands.class)
public final class ConfigCommands {
    static final String PATH = "Path below " + ConfigPaths.MOUNT_POINT + ".";

    private static String mode(Api.ConfigFiles.Item entry) {
        return "%03o".formatted(entry.attributes().mode());
    }

    private static String size(Api.ConfigFiles.Item entry) {
        return entry.type().equals("file") ? CellFormatter.bytes(entry.sizeBytesJson()) : entry.type();
    }

    @Command(name = "ls", description = "Lists files and directories recursively.")
    void list(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "PATH", arity = "0..1", defaultValue = "/", description = PATH) String path) {
        TextTable<Api.ConfigFiles.Item> table = new TextTable<>(
                Api.ConfigFiles.Item::of,
                entry -> new TableRow()
                        .text("PATH", entry.path())
                        .text("MODE", mode(entry))
                        .text("SIZE", size(entry))
                        .text("VERSION", entry.versionJson())
                        .time("CHANGED", entry.author().at())
                        .text("BY", entry.author().actor()));
        options.output()
                .list(
                        ConfigFileClient.of(options, path).list(),
                        table,
                        "There are no files. Add one with 'covey config put'.");
    }

    @Command(name = "cat", description = "Prints a file.")
    void cat(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "PATH", description = PATH) String path,
            @Option(
                            names = "--version",
                            paramLabel = "N",
                            description = "Version to print. Defaults to the current one.")
                    @Nullable
                    Long version) {
        Api.ConfigContent file = ConfigFileClient.of(options, path).read(version);
        if (options.output().isMachineReadable()) {
            options.output().document(file);
            return;
        }
        System.out.writeBytes(ConfigFileClient.content(file));
        if (System.out.checkError()) {
            throw new CliException(ExitCode.FAILED, "Cannot write the file to standard output.");
        }
    }

    @Command(name = "put", description = "Creates or replaces a file, and creates its directories.")
    void put(
            @Mixin GlobalOptions options,
            @Parameters(index = "0", paramLabel = "PATH", description = PATH) String path,
            @Parameters(
                            index = "1",
                            paramLabel = "FILE",
                            arity = "0..1",
                            defaultValue = "-",
                            description = "Local file to upload. Defaults to standard input.")
                    Path source,
            @Option(
                            names = "--mode",
                            paramLabel = "OCTAL",
                            description = "Permissions. New files get 644, or 600 if only masters may" + " read them.")
                    @Nullable
                    String mode) {
        FieldChecks.that(
                mode == null || mode.matches("0?[0-7]{3}"),
                "--mode",
                "three octal digits, such as 640",
                String.valueOf(mode));
        ConfigFileClient file = ConfigFileClient.of(options, path);
        file.write(
                "put",
                new Api.ConfigWriteRequest()
                        .content(ConfigFileClient.encode(source))
                        .mode(mode == null ? null : Integer.valueOf(mode, 8)));
        report(options, file, "Saved");
    }

    @Command(
            name = "edit",
            description = {
                "Edits a file in $EDITOR.",
                "The file is saved only if it passes its check and nobody else has changed it."
            })
    void edit(@Mixin GlobalOptions options, @Parameters(paramLabel = "PATH", description = PATH) String path)
            throws InterruptedException {
        ConfigFileClient file = ConfigFileClient.of(options, path);
        try {
            report(options, file, new ConfigFileTools(file, options.output()).edit() ? "Saved" : "No changes to");
        } catch (IOException e) {
            throw new CliException(ExitCode.FAILED, "Cannot edit a temporary copy: " + e.getMessage());
        }
    }

    @Command(name = "rm", description = "Deletes a file or an empty directory.")
    void delete(
            @Mixin GlobalOptions options,
            @Mixin ConfirmOption confirm,
            @Parameters(paramLabel = "PATH", description = PATH) String path) {
        ConfigFileClient file = ConfigFileClient.of(options, path);
        confirm.ask("Delete '%s' on all nodes".formatted(CellFormatter.quoted(path)));
        file.write("delete", new Api.ConfigWriteRequest());
        options.output().deleted(file.path(), "Deleted '%s'.".formatted(file.path()));
    }

    @Command(name = "history", description = "Shows who changed a file, when and from where.")
    void history(@Mixin GlobalOptions options, @Parameters(paramLabel = "PATH", description = PATH) String path) {
        TextTable<Api.ConfigFiles.Item> table = new TextTable<>(
                Api.ConfigFiles.Item::of,
                entry -> new TableRow()
                        .text("VERSION", entry.versionJson())
                        .time("CHANGED", entry.author().at())
                        .text("BY", entry.author().actor())
                        .text("FROM", entry.author().source())
                        .text("MODE", mode(entry))
                        .text("SIZE", size(entry)));
        options.output().list(ConfigFileClient.of(options, path).history(), table, "There are no versions.");
    }

    @Command(name = "diff", description = "Compares two versions of a file.")
    void diff(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "PATH", description = PATH) String path,
            @Option(names = "--from", paramLabel = "N", description = "Old version. Defaults to the previous content.")
                    @Nullable
                    Long from,
            @Option(names = "--to", paramLabel = "N", description = "New version. Defaults to the current one.")
                    @Nullable
                    Long to)
            throws InterruptedException {
        ConfigFileClient file = ConfigFileClient.of(options, path);
        OutputPrinter output = options.output();
        try {
            String diff = new ConfigFileTools(file, output)
                    .diff(
                            file.read(from == null ? "previous" : from),
                            to == null ? file.readIfExists() : file.read(to));
            if (output.isMachineReadable()) {
                output.document(Json.object().put("path", file.path()).put("diff", diff));
            } else {
                // Escape sequences in a file could hide lines from the person who reviews it.
                output.lines(diff.replaceAll("[\\p{Cc}&&[^\t\n]]", "?").lines().toList());
            }
        } catch (IOException e) {
            throw new CliException(ExitCode.FAILED, "Cannot run 'diff': " + e.getMessage());
        }
    }

    @Command(name = "revert", description = "Restores an earlier version, also of a deleted file.")
    void revert(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "PATH", description = PATH) String path,
            @Option(
                            names = "--to",
                            paramLabel = "N",
                            description = "Version to restore. Defaults to the previous content.")
                    @Nullable
                    Long version) {
        ConfigFileClient file = ConfigFileClient.of(options, path);
        file.write("revert", new Api.ConfigWriteRequest().version(version));
        report(options, file, "Reverted");
    }

    @Command(name = "results", description = "Shows the result of each on-change command on each node.")
    void results(@Mixin GlobalOptions options) {
        JsonNode results = Api.ConfigRules.of(options.client().get(ConfigRuleCommands.RULES))
                .resultsJson();
        TextTable<Api.ConfigRules.Result> table = new TextTable<>(
                Api.ConfigRules.Result::of,
                result -> new TableRow()
                        .text("PATH", "/" + result.path())
                        .text("NODE", result.node())
                        .text("STATE", result.state())
                        .text("EXIT", result.exitCodeJson())
                        .time("FINISHED", result.finishedAt())
                        .text("OUTPUT", result.output().replace('\n', ' ')));
        options.output()
                .list(
                        OutputPrinter.items(
                                results.isArray() ? results : Json.object().arrayNode()),
                        table,
                        "No file has an on-change command.");
    }

    private static void report(GlobalOptions options, ConfigFileClient file, String verb) {
        options.output()
                .done(
                        Json.object().put("path", file.path()),
                        "%s '%s'.".formatted(verb, CellFormatter.safe(file.path())));
    }
}
