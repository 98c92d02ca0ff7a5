package dev.covey.simulation.random;

import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.catalog.KindCatalog;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.json.RowCodec;
import dev.covey.model.vpn.InboundSpec;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.StoreRow;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;

/** What rows must be to each other, whoever wrote at the same moment. */
final class IntegrityChecks {

    /** The name in each specification, by the identity of its bytes. Most rows stay the same from check to check. */
    @SuppressWarnings("UndefinedEquals")
    private static final Map<byte[], String> NAMES = Collections.synchronizedMap(new WeakHashMap<>());

    private final Resources store;
    private final List<String> breaches = new ArrayList<>();

    private IntegrityChecks(Resources store) {
        this.store = store;
    }

    /** Looks; returns what does not hold. */
    static List<String> breaches(Resources store) {
        IntegrityChecks checks = new IntegrityChecks(store);
        for (Kind kind : KindCatalog.ALL) {
            checks.rows(kind);
        }
        checks.numbers();
        checks.inbounds();
        return checks.breaches;
    }

    /** Each resource has its name, each name its resource, and each status, too. */
    private void rows(Kind kind) {
        Set<String> ids = new HashSet<>(store.view().ids(kind));
        for (StoreRow status : store.view().list(Key.statusPrefix(kind))) {
            check(ids.contains(status.id()), status.key() + " is the status of nothing");
        }
        if (kind.named()) {
            for (StoreRow name : store.view().list(Key.nameRow(kind, ""))) {
                check(ids.contains(text(name)), name.key() + " is the name of nothing");
            }
            for (StoreRow spec : store.view().list(Key.specPrefix(kind))) {
                String name = NAMES.computeIfAbsent(
                        spec.value(),
                        json -> RowCodec.read(kind, json, 0, _ -> {}).name());
                boolean its = store.view()
                        .get(Key.nameRow(kind, name))
                        .filter(row -> text(row).equals(spec.id()))
                        .isPresent();
                check(its, "%s has lost its name %s".formatted(spec.key(), name));
            }
        }
    }

    private static String text(StoreRow row) {
        return new String(row.value(), StandardCharsets.UTF_8);
    }

    private void numbers() {
        Set<Long> numbers = new HashSet<>();
        store.list(VpnKinds.USER)
                .forEach(user -> check(numbers.add(user.spec().number()), user.name() + " has the number of another"));
    }

    private void inbounds() {
        Set<String> places = new HashSet<>();
        Set<String> nodes = Set.copyOf(store.view().ids(CoreKinds.NODE));
        Set<String> routes = Set.copyOf(store.view().ids(VpnKinds.ROUTE));
        store.list(VpnKinds.INBOUND).forEach(inbound -> {
            InboundSpec spec = inbound.spec();
            String name = inbound.name();
            check(nodes.contains(spec.node()), name + " is on no node");
            check(spec.route().isEmpty() || routes.contains(spec.route()), name + " is in a route that is gone");
            check(places.add(spec.node() + ":" + spec.port()), name + " has the port of another");
        });
    }

    private void check(boolean holds, String otherwise) {
        if (!holds) {
            breaches.add(otherwise);
        }
    }
}
