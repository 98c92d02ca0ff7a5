package dev.covey.master.dispatch;

import dev.covey.master.rows.ClusterTrust;
import dev.covey.master.rows.KeyChange;
import dev.covey.master.rows.ObservedAddresses;
import dev.covey.master.rows.ObservedBalancer;
import dev.covey.master.rows.ObservedCertificates;
import dev.covey.master.rows.ObservedInbound;
import dev.covey.master.rows.ObservedInstance;
import dev.covey.master.rows.ObservedNode;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.Type;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.RowMutation;
import dev.covey.runtime.store.StoreRow;
import dev.covey.runtime.store.StoreView;
import dev.covey.wire.SetHash;
import dev.covey.wire.v1.FromMaster;
import dev.covey.wire.v1.Masters;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Applies store changes to the assignment catalog and notifies the affected agents. */
final class Updates {
    private static final List<Kind> FOLLOWED =
            List.of(
                    Kind.USER,
                    Kind.INBOUND,
                    Kind.INSTANCE,
                    Kind.LOAD_BALANCER,
                    Kind.SEGMENT,
                    Kind.NODE,
                    Kind.CLUSTER);

    private final Room room;
    private Masters masters = Masters.getDefaultInstance();
    private Loading loading;
    private long signedUnder;

    Updates(Room room) {
        this.room = room;
        this.loading = new Loading(room);
    }

    /** Returns the signed master list sent to nodes. */
    Masters masters() {
        long written =
                room.resources().view().get(ClusterTrust.ROW).map(StoreRow::modRevision).orElse(0L);
        if (written != signedUnder) {
            signedUnder = written; // re-sign for nodes that trust only the new CA
            masters = MasterList.signed(masters, room.ports().signer());
        }
        return masters;
    }

    /** Loads everything except users, which {@link #loadMore} loads. */
    void load() {
        Resources resources = room.resources();
        room.catalog().loadThings(resources);
        listMasters();
        Set<String> nodes = Set.copyOf(resources.view().ids(Kind.NODE));
        room.ledger().forgetMarks(resources.view(), nodes);
        forgetReports(resources.view(), nodes);
        loading = new Loading(room);
    }

    /** Loads the next batch; returns whether loading is complete. */
    boolean loadMore() {
        return loading.step();
    }

    /** Deletes reports about resources that no longer exist. */
    private void forgetReports(StoreView view, Set<String> nodes) {
        forgetReports(view.list(ObservedInbound.PREFIX), Kind.INBOUND);
        forgetReports(view.list(ObservedInstance.PREFIX), Kind.INSTANCE);
        forgetReports(view.list(ObservedBalancer.PREFIX), Kind.LOAD_BALANCER);
        for (StoreRow row : view.list(ObservedNode.PREFIX)) {
            if (!nodes.contains(row.id())) {
                room.reports().write(new RowMutation.Delete(row.key()));
            }
        }
        forgetCertificates(view, nodes);
    }

    private void forgetReports(List<StoreRow> reports, Kind kind) {
        for (StoreRow row : reports) {
            if (room.catalog().placeOf(new Key(kind, row.id())).isEmpty()) {
                room.reports().write(new RowMutation.Delete(row.key()));
            }
        }
    }

