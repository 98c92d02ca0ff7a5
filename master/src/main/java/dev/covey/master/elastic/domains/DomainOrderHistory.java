package dev.covey.master.elastic.domains;

import dev.covey.master.cluster.certificates.acme.OrderBackoff;
import dev.covey.master.platform.operations.OperationHistory;
import dev.covey.master.platform.operations.OperationParameters;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.StoredAt;
import dev.covey.model.elastic.DomainSpec;
import dev.covey.pki.identity.RenewalSchedule;
import dev.covey.pki.x509.PemCodec;
import dev.covey.runtime.resource.Resources;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** A domain's certificate and its past orders. */
public record DomainOrderHistory(Resource<DomainSpec, NoStatus> domain, OperationHistory attempts) {

    /** The name of the parameter below, for readers of operations of any type. */
    public static final String DOMAIN = "domain";

    /** The domain's id. */
    @StoredAt("parameters/domain-certificate")
    public record Parameters(String domain) {}

    /** It can start short because the self-check stops most failing attempts. */
    private static final OrderBackoff BACKOFF = new OrderBackoff(Duration.ofMinutes(5));

    /** Reads the domain's order history from the store. */
    public static DomainOrderHistory of(Resources resources, Resource<DomainSpec, NoStatus> domain) {
        return new DomainOrderHistory(
                domain,
                OperationHistory.of(
                        resources,
                        each -> each.spec().type().equals(DomainSpec.OPERATION)
                                && domain.id()
                                        .equals(OperationParameters.of(each.spec(), Parameters.class)
                                                .domain())));
    }

    /** Returns the domain's current certificate. */
    public Optional<X509Certificate> certificate() {
        return certificate(domain);
    }

    static Optional<X509Certificate> certificate(Resource<DomainSpec, NoStatus> domain) {
        return domain.spec()
                .certificate()
                .map(held -> PemCodec.certificates(held.chain()).getFirst());
    }

    /** Returns when the next order is due, possibly in the past; empty if none is planned. */
    public Optional<Instant> next() {
        return domain.spec()
                .acme()
                .flatMap(acme -> BACKOFF.next(
                        attempts,
                        acme.since(),
                        certificate().map(RenewalSchedule::at).orElse(acme.since())));
    }
}
