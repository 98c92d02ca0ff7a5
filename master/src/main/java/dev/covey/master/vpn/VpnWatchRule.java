package dev.covey.master.vpn;

import dev.covey.master.cluster.watch.WatchRule;
import dev.covey.master.cluster.watch.WatchedChange;
import dev.covey.master.vpn.limits.UsageCounter;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.vpn.InboundSpec;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.Resources;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Resends routes, inbounds and users on the event stream when other data that their API views include has changed. */
final class VpnWatchRule implements WatchRule {
    /** User ids by number. All streams share one index, which is freed when the last of them has ended. */
    private WeakReference<Map<Long, String>> userIds = new WeakReference<>(null);

    @Override
    public Function<WatchedChange, Stream<Key>> open(Set<Kind> wanted, Resources start) {
        if (!wanted.contains(VpnKinds.USER)) {
            return VpnWatchRule::withoutUsers;
        }
        Map<Long, String> ids = userIds();
        start.stream(VpnKinds.USER).forEach(user -> ids.putIfAbsent(user.spec().number(), user.id()));
        return change -> Stream.concat(withoutUsers(change), users(change, ids));
    }

    private synchronized Map<Long, String> userIds() {
        Map<Long, String> shared = userIds.get();
        if (shared == null) {
            shared = new ConcurrentHashMap<>();
            userIds = new WeakReference<>(shared);
        }
        return shared;
    }

    /** A route shows its inbounds, and an inbound shows the names of its nodes and its route. */
    private static Stream<Key> withoutUsers(WatchedChange change) {
        List<Key> keys = new ArrayList<>();
        change.specs(VpnKinds.INBOUND)
                .map(InboundSpec::route)
                .filter(route -> !route.isEmpty())
                .forEach(route -> keys.add(new Key(VpnKinds.ROUTE, route)));
        if (change.changesNameOf(CoreKinds.NODE) || change.changesNameOf(VpnKinds.ROUTE)) {
            String id = change.change().id();
            change.resources().list(VpnKinds.INBOUND).stream()
                    .filter(inbound ->
                            inbound.spec().passes(id) || inbound.spec().route().equals(id))
                    .forEach(inbound -> keys.add(inbound.key()));
        }
        Stream.of(VpnKinds.INBOUND, VpnKinds.ROUTE, VpnKinds.USER)
                .flatMap(change::clusterIfCounted)
                .forEach(keys::add);
        return keys.stream();
    }

    /** A user shows the names of its routes and plan, and the traffic counter that is stored under its number. */
    private static Stream<Key> users(WatchedChange change, Map<Long, String> ids) {
        String id = change.change().id();
        change.after(VpnKinds.USER)
                .ifPresentOrElse(
                        user -> ids.putIfAbsent(user.number(), id),
                        () -> change.before(VpnKinds.USER).ifPresent(user -> ids.remove(user.number())));
        if (change.changesNameOf(VpnKinds.ROUTE) || change.changesNameOf(VpnKinds.PLAN)) {
            return change.resources().stream(VpnKinds.USER)
                    .filter(user -> user.spec().settings().routes().contains(id)
                            || user.spec().settings().plan().equals(Optional.of(id)))
                    .map(Resource::key);
        }
        return change
                .idBelow(UsageCounter.PREFIX)
                .flatMap(_ -> UsageCounter.number(change.change().key()))
                .map(ids::get)
                .map(user -> new Key(VpnKinds.USER, user))
                .stream();
    }
}
