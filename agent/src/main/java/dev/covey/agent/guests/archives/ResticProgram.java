package dev.covey.agent.guests.archives;

import dev.covey.agent.platform.requests.TaskException;
import dev.covey.model.json.Json;
import dev.covey.runtime.process.ExternalProgram;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.wire.v1.RepositoryAccess;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Runs restic on one repository. A command waits while another process has locked the repository, and removes the lock
 * of one that has died.
 *
 * @param cache restic's copy of the repository's indexes
 */
record ResticProgram(RepositoryAccess access, ArchiveWorkspace work, Path cache, InstantSource clock) {
    /** restic renews its lock every five minutes. By itself, it removes that of another machine only after thirty. */
    static final Duration ABANDONED_AFTER = Duration.ofMinutes(7);

    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(5);
    private static final long MAX_TRIES = Duration.ofMinutes(15).dividedBy(RETRY_INTERVAL);

    /** More than a pipe takes while restic fails to get its lock. */
    private static final int UNREAD_INPUT_BYTES = 2 << 20;

    @FunctionalInterface
    private interface Attempt {
        byte[] run() throws IOException;
    }

    /** Runs a command to its end, and returns its output. */
    byte[] run(List<String> arguments) throws IOException {
        return runIn(work.directory(), arguments);
    }

    byte[] run(String... arguments) throws IOException {
        return run(List.of(arguments));
    }

    /** The same in a working directory. */
    byte[] runIn(Path directory, List<String> arguments) throws IOException {
        return whenUnlocked(() -> {
            try (ArchiveProgram restic = work.start(command(arguments).directory(directory))) {
                return restic.result();
            }
        });
    }

    /** The same with an input. */
    byte[] feed(InputStream input, List<String> arguments) throws IOException {
        InputStream repeatable = new BufferedInputStream(input, ArchiveFormat.BLOCK_BYTES);
        repeatable.mark(UNREAD_INPUT_BYTES);
        return whenUnlocked(() -> {
            repeatable.reset();
            try (ArchiveProgram restic = work.start(command(arguments)).withLargePipes()) {
                byte[] buffer = new byte[ArchiveFormat.BLOCK_BYTES];
                for (int count = repeatable.read(buffer); count >= 0; count = repeatable.read(buffer)) {
                    write(restic, buffer, count);
                }
                restic.input().close();
                return restic.result();
            }
        });
    }

    private static void write(ArchiveProgram restic, byte[] buffer, int count) throws IOException {
        try {
            restic.input().write(buffer, 0, count);
            restic.input().flush();
        } catch (IOException e) {
            restic.awaitSuccess(); // its own message says more than a broken pipe
            throw new IOException("restic has ended before it had read the archive.", e);
        }
    }

    /** Starts a command that takes no lock, and returns its output, which ends with an exception unless it succeeds. */
    InputStream open(List<String> arguments) throws IOException {
        return work.start(command(arguments)).withLargePipes().output();
    }

    private byte[] whenUnlocked(Attempt attempt) throws IOException {
        for (int tries = 1; ; tries++) {
            try {
                return attempt.run();
            } catch (IOException e) {
                if (tries == MAX_TRIES || !TaskException.reason(e).contains("already locked")) {
                    throw e;
                }
            }
            work.check();
            if (!removeAbandonedLocks()) {
                TaskRunner.pause(RETRY_INTERVAL);
            }
        }
    }

    /** Returns whether no lock is left. restic can remove either those that it knows to be stale, or all. */
    boolean removeAbandonedLocks() throws IOException {
        run("unlock");
        List<String> locks = new String(run("list", "locks", "--no-lock", "--quiet"), StandardCharsets.UTF_8)
                .lines()
                .toList();
        if (!locks.stream().allMatch(this::isAbandoned)) {
            return false;
        }
        if (!locks.isEmpty()) {
            run("unlock", "--remove-all");
        }
        return true;
    }

    private boolean isAbandoned(String lock) {
        try {
            String renewed = Json.readTree(run("cat", "lock", lock, "--no-lock", "--quiet"))
                    .required("time")
                    .asString();
            return Instant.parse(renewed).plus(ABANDONED_AFTER).isBefore(clock.instant());
        } catch (IOException e) {
            return false; // its process has just renewed it under another name, or has ended
        }
    }

    private ExternalProgram command(List<String> arguments) throws IOException {
        return work.command(
                        "restic",
                        Stream.concat(Stream.of("restic"), arguments.stream()).toList())
                .variables(Map.of(
                        "RESTIC_REPOSITORY", access.getLocation(),
                        "RESTIC_PASSWORD", access.getPassphrase(),
                        "RESTIC_CACHE_DIR", cache.toString(),
                        "AWS_DEFAULT_REGION", access.getRegion(),
                        "AWS_ACCESS_KEY_ID", access.getAccessKey(),
                        "AWS_SECRET_ACCESS_KEY", access.getSecretKey()));
    }

    @Override
    public String toString() {
        return access.getLocation();
    }
}
