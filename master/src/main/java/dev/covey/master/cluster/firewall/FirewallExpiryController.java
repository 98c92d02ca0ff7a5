package dev.covey.master.cluster.firewall;

import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.EventSpec;
import dev.covey.runtime.control.Controller;
import dev.covey.runtime.control.ControllerOutput;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.control.ReconcilePlan;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.StoreRow;
import java.time.Duration;
import java.util.Collection;
import java.util.Set;

/** Discards a change that was not confirmed in time. Nodes roll back without waiting for this. */
public final class FirewallExpiryController implements Controller {
    @Override
    public String name() {
        return "firewall";
    }

    @Override
    public Set<String> inputs() {
        return Set.of(StoredFirewall.ROW);
    }

    @Override
    public Set<ControllerOutput> outputs() {
        return Set.of(ControllerOutput.rows(StoredFirewall.ROW), ControllerOutput.creation(CoreKinds.EVENT));
    }

    @Override
    public Collection<String> keys(Resources resources) {
        return resources.view().get(StoredFirewall.ROW).map(StoreRow::id).stream()
                .toList();
    }

    @Override
    public ReconcilePlan reconcile(String key, ReconcileContext context) {
        StoredFirewall stored = StoredFirewall.read(context.view());
        if (stored.pending().isEmpty()) {
            return ReconcilePlan.NOTHING;
        }
        StoredFirewall.Pending pending = stored.pending().get();
        if (pending.expiresAt().isAfter(context.time())) {
            return ReconcilePlan.later(Duration.between(context.time(), pending.expiresAt()));
        }
        EventSpec event = new EventSpec(
                EventSpec.Severity.WARNING,
                "firewall_expired",
                "",
                "The firewall change by %s was not confirmed in time and was rolled back."
                        .formatted(pending.version().author()));
        return ReconcilePlan.of(
                context.event(StoredFirewall.of(stored.confirmed()).write(context.view()), event),
                "not confirmed in time");
    }
}
