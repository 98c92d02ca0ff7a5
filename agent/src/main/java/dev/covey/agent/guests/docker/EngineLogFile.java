package dev.covey.agent.guests.docker;

import dev.covey.agent.guests.logs.LineSplitter;
import dev.covey.agent.guests.logs.LogArchive;
import dev.covey.agent.guests.logs.OutputLine;
import dev.covey.model.ProblemException;
import dev.covey.model.json.Json;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Copies the lines of one container's log file into the archive. It keeps the file open, so it also gets the end of a
 * file that the engine has just rotated. For one thread at a time.
 */
final class EngineLogFile implements Closeable {
    /** A longer line is kept in pieces. */
    private static final int MAX_LINE_BYTES = 32 << 10;

    private static final int BATCH_BYTES = 512 << 10;
    private static final String GAP = "[covey: lines are missing here, which were written while the agent was stopped]";

    /** How an engine writes a line. */
    enum Format {
        /** {@code TIME STREAM F TEXT}, with P instead of F if the line goes on. */
        PODMAN,
        /** A JSON object with log, stream and time. */
        DOCKER
    }

    /** Receives complete batches of lines. */
    @FunctionalInterface
    interface Target {
        void append(List<OutputLine> lines) throws IOException;
    }

    private final Path file;
    private final Format format;
    private final Target target;
    private final List<OutputLine> batch = new ArrayList<>();

    /** The beginnings of lines that go on, by whether they are from standard error. */
    private final Map<Boolean, OutputLine> unfinished = new TreeMap<>();

    private @Nullable FileChannel channel;
    private @Nullable Object fileKey;
    private long position;
    private int batchBytes;

    /** The archive has the lines up to this time from an earlier agent. */
    private long knownNanos;

    /** Whether the first line of the file should be one of those. */
    private boolean beginsKnown;

    private String lastTime = "";
    private long lastNanos;

    /** Continues after the archive's last line, which an earlier container of the instance may have written. */
    EngineLogFile(Path file, Format format, Instant created, long knownNanos, Target target) {
        this.beginsKnown = knownNanos > LogArchive.nanos(created);
        this.file = file;
        this.format = format;
        this.knownNanos = knownNanos;
        this.target = target;
    }

    /**
     * Copies what is new, and returns how many bytes that was. A line without an end follows once nothing else does.
     */
    long copy() throws IOException {
        try {
            long bytes = read();
            if (bytes == 0) {
                batch.addAll(unfinished.values());
                unfinished.clear();
            }
            return bytes;
        } finally {
            knownNanos = 0;
            flush();
        }
    }

    private long read() throws IOException {
        long bytes = 0;
        BasicFileAttributes now;
        try {
            now = Files.readAttributes(file, BasicFileAttributes.class);
        } catch (NoSuchFileException _) {
            return drain(); // the container has never run, or is being deleted
        }
        if (channel == null) {
            Path previous = file.resolveSibling(file.getFileName() + ".1");
            if (Files.exists(previous)) {
                open(previous);
            }
        }
        if (!Objects.equals(fileKey, now.fileKey()) || now.size() < position) {
            bytes = drain();
            open(file);
            fileKey = now.fileKey();
        }
        return bytes + (now.size() > position ? drain() : 0);
    }

    private void open(Path next) throws IOException {
        close();
        channel = FileChannel.open(next);
        position = 0;
    }

    private long drain() throws IOException {
        if (channel == null) {
            return 0;
        }
        long bytes = LineSplitter.split(Channels.newInputStream(channel.position(position)), this::take);
        position += bytes;
        return bytes;
    }

    private void take(byte[] buffer, int from, int to) throws IOException {
        OutputLine piece;
        try {
            piece = format == Format.PODMAN ? ofPodman(buffer, from, to) : ofDocker(buffer, from, to);
        } catch (DateTimeException | ProblemException _) {
            return; // what a power cut has left
        }
        if (beginsKnown && piece.nanos() > knownNanos) {
            batch.add(new OutputLine(piece.nanos(), true, true, Json.utf8(GAP)));
        }
        beginsKnown = false;
        if (piece.nanos() <= knownNanos) {
            return;
        }
        OutputLine begun = unfinished.remove(piece.error());
        if (begun != null) {
            byte[] joined = Arrays.copyOf(begun.text(), begun.text().length + piece.text().length);
            System.arraycopy(piece.text(), 0, joined, begun.text().length, piece.text().length);
            piece = new OutputLine(piece.nanos(), piece.error(), piece.complete(), joined);
        }
        if (!piece.complete() && piece.text().length < MAX_LINE_BYTES) {
            unfinished.put(piece.error(), piece);
            return;
        }
        batch.add(piece);
        batchBytes += to - from;
        if (batchBytes >= BATCH_BYTES) {
            flush();
        }
    }

    private OutputLine ofPodman(byte[] line, int from, int to) {
        int time = LineSplitter.indexOf(line, from, to, ' ');
        int text = time + " stdout F ".length();
        if (text > to) {
            throw new DateTimeException("the line is too short");
        }
        return new OutputLine(
                nanos(new String(line, from, time - from, StandardCharsets.US_ASCII)),
                line[time + " std".length()] == 'e',
                line[text - 2] == 'F',
                Arrays.copyOfRange(line, text, to));
    }

    private OutputLine ofDocker(byte[] line, int from, int to) {
        JsonNode entry = Json.readTree(Arrays.copyOfRange(line, from, to));
        String text = entry.path("log").asString("");
        boolean complete = text.endsWith("\n");
        return new OutputLine(
                nanos(entry.path("time").asString("")),
                entry.path("stream").asString("").equals("stderr"),
                complete,
                text.substring(0, text.length() - (complete ? 1 : 0)).getBytes(StandardCharsets.UTF_8));
    }

    /** The lines of one write have the same time. */
    private long nanos(String time) {
        if (!time.equals(lastTime)) {
            lastNanos = LogArchive.nanos(Instant.parse(time));
            lastTime = time;
        }
        return lastNanos;
    }

    /** Lines that do not fit on the disk are dropped. */
    private void flush() throws IOException {
        List<OutputLine> lines = List.copyOf(batch);
        batch.clear();
        batchBytes = 0;
        if (!lines.isEmpty()) {
            target.append(lines);
        }
    }

    @Override
    public void close() throws IOException {
        if (channel != null) {
            channel.close();
        }
    }
}
