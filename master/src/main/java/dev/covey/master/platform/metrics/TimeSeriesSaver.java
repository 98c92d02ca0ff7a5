package dev.covey.master.platform.metrics;

import dev.covey.master.platform.metrics.TimeSeriesStore.SavedStep;
import dev.covey.model.ProblemException;
import dev.covey.runtime.keyspace.Bytes;
import dev.covey.runtime.keyspace.KeyRange;
import dev.covey.runtime.store.DiskRowWriter;
import dev.covey.runtime.store.RowMutation;
import dev.covey.runtime.store.Store;
import dev.covey.runtime.store.StoreView;
import dev.covey.runtime.store.UnavailableException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * On the active master, writes the measurements in memory to disk rows, and deletes the rows that are older than a
 * week. A resource's measurements are written once in each time step. Blocks; for one thread at a time.
 */
public final class TimeSeriesSaver implements Runnable {
    /** With 43 rows each, this bounds the history to about 43,000 keys. Further resources have only the last hour. */
    private static final int MAX_RESOURCES = 1000;

    /** Each has at most two rows of 5 KB to write. */
    private static final int RESOURCES_A_COMMIT = 100;

    /** A standby hears of the nodes too, so a new active master saves what the last one could not. */
    private static final int CATCH_UP_SECONDS = 900;

    private static final Logger LOG = LoggerFactory.getLogger(TimeSeriesSaver.class);

    private final Store store;
    private final DiskRowWriter writer;
    private final TimeSeriesStore recent;
    private final InstantSource time;

    /** Steps that ended before this second are saved. */
    private long savedAt;

    private long trimmedIn;

    /**
     * Creates a saver; run it once a minute.
     *
     * @param time cluster time
     */
    public TimeSeriesSaver(Store store, TimeSeriesStore recent, InstantSource time) {
        this.store = store;
        this.writer = new DiskRowWriter(store, TimeSeriesRow.PREFIX);
        this.recent = recent;
        this.time = time;
        this.savedAt = time.instant().getEpochSecond();
    }

    @Override
    public void run() {
        Instant instant = time.instant();
        long now = instant.getEpochSecond();
        Map<String, SavedStep> resources = recent.prune(instant);
        savedAt = Math.clamp(savedAt, now - CATCH_UP_SECONDS, now);
        if (!store.leadership().leadershipState().isActive()) {
            return;
        }
        try {
            List<Map.Entry<String, SavedStep>> due = resources.entrySet().stream()
                    .sorted(Map.Entry.comparingByValue())
                    .limit(MAX_RESOURCES)
                    .filter(each -> savedAt / each.getValue().seconds != now / each.getValue().seconds)
                    .toList();
            due.stream().gather(Gatherers.windowFixed(RESOURCES_A_COMMIT)).forEach(this::save);
            savedAt = now;
            if (!due.isEmpty() && trimmedIn != TimeSeriesRow.blockOf(now)) {
                trim(now);
            }
        } catch (ProblemException | UnavailableException e) {
            LOG.info("the history of metrics will be saved later: {}", e.getMessage());
        }
    }

    private void save(List<Map.Entry<String, SavedStep>> resources) {
        StoreView view = store.view();
        Map<String, TimeSeriesRow> rows = new TreeMap<>();
        resources.forEach(each -> update(view, each.getKey(), each.getValue().seconds, rows));
        if (!rows.isEmpty()) {
            writer.commit(
                    view,
                    rows.entrySet().stream()
                            .<RowMutation>map(row -> new RowMutation.Put(
                                    row.getKey(), row.getValue().encode()))
                            .toList());
        }
    }

    /** Includes the step that has only begun; the next run replaces it. */
    private void update(StoreView view, String resource, int step, Map<String, TimeSeriesRow> rows) {
        recent.since(resource, Instant.ofEpochSecond(savedAt / step * step))
                .forEach((name, points) -> points.entrySet().stream()
                        .collect(Collectors.groupingBy(
                                point -> point.getKey().getEpochSecond() / step * step,
                                Collectors.averagingDouble(Map.Entry::getValue)))
                        .forEach((second, average) -> rows.computeIfAbsent(
                                        TimeSeriesRow.key(TimeSeriesRow.blockOf(second), resource),
                                        key -> TimeSeriesRow.read(store, view, key)
                                                .orElseGet(() -> new TimeSeriesRow(step)))
                                .set(name, second, average)));
    }

    private void trim(long now) {
        long oldest = TimeSeriesRow.blockOf(now - TimeSeriesArchive.RETENTION.toSeconds());
        var expired = new KeyRange(Bytes.of(TimeSeriesRow.PREFIX), Bytes.of(TimeSeriesRow.key(oldest, "")));
        writer.delete(store.readDisk(store.view(), expired));
        trimmedIn = TimeSeriesRow.blockOf(now);
    }
}
