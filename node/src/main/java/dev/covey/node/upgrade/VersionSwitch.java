package dev.covey.node.upgrade;

import dev.covey.model.ProblemException;
import dev.covey.model.disk.DurableFiles;
import dev.covey.node.directory.DataDirectory;
import dev.covey.node.directory.DirectoryLock;
import dev.covey.node.health.NodeHealth;
import dev.covey.node.program.InstallDirectory;
import dev.covey.node.service.SystemService;
import dev.covey.runtime.process.DetachedCommand;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Restarts a node's service with another version, and restores the old one unless the node becomes healthy. The switch
 * runs in a separate process, from the version of the program that started it. The rollback therefore depends neither
 * on the new version nor on a master.
 *
 * @param service restarts the node's service from an installation
 */
record VersionSwitch(DataDirectory directory, Clock clock, Consumer<Path> service) {
    /** The attempt of a switch that no master has ordered. */
    static final String LOCAL = "local";

    private static final Duration POLL = Duration.ofMillis(250);

    /** How long one process must stay healthy. */
    private static final Duration STABLE = Duration.ofSeconds(5);

    /** The time to stop the service twice. */
    private static final Duration STOP_MARGIN = Duration.ofSeconds(150);

    VersionSwitch(DataDirectory directory, Clock clock) {
        this(directory, clock, home -> SystemService.of(home, directory.root()).install());
    }

    /** Records a switch and starts the process that performs it. */
    void start(String attempt, InstalledVersions versions, Path to, int timeoutSeconds) throws IOException {
        SwitchRecord record = new SwitchRecord(
                attempt,
                versions.running().toString(),
                to.toRealPath().toString(),
                timeoutSeconds,
                clock.instant().plusSeconds(timeoutSeconds).plus(STOP_MARGIN),
                Optional.empty());
        // A transient unit is outside the service's control group and its read-only /etc.
        List<String> command = new ArrayList<>(
                Files.isDirectory(Path.of("/run/systemd/system"))
                        ? List.of("systemd-run", "--quiet", "--collect", "--description=Covey upgrade")
                        : DetachedCommand.inBackground(List.of()));
        command.addAll(List.of(
                InstallDirectory.find().toRealPath().resolve("bin/covey").toString(),
                "upgrade",
                "switch",
                "--data-dir",
                directory.root().toString()));
        Path log = directory.log().resolve("upgrade.log");
        record.write(directory);
        if (!UpgradePrograms.prepare(command)
                .outputTo(Redirect.to(log.toFile()))
                .run(UpgradePrograms.LIMIT)
                .succeeded()) {
            record.ended("It could not begin its restart. See %s.".formatted(log))
                    .write(directory);
        }
    }

    /** Returns whether a process performs a switch. It has recorded the outcome before this turns false. */
    boolean isAlive() {
        return DirectoryLock.holder(lock()).isPresent();
    }

    private Path lock() {
        return directory.upgrade().resolve("lock");
    }

    /**
     * Goes on with a switch whose process has ended, and returns its new record. The caller is a node that has got a
     * master's order, so its version is healthy.
     *
     * @param attempt that of the order
     */
    SwitchRecord resume(String attempt, InstalledVersions versions) throws IOException {
        SwitchRecord last = SwitchRecord.read(directory).orElseThrow();
        if (last.outcome().isPresent()) {
            return last;
        }
        if (versions.running().toString().equals(last.to())) {
            last.ended("").write(directory);
        } else if (last.attempt().equals(attempt)) {
            start(attempt, versions, Path.of(last.to()), last.timeoutSeconds());
        } else {
            last.ended(SwitchRecord.INTERRUPTED).write(directory);
        }
        return SwitchRecord.read(directory).orElseThrow();
    }

    /** Performs the recorded switch and records its outcome. */
    void perform() {
        SwitchRecord record = SwitchRecord.read(directory)
                .filter(last -> last.isRunning(clock.instant()))
                .orElseThrow(() -> UpgradePrograms.refused("No upgrade is pending. Use 'covey upgrade local'."));
        try (DirectoryLock _ = DirectoryLock.take(lock())) {
            String failure;
            try {
                failure = switchOrRollBack(record);
            } catch (IOException | ProblemException e) {
                failure = "It could not change its version: " + UpgradePrograms.reason(e);
            }
            record.ended(failure).write(directory);
        }
    }

    private String switchOrRollBack(SwitchRecord record) throws IOException {
        InstalledVersions versions = new InstalledVersions(Path.of(record.from()));
        Path to = Path.of(record.to());
        // A version that is not running is not worth returning to. One that took a master's order was running.
        boolean rollBack = !record.attempt().equals(LOCAL) || directory.isHeld();
        Optional<Path> previous = Files.exists(versions.previous())
                ? Optional.of(versions.previous().toRealPath())
                : Optional.empty();
        DurableFiles.symlink(versions.previous(), versions.running());
        Optional<String> failure = tryVersion(versions, to, Duration.ofSeconds(record.timeoutSeconds()));
        if (failure.isEmpty()) {
            versions.pruneExcept(to);
            return "";
        }
        String why = "Covey %s %s".formatted(InstalledVersions.versionOf(to), failure.get());
        if (rollBack) {
            keepOutput();
            restart(versions, versions.running());
            DurableFiles.symlink(versions.previous(), previous.orElse(versions.running()));
            why += ", so the node returned to " + InstalledVersions.versionOf(versions.running());
        } else {
            why += ". The node keeps it, because its previous version was not running";
        }
        return "%s. See %s or 'journalctl -u covey' there.".formatted(why, directory.log());
    }

    /** Without systemd, the next start overwrites what the failed version printed. */
    private void keepOutput() {
        boolean _ = directory
                .log()
                .resolve("covey.out")
                .toFile()
                .renameTo(directory.log().resolve("failed-upgrade.out").toFile());
    }

    private void restart(InstalledVersions versions, Path home) throws IOException {
        versions.activate(home);
        service.accept(versions.current());
    }

    /** Restarts the node and returns why it did not become healthy. */
    private Optional<String> tryVersion(InstalledVersions versions, Path home, Duration timeout) {
        try {
            restart(versions, home);
        } catch (IOException | ProblemException e) {
            return Optional.of("did not start (%s)".formatted(UpgradePrograms.reason(e)));
        }
        long started = clock.nanos();
        long stableSince = started;
        Optional<String> last = Optional.empty();
        while (clock.since(started).compareTo(timeout) < 0) {
            Optional<String> process = healthyProcess().filter(pid -> SystemService.runs(home, pid));
            if (process.isEmpty() || !process.equals(last)) {
                stableSince = clock.nanos();
            } else if (clock.since(stableSince).compareTo(STABLE) >= 0) {
                return Optional.empty();
            }
            last = process;
            TaskRunner.pause(POLL);
        }
        return Optional.of("was not healthy within %d s".formatted(timeout.toSeconds()));
    }

    /** Returns the node's process id if its database runs and a master confirms its heartbeats. */
    private Optional<String> healthyProcess() {
        // The socket is asked first: testing the lock could refuse a node that is just starting.
        return NodeHealth.ask(directory.healthSocket(), STABLE)
                .filter(health ->
                        !health.master().isEmpty() && health.database().isEmpty() && directory.isReady())
                .flatMap(_ -> directory.holder());
    }
}
