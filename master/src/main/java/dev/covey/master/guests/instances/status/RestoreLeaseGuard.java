package dev.covey.master.guests.instances.status;

import dev.covey.master.platform.dispatch.DispatchContext;
import dev.covey.model.Resource;
import dev.covey.model.StoredAt;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.EventSpec;
import dev.covey.model.cluster.nodes.NodePurpose;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.RowMutation;
import dev.covey.runtime.time.SingletonTimeouts;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Holds back new leases just after a restore. The backup may be older than a singleton's last move, so the singleton
 * may still run on any worker, under a lease from the former masters. New leases wait until every worker has dropped
 * the singletons that are not its own, or until the longest such lease has run out. For the dispatcher's thread.
 *
 * <p>Only the monotonic clock measures this wait. The date of the restore proves nothing, because the new master's wall
 * clock may have been wrong.
 */
final class RestoreLeaseGuard {

    private static final String ROW = "o/expired-leases";

    /** Time for a worker's watchdog to kill a singleton that its agent has just dropped. */
    private static final Duration SETTLE = Duration.ofSeconds(2);

    /** Workers that are up have connected by then. */
    private static final Duration WARN_AFTER = Duration.ofSeconds(15);

    private final DispatchContext context;

    /** When each node first sent a heartbeat, or last named a singleton that is not its own. */
    private final Map<String, Long> suspectAt = new HashMap<>();

    private final Set<String> cleared = new HashSet<>();
    private boolean lifted;
    private boolean warned;

    /** Records that all leases from before an incarnation have run out, so that its later terms need not wait. */
    @StoredAt(ROW)
    private record ExpiredLeases(long incarnation) {}

    RestoreLeaseGuard(DispatchContext context) {
        this.context = context;
        this.lifted = context.term().epoch().incarnation() == 1;
    }

    /** Ends the wait if the longest lease has run out, in this term or in an earlier one. */
    void liftIfExpired() {
        if (lifted) {
            return;
        }
        Resources resources = context.resources();
        var expired = new RowMutation.Put(
                ROW, new ExpiredLeases(context.term().epoch().incarnation()));
        if (!expired.changes(resources.view())) {
            lifted = true;
        } else if (waited().compareTo(longestWait(resources)) >= 0) {
            lifted = true;
            context.reports().write(expired);
        }
    }

    private Duration waited() {
        return Duration.ofNanos(context.now().getAsLong() - context.heartbeats().since());
    }

    private static Duration longestWait(Resources resources) {
        return new SingletonTimeouts(resources.failoverSettings().longestLease()).rescheduled();
    }

    /** Notes a heartbeat, and whether it names only singletons that belong on its node. */
    void heard(String node, boolean onlyItsOwn) {
        if (lifted) {
            return;
        }
        long now = context.now().getAsLong();
        if (!onlyItsOwn || !suspectAt.containsKey(node)) {
            suspectAt.put(node, now);
            cleared.remove(node);
        } else if (now - suspectAt.get(node) >= SETTLE.toNanos()) {
            cleared.add(node);
        }
    }

    /** Returns whether a node may get a lease that it does not hold already. */
    boolean allowsNewLeases(Resources resources, String asker) {
        liftIfExpired();
        if (lifted) {
            return true;
        }
        List<String> awaited = resources.complete().list(CoreKinds.NODE).stream()
                .filter(node -> node.spec().serves(NodePurpose.INSTANCES))
                .filter(node -> !node.id().equals(asker) && !cleared.contains(node.id()))
                .map(Resource::name)
                .toList();
        if (!awaited.isEmpty() && !warned && waited().compareTo(WARN_AFTER) >= 0) {
            warned = true;
            String text =
                    "After the restore, singletons wait up to %d s for worker '%s', because it may still run one of them. If it is gone for good, remove it to end the wait."
                            .formatted(longestWait(resources).toSeconds(), awaited.getFirst());
            context.event(new EventSpec(EventSpec.Severity.WARNING, "singletons_wait", "", text));
        }
        return awaited.isEmpty();
    }
}
