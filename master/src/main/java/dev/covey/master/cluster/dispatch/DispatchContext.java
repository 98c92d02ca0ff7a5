package dev.covey.master.cluster.dispatch;

import dev.covey.master.guests.placement.InstanceMigration;
import dev.covey.model.EventSpec;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.NodeSpec;
import dev.covey.model.NodeStatus;
import dev.covey.model.Resource;
import dev.covey.model.ResourceMeta;
import dev.covey.model.Type;
import dev.covey.model.json.RowCodec;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TimeOrderedIds;
import dev.covey.runtime.store.RowMutation;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * The state and dependencies that the dispatcher's components share. For one thread.
 *
 * @param now the monotonic clock at the present step
 * @param awake is told the id of each node that is heard from after a silence
 */
record DispatchContext(
        AgentDispatcher.TermInfo term,
        AgentDispatcher.Dependencies dependencies,
        IdGenerator ids,
        LongSupplier now,
        Consumer<String> awake,
        AgentSessionRegistry sessions,
        AssignmentCatalog catalog,
        UsageLedger ledger,
        ReportBatchWriter reports,
        LeadershipBarrier barrier,
        WatchBarrier watchBarrier,
        HeartbeatTracker heartbeats) {
    private static final int MAX_SINGLETONS = 1_000;

    /** Returns the current resources in the store. */
    Resources resources() {
        return new Resources(dependencies.store().view(), dependencies.cache());
    }

    /** A node that has not been removed. */
    Optional<Resource<NodeSpec, NodeStatus>> member(String node) {
        return resources()
                .get(Type.NODE, node)
                .filter(n -> n.status()
                        .filter(s -> s.state() == NodeStatus.State.REMOVED)
                        .isEmpty());
    }

    /**
     * Returns the singletons whose leases may be renewed on this node. Reads the store because the catalog may lag, and
     * a revoked lease must never be renewed.
     */
    List<String> renewableLeases(String node, List<String> singletons) {
        if (singletons.isEmpty()) {
            return singletons;
        }
        Resources resources = resources();
        return singletons.stream()
                .limit(MAX_SINGLETONS)
                .filter(id -> resources
                        .get(Type.INSTANCE, id)
                        .flatMap(Resource::status)
                        .filter(s -> s.node().equals(node) ? !s.state().isWithdrawn() : isStandby(resources, id, node))
                        .isPresent())
                .toList();
    }

    /** A migration's other worker holds a lease so as not to lengthen the pause. It runs nothing. */
    private static boolean isStandby(Resources resources, String instance, String node) {
        return InstanceMigration.active(resources.view(), instance)
                .filter(migration -> migration.standby().equals(node))
                .isPresent();
    }

    /** Queues an event for writing. */
    void event(EventSpec event) {
        Instant time = dependencies.time().now();
        String id = TimeOrderedIds.id(time, ids);
        String row = new Key(Kind.EVENT, id).specRow();
        byte[] content = RowCodec.spec(ResourceMeta.first(id, id, time), event, Optional.empty());
        reports.write(new RowMutation.Put(row, content));
    }
}
