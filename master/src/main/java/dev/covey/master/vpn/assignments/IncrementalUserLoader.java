package dev.covey.master.vpn.assignments;

import dev.covey.master.platform.dispatch.DispatchContext;
import dev.covey.master.vpn.limits.UsageCounter;
import dev.covey.model.Key;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.StoreRow;
import java.util.List;

/**
 * Loads users in small batches at the start of a leader term, so that agents can connect meanwhile. Each batch reads
 * the current state of the store. The store's watches deliver later changes to the users that are already loaded. For
 * one thread.
 */
final class IncrementalUserLoader {
    private static final int USERS_A_STEP = 25;
    private static final int COUNTERS_A_STEP = 500;

    private final DispatchContext context;
    private final UserCatalog users;
    private final UsageLedger ledger;
    private String user = "";
    private String counter = "";
    private boolean usersThere;
    private boolean allReadable = true;

    IncrementalUserLoader(DispatchContext context, UserCatalog users, UsageLedger ledger) {
        this.context = context;
        this.users = users;
        this.ledger = ledger;
    }

    /** Loads one batch; returns whether loading is complete. */
    boolean step() {
        usersThere = usersThere || readUsers();
        // The counter of an unreadable user would look orphaned.
        return usersThere && (!allReadable || checkCounters());
    }

    private boolean readUsers() {
        Resources resources = context.resources();
        List<StoreRow> rows = resources.view().list(Key.specPrefix(VpnKinds.USER), user, USERS_A_STEP);
        for (StoreRow row : rows) {
            allReadable &= context.isolation().run(() -> users.user(resources, row.id()));
            user = row.key();
        }
        return rows.size() < USERS_A_STEP;
    }

    /** Deletes orphaned counters in one batch; returns whether it was the last. */
    private boolean checkCounters() {
        List<StoreRow> rows = context.dependencies().store().view().list(UsageCounter.PREFIX, counter, COUNTERS_A_STEP);
        for (StoreRow row : rows) {
            ledger.forgetOrphan(row);
            counter = row.key();
        }
        return rows.size() < COUNTERS_A_STEP;
    }
}
