package dev.covey.master.cluster.firewall;

import dev.covey.master.cluster.firewall.rules.FirewallConfig;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.StoredAt;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.StoreRow;
import dev.covey.runtime.store.StoreView;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * The firewall's row in the store, which exists from the first change on.
 *
 * @param pending a change that nodes enforce on trial until it is confirmed or expires
 */
@StoredAt(StoredFirewall.ROW)
public record StoredFirewall(Version confirmed, Optional<Pending> pending) {
    /** The key of the row. */
    public static final String ROW = "firewall/config";

    private static final String TEMPLATE = """
            [OPTIONS]
            enable: 0
            log_level_in: info

            [IPSET management]
            # Addresses that may reach SSH and the console, one per line.

            [RULES]
            IN Ping(ACCEPT)
            """;

    /**
     * One version of the configuration.
     *
     * @param boundIds the id of each resource that the text names, by reference
     */
    public record Version(String id, String text, Map<String, String> boundIds, String author) {}

    /** An unconfirmed version and its deadline in cluster time. */
    public record Pending(Version version, Instant expiresAt) {}

    /** Reads the row, or returns a disabled firewall. */
    public static StoredFirewall read(StoreView view) {
        return view.get(ROW)
                .map(row -> row.decode(StoredFirewall.class))
                .orElseGet(() -> of(new Version("initial", TEMPLATE, Map.of(), "")));
    }

    static StoredFirewall of(Version confirmed) {
        return new StoredFirewall(confirmed, Optional.empty());
    }

    /** Returns the pending change unless it has expired. */
    Optional<Pending> pendingAt(Instant now) {
        return pending.filter(change -> change.expiresAt().isAfter(now));
    }

    Pending requirePending(Instant now) {
        return pendingAt(now)
                .orElseThrow(() -> new ProblemException(new Problem.Conflict(
                        "nothing_pending",
                        "No firewall change is pending: it was confirmed or" + " rolled back. See 'covey events'.")));
    }

    Version inForce(Instant now) {
        return pendingAt(now).map(Pending::version).orElse(confirmed);
    }

    /** Returns a transaction that stores this value unless the row has changed since the view. */
    TransactionBuilder write(StoreView view) {
        return new TransactionBuilder(view)
                .expect(ROW, view.get(ROW).map(StoreRow::modRevision).orElse(0L))
                .put(ROW, this);
    }

    /** Returns whether the confirmed configuration turns the firewall on. */
    public boolean isEnabled() {
        return FirewallConfig.parse(confirmed.text()).isEnabled();
    }
}
