package dev.covey.agent.guests.logs;

import dev.covey.runtime.blob.DiskReserve;
import dev.covey.runtime.task.StepLoop;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The logs of all instances on this worker. If they outgrow their share of the disk, the service that has written most
 * loses its oldest lines. Thread-safe; its step deletes what has expired.
 */
public final class LogArchive implements StepLoop.Step {
    private static final Logger LOG = LoggerFactory.getLogger(LogArchive.class);
    private static final Duration RETENTION = Duration.ofDays(7);
    private static final Duration PRUNE_INTERVAL = Duration.ofSeconds(30);
    private static final int DISK_SHARE = 20;
    private static final long MAX_BYTES = 4L << 30;
    private static final long MIN_BYTES = 64L << 20;

    /** Each log takes some memory, and a job can have a run every minute. */
    private static final int MAX_SEGMENTS = 50_000;

    private final Path directory;
    private final InstantSource clock;
    private final long maxBytes;
    private @Nullable Map<String, KeptLog> logs;
    private Set<String> present = Set.of();
    private long bytesSincePruning;
    private volatile long changes;

    /**
     * A log at one moment.
     *
     * @param present whether its container still exists
     */
    record Snapshot(LogSource source, boolean present, List<LogSegment> segments) {}

    /** Uses a directory, which is created with the first log. */
    public LogArchive(Path directory, InstantSource clock) {
        this(directory, clock, MAX_BYTES);
    }

    LogArchive(Path directory, InstantSource clock, long maxBytes) {
        this.directory = directory;
        this.clock = clock;
        this.maxBytes = maxBytes;
    }

    private Map<String, KeptLog> logs() {
        if (logs == null) {
            logs = new HashMap<>();
            for (File entry : Objects.requireNonNullElse(directory.toFile().listFiles(), new File[0])) {
                try {
                    load(entry.toPath(), logs);
                } catch (IOException e) {
                    LOG.warn("cannot read the log {}: {}", entry, e.getMessage());
                }
            }
        }
        return logs;
    }

    private void load(Path entry, Map<String, KeptLog> all) throws IOException {
        if (Files.isDirectory(entry)) {
            KeptLog log = KeptLog.load(entry);
            if (log.keepIfUsed()) {
                all.put(log.source().instance(), log);
            }
        } else {
            // 0.2.0 kept the end of each log as one file.
            String id = entry.getFileName().toString().replaceFirst("\\.log$", "");
            byte[] text = Files.readAllBytes(entry);
            Files.delete(entry);
            keep(new LogSource(id, id, ""), text);
        }
    }

    /** Adds lines to an instance's log, as plain text. {@code version} is that of its stateful cluster, or 0. */
    public void append(LogSource source, int version, List<OutputLine> lines) throws IOException {
        appendExactly(source, version, lines.stream().map(OutputLine::plain).toList());
    }

    /** Adds lines byte for byte. */
    public synchronized void appendExactly(LogSource source, int version, List<OutputLine> lines) throws IOException {
        if (!source.instance().matches("[a-z0-9-]{1,64}")) {
            throw new IOException("the instance id is malformed");
        }
        if (lines.isEmpty()) {
            return;
        }
        KeptLog log = logs().computeIfAbsent(source.instance(), id -> new KeptLog(directory.resolve(id), source));
        log.describe(source);
        log.append(version, lines);
        changes++;
        bytesSincePruning +=
                lines.stream().mapToLong(line -> line.text().length + 16).sum();
        if (bytesSincePruning > Math.min(maxBytes, MIN_BYTES) / 4) {
            prune();
        }
    }

    /** Adds output that has no times of its own, such as that of a serial console. */
    public synchronized void keep(LogSource source, byte[] output) throws IOException {
        long now = nanos(clock.instant());
        String[] lines = new String(output, StandardCharsets.ISO_8859_1).split("\n");
        append(
                source,
                0,
                Stream.of(lines)
                        .filter(_ -> output.length > 0)
                        .map(line -> new OutputLine(now, false, true, line.getBytes(StandardCharsets.ISO_8859_1)))
                        .toList());
    }

