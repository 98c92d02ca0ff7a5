package dev.covey.master.vpn.routes;

import dev.covey.model.Key;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.vpn.InboundSpec;
import dev.covey.model.vpn.InboundStatus;
import dev.covey.model.vpn.RouteStatus;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.control.Controller;
import dev.covey.runtime.control.ControllerOutput;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.control.ReconcilePlan;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.RowChange;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/** Writes the status of each route. Its keys are route ids. */
public final class RoutesController implements Controller {
    private static final String INBOUND = Key.specPrefix(VpnKinds.INBOUND);
    private static final String INBOUND_STATUS = Key.statusPrefix(VpnKinds.INBOUND);
    private static final String NODE = Key.specPrefix(CoreKinds.NODE);
    private static final String ROUTE = Key.specPrefix(VpnKinds.ROUTE);

    @Override
    public String name() {
        return "routes";
    }

    @Override
    public Set<String> inputs() {
        return Set.of(ROUTE, INBOUND, INBOUND_STATUS, NODE);
    }

    @Override
    public Set<ControllerOutput> outputs() {
        return Set.of(ControllerOutput.status(VpnKinds.ROUTE));
    }

    @Override
    public Collection<String> keys(Resources resources) {
        return resources.view().ids(VpnKinds.ROUTE);
    }

    @Override
    public Collection<String> touched(RowChange change, Resources resources) {
        if (change.key().startsWith(ROUTE)) {
            return List.of(change.id());
        }
        if (change.key().startsWith(INBOUND_STATUS)) {
            return resources
                    .get(VpnKinds.INBOUND, change.id())
                    .map(i -> List.of(i.spec().route()))
                    .orElse(List.of());
        }
        // A changed inbound or node may affect any route. Such changes are rare and routes are
        // few, so requeue all.
        return List.of(EVERY_KEY);
    }

    @Override
    public ReconcilePlan reconcile(String key, ReconcileContext context) {
        Resources resources = context.resources();
        Key route = new Key(VpnKinds.ROUTE, key);
        if (resources.get(VpnKinds.ROUTE, key).isEmpty()) {
            return ReconcilePlan.NOTHING;
        }
        List<Resource<InboundSpec, InboundStatus>> inbounds = resources.list(VpnKinds.INBOUND).stream()
                .filter(i -> i.spec().route().equals(key))
                .toList();
        long live = inbounds.stream().filter(i -> isLive(resources, i)).count();
        TransactionBuilder builder = context.newTransaction();
        builder.status(route, new RouteStatus(inbounds.size(), Math.toIntExact(live)));
        return ReconcilePlan.of(builder, "%s: %d of %d live".formatted(key, live, inbounds.size()));
    }

    private static boolean isLive(Resources resources, Resource<InboundSpec, InboundStatus> inbound) {
        boolean active = inbound.status()
                .filter(s -> s.state() == InboundStatus.State.ACTIVE)
                .isPresent();
        return active
                && resources
                        .get(CoreKinds.NODE, inbound.spec().node())
                        .filter(n -> n.spec().availability() == NodeSpec.Availability.ACTIVE)
                        .isPresent();
    }
}
