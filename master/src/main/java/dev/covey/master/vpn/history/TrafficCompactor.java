package dev.covey.master.vpn.history;

import dev.covey.model.ProblemException;
import dev.covey.runtime.keyspace.Bytes;
import dev.covey.runtime.keyspace.KeyRange;
import dev.covey.runtime.keyspace.KeyValue;
import dev.covey.runtime.store.CommitCondition;
import dev.covey.runtime.store.DiskRowWriter;
import dev.covey.runtime.store.RowMutation;
import dev.covey.runtime.store.Store;
import dev.covey.runtime.store.StoreView;
import dev.covey.runtime.store.UnavailableException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Gatherers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * On the active master, merges the traffic log into rows by day and deletes the oldest days. Each row records how much
 * of the log it includes, so the work can be interrupted anywhere and repeated. Blocks; for one thread at a time.
 */
public final class TrafficCompactor implements Runnable {
    /** The most days with traffic that are kept. */
    static final int MAX_DAYS = 366;

    private static final Logger LOG = LoggerFactory.getLogger(TrafficCompactor.class);
    private static final long MAX_BYTES = 128 << 20;

    /** What etcd and the encryption add to a row, roughly. It also bounds the number of keys. */
    private static final int ROW_OVERHEAD_BYTES = 1024;

    /** A log row has up to 2,000 entries, and a round holds them in memory. */
    private static final int LOG_ROWS_A_ROUND = 64;

    /** Five of the largest rows fit into a transaction. */
    private static final int ROWS_A_COMMIT = 5;

    private final Store store;
    private final DiskRowWriter writer;
    private final long maxBytes;

    /** A revision at which the log was empty. */
    private long emptyAt;

    private LocalDate trimmedOn = LocalDate.MIN;

    /** Creates a compactor that keeps 128 MiB, and what the present day adds. */
    public TrafficCompactor(Store store) {
        this(store, MAX_BYTES);
    }

    TrafficCompactor(Store store, long maxBytes) {
        this.store = store;
        this.writer = new DiskRowWriter(store, TrafficKeys.DAYS);
        this.maxBytes = maxBytes;
    }

    /** Run it once a minute. Without new traffic it reads nothing from the disk. */
    @Override
    public void run() {
        try {
            boolean more = store.leadership().leadershipState().isActive()
                    && !store.view().holds(new CommitCondition.PrefixUnchanged(TrafficKeys.LOG, emptyAt));
            while (more) {
                more = round();
            }
        } catch (ProblemException | UnavailableException e) {
            LOG.info("the traffic history will be compacted later: {}", e.getMessage());
        }
    }

    /** Merges the oldest log rows, and returns whether there may be more. */
    private boolean round() {
        StoreView view = store.view();
        List<KeyValue> log = store.readDisk(view, TrafficKeys.under(TrafficKeys.LOG))
                .limit(LOG_ROWS_A_ROUND)
                .toList();
        if (log.isEmpty()) {
            emptyAt = view.revision();
            return false;
        }
        byDayRow(log).entrySet().stream()
                .gather(Gatherers.windowFixed(ROWS_A_COMMIT))
                .forEach(rows -> {
                    StoreView now = store.view();
                    writer.commit(
                            now,
                            rows.stream()
                                    .map(row -> merge(now, row.getKey(), row.getValue()))
                                    .toList());
                });
        writer.delete(log.stream());
        LocalDate day = TrafficKeys.day(log.getLast());
        if (!day.equals(trimmedOn)) {
            trim();
            trimmedOn = day;
        }
        return log.size() == LOG_ROWS_A_ROUND;
    }

    private record LogEntry(long position, TrafficTable.Entry entry) {}

    private static Map<String, List<LogEntry>> byDayRow(List<KeyValue> log) {
        Map<String, List<LogEntry>> rows = new TreeMap<>();
        for (KeyValue row : log) {
            TrafficTable table = TrafficTable.decode(row);
            LocalDate day = TrafficKeys.day(row);
            table.entries()
                    .forEach(
                            entry -> rows.computeIfAbsent(TrafficKeys.dayRow(day, entry.user()), _ -> new ArrayList<>())
                                    .add(new LogEntry(table.position, entry)));
        }
        return rows;
    }

    private RowMutation merge(StoreView view, String key, List<LogEntry> log) {
        TrafficTable table = store.readDisk(view, KeyRange.single(Bytes.of(key)))
                .findFirst()
                .map(TrafficTable::decode)
                .orElseGet(TrafficTable::new);
        log.stream()
                .filter(each -> each.position() > table.position)
                .map(LogEntry::entry)
                .forEach(entry -> table.add(entry.user(), entry.node(), entry.bytes()));
        table.position = Math.max(table.position, log.getLast().position());
        return new RowMutation.Put(key, table.encode());
    }

    /** Counts days instead of comparing dates, so that a wrong clock cannot erase the history. */
    private void trim() {
        NavigableMap<LocalDate, Long> sizes = new TreeMap<>();
        store.readDisk(store.view(), TrafficKeys.under(TrafficKeys.DAYS))
                .forEach(row ->
                        sizes.merge(TrafficKeys.day(row), (long) row.value().length() + ROW_OVERHEAD_BYTES, Long::sum));
        long bytes = sizes.values().stream().mapToLong(Long::longValue).sum();
        while (sizes.size() > MAX_DAYS || (bytes > maxBytes && sizes.size() > 1)) {
            var oldest = sizes.pollFirstEntry();
            bytes -= oldest.getValue();
            writer.delete(store.readDisk(store.view(), TrafficKeys.under(TrafficKeys.DAYS + oldest.getKey())));
        }
    }
}
