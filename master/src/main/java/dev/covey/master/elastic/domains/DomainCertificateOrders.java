package dev.covey.master.elastic.domains;

import dev.covey.master.platform.operations.DueOperation;
import dev.covey.master.platform.operations.RecurringOperation;
import dev.covey.model.Key;
import dev.covey.model.elastic.DomainSpec;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.StoreView;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;

/** Schedules orders of the certificates of domains. Keyed by the domain's id. */
public final class DomainCertificateOrders implements RecurringOperation {

    @Override
    public String name() {
        return "domains";
    }

    @Override
    public Set<String> inputs() {
        return Set.of(Key.specPrefix(ElasticKinds.DOMAIN));
    }

    @Override
    public Collection<String> keys(StoreView view) {
        return view.ids(ElasticKinds.DOMAIN);
    }

    @Override
    public Optional<Run> next(String key, ReconcileContext context) {
        Resources resources = context.untrackedResources();
        return resources.get(ElasticKinds.DOMAIN, key).flatMap(domain -> {
            DomainOrderHistory orders = DomainOrderHistory.of(resources, domain);
            var order = new DueOperation(DomainSpec.OPERATION, domain.name(), new DomainOrderHistory.Parameters(key));
            return orders.next()
                    .map(due -> new Run(
                            due, order, key + " after " + orders.attempts().before()));
        });
    }
}
