package dev.covey.node.service;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.runtime.process.ExternalProgram;
import dev.covey.runtime.process.ProgramResult;
import dev.covey.runtime.process.TimeLimit;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Runs short system commands, such as {@code systemctl}. */
final class SystemCommands {

    /** The node's unit stops well within this, unless its machine shuts down. */
    private static final TimeLimit LIMIT = TimeLimit.of(Duration.ofMinutes(15));

    private SystemCommands() {}

    /** Runs a command and returns its exit code; a program that is missing or hangs counts as 127. */
    static int run(String... command) {
        try {
            return ExternalProgram.of(command).run(LIMIT).exitCode();
        } catch (IOException e) {
            return 127;
        }
    }

    /** Runs a command and throws with its output if it fails. */
    static void runChecked(String... command) {
        try {
            ProgramResult result =
                    ExternalProgram.of(command).keepLastBytes(64 << 10).run(LIMIT);
            if (!result.succeeded()) {
                throw failed(command, result.text());
            }
        } catch (IOException e) {
            throw failed(command, String.valueOf(e.getMessage()));
        }
    }

    static ProblemException failed(String[] command, String why) {
        return new ProblemException(new Problem.Failed(
                "service_failed", "'%s' failed: %s".formatted(String.join(" ", List.of(command)), why)));
    }
}
