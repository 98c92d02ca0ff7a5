package dev.covey.agent.guests.archives;

import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.runtime.process.ExternalProgram;
import dev.covey.runtime.task.TaskRunner;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * The working environment of one archive request. Closing the workspace deletes its files.
 *
 * @param directory private to the request
 * @param abandon says when nobody waits for the result any longer
 */
record ArchiveWorkspace(Path directory, HostPrograms programs, TaskRunner tasks, BooleanSupplier abandon)
        implements Closeable {

    /** Prepares a program, which inherits no variable but the path and proxy settings. */
    ExternalProgram command(String debianPackage, List<String> words) throws IOException {
        List<String> all = new ArrayList<>(words);
        all.set(0, require(debianPackage, words.getFirst()));
        return ExternalProgram.of(all)
                .keepVariables(name -> name.matches("(?i)PATH|SSL_CERT_.*|.*_proxy"))
                .variables(Map.of("TMPDIR", directory.toString()));
    }

    /** Returns the path of a program, or says how to install it. */
    String require(String debianPackage, String program) throws IOException {
        return programs.find(program)
                .map(Path::toString)
                .orElseThrow(() -> new IOException(
                        "The node lacks %s. Run 'apt install %s' there.".formatted(program, debianPackage)));
    }

    ArchiveProgram start(ExternalProgram program) throws IOException {
        return new ArchiveProgram(program, directory, tasks, abandon);
    }

    /** Throws if nobody waits for the result any longer. */
    void check() throws IOException {
        if (abandon.getAsBoolean()) {
            throw new IOException("The request was cancelled.");
        }
    }

    /** Deletes a directory with its content. */
    static void delete(Path directory) throws IOException {
        if (Files.exists(directory)) {
            try (Stream<Path> files = Files.walk(directory)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.deleteIfExists(file);
                }
            }
        }
    }

    @Override
    public void close() throws IOException {
        delete(directory);
    }
}
