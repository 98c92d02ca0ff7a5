package dev.covey.node.service;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.disk.DurableFiles;
import dev.covey.pki.secretfile.SecretFile;
import dev.covey.runtime.process.DetachedCommand;
import dev.covey.runtime.process.ExternalProgram;
import dev.covey.runtime.process.TimeLimit;
import dev.covey.runtime.task.TaskRunner;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Runs a node under a shell script that restarts it, for ordinary users and machines without systemd. With root and
 * cron, it also starts at boot.
 */
final class SupervisedService implements SystemService {

    private static final Path CRON = Path.of("/etc/cron.d");
    private static final Duration STOP_TIMEOUT = Duration.ofMinutes(1);
    private static final Duration KILL_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private static final String SCRIPT = """
            #!/bin/sh
            # Runs the node of this data directory and starts it again when it ends.
            home=@HOME@
            data=@DATA@
            umask 077
            # The core that came with the program that started this script may be another version's.
            [ ! -e "${COVEY_XRAY%/*}/covey-bundle" ] || unset COVEY_XRAY
            export COVEY_LOG_FILE="$data/log/covey.log"
            cd / && echo $$ >"$data/run/supervisor.pid" || exit 1
            pause=1
            trap '' HUP
            trap 'kill $! 2>/dev/null && wait $!; exit 0' TERM INT
            while :; do
                started=$(date +%s)
                # covey.out catches what the JVM prints outside the log.
                "$home/bin/covey" server --no-page --data-dir "$data" >"$data/log/covey.out" 2>&1 &
                wait $!
                # Reset the backoff after a minute of uptime.
                [ $(($(date +%s) - started)) -lt 60 ] || pause=1
                sleep $pause &
                wait $!
                pause=$((pause < 30 ? pause * 2 : 60))
            done
            """;

    private final Path home;
    private final Path dataDirectory;

    SupervisedService(Path home, Path dataDirectory) {
        this.home = home;
        this.dataDirectory = dataDirectory;
    }

    @Override
    public void install() {
        remove();
        try {
            Path script = script();
            DurableFiles.write(
                    script,
                    SCRIPT.replace("@HOME@", quoted(home)).replace("@DATA@", quoted(dataDirectory)),
                    "rwx------");
            if (hasCron()) {
                DurableFiles.write(cron(), "@reboot root " + quoted(script) + "\n", "rw-r--r--");
            }
        } catch (IOException e) {
            throw notStarted(e);
        }
        resume();
    }

    @Override
    public void pause() {
        supervisor().ifPresent(SupervisedService::stop);
    }

    @Override
    public void resume() {
        try {
            // A session of its own lets it survive a logout.
            ExternalProgram.of(DetachedCommand.inBackground(List.of(script().toString())))
                    .inputFrom(Path.of("/dev/null"))
                    .outputTo(Redirect.DISCARD)
                    .run(TimeLimit.of(Duration.ofMinutes(1)));
        } catch (IOException e) {
            throw notStarted(e);
        }
    }

    private static ProblemException notStarted(IOException e) {
        return new ProblemException(
                new Problem.Failed("service_failed", "Cannot start the node in the background: " + e.getMessage()));
    }

    @Override
    public void remove() {
        pause();
        try {
            DurableFiles.delete(script());
            DurableFiles.delete(cron());
            DurableFiles.delete(pidFile());
        } catch (IOException e) {
            throw SystemCommands.failed(new String[] {"rm", "supervise.sh"}, "" + e.getMessage());
        }
    }

    /** Quotes a path as one shell word. */
    private static String quoted(Path path) {
        return "'" + path.toString().replace("'", "'\\''") + "'";
    }

    @Override
    public boolean installed() {
        return supervisor().isPresent();
    }

    /** The supervisor forwards the signal and waits for the node; both are killed on timeout. */
    private static void stop(ProcessHandle supervisor) {
        List<ProcessHandle> all =
                Stream.concat(Stream.of(supervisor), supervisor.children()).toList();
        supervisor.destroy();
        if (!ended(List.of(supervisor), STOP_TIMEOUT)) {
            all.forEach(ProcessHandle::destroyForcibly);
            ended(all, KILL_TIMEOUT);
        }
    }

    private static boolean ended(List<ProcessHandle> processes, Duration bound) {
        for (int i = 0; i < bound.dividedBy(POLL_INTERVAL); i++) {
            if (processes.stream().noneMatch(ProcessHandle::isAlive)) {
                return true;
            }
            TaskRunner.pause(POLL_INTERVAL);
        }
        return false;
    }

    /** Returns the process in the pid file, if it is still the supervisor. */
    private Optional<ProcessHandle> supervisor() {
        try {
            String pid = Files.readString(pidFile()).strip();
            String command = Files.readString(Path.of("/proc", pid, "cmdline"));
            return command.contains(script().toString()) ? ProcessHandle.of(Long.parseLong(pid)) : Optional.empty();
        } catch (IOException | NumberFormatException e) {
            return Optional.empty();
        }
    }

    /** The folder alone proves nothing: packages create it even without cron. */
    private static boolean hasCron() {
        return Files.isWritable(CRON)
                && Stream.of("/usr/sbin/cron", "/usr/sbin/crond").map(Path::of).anyMatch(Files::exists);
    }

    private Path script() {
        return dataDirectory.resolve("run").resolve("supervise.sh");
    }

    private Path pidFile() {
        return dataDirectory.resolve("run").resolve("supervisor.pid");
    }

    private Path cron() {
        return CRON.resolve(SystemdService.name(dataDirectory));
    }

    @Override
    public String remark() {
        return hasCron()
                ? "It runs in the background, also after a reboot."
                : "It runs in the background. Starting at boot needs root, and systemd or cron: after a"
                        + " reboot, run 'covey up --service' again.";
    }

    @Override
    public void disable() {
        supervisor().ifPresent(supervisor -> {
            SecretFile.delete(cron());
            supervisor.destroy();
        });
    }
}
