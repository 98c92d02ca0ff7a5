package dev.covey.store.etcd;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.runtime.net.SocketDirectory;
import dev.covey.runtime.process.DetachedCommand;
import dev.covey.runtime.process.ExternalProgram;
import dev.covey.runtime.process.ProgramResult;
import dev.covey.runtime.process.TimeLimit;
import dev.covey.runtime.task.TaskRunner;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Starts, adopts and stops the program that {@code go/etcd} builds. It recognises the process by its working directory,
 * so there is no pid file that could be stale or copied. Methods block; for one thread at a time.
 */
public final class EtcdProcess {

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration STOP_POLL = Duration.ofMillis(10);
    private static final long MAX_LOG_BYTES = 1 << 20;
    private static final int KILLED_BY_SIGNAL = 128;
    private static final int MAX_REASON_LENGTH = 300;

    private final Path program;
    private final StoreDirectory directory;
    private @Nullable Process child;
    private Optional<ProcessHandle> adopted;

    /**
     * Adopts the process that runs from the directory, unless it is another build of the program.
     *
     * @throws ProblemException if the program is missing
     */
    public EtcdProcess(Path program, StoreDirectory directory) {
        if (!Files.isExecutable(program)) {
            throw new ProblemException(new Problem.Failed(
                    "etcd_missing",
                    "The database program is missing from %s. Install Covey again.".formatted(program)));
        }
        this.program = program;
        this.directory = directory;
        this.adopted = find(directory);
        if (adopted.isPresent() && !SocketDirectory.isSame(proc(adopted.get(), "exe"), program)) {
            stop();
        }
    }

    private static Optional<ProcessHandle> find(StoreDirectory directory) {
        if (!Files.isDirectory(directory.sockets())) {
            return Optional.empty();
        }
        return ProcessHandle.allProcesses()
                .filter(process -> runsFrom(process, directory))
                .filter(process -> process.info().commandLine().orElse("").endsWith(" serve"))
                .findFirst();
    }

    private static boolean runsFrom(ProcessHandle process, StoreDirectory directory) {
        return SocketDirectory.isSame(proc(process, "cwd"), directory.sockets());
    }

    private static Path proc(ProcessHandle process, String link) {
        return Path.of("/proc", Long.toString(process.pid()), link);
    }

    /** Returns whether the process runs; it may not answer yet. */
    public boolean isAlive() {
        return child != null
                ? child.isAlive()
                : adopted.filter(p -> runsFrom(p, directory)).isPresent();
    }

    /** Returns whether the last process gave up by itself, as opposed to being stopped or killed. */
    public boolean hasCrashed() {
        return child != null && !child.isAlive() && child.exitValue() > 0 && child.exitValue() < KILLED_BY_SIGNAL;
    }

    /** Starts a member in a session of its own, so that it outlives this process. */
    public void start(String node, List<String> flags) {
        List<String> launcher = DetachedCommand.of("etcd", List.of(), "CPUWeight=500", "IOWeight=500");
        try {
            child = prepare(launcher, node, flags, "serve")
                    .outputTo(Redirect.DISCARD)
                    .startService();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Runs one of the program's offline commands and returns what it prints. */
    public String run(String node, List<String> flags, String command) {
        try {
            ProgramResult tool =
                    prepare(List.of(), node, flags, command).run(TimeLimit.withoutProgress(Duration.ofMinutes(10)));
            if (!tool.succeeded()) {
                throw new IOException(lastError());
            }
            return tool.text();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private ExternalProgram prepare(List<String> launcher, String node, List<String> flags, String command) {
        List<String> words = new ArrayList<>(launcher);
        words.addAll(List.of(program.toString(), "--name=" + node, "--data-dir=" + directory.data()));
        words.addAll(flags);
        words.add(command);
        // etcd would send its peer traffic to an HTTP_PROXY, and needs none of Covey's secrets.
        return ExternalProgram.of(words)
                .keepVariables("PATH"::equals)
                .directory(directory.sockets())
                .inputFrom(Path.of("/dev/null"))
                .errorsTo(Redirect.appendTo(directory.log().toFile()));
    }

    /** Stops the process and waits for its end. */
    public void stop() {
        if (child != null) {
            stop(child.toHandle(), child::isAlive);
        }
        stop(directory);
        child = null;
        adopted = Optional.empty();
    }

    /** Stops the process that an earlier Covey left running in a directory, if there is one. */
    public static void stop(StoreDirectory directory) {
        find(directory).ifPresent(process -> stop(process, () -> runsFrom(process, directory)));
    }

    private static void stop(ProcessHandle process, BooleanSupplier alive) {
        process.destroy();
        long polls = STOP_TIMEOUT.dividedBy(STOP_POLL);
        for (int i = 0; i < 2 * polls && alive.getAsBoolean(); i++) {
            if (i == polls) {
                process.destroyForcibly();
            }
            TaskRunner.pause(STOP_POLL);
        }
    }

    /** Returns the last fatal line of etcd's log. */
    public String lastError() {
        try {
            String line = new String(Files.readAllBytes(directory.log()), StandardCharsets.UTF_8)
                    .lines()
                    .filter(each -> each.matches("(\\S+\t)?(fatal|panic)[: \t].*"))
                    .reduce("see " + directory.log(), (_, later) -> later);
            return line.substring(0, Math.min(line.length(), MAX_REASON_LENGTH));
        } catch (IOException e) {
            return e.toString();
        }
    }

    /** Bounds etcd's log. The process appends, so it continues at the new end. */
    public void trimLog() {
        if (directory.log().toFile().length() > MAX_LOG_BYTES) {
            try {
                Files.write(directory.log(), new byte[0]);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
