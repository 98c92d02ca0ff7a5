package dev.covey.node.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Runs the programs that an upgrade needs, such as gpgv and tar, for a bounded time. */
final class UpgradePrograms {
    private static final String TIMEOUT = "10m";
    private static final int MAX_OUTPUT = 64 << 10;

    private UpgradePrograms() {}

    /** Runs a command and returns its output. A failure has the output's last line as its message. */
    static String run(Object... command) throws IOException {
        List<String> words = Stream.concat(Stream.of("timeout", TIMEOUT), Stream.of(command))
                .map(String::valueOf)
                .toList();
        Process process = builder(words).start();
        String output;
        try (InputStream in = process.getInputStream()) {
            output = new String(in.readNBytes(MAX_OUTPUT), UTF_8).strip();
        }
        if (process.onExit().join().exitValue() != 0) {
            throw new IOException(output.lines().reduce(command[0] + " failed", (_, later) -> later));
        }
        return output;
    }

    /** Prepares a command that does not inherit this node's log file. */
    static ProcessBuilder builder(List<String> command) {
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectInput(Path.of("/dev/null").toFile());
        builder.environment().remove("COVEY_LOG_FILE");
        return builder;
    }

    /** Returns a failure's message for the operator. */
    static String reason(Exception e) {
        return e instanceof ProblemException known ? known.problem().message() : String.valueOf(e.getMessage());
    }

    static ProblemException refused(String message) {
        return new ProblemException(new Problem.Conflict("upgrade_refused", message));
    }
}
