package dev.covey.runtime.process;

import dev.covey.runtime.task.Deadline;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A started {@link ExternalProgram}. At its time limit it is killed, which also ends reads and writes of its streams.
 * Closing it kills it unless it has ended. Thread-safe.
 */
public final class RunningProgram implements AutoCloseable {
    /** Progress is measured this many times within a limit. */
    private static final int SAMPLES = 4;

    /** The runtimes of Go and Java move a few bytes between their threads even while they only wait. */
    private static final long MIN_PROGRESS_BYTES = 4096;

    private static final Pattern TRANSFERRED = Pattern.compile("(?m)^[rw]char: (\\d{1,18})$");

    private final String name;
    private final Process process;
    private final InputStream output;
    private final TimeLimit limit;
    private Optional<Deadline> timer = Optional.empty();
    private volatile boolean timedOut;

    RunningProgram(String name, Process process, InputStream output, TimeLimit limit) {
        this.name = name;
        this.process = process;
        this.output = output;
        this.limit = limit;
        switch (limit) {
            case TimeLimit.Total _ -> schedule(limit.time(), this::expire);
            case TimeLimit.WithoutProgress _ -> watchProgress(0, 0);
        }
    }

    private synchronized void schedule(Duration delay, Runnable action) {
        timer = Optional.of(new Deadline(delay, action));
    }

    private void watchProgress(long before, int idleSamples) {
        if (idleSamples == SAMPLES) {
            expire();
        } else if (process.isAlive()) {
            schedule(limit.time().dividedBy(SAMPLES), () -> {
                long now = tree(process.toHandle()).stream()
                        .mapToLong(RunningProgram::work)
                        .sum();
                watchProgress(now, Math.abs(now - before) < MIN_PROGRESS_BYTES ? idleSamples + 1 : 0);
            });
        }
    }

    /** Returns the bytes that a process has read and written (proc_pid_io(5)), or its processor time without them. */
    private static long work(ProcessHandle process) {
        try {
            return TRANSFERRED
                    .matcher(Files.readString(Path.of("/proc/" + process.pid() + "/io")))
                    .results()
                    .mapToLong(count -> Long.parseLong(count.group(1)))
                    .sum();
        } catch (IOException e) {
            return process.info().totalCpuDuration().orElse(Duration.ZERO).toNanos();
        }
    }

    private static List<ProcessHandle> tree(ProcessHandle process) {
        return Stream.concat(Stream.of(process), process.descendants()).toList();
    }

    private void expire() {
        timedOut = process.isAlive();
        kill();
    }

    /** Returns the process id. */
    public long pid() {
        return process.pid();
    }

    /** Returns the program's standard input. */
    public OutputStream input() {
        return process.getOutputStream();
    }

    /** Returns the program's output. It also ends if the program is killed, so check {@link #awaitExit} afterwards. */
    public InputStream output() {
        return output;
    }

    /** Returns whether the program has ended or has passed its time limit. */
    public boolean isOver() {
        return timedOut || !process.isAlive();
    }

    /** Waits at most this long for the program's end, and returns {@link #isOver}. */
    public boolean isOverWithin(Duration time) throws InterruptedIOException {
        try {
            return process.waitFor(time) || timedOut;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException(name + " was interrupted.");
        }
    }

    /** Returns whether the program was killed at its time limit. */
    public boolean hasTimedOut() {
        return timedOut;
    }

    /**
     * Waits for the program's end, and returns its exit code.
     *
     * @throws ProgramTimeoutException at the time limit, even if the kernel cannot end the program
     */
    public int awaitExit() throws IOException {
        while (!isOverWithin(Duration.ofSeconds(1))) {}
        requireInTime("");
        return process.exitValue();
    }

    void requireInTime(String printed) throws ProgramTimeoutException {
        if (timedOut) {
            throw new ProgramTimeoutException(name, limit, printed);
        }
    }

    /** Sends SIGTERM to the program and its descendants, so that they can clean up. The time limit still applies. */
    public void terminate() {
        tree(process.toHandle()).forEach(ProcessHandle::destroy);
    }

    /** Kills the program, its descendants and its process group, unless the program has ended. Does not wait. */
    public void kill() {
        if (process.isAlive()) {
            killGroup(process.toHandle());
        }
    }

    /** Kills any process, its descendants and the process group that it leads. Does not wait. */
    public static void killGroup(ProcessHandle process) {
        tree(process).forEach(ProcessHandle::destroyForcibly);
        try {
            // Java cannot signal a group. The group also has the processes whose parent has exited.
            new ProcessBuilder("/bin/sh", "-c", "kill -KILL -" + process.pid())
                    .redirectErrorStream(true)
                    .redirectOutput(Redirect.DISCARD)
                    .start();
        } catch (IOException e) {
            // The machine can start no process. The program and its descendants are killed all the same.
        }
    }

    @Override
    public synchronized void close() {
        timer.ifPresent(Deadline::close);
        kill();
    }
}
