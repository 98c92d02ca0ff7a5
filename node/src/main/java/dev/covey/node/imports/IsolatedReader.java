package dev.covey.node.imports;

import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.importer.database.SourceDatabase;
import dev.covey.importer.database.SourceErrors;
import dev.covey.importer.database.SourceReader;
import dev.covey.importer.database.SourceTransfer;
import dev.covey.model.disk.DurableFiles;
import dev.covey.runtime.process.ExternalProgram;
import dev.covey.runtime.process.RunningProgram;
import dev.covey.runtime.process.TimeLimit;
import dev.covey.runtime.task.ShutdownHook;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Reads a panel's file in a {@link SourceParser} process, without root and within a time limit. SQLite is written in C,
 * and a crafted file can keep it busy for hours. Blocks.
 *
 * @param timePerPart how long each started 100 MB of the file may take
 */
record IsolatedReader(Duration timePerPart) implements SourceReader {

    private static final long PART_BYTES = 100_000_000;

    @Override
    public List<SourceDatabase> read(Path file, Set<String> wanted) {
        List<Path> directories = new ArrayList<>();
        ShutdownHook cancellation = new ShutdownHook(Duration.ofSeconds(5));
        try {
            directories.add(Files.createTempDirectory("covey-import"));
            // The parser cannot enter a directory of root's once it has given up root.
            directories.add(
                    HostPrograms.isRoot()
                            ? Files.createTempDirectory(Path.of("/var/tmp"), "covey-import")
                            : Files.createTempDirectory("covey-import"));
            return parse(file, wanted, directories.getFirst(), directories.getLast());
        } catch (IOException e) {
            throw SourceErrors.unreadable(file, e);
        } finally {
            directories.forEach(IsolatedReader::delete);
            cancellation.done();
        }
    }

    private List<SourceDatabase> parse(Path file, Set<String> wanted, Path libraries, Path scratch) throws IOException {
        Duration limit = timePerPart.multipliedBy(Math.max(1, Math.ceilDiv(Files.size(file), PART_BYTES)));
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Djava.io.tmpdir=" + libraries.toAbsolutePath(),
                "-Xmx512m",
                "-XX:+UseSerialGC",
                "-XX:-UsePerfData",
                "-Xlog:disable",
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                System.getProperty("java.class.path"),
                SourceParser.class.getName(),
                file.toAbsolutePath().toString(),
                scratch.toAbsolutePath().toString(),
                Long.toString(limit.toSeconds() + 1)));
        command.addAll(wanted);
        // The environment may hold a token.
        RunningProgram parser = ExternalProgram.of(command)
                .keepVariables(name -> name.matches("LANG|LC_.*"))
                .errorsTo(Redirect.DISCARD)
                .start(TimeLimit.of(limit));
        ShutdownHook.onExit(parser::kill);
        try (parser;
                InputStream result = parser.output()) {
            return SourceTransfer.read(result);
        } catch (IOException e) {
            throw parser.hasTimedOut()
                    ? SourceErrors.unusable(
                            "Reading the database took more than %d s, so it was stopped.".formatted(limit.toSeconds()))
                    : SourceErrors.damaged("it has made the parser fail, perhaps for lack of memory");
        } finally {
            var _ = parser.isOverWithin(Duration.ofSeconds(5)); // before its files are deleted
        }
    }

    private static void delete(Path directory) {
        try {
            DurableFiles.deleteTree(directory);
        } catch (IOException e) {
            // The system empties its temporary directories.
        }
    }
}