    /** Records another name or owner of an instance that has a log. */
    public synchronized void describe(LogSource source) throws IOException {
        KeptLog log = logs().get(source.instance());
        if (log != null) {
            log.describe(source);
        }
    }

    /** Returns the time of an instance's last line; 0 if it has none. */
    public synchronized long lastNanos(String instance) {
        return Optional.ofNullable(logs().get(instance)).map(KeptLog::lastNanos).orElse(0L);
    }

    /** Names the instances whose containers exist. The last lines of those do not expire. */
    public synchronized void setPresent(Set<String> instances) {
        present = Set.copyOf(instances);
    }

    synchronized List<Snapshot> select(Predicate<LogSource> wanted) {
        return logs().values().stream()
                .filter(log -> wanted.test(log.source()))
                .map(log ->
                        new Snapshot(log.source(), present.contains(log.source().instance()), log.segments()))
                .toList();
    }

    /** Returns a number that changes with each new line. */
    long changes() {
        return changes;
    }

    /** Returns a time in nanoseconds since the epoch. */
    public static long nanos(Instant time) {
        return ChronoUnit.NANOS.between(Instant.EPOCH, time);
    }

    @Override
    public synchronized Duration step(long now) {
        try {
            prune();
        } catch (IOException e) {
            LOG.warn("cannot delete an old log: {}", e.getMessage());
        }
        return PRUNE_INTERVAL;
    }

    private record Entry(KeptLog log, LogSegment segment) {}

    /** The segments of one service or single instance, oldest first. */
    private static final class Share {
        final Queue<Entry> entries = new PriorityQueue<>(
                Comparator.comparingLong(entry -> entry.segment().lastNanos()));
        long bytes;
    }

    private void prune() throws IOException {
        bytesSincePruning = 0;
        long expired = nanos(clock.instant().minus(RETENTION));
        Map<String, Share> shares = new HashMap<>();
        for (KeptLog log : List.copyOf(logs().values())) {
            LogSource source = log.source();
            for (LogSegment segment : log.segments()) {
                if (segment.lastNanos() < expired
                        && !(segment.lastNanos() == log.lastNanos() && present.contains(source.instance()))) {
                    delete(new Entry(log, segment));
                } else {
                    Share share = shares.computeIfAbsent(
                            source.owner().isEmpty() ? source.instance() : source.owner(), _ -> new Share());
                    share.entries.add(new Entry(log, segment));
                    share.bytes += segment.diskBytes();
                }
            }
        }
        evict(shares.values());
    }

    private void evict(Collection<Share> shares) throws IOException {
        long bytes = shares.stream().mapToLong(share -> share.bytes).sum();
        int segments = shares.stream().mapToInt(share -> share.entries.size()).sum();
        long limit = limit(bytes);
        Queue<Share> largestFirst = new PriorityQueue<>(Comparator.comparingLong(share -> -share.bytes));
        largestFirst.addAll(shares);
        for (; bytes > limit || segments > MAX_SEGMENTS; segments--) {
            Share share = largestFirst.remove();
            Entry oldest = share.entries.remove();
            delete(oldest);
            bytes -= oldest.segment().diskBytes();
            share.bytes -= oldest.segment().diskBytes();
            largestFirst.add(share);
        }
    }

    /** Logs also give way if the disk has reached its reserve. */
    private long limit(long usedBytes) {
        File disk = directory.toFile();
        long beforeReserve = usedBytes + disk.getUsableSpace() - DiskReserve.bytes(disk.getTotalSpace());
        return Math.min(maxBytes, Math.max(MIN_BYTES, Math.min(disk.getTotalSpace() / DISK_SHARE, beforeReserve)));
    }

    private void delete(Entry entry) throws IOException {
        if (!entry.log().delete(entry.segment())) {
            logs().remove(entry.log().source().instance());
        }
    }
}
