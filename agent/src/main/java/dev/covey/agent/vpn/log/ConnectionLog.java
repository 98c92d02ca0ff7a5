package dev.covey.agent.vpn.log;

import dev.covey.model.disk.DurableFiles;
import dev.covey.wire.AccountNumbers;
import dev.covey.wire.v1.ConnectionReport;
import dev.covey.wire.v1.SearchConnections;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the destinations of users' connections in files, one series for each inbound that asks for it. A line is
 * {@code SECOND USER DESTINATION}. Thread-safe; {@link #configure} and {@link #record} never wait for the disk.
 */
public final class ConnectionLog {

    /** How often to call {@link #flush}. A user's connections to one destination in that time make one line. */
    public static final Duration FLUSH_INTERVAL = Duration.ofSeconds(5);

    /** The usual bound on all files together. */
    public static final long MAX_BYTES = 256 << 20;

    private static final Logger LOG = LoggerFactory.getLogger(ConnectionLog.class);
    private static final Pattern FILE = Pattern.compile("([0-9]{1,12})\\.([a-z0-9-]+)");
    private static final int MAX_PENDING = 20_000;

    /** A file takes this share of the retention and of the space at most, because only whole files are deleted. */
    private static final int SEGMENTS = 24;

    private record Visit(String inbound, long user, String destination) {}

    private record Segment(Path file, long start, String inbound, long bytes) {}

    private final Path directory;
    private final InstantSource clock;
    private final long maxBytes;
    private final Map<Visit, Long> pending = new ConcurrentHashMap<>();
    private volatile Map<String, Duration> retention = Map.of();
    private volatile boolean configured;
    private volatile Optional<String> warning = Optional.empty();

    /** Creates a log that records nothing yet. It creates the directory for its first line. */
    public ConnectionLog(Path directory, InstantSource clock, long maxBytes) {
        this.directory = directory;
        this.clock = clock;
        this.maxBytes = maxBytes;
    }

    /** Sets how long lines are kept, by inbound id. The next flush erases the logs of all other inbounds. */
    public void configure(Map<String, Duration> byInbound) {
        retention = Map.copyOf(byInbound);
        configured = true;
    }

    /**
     * Notes a new connection, if its inbound has a log.
     *
     * @param destination as in {@code tcp:example.org:443}; the user chooses it, and a malformed one is left out
     */
    public void record(String inbound, long user, String destination) {
        if (retention.containsKey(inbound)
                && pending.size() < MAX_PENDING
                && ConnectionLogSearch.isDestination(destination)) {
            pending.putIfAbsent(new Visit(inbound, AccountNumbers.user(user), destination), now());
        }
    }

    /** Writes new lines and deletes expired ones. Returns whether it needs to run again. */
    public synchronized boolean flush() {
        if (!configured) {
            return false;
        }
        try {
            // Deleting comes first as well, because a full disk fails the writes.
            prune();
            if (!pending.isEmpty()) {
                write();
                prune();
            }
            warning = Optional.empty();
        } catch (IOException e) {
            LOG.debug("cannot update the connection log", e);
            warning =
                    Optional.of("The node cannot update its connection log (" + e.getMessage() + "). Check the disk.");
        }
        return !retention.isEmpty() || warning.isPresent();
    }

    /** Returns why the last flush failed. */
    public Optional<String> warning() {
        return warning;
    }

    /** Answers a master's question. */
    public ConnectionReport search(SearchConnections request) throws IOException {
        ConnectionLogSearch search = new ConnectionLogSearch(request, now());
        if (!retention.containsKey(request.getInbound())) {
            return search.report();
        }
        flush();
        List<Segment> segments = segmentsOf(request.getInbound());
        for (int i = 0; i < segments.size(); i++) {
            long end = i + 1 < segments.size() ? segments.get(i + 1).start() : now();
            if (search.needs(segments.get(i).start(), end)) {
                read(segments.get(i), search);
            }
        }
        return search.report();
    }

    private static void read(Segment segment, ConnectionLogSearch search) throws IOException {
        try (Stream<String> lines = Files.lines(segment.file(), StandardCharsets.ISO_8859_1)) {
            lines.forEach(search::take);
        } catch (NoSuchFileException _) {
            // It has just expired.
        }
    }

    private void write() throws IOException {
        Map<Visit, Long> batch = Map.copyOf(pending);
        batch.keySet().forEach(pending::remove);
        Map<String, StringBuilder> texts = new TreeMap<>();
        // The line break comes first, so that a line torn by a power failure does not spoil the next.
        batch.forEach((visit, second) -> texts.computeIfAbsent(visit.inbound(), _ -> new StringBuilder())
                .append("\n" + second + " " + visit.user() + " " + visit.destination()));
        long first = Collections.min(batch.values());
        DurableFiles.createPrivateDirectories(directory);
        for (Map.Entry<String, StringBuilder> text : texts.entrySet()) {
            Files.writeString(
                    fileFor(text.getKey(), first),
                    text.getValue(),
                    StandardOpenOption.APPEND,
                    StandardOpenOption.DSYNC);
        }
    }

    private Path fileFor(String inbound, long second) throws IOException {
        Path file = segmentsOf(inbound).reversed().stream()
                .findFirst()
                .filter(last -> last.start() <= second && second - last.start() < secondsKept(inbound) / SEGMENTS)
                .filter(last -> last.bytes() < maxBytes / SEGMENTS)
                .map(Segment::file)
                .orElse(directory.resolve(second + "." + inbound));
        if (!Files.exists(file)) {
            DurableFiles.write(file, new byte[0]);
        }
        return file;
    }

    private void prune() throws IOException {
        long bytes = 0;
        for (Segment segment : segments().reversed()) {
            // A clock that was set back leaves files from the future.
            boolean expired = Math.abs(now() - segment.start()) >= secondsKept(segment.inbound());
            bytes += expired ? 0 : segment.bytes();
            if (expired || bytes > maxBytes) {
                DurableFiles.delete(segment.file());
            }
        }
    }

    private List<Segment> segmentsOf(String inbound) throws IOException {
        return segments().stream()
                .filter(each -> each.inbound().equals(inbound))
                .toList();
    }

    /** Returns all files, the oldest first. */
    private synchronized List<Segment> segments() throws IOException {
        List<Segment> segments = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
            for (Path file : files) {
                Matcher name = FILE.matcher(String.valueOf(file.getFileName()));
                if (name.matches()) {
                    segments.add(new Segment(file, Long.parseLong(name.group(1)), name.group(2), Files.size(file)));
                }
            }
        } catch (NoSuchFileException _) {
            // Nothing was ever logged.
        }
        segments.sort(Comparator.comparingLong(Segment::start).thenComparing(Segment::inbound));
        return segments;
    }

    private long secondsKept(String inbound) {
        return retention.getOrDefault(inbound, Duration.ZERO).toSeconds();
    }

    private long now() {
        return clock.instant().getEpochSecond();
    }
}
