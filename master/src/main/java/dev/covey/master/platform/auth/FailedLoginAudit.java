package dev.covey.master.platform.auth;

import dev.covey.model.PluralForms;
import dev.covey.model.cluster.AuditSpec;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.net.ClientNetwork;
import dev.covey.runtime.resource.TimeOrderedIds;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.Store;
import dev.covey.runtime.store.StoreTransaction;
import dev.covey.runtime.task.TaskRunner;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sums up failed logins by minute and network, and writes them to the audit log in one transaction when the minute is
 * over. The process's own log gets the same lines, because the transaction is lost if this master is no longer active
 * by then. Thread-safe; never waits for the store.
 */
public final class FailedLoginAudit {

    private static final Logger LOG = LoggerFactory.getLogger(FailedLoginAudit.class);
    private static final String ACTION = "session.fail";
    private static final String OTHER_NETWORKS = "network:others";
    private static final int MAX_NETWORKS = 20;
    private static final int MAX_ACCOUNTS = 5;

    private final Store store;
    private final InstantSource time;
    private final IdGenerator ids;
    private final Map<String, Sum> byActor = new LinkedHashMap<>();
    private Instant minute = Instant.EPOCH;

    private static final class Sum {
        private final Set<String> accounts = new TreeSet<>();
        private long attempts;
    }

    /** Creates an audit that writes to the store and uses cluster time. */
    public FailedLoginAudit(Store store, InstantSource time, IdGenerator ids) {
        this.store = store;
        this.time = time;
        this.ids = ids;
    }

    /**
     * Counts a login that was wrong or throttled.
     *
     * @param account empty unless it exists, because people type passwords into the wrong field
     */
    public synchronized void record(ClientNetwork network, Optional<String> account) {
        flushIfDue();
        if (byActor.isEmpty()) {
            minute = currentMinute();
        }
        String actor = "network:" + network;
        boolean fits = byActor.size() < MAX_NETWORKS || byActor.containsKey(actor);
        Sum sum = byActor.computeIfAbsent(fits ? actor : OTHER_NETWORKS, _ -> new Sum());
        sum.attempts++;
        if (sum.accounts.size() < MAX_ACCOUNTS) {
            account.ifPresent(sum.accounts::add);
        }
    }

    /** Starts to write the sums of finished minutes. Cancelling writes the rest. */
    public TaskRunner.Cancel start(TaskRunner tasks) {
        TaskRunner.Cancel timer = tasks.every(Duration.ofSeconds(1), this::flushIfDue);
        return () -> {
            timer.cancel();
            flush();
        };
    }

    synchronized void flushIfDue() {
        if (!byActor.isEmpty() && !minute.equals(currentMinute())) {
            flush();
        }
    }

    private synchronized void flush() {
        if (byActor.isEmpty()) {
            return;
        }
        Instant now = time.instant();
        TransactionBuilder builder = new TransactionBuilder(store.view());
        byActor.forEach((actor, sum) -> {
            AuditSpec line = new AuditSpec(actor, ACTION, "", detail(sum));
            LOG.warn("{}: {}", actor, line.detail());
            builder.audit(TimeOrderedIds.id(now, ids) + AuditSpec.ANONYMOUS_ID_SUFFIX, now, line);
        });
        byActor.clear();
        var _ = store.commit(StoreTransaction.of(builder.conditions(), builder.changes(), "api", ACTION));
    }

    private String detail(Sum sum) {
        String accounts = sum.accounts.isEmpty() ? "unknown names" : String.join(", ", sum.accounts);
        return "%s in the minute from %s, for %s"
                .formatted(PluralForms.count(sum.attempts, "failed login"), minute, accounts);
    }

    private Instant currentMinute() {
        return time.instant().truncatedTo(ChronoUnit.MINUTES);
    }
}
