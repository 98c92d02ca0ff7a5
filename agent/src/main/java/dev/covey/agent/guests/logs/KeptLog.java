package dev.covey.agent.guests.logs;

import dev.covey.model.disk.DurableFiles;
import dev.covey.pki.secretfile.SecretFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The log of one instance, in a directory of its own. {@link LogArchive} guards it. */
final class KeptLog {
    private static final String ABOUT = "about";
    private static final int SEGMENT_BYTES = 8 << 20;
    private static final int SEGMENT_LINES = 200_000;

    /** A segment expires at once, so this is by how much a line can outlive the retention. */
    private static final long SEGMENT_NANOS = TimeUnit.HOURS.toNanos(6);

    /** The lines of one write have the same time, and those of the two streams may be slightly out of order. */
    private static final long MAX_DISORDER_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Path directory;
    private final List<LogSegment> segments = new ArrayList<>();
    private LogSource source;

    /** An earlier process may have left a torn end, so only segments of this one grow. */
    private boolean lastIsOpen;

    KeptLog(Path directory, LogSource source) {
        this.directory = directory;
        this.source = source;
    }

    static KeptLog load(Path directory) throws IOException {
        Path file = directory.resolve(ABOUT);
        String[] about = ((Files.exists(file) ? new String(Files.readAllBytes(file), StandardCharsets.UTF_8) : "")
                        + "\n")
                .split("\n", -1);
        var log = new KeptLog(directory, new LogSource(directory.getFileName().toString(), about[1], about[0]));
        try (Stream<Path> files = Files.list(directory)) {
            for (Path found : files.toList()) {
                LogSegment.load(found).ifPresent(log.segments::add);
            }
        }
        log.segments.sort(Comparator.comparingLong(LogSegment::firstNanos));
        return log;
    }

    LogSource source() {
        return source;
    }

    List<LogSegment> segments() {
        return List.copyOf(segments);
    }

    long lastNanos() {
        return segments.isEmpty() ? 0 : segments.getLast().lastNanos();
    }

    void describe(LogSource now) throws IOException {
        if (!now.equals(source) || segments.isEmpty()) {
            SecretFile.ensurePrivateDirectory(directory);
            Files.writeString(directory.resolve(ABOUT), now.owner() + "\n" + now.name());
            source = now;
        }
    }

    /** Adds lines. Each gets a time of its own, so that a reader can continue after any of them. */
    void append(int version, List<OutputLine> lines) throws IOException {
        List<OutputLine> rising = new ArrayList<>();
        long last = lastNanos();
        for (OutputLine line : lines) {
            if (line.nanos() < last - MAX_DISORDER_NANOS) { // the clock was set back
                write(version, rising);
                rising.clear();
                lastIsOpen = false;
                last = 0;
            }
            last = Math.max(line.nanos(), last + 1);
            rising.add(new OutputLine(last, line.error(), line.complete(), line.text()));
        }
        write(version, rising);
    }

    private void write(int version, List<OutputLine> lines) throws IOException {
        if (lines.isEmpty()) {
            return;
        }
        long nanos = lines.getFirst().nanos();
        if (lastIsOpen && !segments.isEmpty() && takes(segments.getLast(), version, nanos)) {
            segments.set(segments.size() - 1, segments.getLast().append(lines));
        } else {
            segments.add(new LogSegment(directory, nanos, version, 0, 0, 0).append(lines));
            lastIsOpen = true;
        }
    }

    private static boolean takes(LogSegment segment, int version, long nanos) {
        return segment.version() == version
                && segment.textBytes() < SEGMENT_BYTES
                && segment.lines() < SEGMENT_LINES
                && nanos - segment.firstNanos() < SEGMENT_NANOS;
    }

    /** Deletes a segment, and the directory with the last one. Returns whether any are left. */
    boolean delete(LogSegment segment) throws IOException {
        lastIsOpen &= !segment.equals(segments.getLast());
        segments.remove(segment);
        Files.deleteIfExists(segment.index());
        Files.deleteIfExists(segment.text());
        return keepIfUsed();
    }

    /** Deletes the directory unless it has a segment. Returns whether it has. */
    boolean keepIfUsed() throws IOException {
        if (segments.isEmpty()) {
            DurableFiles.deleteTree(directory);
        }
        return !segments.isEmpty();
    }
}
