package dev.covey.cli.command.cluster;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.command.ApiRequests;
import dev.covey.cli.command.ConfirmOption;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.cli.output.TableRow;
import dev.covey.cli.output.TextTable;
import dev.covey.model.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The {@code covey repair} commands. */
@Command(name = "repair", description = "Finds and repairs stored rows that Covey cannot read.")
public final class RepairCommands {

    static final String ROWS = "unreadable-rows";
    private static final String KEY = "The row's key, from 'covey repair list'.";
    private static final int MAX_BYTES = 1 << 20;

    @Command(name = "list", description = "Lists the unreadable rows.")
    void list(@Mixin GlobalOptions options) {
        options.output()
                .list(
                        options.client().get(ApiRequests.of(ROWS)),
                        new TextTable<>(
                                Api.UnreadableRow::of,
                                row -> new TableRow()
                                        .text("ROW", row.key())
                                        .text("NAME", row.name())
                                        .text("WHY", row.why())),
                        "No row is unreadable.");
    }

    @Command(name = "show", description = "Prints the content of an unreadable row.")
    void show(@Mixin GlobalOptions options, @Parameters(paramLabel = "ROW", description = KEY) String row) {
        Api.RowContent answer = Api.RowContent.of(options.client().get(ApiRequests.of(ROWS, row)));
        if (options.output().isMachineReadable()) {
            options.output().document(answer);
        } else {
            options.output().raw(answer.content().replaceAll("\\p{Cc}", " ") + "\n");
        }
    }

    @Command(name = "replace", description = "Replaces an unreadable row with corrected JSON.")
    void replace(
            @Mixin GlobalOptions options,
            @Mixin ConfirmOption confirm,
            @Parameters(index = "0", paramLabel = "ROW", description = KEY) String row,
            @Parameters(index = "1", paramLabel = "FILE", description = "The JSON; - for standard input.") Path file) {
        confirm.client(options).put(ApiRequests.of(ROWS, row), new Api.ReplaceRowRequest().content(read(file)));
        options.output().done(Json.object(), "The row is readable again.");
    }

    @Command(name = "delete", description = "Deletes an unreadable row, whatever depends on it.")
    void delete(
            @Mixin GlobalOptions options,
            @Mixin ConfirmOption confirm,
            @Parameters(paramLabel = "ROW", description = KEY) String row) {
        confirm.client(options).delete(ApiRequests.of(ROWS, row));
        options.output().deleted(row, "The row is deleted.");
    }

    private static String read(Path file) {
        try (InputStream in = file.toString().equals("-") ? System.in : Files.newInputStream(file)) {
            return new String(in.readNBytes(MAX_BYTES), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new CliException(ExitCode.USAGE, "Cannot read the file '%s'.".formatted(file));
        }
    }
}
