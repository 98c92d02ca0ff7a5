package dev.covey.master.vpn.shops;

import dev.covey.master.vpn.addresses.LastFetch;
import dev.covey.master.vpn.limits.UsageCounter;
import dev.covey.master.vpn.users.UserKind;
import dev.covey.model.Resource;
import dev.covey.model.vpn.RouteSpec;
import dev.covey.model.vpn.RouteStatus;
import dev.covey.model.vpn.UserSettings;
import dev.covey.model.vpn.UserSpec;
import dev.covey.model.vpn.UserStatus;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.Resources;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** A user at one moment, with what both panels say about one. */
record ShopUser(Resource<UserSpec, UserStatus> resource, Resources resources, Instant now) {
    UserSpec spec() {
        return resource.spec();
    }

    UserSettings settings() {
        return spec().settings();
    }

    UsageCounter counter() {
        return UsageCounter.of(resources.view(), spec().number());
    }

    /**
     * Shops write the limit back, as it is or raised. So a top-up is taken off the usage, and not added to the limit.
     */
    long usedBytes() {
        return Math.max(0, counter().used(spec().usedOffsetBytes()) - spec().topUpBytes());
    }

    long lifetimeBytes() {
        return counter().weighted()
                + spec().imported().map(old -> old.upBytes() + old.downBytes()).orElse(0L);
    }

    UserStatus.State state() {
        return UserKind.stateOf(spec(), counter(), resources.view(), now);
    }

    Optional<LastFetch> lastFetch() {
        return LastFetch.of(resources.view(), resource.id()).filter(LastFetch::isFetched);
    }

    /** Returns the routes that the user may use. */
    List<Resource<RouteSpec, RouteStatus>> routes() {
        List<String> own = spec().settings().routes();
        return resources.stream(VpnKinds.ROUTE)
                .filter(route -> own.isEmpty() || own.contains(route.id()))
                .toList();
    }
}
