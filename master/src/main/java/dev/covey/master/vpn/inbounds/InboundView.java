package dev.covey.master.vpn.inbounds;

import dev.covey.master.platform.api.ResourceHeader;
import dev.covey.master.platform.api.ViewContext;
import dev.covey.master.platform.http.OmittedIfEmpty;
import dev.covey.master.platform.metrics.NodeMetrics;
import dev.covey.model.FlattenedFields;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.vpn.InboundHop;
import dev.covey.model.vpn.InboundSettings;
import dev.covey.model.vpn.InboundSpec;
import dev.covey.model.vpn.InboundStatus;
import dev.covey.model.vpn.ProtocolStack;
import dev.covey.model.vpn.VpnKinds;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** An inbound as the API returns it. */
public record InboundView(
        @FlattenedFields ResourceHeader header,

        @FlattenedFields InboundSettings settings,

        String nodeName,
        String routeName,
        List<String> hopNames,
        List<Integer> hopPorts,
        String splitListName,
        String stack,
        boolean legacy,
        @OmittedIfEmpty Optional<Instant> certificateExpiresAt,
        String publicKey,
        List<String> shortIds,
        Health status,
        int online,
        long bytesPerSecond) {
    /** Builds the view of a stored resource. */
    public static InboundView of(Resource<?, ?> resource, InboundSpec spec, ViewContext context) {
        InboundStatus status = resource.status()
                .map(InboundStatus.class::cast)
                .orElse(new InboundStatus(InboundStatus.State.PENDING, "Its worker has not reported it yet.", 0));
        var metrics = context.metrics().inbound(resource.id());
        return new InboundView(
                ResourceHeader.of(resource, context),
                spec.settings().withConnection(spec.settings().connection().withoutSecret()),
                context.name(CoreKinds.NODE, spec.node()),
                context.name(VpnKinds.ROUTE, spec.route()),
                spec.hops().stream()
                        .map(hop -> context.resources()
                                .get(CoreKinds.NODE, hop.node())
                                .map(Resource::name)
                                .orElse("(removed)"))
                        .toList(),
                spec.hops().stream().map(InboundHop::port).toList(),
                context.name(VpnKinds.SPLIT_LIST, spec.settings().splitList()),
                spec.settings().stack().title(),
                spec.settings().stack().legacy(),
                InboundCertificates.expiry(spec),
                spec.settings().stack().security() == ProtocolStack.Security.REALITY ? spec.publicKey() : "",
                spec.shortIds(),
                new Health(status.state(), status.why(), status.observedGeneration(), status.reason()),
                metrics.map(NodeMetrics.InboundMetrics::online).orElse(0),
                metrics.map(NodeMetrics.InboundMetrics::bytesPerSecond).orElse(0L));
    }

    /** Whether the inbound serves users. */
    public record Health(
            InboundStatus.State state,
            String why,
            long observedGeneration,
            @OmittedIfEmpty Optional<InboundStatus.Reason> reason) {}
}
