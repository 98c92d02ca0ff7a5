package dev.covey.e2e.lab;

import dev.covey.node.fixtures.ShellRunner;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** A program that goes on running on a host. */
public final class RunningProcess implements AutoCloseable {

    private final Process process;
    private final Path log;

    RunningProcess(Process process, Path log) {
        this.process = process;
        this.log = log;
    }

    /** What it has printed so far. */
    public String output() {
        try {
            return Files.readString(log);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns a process below this one whose program ends with the suffix. */
    Optional<ProcessHandle> descendant(String suffix) {
        return process.descendants()
                .filter(each -> each.info().command().orElse("").endsWith(suffix))
                .findFirst();
    }

    /** True until it has ended. */
    public boolean alive() {
        return process.isAlive();
    }

    /** Waits for its end, at most as long as the bound; returns its exit code. */
    public int await(Duration bound) {
        try {
            if (!process.waitFor(bound.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new IllegalStateException("still running after " + bound + ":\n" + output());
            }
            return process.exitValue();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** Sends a signal, such as {@code KILL}, to the program itself. */
    public void signal(String signal) {
        process.descendants().forEach(p -> ShellRunner.may("kill", "-" + signal, String.valueOf(p.pid())));
        // What entered the host for it (nsenter of util-linux) stops with it and, when it goes on,
        // has it go on, too; stopped, it would not notice its end.
        if (!signal.equals("STOP")) {
            ShellRunner.may("kill", "-CONT", String.valueOf(process.pid()));
        }
    }

    /** Lets only the JVM go on after {@code STOP}; the programs that it started wait for {@code CONT}. */
    public void resumeJava() {
        ShellRunner.must(
                "kill",
                "-CONT",
                String.valueOf(descendant("/java").orElseThrow().pid()));
    }

    /** Ends it at once. */
    @Override
    public void close() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
    }
}
