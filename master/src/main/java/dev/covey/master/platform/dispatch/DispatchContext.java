package dev.covey.master.platform.dispatch;

import dev.covey.model.Key;
import dev.covey.model.Resource;
import dev.covey.model.ResourceMeta;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.EventSpec;
import dev.covey.model.cluster.EventSpec.Severity;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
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
 * The state and dependencies that the dispatcher's components and the features share. For one thread.
 *
 * @param now the monotonic clock at the present step
 * @param awake called with the id of each node that responds again after being unresponsive
 */
public record DispatchContext(
        AgentDispatcher.TermInfo term,
        AgentDispatcher.Dependencies dependencies,
        IdGenerator ids,
        LongSupplier now,
        Consumer<String> awake,
        AgentSessionRegistry sessions,
        AssignmentCatalog catalog,
        AssignmentUpdater assignments,
        DispatchMailbox mailbox,
        ReportBatchWriter reports,
        LeadershipBarrier barrier,
        WatchBarrier watchBarrier,
        HeartbeatTracker heartbeats) {

    /** Returns the current resources in the store. */
    public Resources resources() {
        return new Resources(dependencies.store().view(), dependencies.cache());
    }

    /** Returns what keeps an unreadable row from stopping other work. */
    public FaultIsolation isolation() {
        return catalog.isolation();
    }

    /** Calls each feature, and returns false if one of them has ended at an unreadable row. */
    boolean callEach(List<DispatchFeature> features, Consumer<DispatchFeature> call) {
        boolean complete = true;
        for (DispatchFeature feature : features) {
            complete &= isolation().run(() -> call.accept(feature));
        }
        return complete;
    }

    /** A node that has not been removed. */
    public Optional<Resource<NodeSpec, NodeStatus>> member(String node) {
        return resources()
                .get(CoreKinds.NODE, node)
                .filter(n -> n.status()
                        .filter(s -> s.state() == NodeStatus.State.REMOVED)
                        .isEmpty());
    }

    /** Queues an event for writing. */
    public void event(EventSpec event) {
        Instant time = dependencies.time().now();
        String id = TimeOrderedIds.id(time, ids);
        String row = new Key(CoreKinds.EVENT, id).specRow();
        byte[] content = RowCodec.spec(ResourceMeta.first(id, id, time), event, Optional.empty());
        reports.write(new RowMutation.Put(row, content));
    }

    /** Creates an event about a node. */
    public static EventSpec nodeEvent(Severity severity, String reason, String node, String text) {
        return new EventSpec(severity, reason, new Key(CoreKinds.NODE, node).toString(), text);
    }
}
