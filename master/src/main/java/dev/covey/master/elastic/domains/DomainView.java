package dev.covey.master.elastic.domains;

import dev.covey.master.platform.api.ResourceHeader;
import dev.covey.master.platform.api.ViewContext;
import dev.covey.model.FlattenedFields;
import dev.covey.model.Resource;
import dev.covey.model.elastic.DomainSpec;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.guests.GuestKinds;
import java.time.Instant;
import java.util.Optional;

/**
 * A domain as the API returns it.
 *
 * @param cluster Its elastic cluster; empty if it belongs to an instance.
 * @param instance Its single instance; empty if it belongs to a cluster.
 * @param port The port inside that instance; 0 for a cluster.
 * @param passthrough Whether the application terminates TLS.
 * @param allowHttp Whether plain HTTP is served instead of redirected.
 * @param redirectTo The host to which its requests are redirected; empty if they are served.
 * @param acme Whether an ACME service issues its certificate, which is renewed then.
 * @param serves Whether it has a certificate, or needs none.
 */
public record DomainView(
        @FlattenedFields ResourceHeader header,
        String cluster,
        String instance,
        int port,
        boolean passthrough,
        boolean allowHttp,
        String redirectTo,
        boolean acme,
        boolean serves,
        Optional<Instant> expiresAt,
        String why) {
    /** Builds the view of a stored resource. */
    public static DomainView of(Resource<?, ?> resource, DomainSpec spec, ViewContext context) {
        DomainOrderHistory orders = DomainOrderHistory.of(
                context.resources(), context.resources().require(ElasticKinds.DOMAIN, resource.id()));
        boolean serves = spec.passthrough() || orders.certificate().isPresent();
        return new DomainView(
                ResourceHeader.of(resource, context),
                spec.cluster(),
                spec.instance(),
                spec.port(),
                spec.passthrough(),
                spec.allowHttp(),
                spec.redirectTo().orElse(""),
                spec.acme().isPresent(),
                serves,
                orders.certificate().map(each -> each.getNotAfter().toInstant()),
                unpublished(spec, context)
                        .or(() -> spec.acme().flatMap(_ -> orders.attempts().failure()))
                        .orElse(serves ? "" : "Its certificate is being issued."));
    }

    private static Optional<String> unpublished(DomainSpec spec, ViewContext context) {
        return Optional.of(spec.instance())
                .filter(id -> !id.isEmpty())
                .flatMap(id -> context.resources().get(GuestKinds.INSTANCE, id))
                .filter(instance -> instance.spec().ports().stream().noneMatch(port -> port.leadsTo(spec.port())))
                .map(_ -> "Its instance no longer publishes port %d.".formatted(spec.port()));
    }
}
