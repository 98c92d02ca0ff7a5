package dev.covey.node.command;

import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.cli.command.StatusOptions;
import dev.covey.cli.output.CellFormatter;
import dev.covey.model.disk.DurableFiles;
import dev.covey.model.json.Json;
import dev.covey.node.directory.DataDirectory;
import dev.covey.node.support.SupportBundle;
import dev.covey.runtime.time.Clock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The {@code covey support-bundle} command. */
@Command(
        name = "support-bundle",
        description = "Collects logs and state, without secrets, into a ZIP file. Works also while the node or the"
                + " cluster is down. The file holds names and addresses, so read it before you share it.")
final class SupportBundleCommand implements Runnable {
    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("uuuuMMdd-HHmmss").withZone(ZoneOffset.UTC);

    @Mixin
    GlobalOptions connection = new GlobalOptions();

    @Mixin
    StatusOptions options = new StatusOptions();

    @Parameters(
            arity = "0..1",
            paramLabel = "FILE",
            description = "File to create. Defaults to covey-support-TIME.zip.")
    @Nullable
    Path file;

    @Override
    public void run() {
        Clock clock = Clock.system();
        Path target = file != null ? file : Path.of("covey-support-" + STAMP.format(clock.instant()) + ".zip");
        DataDirectory directory = new DataDirectory(connection.dataDirectory());
        check(directory, target);
        var bundle = new SupportBundle(directory, connection::client, clock, options.timeout());
        var written = new AtomicReference<SupportBundle.Contents>();
        try {
            DurableFiles.write(target, out -> written.set(bundle.writeTo(out)));
        } catch (IOException e) {
            throw new CliException(
                    ExitCode.FAILED, "Cannot write %s: %s. Choose another file.".formatted(target, e.getMessage()));
        }
        SupportBundle.Contents contents = Objects.requireNonNull(written.get());
        contents.missing().forEach(why -> connection.output().note("Left out " + CellFormatter.safe(why)));
        connection
                .output()
                .done(
                        Json.tree(contents).put("file", target.toAbsolutePath().toString()),
                        "Wrote %s. It holds names and addresses, so read it before you share it.".formatted(target));
    }

    private void check(DataDirectory directory, Path target) {
        if (!connection.isRemote() && !Files.isReadable(directory.root())) {
            throw new CliException(
                    ExitCode.FAILED,
                    "Cannot read %s. Run this as root on a node, or set --data-dir or --server."
                            .formatted(directory.root()));
        }
        if (Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
            throw new CliException(ExitCode.CONFLICT, "%s already exists. Choose another file.".formatted(target));
        }
        if (!Files.isDirectory(target.toAbsolutePath().resolveSibling("."))) {
            throw new CliException(ExitCode.FAILED, "The folder of %s does not exist.".formatted(target));
        }
    }
}
