package dev.covey.master.certificates;

import dev.covey.master.platform.operations.DueOperation;
import dev.covey.model.DomainSpec;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.Type;
import dev.covey.runtime.control.Controller;
import dev.covey.runtime.control.ControllerOutput;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.control.ReconcilePlan;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.RowChange;
import dev.covey.runtime.store.StoreView;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Set;

/** Orders certificates of domains when they are due. Its keys are ids of domains. */
public final class DomainsController implements Controller {

    private static final Duration OFTEN = Duration.ofHours(1);

    @Override
    public String name() {
        return "domains";
    }

    @Override
    public Set<String> inputs() {
        return Set.of(Key.specPrefix(Kind.DOMAIN), Key.specPrefix(Kind.OPERATION), Key.statusPrefix(Kind.OPERATION));
    }

    @Override
    public Set<ControllerOutput> outputs() {
        return Set.of(ControllerOutput.creation(Kind.OPERATION));
    }

    @Override
    public Collection<String> keys(StoreView view) {
        return view.ids(Kind.DOMAIN);
    }

    /** Requeues all domains, since there are few. */
    @Override
    public Collection<String> touched(RowChange change, StoreView view) {
        return keys(view);
    }

    @Override
    public ReconcilePlan reconcile(String key, ReconcileContext context) {
        Resources resources = new Resources(context.untrackedView());
        return resources
                .get(Type.DOMAIN, key)
                .map(domain -> plan(DomainOrderHistory.of(resources, domain), context))
                .orElse(ReconcilePlan.NOTHING);
    }

    private static ReconcilePlan plan(DomainOrderHistory orders, ReconcileContext context) {
        Duration left =
                orders.next().map(due -> Duration.between(context.time(), due)).orElse(OFTEN);
        return left.isPositive()
                ? ReconcilePlan.later(left.compareTo(OFTEN) < 0 ? left : OFTEN)
                : ReconcilePlan.of(order(orders, context), "a certificate is due");
    }

    private static TransactionBuilder order(DomainOrderHistory orders, ReconcileContext context) {
        String id = orders.domain().id();
        return new DueOperation(DomainSpec.OPERATION, orders.domain().name(), Map.of(DomainOrderHistory.DOMAIN, id))
                .begin(context, id + " after " + orders.attempts().before());
    }
}