    /** Deletes the certificate reports of removed nodes once they have expired. */
    private void forgetCertificates(StoreView view, Set<String> nodes) {
        Instant now = room.ports().time().now();
        for (StoreRow row : view.list(ObservedCertificates.PREFIX)) {
            if (!nodes.contains(row.id()) && ObservedCertificates.read(row).isOver(now)) {
                room.reports().write(new RowMutation.Delete(row.key()));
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
        }
        if (keys.isEmpty()) {
            return;
        }
        Resources resources = room.resources();
        if (rows.stream().anyMatch(NodeAddresses::dependOn)) {
            refreshNodeAddresses();
        }
        boolean masters = false;
        for (Key key : keys) {
            switch (key.kind()) {
                case USER -> user(resources, key.id());
                case INBOUND, INSTANCE, LOAD_BALANCER, SEGMENT -> thing(resources, key);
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

    /** Tells the workers with inbounds if the addresses or public ports of nodes have changed. */
    void refreshNodeAddresses() {
        Resources resources = room.resources();
        if (room.catalog().refreshNodeAddresses(resources)) {
            resources
                    .view()
                    .ids(Kind.INBOUND)
                    .forEach(id -> thing(resources, new Key(Kind.INBOUND, id)));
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
        Catalog.Changed<Account> changed = room.catalog().user(resources, id);
        Account before = changed.before();
        Account now = changed.now();
        for (Session session : room.sessions().open()) {
            NodeSet set = room.catalog().node(session.node());
            if (before != null && (now == null || before.number() != now.number())) {
                tell(session, before.number(), before.shareOf(set), SetHash.EMPTY);
            }
            if (now != null) {
                SetHash had =
                        before != null && before.number() == now.number()
                                ? before.shareOf(set)
                                : SetHash.EMPTY;
                tell(session, now.number(), had, now.shareOf(set));
            }
        }
        if (before != null && now == null && resources.get(Type.USER, id).isEmpty()) {
            room.ledger().forgetUser(before.number());
        }
    }

    private void tell(Session session, long number, SetHash had, SetHash has) {
        if (!had.equals(has)) {
            room.sessions().touch(session).userChanged(number, had);
        }
    }

    private void thing(Resources resources, Key key) {
        Catalog catalog = room.catalog();
        Optional<String> was = catalog.placeOf(key);
        NodeSet had = was.map(catalog::node).orElse(NodeSet.EMPTY);
        catalog.thing(resources, key);
        Optional<String> is = catalog.placeOf(key);
        String name = key.toString();
        was.ifPresent(node -> thingChanged(node, name, had));
        is.filter(node -> !was.equals(Optional.of(node)))
                .ifPresent(node -> thingChanged(node, name, catalog.node(node).with(name, null)));
        if (was.isPresent() && is.isEmpty()) {
            Observations.row(key).ifPresent(row -> room.reports().write(new RowMutation.Delete(row)));
        }
    }

    /** Queues a changed item, and the users who gain or lose access to the node through it. */
    private void thingChanged(String node, String name, NodeSet before) {
        NodeSet now = room.catalog().node(node);
        room.sessions().of(node).ifPresent(s -> thingChanged(s, name, before, now));
    }

    private void thingChanged(Session session, String name, NodeSet before, NodeSet now) {
        room.sessions().touch(session).thingChanged(name, before.hash(name));
        for (Map.Entry<Access, Catalog.Group> group : room.catalog().groups().entrySet()) {
            boolean had = group.getKey().reaches(before);
            if (had != group.getKey().reaches(now)) {
                usersChanged(session, group.getValue(), had);
            }
        }
    }

    private void usersChanged(Session session, Catalog.Group group, boolean had) {
        for (long number : group.users) {
            Account account = room.catalog().accounts().get(number);
            if (account != null) {
                room.sessions()
                        .touch(session)
                        .userChanged(number, had ? account.hash() : SetHash.EMPTY);
            }
        }
    }

    private void node(String id) {
        if (room.member(id).isPresent()) {
            return;
        }
        Optional<Session> session = room.sessions().of(id);
        session.ifPresent(
                s ->
                        room.confirmations()
                                .then(
                                        s.key("removed"),
                                        () ->
                                                s.refuse(
                                                        "removed",
                                                        "This node was removed from the cluster.",
                                                        true,
                                                        masters)));
        room.heartbeats().forget(id);
        room.ports().telemetry().gone(id);
        if (room.resources().get(Type.NODE, id).isEmpty()) {
            room.ledger().forgetNode(id);
            room.reports().write(new RowMutation.Delete(ObservedNode.row(id)));
            room.reports().write(new RowMutation.Delete(ObservedAddresses.row(id)));
            room.reports().write(new RowMutation.Delete(KeyChange.row(id)));
            StoreView view = room.resources().view();
            forgetCertificates(view, Set.copyOf(view.ids(Kind.NODE)));
        }
    }

    private void listMasters() {
        Masters now = MasterList.of(room.resources(), Optional.of(room.reign().self()));
        if (!MasterList.same(now, masters)) {
            masters = MasterList.signed(now, room.ports().signer());
            room.sessions()
                    .open()
                    .forEach(s -> s.send(FromMaster.newBuilder().setMasters(masters)));
        }
    }
}
