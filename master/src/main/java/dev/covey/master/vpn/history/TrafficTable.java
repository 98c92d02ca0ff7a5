package dev.covey.master.vpn.history;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import dev.covey.master.vpn.limits.UsageCounter;
import dev.covey.runtime.keyspace.KeyValue;
import dev.covey.runtime.store.RowMutation;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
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
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        CodedOutputStream out = CodedOutputStream.newInstance(bytes);
        try {
            out.writeUInt64NoTag(position);
            for (var node : new TreeMap<>(entries().collect(Collectors.groupingBy(Entry::node))).entrySet()) {
                out.writeStringNoTag(node.getKey());
                out.writeUInt32NoTag(node.getValue().size());
                for (Entry entry : node.getValue()) {
                    out.writeUInt64NoTag(entry.user());
                    out.writeUInt64NoTag(entry.bytes().up());
                    out.writeUInt64NoTag(entry.bytes().down());
                    // Zero, and so one byte, unless the node has a coefficient.
                    out.writeSInt64NoTag(entry.bytes().weighted()
                            - entry.bytes().up()
                            - entry.bytes().down());
                }
            }
            out.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    static TrafficTable decode(KeyValue row) {
        TrafficTable table = new TrafficTable();
        CodedInputStream in = CodedInputStream.newInstance(row.value().shared());
        try {
            table.position = in.readUInt64();
            while (!in.isAtEnd()) {
                String node = in.readString();
                for (int left = in.readUInt32(); left > 0; left--) {
                    var nodes = table.users.computeIfAbsent(in.readUInt64(), _ -> new TreeMap<>());
                    long up = in.readUInt64();
                    long down = in.readUInt64();
                    nodes.put(node, new UsageCounter(up, down, up + down + in.readSInt64()));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return table;
    }
}
