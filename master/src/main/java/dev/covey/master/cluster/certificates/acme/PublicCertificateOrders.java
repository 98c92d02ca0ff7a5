package dev.covey.master.cluster.certificates.acme;

import dev.covey.master.platform.operations.DueOperation;
import dev.covey.master.platform.operations.RecurringOperation;
import dev.covey.model.Key;
import dev.covey.model.cluster.AcmeSettings;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.runtime.control.ReconcileContext;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Schedules an order of the masters' public certificate when renewal is due, or when its names change. */
public final class PublicCertificateOrders implements RecurringOperation {

    @Override
    public String name() {
        return "certificate-orders";
    }

    @Override
    public Set<String> inputs() {
        return Set.of(Key.specPrefix(CoreKinds.CLUSTER), Key.specPrefix(CoreKinds.NODE));
    }

    @Override
    public Optional<Run> next(String key, ReconcileContext context) {
        PublicOrderHistory orders = PublicOrderHistory.of(context.untrackedResources());
        return orders.next()
                .map(due -> new Run(
                        due,
                        new DueOperation(
                                AcmeSettings.OPERATION,
                                String.join(", ", orders.names().all()),
                                Map.of()),
                        orders.settings().orElseThrow() + " after "
                                + orders.attempts().before()));
    }
}
