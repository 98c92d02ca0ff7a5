package dev.covey.master.platform.dispatch;

import dev.covey.model.Key;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.runtime.store.StoreRow;
import dev.covey.wire.RefusalCodes;
import dev.covey.wire.v1.FromMaster;
import dev.covey.wire.v1.Masters;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Keeps the signed list of masters current, and closes the sessions of removed nodes. For one thread. */
final class MemberUpdater {
    /** The rows that it follows. */
    static final List<String> WATCHED = List.of(
            Key.specPrefix(CoreKinds.NODE), Key.statusPrefix(CoreKinds.NODE), Key.specPrefix(CoreKinds.CLUSTER));

    private final DispatchContext context;
    private final List<DispatchFeature> features;
    private final String signingKeyRow;
    private Masters masters = Masters.getDefaultInstance();
    private long signedUnder;

    MemberUpdater(DispatchContext context, List<DispatchFeature> features, String signingKeyRow) {
        this.context = context;
        this.features = features;
        this.signingKeyRow = signingKeyRow;
    }

    /** Applies changes of these spec and status rows. */
    void changed(List<String> rows) {
        Set<String> nodes = ChangedRows.ids(rows, CoreKinds.NODE);
        nodes.forEach(id -> context.isolation().run(() -> node(id)));
        if (nodes.stream().anyMatch(this::isOrWasMaster)
                || !ChangedRows.ids(rows, CoreKinds.CLUSTER).isEmpty()) {
            listMasters();
        }
    }

    private boolean isOrWasMaster(String node) {
        return masters.getMastersList().stream()
                        .anyMatch(master -> master.getId().equals(node))
                || context.resources()
                        .get(CoreKinds.NODE, node)
                        .filter(each -> each.spec().master())
                        .isPresent();
    }

    /** Returns the signed master list sent to nodes. */
    Masters masters() {
        long written = context.resources()
                .view()
                .get(signingKeyRow)
                .map(StoreRow::modRevision)
                .orElse(0L);
        if (written != signedUnder) {
            signedUnder = written; // re-sign for nodes that trust only the new CA
            masters = MasterListBuilder.signed(masters, context.dependencies().signer());
        }
        return masters;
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
        if (context.resources().get(CoreKinds.NODE, id).isEmpty()) {
            context.callEach(features, feature -> feature.nodeDeleted(id));
        }
    }

    void listMasters() {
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
