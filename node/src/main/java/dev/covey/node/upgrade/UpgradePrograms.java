package dev.covey.node.upgrade;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.runtime.process.ExternalProgram;
import dev.covey.runtime.process.ProgramResult;
import dev.covey.runtime.process.TimeLimit;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Runs the programs that an upgrade needs, such as gpgv and tar, for a bounded time. */
final class UpgradePrograms {
    static final TimeLimit LIMIT = TimeLimit.of(Duration.ofMinutes(10));
    private static final int MAX_OUTPUT = 64 << 10;

    private UpgradePrograms() {}

    /** Runs a command and returns its output. A failure has the output's last line as its message. */
    static String run(Object... command) throws IOException {
        ProgramResult result = prepare(Stream.of(command).map(String::valueOf).toList())
                .keepLastBytes(MAX_OUTPUT)
                .run(LIMIT);
        if (!result.succeeded()) {
            throw new IOException(result.text().lines().reduce(command[0] + " failed", (_, later) -> later));
        }
        return result.text();
    }

    /** Prepares a command that does not inherit this node's log file. */
    static ExternalProgram prepare(List<String> command) {
        return ExternalProgram.of(command).keepVariables(name -> !name.equals("COVEY_LOG_FILE"));
    }

    /** Returns a failure's message for the operator. */
    static String reason(Exception e) {
        return e instanceof ProblemException known ? known.problem().message() : String.valueOf(e.getMessage());
    }

    static ProblemException refused(String message) {
        return new ProblemException(new Problem.Conflict("upgrade_refused", message));
    }
}
