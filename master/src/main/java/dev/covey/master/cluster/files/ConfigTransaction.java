package dev.covey.master.cluster.files;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.StoredAt;
import dev.covey.model.files.ConfigEntry;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.StoreRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Builds the rows of one change to the tree, and keeps history, reference counts and totals consistent. Each path may
 * be changed once. Single-use; not thread-safe.
 */
final class ConfigTransaction {
    static final int MAX_VERSIONS = 32;
    static final long MAX_HISTORY_BYTES = 16L << 20;
    private static final int MAX_HISTORY_ROWS = 4096;

    /** Keeps a transaction within the store's limit. Later changes prune the rest. */
    private static final int MAX_PRUNED = 256;

    /** Counts the current and the old versions that share one content. */
    @StoredAt(ConfigTree.REFERENCES)
    record References(int current, int old) {
        boolean onlyOld() {
            return current == 0 && old > 0;
        }
    }

    private final ConfigTree tree;
    private final ConfigTree.Head head;
    private final TransactionBuilder builder;
    private final List<StoreRow> history;
    private final Map<String, References> references = new TreeMap<>();
    private final List<ConfigEntry> newFiles = new ArrayList<>();
    private int entries;
    private long usedBytes;
    private long historyBytes;

    ConfigTransaction(ConfigTree tree) {
        this.tree = tree;
        head = tree.head();
        builder = new TransactionBuilder(tree.view());
        history = new ArrayList<>(tree.view().list(ConfigTree.HISTORY));
        entries = head.entries();
        usedBytes = head.usedBytes();
        historyBytes = head.historyBytes();
    }

    long version() {
        return head.version() + 1;
    }

    /** Returns the files whose content is new at their path. */
    List<ConfigEntry> newFiles() {
        return newFiles;
    }

    /** Makes an entry the current version of its path, or deletes the path if the entry says so. */
    void apply(ConfigEntry entry) {
        String path = entry.path();
        Optional<ConfigEntry> old = tree.entry(path);
        List<ConfigEntry> superseded = new ArrayList<>(old.stream().toList());
        old.ifPresent(replaced -> count(replaced, -1, 1));
        if (entry.type() == ConfigEntry.EntryType.DELETED) {
            superseded.add(entry);
            builder.delete(ConfigTree.ENTRIES + path);
        } else {
            count(entry, 1, 0);
            builder.put(ConfigTree.ENTRIES + path, entry);
        }
        if (entry.hasContent() && !old.map(ConfigEntry::digest).orElse("").equals(entry.digest())) {
            newFiles.add(entry);
        }
        builder.put(ConfigTree.historyKey(version(), path), new ConfigTree.Superseded(superseded));
        List<StoreRow> versions = history.stream()
                .filter(row -> ConfigTree.pathOf(row).equals(path))
                .toList();
        if (versions.size() >= MAX_VERSIONS) {
            prune(versions.getFirst());
        }
    }

    private void count(ConfigEntry entry, int current, int old) {
        entries += current;
        if (!entry.hasContent()) {
            return;
        }
        References before = references.computeIfAbsent(
                entry.digest(),
                digest -> tree.read(ConfigTree.REFERENCES + digest, References.class)
                        .orElse(new References(0, 0)));
        References after = new References(before.current() + current, before.old() + old);
        references.put(entry.digest(), after);
        long size = entry.sizeBytes();
        usedBytes += current * size;
        historyBytes += (after.onlyOld() ? size : 0) - (before.onlyOld() ? size : 0);
    }

    private void prune(StoreRow row) {
        history.remove(row);
        builder.delete(row.key());
        row.decode(ConfigTree.Superseded.class).entries().forEach(entry -> count(entry, 0, -1));
    }

    /** Throws if the change grows the tree beyond its limits. */
    void requireSpace(long capacityBytes) {
        if (entries > ConfigEntry.MAX_ENTRIES || (usedBytes > capacityBytes && usedBytes > head.usedBytes())) {
            String advice = capacityBytes < ConfigEntry.MAX_TOTAL_BYTES
                    ? ", or give every master and witness 1 GB of memory"
                    : "";
            throw new ProblemException(new Problem.LimitReached(
                    "quota",
                    "Configuration files are limited to %d files and %d MiB in total. Delete some%s."
                            .formatted(ConfigEntry.MAX_ENTRIES, capacityBytes >> 20, advice)));
        }
    }

    TransactionBuilder finish() {
        long floor = head.floor();
        for (int i = 0; i < MAX_PRUNED && isHistoryFull(); i++) {
            floor = ConfigTree.versionOf(history.getFirst());
            prune(history.getFirst());
        }
        references.forEach((digest, count) -> {
            if (count.current() + count.old() == 0) {
                builder.delete(ConfigTree.REFERENCES + digest).delete(ConfigTree.CONTENTS + digest);
            } else {
                builder.put(ConfigTree.REFERENCES + digest, count);
            }
        });
        return builder.expect(ConfigTree.HEAD, tree.revision(ConfigTree.HEAD))
                .put(ConfigTree.HEAD, new ConfigTree.Head(version(), floor, entries, usedBytes, historyBytes));
    }

    private boolean isHistoryFull() {
        return history.size() >= MAX_HISTORY_ROWS || (!history.isEmpty() && historyBytes > MAX_HISTORY_BYTES);
    }
}
