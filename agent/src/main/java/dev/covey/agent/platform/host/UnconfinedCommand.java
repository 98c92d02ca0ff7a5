package dev.covey.agent.platform.host;

import dev.covey.runtime.process.DetachedCommand;
import dev.covey.runtime.process.ExternalProgram;
import dev.covey.runtime.process.TimeLimit;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs a command as an administrator would. The node's own systemd unit is confined: it cannot write to /etc and /usr,
 * its mounts are invisible to other processes, and its child processes end when it stops. Under systemd the command
 * therefore runs in a unit of its own. Needs root. Blocks; thread-safe.
 */
public final class UnconfinedCommand {
    private static final List<String> OWN_UNIT = List.of(
            "systemd-run",
            "--quiet",
            "--collect",
            "--no-ask-password",
            "--service-type=oneshot",
            "--property=" + DetachedCommand.OUTLASTS_SHUTDOWN,
            "--property=KillMode=process");

    /** The output goes to a file, because a pipe to another unit needs D-Bus. */
    private static final String SCRIPT = "unset INVOCATION_ID; umask 022; exec \"$@\" >\"$0\" 2>&1 </dev/null";

    private static final int KEPT_CHARACTERS = 500;
    private static final int TIMED_OUT = 124;

    /**
     * A unit of its own is outside the launcher's process group, so the command's limit is enforced inside the unit.
     */
    private static final Duration LAUNCH_MARGIN = Duration.ofSeconds(30);

    private UnconfinedCommand() {}

    /** Returns whether systemd manages this machine. */
    public static boolean hasSystemd() {
        return Files.isDirectory(Path.of("/run/systemd/system"));
    }

    /**
     * Runs a command to its end, or until a time limit, and returns the end of its output.
     *
     * @throws IOException with the end of its output, if it fails
     */
    public static String run(Duration limit, List<String> command) throws IOException {
        Path log = Files.createTempFile(Path.of("/run"), "covey-", ".log");
        List<String> all = new ArrayList<>(hasSystemd() ? OWN_UNIT : List.of());
        all.addAll(List.of("/bin/sh", "-c", SCRIPT, log.toString()));
        // systemd-run hides the exit code, so the output must say that the time was up.
        all.addAll(List.of("timeout", "--verbose", "-k", "10", String.valueOf(limit.toSeconds())));
        all.addAll(command);
        try {
            int code = ExternalProgram.of(all)
                    .outputTo(Redirect.appendTo(log.toFile()))
                    .run(TimeLimit.of(limit.plus(LAUNCH_MARGIN)))
                    .exitCode();
            String output = KernelFiles.read(log).strip().replaceAll("\\s+", " ");
            String end = output.substring(Math.max(0, output.length() - KEPT_CHARACTERS));
            if (code != 0) {
                throw new IOException(
                        code == TIMED_OUT || end.isEmpty() ? "It failed or did not end in time. " + end : end);
            }
            return end;

        } finally {
            Files.deleteIfExists(log);
        }
    }
}
