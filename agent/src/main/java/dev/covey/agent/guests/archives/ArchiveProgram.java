package dev.covey.agent.guests.archives;

import dev.covey.agent.platform.host.PipeSize;
import dev.covey.runtime.process.ExternalProgram;
import dev.covey.runtime.process.RunningProgram;
import dev.covey.runtime.process.TimeLimit;
import dev.covey.runtime.task.TaskRunner;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A running program that reads or writes archives. Closing it kills it. For one thread. */
final class ArchiveProgram implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(ArchiveProgram.class);
    private static final int MAX_ERROR_BYTES = 600;
    private static final int MAX_OUTPUT_BYTES = 64 << 20;
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(200);

    /** restic retries an unreachable repository for a quarter of an hour, and then says why it failed. */
    private static final TimeLimit LIMIT = TimeLimit.withoutProgress(Duration.ofHours(1));

    private final RunningProgram process;
    private final String name;
    private final Path errors;
    private final TaskRunner.Cancel watch;
    private volatile boolean abandoned;

    /**
     * Starts a program.
     *
     * @param scratch holds its error messages
     * @param abandon says when nobody waits for the result any longer
     */
    ArchiveProgram(ExternalProgram program, Path scratch, TaskRunner tasks, BooleanSupplier abandon)
            throws IOException {
        name = program.name();
        errors = Files.createTempFile(scratch, "errors", "");
        RunningProgram started = program.errorsTo(Redirect.to(errors.toFile())).start(LIMIT);
        process = started;
        watch = tasks.every(CHECK_INTERVAL, () -> {
            if (abandon.getAsBoolean()) {
                abandoned = true;
                started.kill();
            }
        });
    }

    /** restic works on a megabyte at a time, and would otherwise take turns with the thread that reads or feeds it. */
    ArchiveProgram withLargePipes() {
        try {
            PipeSize.enlarge(process.pid(), 0);
            PipeSize.enlarge(process.pid(), 1);
        } catch (IOException e) {
            LOG.debug("the pipes of {} keep their size: {}", name, e.getMessage());
        }
        return this;
    }

    OutputStream input() {
        return process.input();
    }

    /** Returns the output, which ends with an exception unless the program succeeds. */
    InputStream output() {
        return new CheckedInput(
                process.output(),
                count -> {
                    if (count < 0) {
                        awaitSuccess();
                    }
                },
                this);
    }

    /** Returns the whole output of a program that succeeds. */
    byte[] result() throws IOException {
        InputStream output = output();
        byte[] all = output.readNBytes(MAX_OUTPUT_BYTES);
        if (output.read() >= 0) {
            throw new IOException("The answer is larger than 64 MiB.");
        }
        return all;
    }

    /** Waits for the program's end, and throws its last words if it failed. */
    void awaitSuccess() throws IOException {
        int code = process.awaitExit();
        if (code == 0) {
            return;
        }
        String printed;
        try (InputStream in = Files.newInputStream(errors)) {
            in.skipNBytes(Math.max(0, Files.size(errors) - MAX_ERROR_BYTES));
            printed = new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
        if (printed.isBlank()) {
            printed = "%s has ended with exit code %d.".formatted(name, code);
        }
        if (printed.contains("wrong password")) {
            throw new IOException("The passphrase is wrong for this repository.");
        }
        throw new IOException(((abandoned ? "There was no answer in time. " : "") + printed.replace("Fatal: ", ""))
                .replaceAll("\\s+", " ")
                .strip());
    }

    @Override
    public void close() throws IOException {
        watch.cancel();
        process.close();
        Files.deleteIfExists(errors);
    }
}
