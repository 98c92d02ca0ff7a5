package dev.covey.cli.command.guests;

import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.client.InstanceOutputPrinter;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.cli.output.CellFormatter;
import dev.covey.model.disk.DurableFiles;
import dev.covey.model.json.Json;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Supplier;

/** Writes a download to a new file that only its owner can read, or to standard output. */
final class FileDownload {
    private FileDownload() {}

    /** Saves the stream; the file appears only when it is complete. */
    static void save(GlobalOptions options, Path file, Supplier<InputStream> events) {
        if (file.toString().equals("-")) {
            new InstanceOutputPrinter(System.out, System.err).copy(events.get(), _ -> {});
            return;
        }
        if (Files.exists(file)) {
            throw new CliException(ExitCode.USAGE, "'%s' already exists. Choose another file name.".formatted(file));
        }
        try {
            Path partial = Files.createTempFile(file.toAbsolutePath().resolveSibling("."), ".covey", ".part");
            partial.toFile().deleteOnExit();
            try (FileOutputStream to = new FileOutputStream(partial.toFile())) {
                new InstanceOutputPrinter(to, System.err).copy(events.get(), _ -> {});
            }
            long bytes = Files.size(DurableFiles.move(partial, file));
            options.output()
                    .done(
                            Json.object().put("file", file.toString()).put("bytes", bytes),
                            "Saved %s (%s).".formatted(file, CellFormatter.bytes(bytes)));
        } catch (IOException e) {
            throw new CliException(
                    ExitCode.FAILED,
                    "Cannot write '%s'. Check that its directory exists and is writable.".formatted(file));
        }
    }
}
