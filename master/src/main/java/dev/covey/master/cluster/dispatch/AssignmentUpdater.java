package dev.covey.master.cluster.dispatch;

import dev.covey.master.cluster.certificates.ClusterTrust;
import dev.covey.master.cluster.certificates.ObservedCertificates;
import dev.covey.master.cluster.membership.ObservedAddresses;
import dev.covey.master.cluster.membership.ObservedNode;
import dev.covey.master.guests.placement.InstanceMigration;
import dev.covey.master.platform.auth.KeyChange;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.Type;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.RowMutation;
import dev.covey.runtime.store.StoreRow;
import dev.covey.runtime.store.StoreView;
import dev.covey.wire.RefusalCodes;
import dev.covey.wire.SetHash;
import dev.covey.wire.v1.FromMaster;
import dev.covey.wire.v1.Masters;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Applies store changes to the assignment catalog and notifies the affected agents. */
final class AssignmentUpdater {
    private static final List<Kind> FOLLOWED = List.of(
            Kind.USER,
            Kind.INBOUND,
            Kind.INSTANCE,
            Kind.LOAD_BALANCER,
            Kind.SEGMENT,
            Kind.VOLUME,
            Kind.NODE,
            Kind.CLUSTER);

    private final DispatchContext context;
    private Masters masters = Masters.getDefaultInstance();
    private IncrementalUserLoader loader;
    private long signedUnder;

    AssignmentUpdater(DispatchContext context) {
        this.context = context;
        this.loader = new IncrementalUserLoader(context);
    }

    /** Returns the signed master list sent to nodes. */
    Masters masters() {
        long written = context.resources()
                .view()
                .get(ClusterTrust.ROW)
                .map(StoreRow::modRevision)
                .orElse(0L);
        if (written != signedUnder) {
            signedUnder = written; // re-sign for nodes that trust only the new CA
            masters = MasterListBuilder.signed(masters, context.dependencies().signer());
        }
        return masters;
    }

    /** Loads everything except users, which {@link #loadMore} loads. */
    void load() {
        Resources resources = context.resources();
        context.catalog().loadItems(resources);
        listMasters();
        Set<String> nodes = Set.copyOf(resources.view().ids(Kind.NODE));
        context.ledger().forgetMarks(resources.view(), nodes);
        forgetReports(resources.view(), nodes);
        loader = new IncrementalUserLoader(context);
    }

    /** Loads the next batch; returns whether loading is complete. */
    boolean loadMore() {
        return loader.step();
    }

    /** Deletes reports about resources that no longer exist. */
    private void forgetReports(StoreView view, Set<String> nodes) {
        ObservedStatusRows.PREFIXES.forEach((items, rows) -> forgetReports(view.list(rows), items));
        for (StoreRow row : view.list(ObservedNode.PREFIX)) {
            if (!nodes.contains(row.id())) {
                context.reports().write(new RowMutation.Delete(row.key()));
            }
        }
        forgetCertificates(view, nodes);
    }

    private void forgetReports(List<StoreRow> reports, String itemPrefix) {
        for (StoreRow row : reports) {
            if (context.catalog().nodeOf(itemPrefix + row.id()).isEmpty()) {
                context.reports().write(new RowMutation.Delete(row.key()));
            }
        }
    }

    /** Deletes the certificate reports of removed nodes once they have expired. */
    private void forgetCertificates(StoreView view, Set<String> nodes) {
        Instant now = context.dependencies().time().now();
        for (StoreRow row : view.list(ObservedCertificates.PREFIX)) {
            if (!nodes.contains(row.id()) && ObservedCertificates.read(row).isOver(now)) {
                context.reports().write(new RowMutation.Delete(row.key()));
            }
        }
    }

    /** Applies changes of these spec and status rows. */
    void changed(List<String> rows) {
        Set<Key> keys = new TreeSet<>();
        for (String row : rows) {
            for (Kind kind : FOLLOWED) {
                id(row, kind).ifPresent(id -> keys.add(new Key(kind, id)));
            }
            if (row.startsWith(InstanceMigration.PREFIX)) {
                keys.add(new Key(Kind.INSTANCE, row.substring(InstanceMigration.PREFIX.length())));
            }
        }
        if (keys.isEmpty()) {
            return;
        }
        Resources resources = context.resources();
        if (rows.stream().anyMatch(NodeAddresses::dependOn)) {
            refreshNodeAddresses();
        }
        boolean masters = false;
        for (Key key : keys) {
            switch (key.kind()) {
                case USER -> user(resources, key.id());
                case INBOUND, LOAD_BALANCER, SEGMENT -> reloadItem(resources, key);
                case INSTANCE -> reloadGuest(resources, key.id());
                case VOLUME -> {
                    reloadItem(resources, key);
                    resources
                            .get(Type.VOLUME, key.id())
                            .map(volume -> volume.spec().instance())
                            .filter(instance -> !instance.isEmpty())
                            .ifPresent(instance -> reloadGuest(resources, instance));
                }
                case CLUSTER -> masters = true;
                default -> {
                    masters = true;
                    node(key.id());
                }
            }
        }
        if (masters) {
            listMasters();
        }
    }

    /** Tells the workers with inbounds or replicated volumes if the addresses or public ports of nodes have changed. */
    void refreshNodeAddresses() {
        Resources resources = context.resources();
        if (context.catalog().refreshNodeAddresses(resources)) {
            resources.view().ids(Kind.INBOUND).forEach(id -> reloadItem(resources, new Key(Kind.INBOUND, id)));
            resources.view().ids(Kind.VOLUME).forEach(id -> reloadItem(resources, new Key(Kind.VOLUME, id)));
        }
    }

