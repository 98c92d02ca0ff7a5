package dev.covey.agent.guests.instances;

import com.google.protobuf.ByteString;
import dev.covey.pki.secretfile.SecretFile;
import dev.covey.runtime.task.StepLoop;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the end of each deleted container's log for a day. It keeps the logs of all containers, because only the
 * masters know which containers failed their health checks. Thread-safe; its step deletes expired logs.
 */
public final class LogArchive implements StepLoop.Step {
    /** How many lines of a log are kept at most. */
    public static final int MAX_LINES = 1_000;

    static final int MAX_BYTES = 128 << 10;
    static final int MAX_LOGS = 500;

    private static final Logger LOG = LoggerFactory.getLogger(LogArchive.class);
    private static final Duration RETENTION = Duration.ofDays(1);
    private static final Duration PRUNE_INTERVAL = Duration.ofMinutes(10);

    private final Path directory;
    private final InstantSource clock;

    /** Uses a directory, which is created with the first log. */
    public LogArchive(Path directory, InstantSource clock) {
        this.directory = directory;
        this.clock = clock;
    }

    /** Collects the last {@link #MAX_BYTES} bytes of a log. Thread-safe. */
    public static final class LogTail {
        private ByteString bytes = ByteString.EMPTY;

        /** Appends output, dropping the oldest if necessary. */
        public synchronized void append(byte[] output) {
            ByteString all = bytes.concat(ByteString.copyFrom(output));
            bytes = all.substring(Math.max(0, all.size() - MAX_BYTES));
        }

        private synchronized byte[] toBytes() {
            return bytes.toByteArray();
        }
    }

    /** Stores an instance's log, replacing an earlier one. */
    public synchronized void save(String instance, LogTail tail) throws IOException {
        SecretFile.ensurePrivateDirectory(directory);
        Path file = file(instance);
        SecretFile.write(file, tail.toBytes());
        Files.setLastModifiedTime(file, FileTime.from(clock.instant()));
        prune();
    }

    /** Returns the last lines of an instance's log, if it is kept. */
    public synchronized Optional<byte[]> read(String instance, int lines) throws IOException {
        Path file = file(instance);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        return Optional.of(lastLines(Files.readAllBytes(file), lines));
    }

    /** Returns the end of a log that has at most this many lines. */
    public static byte[] lastLines(byte[] log, int lines) {
        int start = log.length;
        int found = 0;
        while (start > 0 && found < lines) {
            start--;
            if (start > 0 && log[start - 1] == '\n') {
                found++;
            }
        }
        return Arrays.copyOfRange(log, start, log.length);
    }

    private Path file(String instance) throws IOException {
        if (!instance.matches("[a-z0-9-]{1,64}")) {
            throw new IOException("the instance id is malformed");
        }
        return directory.resolve(instance + ".log");
    }

    @Override
    public Duration step(long now) {
        prune();
        return PRUNE_INTERVAL;
    }

    private synchronized void prune() {
        File[] logs = directory.toFile().listFiles();
        if (logs == null) {
            return;
        }
        Arrays.sort(logs, Comparator.comparingLong(File::lastModified).reversed());
        long cutoff = clock.instant().minus(RETENTION).toEpochMilli();
        for (int i = 0; i < logs.length; i++) {
            if ((i >= MAX_LOGS || logs[i].lastModified() < cutoff) && !logs[i].delete()) {
                LOG.warn("cannot delete the expired log {}", logs[i]);
            }
        }
    }
}
