package dev.covey.master.platform.health;

import dev.covey.model.Copyable;
import dev.covey.model.Key;
import dev.covey.model.StoredAt;
import dev.covey.model.catalog.KindCatalog;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.HealthCondition;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.StoreRow;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A condition and what was said about it, in the row {@code e/condition/KIND/ID/TYPE}.
 *
 * @param announcer the row of the condition whose event stands for it, which is usually its own; empty if none does
 * @param endCode the reason of the event at its end
 * @param endedAt since when it has not been found; the row stays until the end is announced
 */
@Copyable
@StoredAt(StoredCondition.PREFIX)
public record StoredCondition(HealthCondition condition, String announcer, String endCode, Optional<Instant> endedAt)
        implements StoredConditionBuilder.With {
    /** The prefix of all these rows. */
    public static final String PREFIX = "e/condition/";

    /** Worst first, and a cause before what it explains. */
    private static final Comparator<StoredCondition> ORDER = Comparator.comparing(
                    (StoredCondition each) -> each.condition.impact())
            .reversed()
            .thenComparing(each -> !each.hasOwnEvent())
            .thenComparing(each -> each.condition.since());

    private boolean hasOwnEvent() {
        return announcer.startsWith(PREFIX + condition.subject() + "/" + condition.type());
    }

    static String prefix(Key subject) {
        return PREFIX + subject + "/";
    }

    /** Returns the present conditions of all resources, worst first. */
    public static List<HealthCondition> all(Resources resources) {
        return present(read(resources, PREFIX).values());
    }

    /** Returns the present conditions of one resource, worst first. */
    public static List<HealthCondition> of(Resources resources, Key subject) {
        return present(read(resources, prefix(subject)).values());
    }

    /** Returns the resource whose condition a row holds; empty for any other row. */
    public static Optional<Key> subjectOf(String row) {
        return row.startsWith(PREFIX)
                ? KindCatalog.parseKey(row.substring(PREFIX.length(), Math.max(PREFIX.length(), row.lastIndexOf('/'))))
                : Optional.empty();
    }

    /** Returns the status that a service shows: it is degraded while it has a fault that nobody has planned. */
    public static ClusterStatus applyTo(ClusterStatus status, Resources resources, Key subject) {
        return of(resources, subject).stream()
                .filter(each -> each.impact() == HealthCondition.Impact.FAULT && !each.planned())
                .filter(_ -> status.state() == ClusterStatus.State.ACTIVE
                        || status.state() == ClusterStatus.State.PROVISIONING)
                .findFirst()
                .map(fault -> new ClusterStatus(ClusterStatus.State.DEGRADED, fault.text(), status.warnings()))
                .orElse(status);
    }

    static List<HealthCondition> present(Collection<StoredCondition> stored) {
        return stored.stream()
                .filter(each -> each.endedAt.isEmpty())
                .sorted(ORDER)
                .map(StoredCondition::condition)
                .toList();
    }

    /** Returns the rows below a prefix. It leaves out a damaged one, which the next pass replaces or deletes. */
    public static Map<String, StoredCondition> read(Resources resources, String prefix) {
        Map<String, StoredCondition> all = new LinkedHashMap<>();
        for (StoreRow row : resources.view().list(prefix)) {
            resources
                    .faults()
                    .isolate(() -> row.decode(StoredCondition.class))
                    .ifPresent(each -> all.put(row.key(), each));
        }
        return all;
    }
}
