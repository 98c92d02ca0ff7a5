package dev.covey.node.service;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Runs short system commands, such as {@code systemctl}. */
final class SystemCommands {

    private SystemCommands() {}

    /** Runs a command and returns its exit code; a program that is not there counts as 127. */
    static int run(String... command) {
        try {
            Process process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            return process.waitFor();
        } catch (IOException e) {
            return 127;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return 1;
        }
    }

    /** Runs a command and throws with its output if it fails. */
    static void runChecked(String... command) {
        try {
            Process process =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            byte[] output = process.getInputStream().readNBytes(64 * 1024);
            if (process.waitFor() != 0) {
                throw failed(command, new String(output, StandardCharsets.UTF_8).strip());
            }
        } catch (IOException e) {
            throw failed(command, String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw failed(command, "interrupted");
        }
    }

    static ProblemException failed(String[] command, String why) {
        return new ProblemException(new Problem.Failed(
                "service_failed", "'%s' failed: %s".formatted(String.join(" ", List.of(command)), why)));
    }
}
