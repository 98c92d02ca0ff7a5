package dev.covey.agent.guests.logs;

import dev.covey.wire.v1.SearchLogs;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Reads some of the archive's logs in order of time. Each call goes on where the last has ended. For one thread. */
public final class LogCursor {
    /** Receives a line and the name of its instance. */
    @FunctionalInterface
    public interface Sink {
        void accept(String instance, OutputLine line) throws IOException;
    }

    private final LogArchive archive;
    private final Predicate<LogSource> sources;
    private final SearchLogs query;
    private final int version;
    private final Optional<LinePattern> pattern;
    private final BooleanSupplier cancelled;

    /** How many lines of each segment were considered, by the path of its text. */
    private Map<Path, Integer> positions = Map.of();

    private OptionalLong seenChanges = OptionalLong.empty();

    /** The chosen lines of a segment. */
    private record Part(LogArchive.Snapshot log, LogSegment segment, BitSet lines) {}

    /**
     * Prepares a query.
     *
     * @param version reads only what this version of a stateful cluster has written; 0 for all. Other instances have no
     *     versions
     * @throws IOException if its pattern is invalid
     */
    public LogCursor(LogArchive archive, SearchLogs query, int version, BooleanSupplier cancelled) throws IOException {
        Set<String> owners = Set.copyOf(query.getOwnersList());
        this.archive = archive;
        this.sources = source -> owners.contains(source.owner())
                || source.instance().equals(query.getInstance())
                || source.name().equalsIgnoreCase(query.getInstance());
        this.query = query;
        this.version = version;
        this.cancelled = cancelled;
        this.pattern = Optional.of(new LinePattern(query.getPattern(), query.getIgnoreCase()))
                .filter(each -> !each.expression().isEmpty());
        if (pattern.isPresent()) {
            pattern.get().check();
        }
    }

    /** Returns whether the archive has any of the logs. */
    public boolean hasLogs() {
        return !archive.select(sources).isEmpty();
    }

    /** Passes on the lines that no earlier call has seen. The limit on lines applies to the first call. */
    public void read(Sink sink) throws IOException {
        boolean first = seenChanges.isEmpty();
        OptionalLong changes = OptionalLong.of(archive.changes());
        if (changes.equals(seenChanges)) {
            return;
        }
        seenChanges = changes;
        List<Part> parts = unread();
        if (pattern.isPresent()) {
            Function<Part, String> file =
                    part -> part.segment().text().toAbsolutePath().toString();
            Map<String, IntStream.Builder> matches =
                    pattern.get().matches(parts.stream().map(file).toList(), cancelled);
            parts.removeIf(part -> !matches.containsKey(file.apply(part)));
            for (Part part : parts) {
                part.lines()
                        .and(part.segment()
                                .linesAt(Objects.requireNonNull(matches.get(file.apply(part)))
                                        .build()));
            }
        }
        if (first && query.hasLines()) {
            for (List<Part> group : parts.stream()
                    .collect(Collectors.groupingBy(
                            part -> part.log().present() ? part.log().source().instance() : ""))
                    .values()) {
                keepLast(group, query.getLines());
            }
        }
        merge(parts.stream().filter(part -> !part.lines().isEmpty()).toList(), sink);
    }

    private List<Part> unread() throws IOException {
        long until = query.getUntilNanos() == 0 ? Long.MAX_VALUE : query.getUntilNanos();
        Map<Path, Integer> before = positions;
        positions = new HashMap<>();
        List<Part> parts = new ArrayList<>();
        for (LogArchive.Snapshot log : archive.select(sources)) {
            for (LogSegment segment : log.segments()) {
                positions.put(segment.text(), segment.lines());
                int position = before.getOrDefault(segment.text(), 0);
                if (position < segment.lines()
                        && (version == 0 || segment.version() == 0 || segment.version() == version)) {
                    int from = Math.max(position, firstFrom(segment, query.getSinceNanos()));
                    int to = firstFrom(segment, until);
                    parts.add(new Part(log, segment, new BitSet()));
                    parts.getLast().lines().set(Math.min(from, to), to);
                }
            }
        }
        parts.removeIf(part -> part.lines().isEmpty());
        return parts;
    }

    private static int firstFrom(LogSegment segment, long nanos) throws IOException {
        if (nanos <= segment.firstNanos() || nanos > segment.lastNanos()) {
            return nanos <= segment.firstNanos() ? 0 : segment.lines();
        }
        try (LogSegment.Reader reader = segment.open()) {
            return reader.firstFrom(nanos);
        } catch (NoSuchFileException _) {
            return segment.lines();
        }
    }

    private static void keepLast(List<Part> parts, int count) throws IOException {
        Queue<Long> newest = new PriorityQueue<>();
        for (Part part : parts.stream()
                .sorted(Comparator.comparingLong(each -> -each.segment().lastNanos()))
                .toList()) {
            if (count > 0
                    && !part.lines().isEmpty()
                    && (newest.size() < count || part.segment().lastNanos() > newest.element())) {
                addTimes(part, count, newest);
            }
        }
        long cutoff = newest.isEmpty() ? Long.MAX_VALUE : newest.element();
        for (Part part : parts) {
            part.lines().clear(0, firstFrom(part.segment(), cutoff));
        }
    }

    private static void addTimes(Part part, int count, Queue<Long> newest) throws IOException {
        try (LogSegment.Reader reader = part.segment().open()) {
            int line = part.lines().length() - 1;
            for (int taken = 0;
                    line >= 0 && taken < count;
                    taken++, line = part.lines().previousSetBit(line - 1)) {
                newest.add(reader.nanos(line));
            }
        } catch (NoSuchFileException _) {
            return;
        }
        while (newest.size() > count) {
            newest.remove();
        }
    }

    /** A part that is being read. */
    private record Head(Part part, LogSegment.Reader reader, int line) {
        long nanos() {
            return reader.nanos(line);
        }
    }

    /** It opens a part only when its time has come, because a job can have thousands. */
    private void merge(List<Part> parts, Sink sink) throws IOException {
        Queue<Part> waiting = new PriorityQueue<>(
                Comparator.comparingLong(part -> part.segment().firstNanos()));
        waiting.addAll(parts);
        Queue<Head> open = new PriorityQueue<>(Comparator.comparingLong(Head::nanos));
        try {
            while (!(waiting.isEmpty() && open.isEmpty()) && !cancelled.getAsBoolean()) {
                if (!waiting.isEmpty()
                        && (open.isEmpty()
                                || waiting.element().segment().firstNanos()
                                        <= open.element().nanos())) {
                    start(waiting.remove()).ifPresent(open::add);
                } else {
                    Head head = open.element();
                    sink.accept(head.part().log().source().name(), head.reader().line(head.line()));
                    advance(open.remove()).ifPresent(open::add);
                }
            }
        } finally {
            open.forEach(head -> head.reader().close());
        }
    }

    private static Optional<Head> start(Part part) throws IOException {
        try {
            return Optional.of(
                    new Head(part, part.segment().open(), part.lines().nextSetBit(0)));
        } catch (NoSuchFileException _) {
            return Optional.empty();
        }
    }

    private static Optional<Head> advance(Head head) {
        int next = head.part().lines().nextSetBit(head.line() + 1);
        if (next < 0) {
            head.reader().close();
            return Optional.empty();
        }
        return Optional.of(new Head(head.part(), head.reader(), next));
    }
}
