package dev.covey.agent.guests.archives;

import dev.covey.agent.guests.volumes.DiskFiles;
import dev.covey.agent.guests.volumes.DiskReader;
import dev.covey.model.json.Json;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Deque;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.apache.commons.compress.archivers.zip.ZipEncodingHelper;
import org.jspecify.annotations.Nullable;

/**
 * Produces a tar file of files and block devices, without reading their holes. Each chunk is a header or one block of
 * an entry, so the chunks of two archives of the same instance correspond. For one thread.
 */
final class ArchiveSource extends ChunkedInput {
    private static final int RECORD_BYTES = 512;
    private static final long BLOCK_BYTES = DiskFiles.BLOCK_BYTES;

    private Iterator<Map.Entry<String, Path>> entries;
    private LaterEntries later;
    private final boolean sparse;
    private final Deque<ByteBuffer> headers = new ArrayDeque<>();
    private @Nullable DiskReader reader;
    private BitSet blocks = new BitSet();
    private long size;
    private long entry;
    private int nextBlock;

    /** Makes the entries that follow those which were known at the beginning. */
    @FunctionalInterface
    interface LaterEntries {
        LaterEntries NONE = Map::of;

        Map<String, Path> make() throws IOException;
    }

    /**
     * Reads nothing yet.
     *
     * @param entries by their names in the archive, in order
     * @param sparse whether disks are in GNU tar's sparse format 1.0, instead of having zeros for their holes
     */
    ArchiveSource(Map<String, Path> entries, boolean sparse, LaterEntries later) {
        this.entries = entries.entrySet().iterator();
        this.later = later;
        this.sparse = sparse;
    }

    /** Returns which block of which entry the last chunk was, as a number that never falls. */
    long place() {
        return entry << Integer.SIZE | nextBlock;
    }

    @Override
    Optional<ByteBuffer> nextChunk() throws IOException {
        int block = blocks.nextSetBit(nextBlock);
        if (headers.isEmpty() && reader != null && block >= 0) {
            nextBlock = block + 1;
            return Optional.of(
                    ByteBuffer.wrap(reader.read(block), 0, padded(Math.min(BLOCK_BYTES, size - block * BLOCK_BYTES))));
        }
        if (headers.isEmpty() && !entries.hasNext()) {
            entries = later.make().entrySet().iterator();
            later = LaterEntries.NONE;
        }
        if (headers.isEmpty() && entries.hasNext()) {
            Map.Entry<String, Path> next = entries.next();
            begin(next.getKey(), next.getValue());
        } else if (headers.isEmpty() && reader != null) {
            close();
            add(new byte[2 * RECORD_BYTES]);
        }
        return Optional.ofNullable(headers.poll());
    }

    private void begin(String name, Path file) throws IOException {
        close();
        reader = new DiskReader(file);
        size = DiskFiles.size(file);
        entry++;
        nextBlock = 0;
        blocks = reader.dataBlocks();
        if (sparse && name.endsWith(".raw") && size % BLOCK_BYTES == 0) {
            addSparseHeaders(name);
        } else {
            blocks.set(0, Math.toIntExact(Math.ceilDiv(size, BLOCK_BYTES)));
            addHeader(name, TarConstants.LF_NORMAL, size);
        }
    }

    /** See "Storing Sparse Files" in the manual of GNU tar. */
    private void addSparseHeaders(String name) throws IOException {
        blocks.set(Math.toIntExact(size / BLOCK_BYTES - 1)); // readers end the file with its last range
        StringBuilder ranges = new StringBuilder();
        int count = 0;
        for (int first = blocks.nextSetBit(0); first >= 0; count++) {
            int end = blocks.nextClearBit(first);
            ranges.append(first * BLOCK_BYTES)
                    .append('\n')
                    .append((end - first) * BLOCK_BYTES)
                    .append('\n');
            first = blocks.nextSetBit(end);
        }
        byte[] map = Json.utf8(count + "\n" + ranges);
        // Each record begins with its own length, which has two digits here.
        byte[] attributes = Json.utf8(Stream.of("major=1", "minor=0", "name=" + name, "realsize=" + size)
                .map(" GNU.sparse.%s\n"::formatted)
                .map(text -> (text.length() + 2) + text)
                .collect(Collectors.joining()));
        addHeader(ArchiveFormat.SPARSE_ATTRIBUTES + name, TarConstants.LF_PAX_EXTENDED_HEADER_LC, attributes.length);
        add(attributes);
        addHeader(
                ArchiveFormat.SPARSE_DATA + name,
                TarConstants.LF_NORMAL,
                padded(map.length) + blocks.cardinality() * BLOCK_BYTES);
        add(map);
    }

    private void addHeader(String name, byte type, long bytes) throws IOException {
        TarArchiveEntry header = new TarArchiveEntry(name, type);
        header.setSize(bytes);
        header.setMode(0600);
        byte[] record = new byte[RECORD_BYTES];
        header.writeEntryHeader(record, ZipEncodingHelper.getZipEncoding(StandardCharsets.UTF_8), true);
        add(record);
    }

    private void add(byte[] content) {
        byte[] records = Arrays.copyOf(content, padded(content.length));
        for (int offset = 0; offset < records.length; offset += DiskFiles.BLOCK_BYTES) {
            headers.add(ByteBuffer.wrap(records, offset, Math.min(DiskFiles.BLOCK_BYTES, records.length - offset)));
        }
    }

    private static int padded(long bytes) {
        return Math.toIntExact(Math.ceilDiv(bytes, RECORD_BYTES) * RECORD_BYTES);
    }

    @Override
    public void close() throws IOException {
        if (reader != null) {
            reader.close();
            reader = null;
        }
    }
}
