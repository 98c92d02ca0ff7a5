package dev.covey.master.vpn.history;

import dev.covey.master.vpn.limits.UsageCounter;
import dev.covey.runtime.keyspace.KeyValue;
import dev.covey.runtime.store.RowMutation;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Bytes by user and node: the value of a row of the history. Not thread-safe. */
public final class TrafficTable {
    /** Stands for a user's nodes beyond {@link #MAX_NODES}. */
    static final String OTHER_NODES = "";

    /** For each user and day. It bounds a row at 256 users × 17 entries × 39 bytes, and the ids of the nodes. */
    static final int MAX_NODES = 16;

    private final Map<Long, Map<String, UsageCounter>> users = new TreeMap<>();

    /** The position of the last log row that this table includes. */
    long position;

    /** The bytes of one user number on one node id. */
    record Entry(long user, String node, UsageCounter bytes) {}

    /** Adds the bytes that a node has served to the user with this number. */
    public void add(long user, String node, UsageCounter bytes) {
        Map<String, UsageCounter> nodes = users.computeIfAbsent(user, _ -> new TreeMap<>());
        nodes.merge(
                nodes.size() < MAX_NODES || nodes.containsKey(node) ? node : OTHER_NODES, bytes, UsageCounter::plus);
    }

    /**
     * Returns the change that appends this table to the log; empty if it has no entries.
     *
     * @param revision the store's present revision, which must include the previous log row
     */
    public Optional<RowMutation> append(long revision, LocalDate day) {
        position = revision;
        return users.isEmpty()
                ? Optional.empty()
                : Optional.of(new RowMutation.Put(TrafficKeys.logRow(revision, day), encode()));
    }

    Stream<Entry> entries() {
        return users.entrySet().stream()
                .flatMap(user -> user.getValue().entrySet().stream()
                        .map(node -> new Entry(user.getKey(), node.getKey(), node.getValue())));
    }

    /** Writes varints: the position, then for each node its id, a count, and four numbers for each user. */
    byte[] encode() {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        writeVarint(out, position);
        new TreeMap<>(entries().collect(Collectors.groupingBy(Entry::node))).forEach((node, entries) -> {
            byte[] id = node.getBytes(StandardCharsets.UTF_8);
            writeVarint(out, id.length);
            out.writeBytes(id);
            writeVarint(out, entries.size());
            for (Entry entry : entries) {
                UsageCounter bytes = entry.bytes();
                writeVarint(out, entry.user());
                writeVarint(out, bytes.up());
                writeVarint(out, bytes.down());
                // Zero, and so one byte, unless the node has a coefficient.
                writeVarint(out, bytes.weighted() ^ (bytes.up() + bytes.down()));
            }
        });
        return out.toByteArray();
    }

    static TrafficTable decode(KeyValue row) {
        TrafficTable table = new TrafficTable();
        ByteBuffer in = ByteBuffer.wrap(row.value().shared());
        table.position = readVarint(in);
        while (in.hasRemaining()) {
            byte[] id = new byte[(int) readVarint(in)];
            in.get(id);
            String node = new String(id, StandardCharsets.UTF_8);
            for (long left = readVarint(in); left > 0; left--) {
                var nodes = table.users.computeIfAbsent(readVarint(in), _ -> new TreeMap<>());
                long up = readVarint(in);
                long down = readVarint(in);
                nodes.put(node, new UsageCounter(up, down, readVarint(in) ^ (up + down)));
            }
        }
        return table;
    }

    /** Writes unsigned LEB128. */
    private static void writeVarint(ByteArrayOutputStream out, long value) {
        long rest = value;
        for (; (rest >>> 7) != 0; rest >>>= 7) {
            out.write((int) rest | 0x80);
        }
        out.write((int) rest);
    }

    private static long readVarint(ByteBuffer in) {
        byte next = in.get();
        return next >= 0 ? next : (next & 0x7f) | (readVarint(in) << 7);
    }
}
