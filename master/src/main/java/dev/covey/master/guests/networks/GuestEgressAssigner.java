package dev.covey.master.guests.networks;

import dev.covey.master.guests.placement.InstanceMigration;
import dev.covey.master.platform.dispatch.DispatchContext;
import dev.covey.master.platform.dispatch.DispatchFeature;
import dev.covey.master.platform.dispatch.PlacedItem;
import dev.covey.model.Key;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.runtime.resource.Resources;
import dev.covey.wire.v1.EgressItem;
import dev.covey.wire.v1.Item;
import dev.covey.wire.v1.NodeAddress;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/** Tells each worker that has or receives an instance where its guests may connect. For one thread. */
public final class GuestEgressAssigner implements DispatchFeature {
    private static final String PREFIX = "guest-egress/";

    /** The dispatcher watches all of these for other reasons. */
    private static final List<String> INPUTS = List.of(
            Key.specPrefix(GuestKinds.INSTANCE),
            Key.statusPrefix(GuestKinds.INSTANCE),
            InstanceMigration.PREFIX,
            Key.specPrefix(CoreKinds.CLUSTER));

    private final DispatchContext context;
    private final Supplier<List<NodeAddress>> nodeAddresses;
    private Set<String> workers = Set.of();
    private List<NodeAddress> nodes = List.of();
    private EgressItem assigned = EgressItem.getDefaultInstance();
    private boolean stale;

    /** Creates the assigner for one leader term. */
    public GuestEgressAssigner(DispatchContext context, Supplier<List<NodeAddress>> nodeAddresses) {
        this.context = context;
        this.nodeAddresses = nodeAddresses;
    }

    @Override
    public void itemsLoaded(Resources resources) {
        workers = Set.of();
        assign(resources);
    }

    @Override
    public void changed(Resources resources, List<String> rows) {
        stale |= rows.stream().anyMatch(row -> INPUTS.stream().anyMatch(row::startsWith));
    }

    @Override
    public void tick(long nanos) {
        if (stale || (!workers.isEmpty() && !nodes.equals(nodeAddresses.get()))) {
            assign(context.resources());
        }
    }

    private void assign(Resources resources) {
        stale = false;
        Set<String> before = workers;
        workers = workers(resources);
        before.stream()
                .filter(node -> !workers.contains(node))
                .forEach(node -> context.assignments().place(PREFIX + node, null));
        if (workers.isEmpty()) {
            return;
        }
        nodes = nodeAddresses.get();
        EgressItem egress = EgressItem.newBuilder()
                .addAllAllowedNetworks(resources
                        .ownCluster()
                        .flatMap(cluster -> cluster.spec().guestAllowedNetworks())
                        .orElse(List.of()))
                .addAllNodes(nodes)
                .build();
        boolean changed = !egress.equals(assigned);
        assigned = egress;
        for (String node : workers) {
            if (changed || !before.contains(node)) {
                Item item = Item.newBuilder()
                        .setKey(PREFIX + node)
                        .setGuestEgress(egress)
                        .build();
                context.assignments().place(item.getKey(), new PlacedItem(node, item));
            }
        }
    }

    private static Set<String> workers(Resources resources) {
        Set<String> workers = new TreeSet<>();
        for (Resource<WorkerInstanceSpec, InstanceStatus> instance : resources.list(GuestKinds.WORKER_INSTANCE)) {
            instance.status().ifPresent(status -> workers.add(status.node()));
            InstanceMigration.active(resources.view(), instance.id())
                    .ifPresent(migration -> workers.add(migration.standby()));
        }
        workers.remove("");
        return workers;
    }
}
