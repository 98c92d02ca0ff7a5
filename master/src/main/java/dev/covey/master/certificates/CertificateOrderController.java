package dev.covey.master.certificates;

import dev.covey.master.platform.operations.DueOperation;
import dev.covey.model.AcmeSettings;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.runtime.control.Controller;
import dev.covey.runtime.control.ControllerOutput;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.control.ReconcilePlan;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.RowChange;
import dev.covey.runtime.store.StoreView;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Orders the masters' public certificate when it is due or their DNS names change. Uses a single key. */
public final class CertificateOrderController implements Controller {

    private static final String SELF = "self";
    private static final Duration OFTEN = Duration.ofHours(1);

    @Override
    public String name() {
        return "certificate-orders";
    }

    @Override
    public Set<String> inputs() {
        return Set.of(
                Key.specPrefix(Kind.CLUSTER),
                Key.specPrefix(Kind.NODE),
                Key.specPrefix(Kind.OPERATION),
                Key.statusPrefix(Kind.OPERATION));
    }

    @Override
    public Set<ControllerOutput> outputs() {
        return Set.of(ControllerOutput.creation(Kind.OPERATION));
    }

    @Override
    public Collection<String> keys(StoreView view) {
        return List.of(SELF);
    }

    @Override
    public Collection<String> touched(RowChange change, StoreView view) {
        return List.of(SELF);
    }

    @Override
    public ReconcilePlan reconcile(String key, ReconcileContext context) {
        PublicOrderHistory orders = PublicOrderHistory.of(new Resources(context.untrackedView()));
        Instant now = context.time();
        Duration left = orders.next().map(due -> Duration.between(now, due)).orElse(OFTEN);
        if (left.isPositive()) {
            return ReconcilePlan.later(left.compareTo(OFTEN) < 0 ? left : OFTEN);
        }
        return ReconcilePlan.of(order(orders, context), "a public certificate is due");
    }

    private static TransactionBuilder order(PublicOrderHistory orders, ReconcileContext context) {
        AcmeSettings settings = orders.settings().orElseThrow();
        return new DueOperation(AcmeSettings.OPERATION, String.join(", ", orders.names()), Map.of())
                .begin(context, settings + " after " + orders.attempts().before());
    }
}