    private static Optional<String> id(String row, Kind kind) {
        for (String prefix : List.of(Key.specPrefix(kind), Key.statusPrefix(kind))) {
            if (row.startsWith(prefix)) {
                return Optional.of(row.substring(prefix.length()));
            }
        }
        return Optional.empty();
    }

    private void user(Resources resources, String id) {
        AssignmentCatalog.Changed<UserAssignment> changed = context.catalog().user(resources, id);
        UserAssignment before = changed.before();
        UserAssignment now = changed.now();
        for (AgentSession session : context.sessions().open()) {
            NodeAssignments set = context.catalog().node(session.node());
            if (before != null && (now == null || before.number() != now.number())) {
                tell(session, before.number(), before.shareOf(set), SetHash.EMPTY);
            }
            if (now != null) {
                SetHash had = before != null && before.number() == now.number() ? before.shareOf(set) : SetHash.EMPTY;
                tell(session, now.number(), had, now.shareOf(set));
            }
        }
        if (before != null && now == null && resources.get(Type.USER, id).isEmpty()) {
            context.ledger().forgetUser(before.number());
        }
    }

    private void tell(AgentSession session, long number, SetHash had, SetHash has) {
        if (!had.equals(has)) {
            context.sessions().touch(session).userChanged(number, had);
        }
    }

    /** Reloads an instance with its volumes, so that a worker sees them change together. */
    private void reloadGuest(Resources resources, String id) {
        reloadItem(resources, new Key(Kind.INSTANCE, id));
        resources
                .get(Type.WORKER_INSTANCE, id)
                .ifPresent(instance -> instance.spec()
                        .options()
                        .volumes()
                        .forEach(mount -> reloadItem(resources, new Key(Kind.VOLUME, mount.volume()))));
    }

    private void reloadItem(Resources resources, Key key) {
        Map<String, AssignmentBuilder.Placed> items = context.catalog().build(resources, key);
        AssignmentBuilder.itemKeys(key).forEach(name -> place(name, items.get(name)));
    }

    private void place(String name, AssignmentBuilder.@Nullable Placed placed) {
        AssignmentCatalog catalog = context.catalog();
        Optional<String> was = catalog.nodeOf(name);
        NodeAssignments had = was.map(catalog::node).orElse(NodeAssignments.EMPTY);
        catalog.place(name, placed);
        Optional<String> is = catalog.nodeOf(name);
        was.ifPresent(node -> itemChanged(node, name, had));
        is.filter(node -> !was.equals(Optional.of(node)))
                .ifPresent(node -> itemChanged(node, name, catalog.node(node).with(name, null)));
        if (was.isPresent() && is.isEmpty()) {
            ObservedStatusRows.row(name).ifPresent(row -> context.reports().write(new RowMutation.Delete(row)));
        }
    }

    /** Queues a changed item, and the users who gain or lose access to the node through it. */
    private void itemChanged(String node, String name, NodeAssignments before) {
        NodeAssignments now = context.catalog().node(node);
        context.sessions().of(node).ifPresent(s -> itemChanged(s, name, before, now));
    }

    private void itemChanged(AgentSession session, String name, NodeAssignments before, NodeAssignments now) {
        context.sessions().touch(session).itemChanged(name, before.hash(name));
        for (Map.Entry<AccessGroupKey, AssignmentCatalog.Group> group :
                context.catalog().groups().entrySet()) {
            boolean had = group.getKey().reaches(before);
            if (had != group.getKey().reaches(now)) {
                usersChanged(session, group.getValue(), had);
            }
        }
    }

    private void usersChanged(AgentSession session, AssignmentCatalog.Group group, boolean had) {
        for (long number : group.users) {
            UserAssignment assignment = context.catalog().accounts().get(number);
            if (assignment != null) {
                context.sessions().touch(session).userChanged(number, had ? assignment.hash() : SetHash.EMPTY);
            }
        }
    }

    private void node(String id) {
        if (context.member(id).isPresent()) {
            return;
        }
        Optional<AgentSession> session = context.sessions().of(id);
        session.ifPresent(s -> context.barrier()
                .then(
                        s.key("removed"),
                        () -> s.refuse(
                                RefusalCodes.REMOVED, "This node was removed from the cluster.", true, masters)));
        context.heartbeats().forget(id);
        context.dependencies().metrics().remove(id);
        if (context.resources().get(Type.NODE, id).isEmpty()) {
            context.ledger().forgetNode(id);
            context.reports().write(new RowMutation.Delete(ObservedNode.row(id)));
            context.reports().write(new RowMutation.Delete(ObservedAddresses.row(id)));
            context.reports().write(new RowMutation.Delete(KeyChange.row(id)));
            StoreView view = context.resources().view();
            forgetCertificates(view, Set.copyOf(view.ids(Kind.NODE)));
        }
    }

    private void listMasters() {
        Masters now = MasterListBuilder.of(
                context.resources(), Optional.of(context.term().self()));
        if (!MasterListBuilder.same(now, masters)) {
            masters = MasterListBuilder.signed(now, context.dependencies().signer());
            context.sessions()
                    .open()
                    .forEach(s -> s.send(FromMaster.newBuilder().setMasters(masters)));
        }
    }
}
