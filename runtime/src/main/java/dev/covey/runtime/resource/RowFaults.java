package dev.covey.runtime.resource;

import dev.covey.model.Problem;
import dev.covey.runtime.store.StoreView;
import dev.covey.runtime.store.UnreadableRowException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What the readers of one store have found wrong with its rows (decision 106). Thread-safe. */
public final class RowFaults {

    private static final Logger LOG = LoggerFactory.getLogger(RowFaults.class);
    private static final int MAX_UNREADABLE = 1_000;
    private static final int MAX_VIOLATIONS = 100_000;

    private final Map<String, UnreadableRowException> unreadable = new ConcurrentSkipListMap<>();
    private final Set<Problem> violations = ConcurrentHashMap.newKeySet();

    /** Notes an unreadable row, and logs it the first time. */
    public void report(UnreadableRowException fault) {
        if (unreadable.size() < MAX_UNREADABLE && unreadable.put(fault.row().key(), fault) == null) {
            LOG.warn("{}", fault.getMessage());
        }
    }

    /** Returns the reported rows that are still unreadable, ordered by key; at most 1,000. */
    public List<UnreadableRowException> unreadable(StoreView current) {
        unreadable.values().removeIf(fault -> !fault.persistsIn(current));
        return List.copyOf(unreadable.values());
    }

    /** Returns the result of some work. If the work needs an unreadable row, reports the row and returns empty. */
    public <T> Optional<T> isolate(Supplier<T> work) {
        try {
            return Optional.of(work.get());
        } catch (UnreadableRowException e) {
            report(e);
            return Optional.empty();
        }
    }

    /** Notes a check that a stored specification fails, because the check is newer than the row. */
    void noteViolation(Problem problem) {
        if (violations.size() < MAX_VIOLATIONS) {
            violations.add(problem);
        }
    }

    /** Returns whether a stored specification has failed a check in the same way. */
    boolean isStoredViolation(Problem problem) {
        return violations.contains(problem);
    }
}
