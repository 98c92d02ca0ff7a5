package dev.covey.master.elastic;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.covey.master.cluster.certificates.DomainOrderHistory;
import dev.covey.master.platform.api.ResourceHeader;
import dev.covey.master.platform.api.ViewContext;
import dev.covey.model.DomainSpec;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import java.time.Instant;
import java.util.Optional;

/**
 * An elastic cluster's domain as the API returns it.
 *
 * @param acme Whether an ACME service issues its certificate, which is renewed then.
 * @param serves Whether it has a certificate.
 */
public record DomainView(
        @JsonUnwrapped ResourceHeader header,
        String cluster,
        boolean acme,
        boolean serves,
        Optional<Instant> expiresAt,
        String why) {
    /** Builds the view of a stored resource. */
    public static DomainView of(Resource<?, ?> resource, DomainSpec spec, ViewContext context) {
        DomainOrderHistory orders =
                DomainOrderHistory.of(context.resources(), context.resources().require(Type.DOMAIN, resource.id()));
        boolean serves = orders.certificate().isPresent();
        return new DomainView(
                ResourceHeader.of(resource),
                spec.cluster(),
                spec.acme().isPresent(),
                serves,
                orders.certificate().map(each -> each.getNotAfter().toInstant()),
                orders.attempts().failure().orElse(serves ? "" : "Its certificate is being issued."));
    }
}
