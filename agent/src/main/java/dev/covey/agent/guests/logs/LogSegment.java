package dev.covey.agent.guests.logs;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * A part of an instance's log, as two files that only grow. {@code NANOS-VERSION.log} has nothing but the lines, so
 * that grep can search it. {@code NANOS-VERSION.idx} has twelve bytes for each line: its time, where it ends, and two
 * flags. Times rise within a segment. Neither file is synced, so a power cut can cost the last lines. Immutable.
 *
 * @param version of the stateful cluster that wrote it; 0 for any other instance
 */
record LogSegment(Path directory, long firstNanos, int version, long lastNanos, int lines, int textBytes) {
    private static final Pattern INDEX_NAME = Pattern.compile("([0-9]{1,19})-([0-9]{1,9})\\.idx");
    private static final int ENTRY_BYTES = 12;
    private static final int ERROR = 1 << 31;
    private static final int INCOMPLETE = 1 << 30;
    private static final int OFFSET = INCOMPLETE - 1;

    /** Reads what a segment holds; empty if the file is no index, or has no line. */
    static Optional<LogSegment> load(Path index) throws IOException {
        Matcher name = INDEX_NAME.matcher(index.getFileName().toString());
        if (!name.matches()) {
            return Optional.empty();
        }
        long first = Long.parseLong(name.group(1));
        int version = Integer.parseInt(name.group(2));
        Path directory = index.resolveSibling("");
        int textBytes = (int) new LogSegment(directory, first, version, 0, 0, 0)
                .text()
                .toFile()
                .length();
        int lines = (int) (Files.size(index) / ENTRY_BYTES);
        if (textBytes == 0) {
            return Optional.empty();
        }
        try (Reader reader = new LogSegment(directory, first, version, 0, lines, textBytes).open()) {
            // After a power cut, the last entries can be zeros, or lack their text.
            while (lines > 0 && (reader.nanos(lines - 1) < first || reader.end(lines - 1) > textBytes)) {
                lines--;
            }
            return lines == 0
                    ? Optional.empty()
                    : Optional.of(new LogSegment(
                            directory, first, version, reader.nanos(lines - 1), lines, reader.end(lines - 1)));
        }
    }

    Path text() {
        return directory.resolve(firstNanos + "-" + version + ".log");
    }

    Path index() {
        return directory.resolve(firstNanos + "-" + version + ".idx");
    }

    /** Returns what it takes on the disk, including the blocks that its files and its directory begin. */
    long diskBytes() {
        return textBytes + (long) lines * ENTRY_BYTES + (16 << 10);
    }

    /** Adds lines whose times rise, and returns the longer segment. */
    LogSegment append(List<OutputLine> more) throws IOException {
        ByteBuffer text = ByteBuffer.allocate(
                more.stream().mapToInt(line -> line.text().length + 1).sum());
        ByteBuffer index = ByteBuffer.allocate(more.size() * ENTRY_BYTES);
        for (OutputLine line : more) {
            text.put(line.text()).put((byte) '\n');
            index.putLong(line.nanos())
                    .putInt((textBytes + text.position())
                            | (line.error() ? ERROR : 0)
                            | (line.complete() ? 0 : INCOMPLETE));
        }
        write(text(), text.flip(), textBytes);
        write(index(), index.flip(), (long) lines * ENTRY_BYTES);
        return new LogSegment(
                directory, firstNanos, version, more.getLast().nanos(), lines + more.size(), textBytes + text.limit());
    }

    /** It overwrites what a failed write has left. */
    private static void write(Path file, ByteBuffer bytes, long position) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            while (bytes.hasRemaining()) {
                channel.write(bytes, position + bytes.position());
            }
        }
    }

    /** Returns the numbers of the lines that begin at some offsets of the text; none if it has expired meanwhile. */
    BitSet linesAt(IntStream offsets) throws IOException {
        BitSet found = new BitSet();
        try (Reader reader = open()) {
            offsets.forEach(offset -> found.set(reader.first(line -> reader.end(line) > offset)));
        } catch (NoSuchFileException _) {
            found.clear();
        }
        return found;
    }

    /** Maps its files. Throws {@link NoSuchFileException} if it has expired meanwhile. */
    Reader open() throws IOException {
        @SuppressWarnings("MustBeClosedChecker") // the reader closes it
        Arena arena = Arena.ofConfined();
        try {
            return new Reader(arena, map(index(), (long) lines * ENTRY_BYTES, arena), map(text(), textBytes, arena));
        } catch (IOException e) {
            arena.close();
            throw e;
        }
    }

    private static ByteBuffer map(Path file, long bytes, Arena arena) throws IOException {
        try (FileChannel channel = FileChannel.open(file)) {
            return channel.map(FileChannel.MapMode.READ_ONLY, 0, bytes, arena).asByteBuffer();
        }
    }

    /** Reads lines by their numbers, from 0. For the thread that has opened it. */
    record Reader(Arena arena, ByteBuffer index, ByteBuffer text) implements AutoCloseable {
        long nanos(int line) {
            return index.getLong(line * ENTRY_BYTES);
        }

        private int entry(int line) {
            return index.getInt(line * ENTRY_BYTES + Long.BYTES);
        }

        private int end(int line) {
            return line < 0 ? 0 : entry(line) & OFFSET;
        }

        OutputLine line(int line) {
            int end = Math.min(end(line), text.limit());
            int start = Math.min(end(line - 1), end);
            byte[] bytes = new byte[Math.max(0, end - start - 1)];
            text.get(start, bytes);
            return new OutputLine(nanos(line), (entry(line) & ERROR) != 0, (entry(line) & INCOMPLETE) == 0, bytes);
        }

        /** Returns the number of the first line that is not older than a time. */
        int firstFrom(long nanos) {
            return first(line -> nanos(line) >= nanos);
        }

        /** Returns the first line for which something holds that also holds for all later ones. */
        private int first(IntPredicate reached) {
            int low = 0;
            int high = index.limit() / ENTRY_BYTES;
            while (low < high) {
                int middle = (low + high) >>> 1;
                if (reached.test(middle)) {
                    high = middle;
                } else {
                    low = middle + 1;
                }
            }
            return low;
        }

        @Override
        public void close() {
            arena.close();
        }
    }
}
