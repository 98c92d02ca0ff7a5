package dev.covey.master.vpn.history;

import dev.covey.master.vpn.limits.UsageCounter;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.runtime.keyspace.Bytes;
import dev.covey.runtime.keyspace.KeyRange;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.Store;
import dev.covey.runtime.store.StoreView;
import java.time.Duration;
import java.time.InstantSource;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** Reads the traffic history from this master's disk. Thread-safe; blocks. */
public final class TrafficHistory {
    /** The number of days that are shown unless somebody asks for another. */
    public static final int DEFAULT_DAYS = 30;

    private static final int MAX_READERS = 2;
    private static final Duration MAX_WAIT = Duration.ofSeconds(1);

    private final Store store;
    private final InstantSource time;
    private final Semaphore readers = new Semaphore(MAX_READERS, true);

    /**
     * Creates a reader.
     *
     * @param time cluster time
     */
    public TrafficHistory(Store store, InstantSource time) {
        this.store = store;
        this.time = time;
    }

    /**
     * The same bytes, summed in three ways.
     *
     * @param days every day that was asked for, also those without traffic
     * @param nodes by id
     * @param users by number
     */
    public record Sums(
            NavigableMap<LocalDate, UsageCounter> days,
            Map<String, UsageCounter> nodes,
            Map<Long, UsageCounter> users) {
        private void add(LocalDate day, TrafficTable.Entry entry) {
            days.merge(day, entry.bytes(), UsageCounter::plus);
            nodes.merge(entry.node(), entry.bytes(), UsageCounter::plus);
            users.merge(entry.user(), entry.bytes(), UsageCounter::plus);
        }
    }

    /**
     * Sums the last days, today included, at the revision of the resources.
     *
     * @param user a number; empty for all users
     * @param node an id; empty for all nodes
     * @throws ProblemException if the database is down, or too many others are reading
     */
    public Sums read(Resources resources, int days, Optional<Long> user, Optional<String> node) {
        Sums sums = new Sums(new TreeMap<>(), new TreeMap<>(), new HashMap<>());
        LocalDate tomorrow =
                LocalDate.ofInstant(time.instant(), resources.timeZone()).plusDays(1);
        tomorrow.minusDays(days).datesUntil(tomorrow).forEach(day -> sums.days().put(day, UsageCounter.ZERO));
        Predicate<TrafficTable.Entry> wanted = entry -> (user.isEmpty() || user.get() == entry.user())
                && (node.isEmpty() || node.get().equals(entry.node()));
        acquire();
        try {
            sum(resources.view(), user, wanted, sums);
        } finally {
            readers.release();
        }
        return sums;
    }

    private void sum(StoreView view, Optional<Long> user, Predicate<TrafficTable.Entry> wanted, Sums sums) {
        Map<String, Long> merged = new HashMap<>();
        for (LocalDate day : List.copyOf(sums.days().keySet())) {
            KeyRange rows = user.map(number -> KeyRange.single(Bytes.of(TrafficKeys.dayRow(day, number))))
                    .orElseGet(() -> TrafficKeys.under(TrafficKeys.DAYS + day));
            store.readDisk(view, rows).forEach(row -> {
                TrafficTable table = TrafficTable.decode(row);
                merged.put(row.key().utf8(), table.position);
                table.entries().filter(wanted).forEach(entry -> sums.add(day, entry));
            });
        }
        store.readDisk(view, TrafficKeys.under(TrafficKeys.LOG))
                .filter(row -> sums.days().containsKey(TrafficKeys.day(row)))
                .forEach(row -> {
                    TrafficTable table = TrafficTable.decode(row);
                    LocalDate day = TrafficKeys.day(row);
                    table.entries()
                            .filter(wanted)
                            .filter(entry ->
                                    table.position > merged.getOrDefault(TrafficKeys.dayRow(day, entry.user()), 0L))
                            .forEach(entry -> sums.add(day, entry));
                });
    }

    private void acquire() {
        try {
            if (readers.tryAcquire(MAX_WAIT.toMillis(), TimeUnit.MILLISECONDS)) {
                return;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        throw new ProblemException(
                new Problem.Unavailable("Too many requests are reading the traffic history. Try again.", MAX_WAIT));
    }
}
