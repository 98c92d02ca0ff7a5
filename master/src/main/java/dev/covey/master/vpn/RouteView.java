package dev.covey.master.vpn;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.covey.master.platform.api.ResourceHeader;
import dev.covey.master.platform.api.ViewContext;
import dev.covey.model.InboundStatus;
import dev.covey.model.Resource;
import dev.covey.model.RouteSpec;
import dev.covey.model.RouteStatus;
import dev.covey.model.Type;
import java.util.List;

/** A route as the API returns it. */
public record RouteView(
        @JsonUnwrapped ResourceHeader header,
        RouteSpec.Algorithm algorithm,
        List<String> inbounds,
        RouteStatus status) {
    /** Builds the view of a stored resource. */
    public static RouteView of(Resource<?, ?> resource, RouteSpec spec, ViewContext context) {
        var inbounds = context.resources().list(Type.INBOUND).stream()
                .filter(each -> each.spec().route().equals(resource.id()))
                .toList();
        long active = inbounds.stream()
                .flatMap(each -> each.status().stream())
                .filter(status -> status.state() == InboundStatus.State.ACTIVE)
                .count();
        return new RouteView(
                ResourceHeader.of(resource),
                spec.algorithm(),
                inbounds.stream().map(Resource::id).toList(),
                resource.status().map(RouteStatus.class::cast).orElse(new RouteStatus(inbounds.size(), (int) active)));
    }
}
