package dev.covey.master.control.certificates;

import dev.covey.master.acme.record.DomainRecord;
import dev.covey.master.command.work.DueOperation;
import dev.covey.model.DomainSpec;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.Type;
import dev.covey.runtime.control.Controller;
import dev.covey.runtime.control.Output;
import dev.covey.runtime.control.Plan;
import dev.covey.runtime.control.Situation;
import dev.covey.runtime.resource.Draft;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.RowChange;
import dev.covey.runtime.store.View;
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
        return Set.of(
                Key.specPrefix(Kind.DOMAIN),
                Key.specPrefix(Kind.OPERATION),
                Key.statusPrefix(Kind.OPERATION));
    }

    @Override
    public Set<Output> outputs() {
        return Set.of(Output.creation(Kind.OPERATION));
    }

    @Override
    public Collection<String> keys(View view) {
        return view.ids(Kind.DOMAIN);
    }

    /** Requeues all domains, since there are few. */
    @Override
    public Collection<String> touched(RowChange change, View view) {
        return keys(view);
    }

    @Override
    public Plan reconcile(String key, Situation situation) {
        Resources now = new Resources(situation.glance());
        return now.get(Type.DOMAIN, key)
                .map(domain -> plan(DomainRecord.of(now, domain), situation))
                .orElse(Plan.NOTHING);
    }

    private static Plan plan(DomainRecord orders, Situation situation) {
        Duration left =
                orders.next().map(due -> Duration.between(situation.time(), due)).orElse(OFTEN);
        return left.isPositive()
                ? Plan.later(left.compareTo(OFTEN) < 0 ? left : OFTEN)
                : Plan.of(order(orders, situation), "a certificate is due");
    }

    private static Draft order(DomainRecord orders, Situation situation) {
        String id = orders.domain().id();
        return new DueOperation(
                        DomainSpec.OPERATION,
                        orders.domain().name(),
                        Map.of(DomainRecord.DOMAIN, id))
                .begin(situation, id + " after " + orders.attempts().before());
    }
}
