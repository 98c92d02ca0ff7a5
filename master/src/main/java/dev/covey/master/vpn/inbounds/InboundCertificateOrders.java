package dev.covey.master.vpn.inbounds;

import dev.covey.master.cluster.certificates.acme.OrderBackoff;
import dev.covey.master.platform.operations.DueOperation;
import dev.covey.master.platform.operations.OperationHistory;
import dev.covey.master.platform.operations.OperationParameters;
import dev.covey.master.platform.operations.RecurringOperation;
import dev.covey.model.Key;
import dev.covey.model.Resource;
import dev.covey.model.StoredAt;
import dev.covey.model.cluster.AcmeSettings;
import dev.covey.model.vpn.InboundSettings;
import dev.covey.model.vpn.InboundSpec;
import dev.covey.model.vpn.InboundStatus;
import dev.covey.model.vpn.InboundTls;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.pki.identity.RenewalSchedule;
import dev.covey.pki.x509.HostNames;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.StoreView;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;

/** Schedules orders of the certificates of inbounds. Keyed by the inbound's id. */
public final class InboundCertificateOrders implements RecurringOperation {

    /** It can start short because the self-check stops most failing attempts. */
    private static final OrderBackoff BACKOFF = new OrderBackoff(Duration.ofMinutes(5));

    /** The inbound's id. */
    @StoredAt("parameters/inbound-certificate")
    record Parameters(String inbound) {}

    @Override
    public String name() {
        return "inbound-certificates";
    }

    @Override
    public Set<String> inputs() {
        return Set.of(Key.specPrefix(VpnKinds.INBOUND));
    }

    @Override
    public Collection<String> keys(StoreView view) {
        return new Resources(view)
                .list(VpnKinds.INBOUND).stream()
                        .filter(inbound -> inbound.spec().tls().isPresent())
                        .map(Resource::id)
                        .toList();
    }

    @Override
    public Optional<Run> next(String key, ReconcileContext context) {
        Resources resources = context.untrackedResources();
        return resources
                .get(VpnKinds.INBOUND, key)
                .filter(inbound -> ordersItself(inbound, resources))
                .flatMap(inbound -> {
                    InboundTls tls = inbound.spec().tls().orElseThrow();
                    AcmeSettings acme = tls.acme().orElseThrow();
                    Instant due = InboundCertificates.leaf(inbound.spec())
                            .filter(_ -> tls.issuedBy().equals(acme.directory()))
                            .filter(leaf -> inbound.spec().settings().tls().serverNames().stream()
                                    .allMatch(name -> HostNames.cover(leaf, name)))
                            .map(RenewalSchedule::at)
                            .orElse(acme.since());
                    OperationHistory attempts = attempts(resources, key);
                    var order = new DueOperation(InboundTls.OPERATION, inbound.name(), new Parameters(key));
                    return BACKOFF.next(attempts, acme.since(), due)
                            .map(at -> new Run(at, order, key + " after " + attempts.before()));
                });
    }

    /** Of the inbounds that share a certificate, the oldest enabled one orders it. */
    private static boolean ordersItself(Resource<InboundSpec, InboundStatus> inbound, Resources resources) {
        InboundSettings own = inbound.spec().settings();
        return inbound.spec().tls().flatMap(InboundTls::acme).isPresent()
                && resources.list(VpnKinds.INBOUND).stream()
                        .filter(each -> each.spec().settings().enabled()
                                && own.sharesHandshake(each.spec().settings()))
                        .min(Comparator.comparing(each -> each.meta().createdAt()))
                        .filter(oldest -> oldest.id().equals(inbound.id()))
                        .isPresent();
    }

    static OperationHistory attempts(Resources resources, String inbound) {
        return OperationHistory.of(
                resources,
                each -> each.spec().type().equals(InboundTls.OPERATION)
                        && inbound.equals(OperationParameters.of(each.spec(), Parameters.class)
                                .inbound()));
    }
}
