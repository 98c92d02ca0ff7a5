package dev.covey.master.vpn;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.covey.master.platform.api.ResourceHeader;
import dev.covey.master.platform.api.ViewContext;
import dev.covey.master.platform.http.OmittedIfEmpty;
import dev.covey.master.vpn.limits.UsageCounter;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import dev.covey.model.UserSpec;
import dev.covey.model.UserStatus;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** A VPN user as the API returns it. */
public record UserView(
        @JsonUnwrapped ResourceHeader header,
        long number,
        boolean enabled,
        long dataLimitBytes,
        long usedBytes,
        long upBytes,
        long downBytes,
        @OmittedIfEmpty Optional<Instant> expiresAt,
        List<String> routes,
        List<String> routeNames,
        String note,
        int online,
        UserStatus status) {
    /** Builds the view of a stored resource. */
    public static UserView of(Resource<?, ?> resource, UserSpec spec, ViewContext context) {
        UsageCounter counter = UsageCounter.of(context.resources().view(), spec.number());
        var initial = spec.enabled() ? UserStatus.State.ACTIVE : UserStatus.State.DISABLED;
        return new UserView(
                ResourceHeader.of(resource),
                spec.number(),
                spec.enabled(),
                spec.dataLimitBytes(),
                counter.used(spec.usedOffsetBytes()),
                counter.up(),
                counter.down(),
                spec.expiresAt(),
                spec.routes(),
                spec.routes().stream()
                        .map(route -> context.name(Type.ROUTE, route))
                        .toList(),
                spec.note(),
                context.onlineUsers().contains(spec.number()) ? 1 : 0,
                resource.status()
                        .map(UserStatus.class::cast)
                        .orElse(new UserStatus(initial, resource.meta().createdAt())));
    }
}
