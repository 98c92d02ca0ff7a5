package dev.covey.master.guests.instances.status;

import dev.covey.master.guests.placement.InstanceMigration;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.platform.dispatch.AgentSession;
import dev.covey.master.platform.dispatch.DispatchContext;
import dev.covey.master.platform.dispatch.DispatchFeature;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.FailoverSettings;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.cluster.nodes.PlannedAbsence;
import dev.covey.model.guests.GuestKinds;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.RowMutation;
import dev.covey.runtime.store.StoreRow;
import dev.covey.wire.v1.Heartbeat;
import dev.covey.wire.v1.HeartbeatSeen;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Grants and renews the leases of singletons in the answers to heartbeats. For the dispatcher's thread.
 *
 * <p>A lease usually has the length that the cluster's settings give. While the worker's own agent restarts, or while
 * the quorum depends on a master that restarts, a lease lasts as long as the longest planned absence. The node that
 * restarts waits until these longer leases are granted.
 *
 * <p>The length changes in steps, so that no worker ever holds a longer lease than its {@link RecordedLease}. The
 * master offers a length, and the worker asks for it. By asking, the worker promises that it holds no lease of a
 * greater length. The master then records the length, and grants it once the row is committed.
 */
public final class SingletonLeaseGranter implements DispatchFeature {

    private static final int MAX_SINGLETONS = 1_000;

    private final DispatchContext context;
    private final RestoreLeaseGuard restore;

    /** By node, for those that have asked for a lease in this leader term. */
    private final Map<String, Length> lengths = new HashMap<>();

    /** The length of the last lease, in milliseconds, of each node whose last heartbeat named singletons. */
    private final Map<String, Long> granted = new HashMap<>();

    private boolean quorumIsLeaving;

    /**
     * A node's lease in milliseconds. The first two numbers differ while a longer lease is not committed yet.
     *
     * @param written the value of the last write that was queued
     * @param safe no more than the row has now, or will have after any queued write
     * @param write counts the queued writes, so that the commit of an earlier one is not taken for the last
     */
    private record Length(long written, long safe, long write) {

        Length committed() {
            return new Length(written, written, write);
        }
    }

    /** Creates the feature for one leader term. */
    public SingletonLeaseGranter(DispatchContext context) {
        this.context = context;
        this.restore = new RestoreLeaseGuard(context);
    }

    @Override
    public void itemsLoaded(Resources resources) {
        resources.view().list(RecordedLease.PREFIX).stream()
                .map(StoreRow::id)
                .filter(node -> !resources.exists(CoreKinds.NODE, node))
                .forEach(this::nodeDeleted);
    }

    /** A removed worker may still run its singletons, so its row stays while they have not moved. */
    @Override
    public void nodeDeleted(String node) {
        lengths.remove(node);
        granted.remove(node);
        if (context.resources().list(GuestKinds.INSTANCE).stream()
                .flatMap(instance -> instance.status().stream())
                .noneMatch(status -> status.node().equals(node))) {
            context.reports().write(new RowMutation.Delete(RecordedLease.PREFIX + node));
        }
    }

    @Override
    public void everySecond() {
        restore.liftIfExpired();
        quorumIsLeaving = !granted.isEmpty() && isQuorumLeaving(context.resources());
    }

    @Override
    public void answer(AgentSession session, Heartbeat heartbeat, HeartbeatSeen.Builder answer) {
        if (!session.isOpen()) {
            return; // its promise may be older than what the node's next session was granted
        }
        Resources resources = context.resources();
        Optional<PlannedAbsence> absence =
                context.member(session.node()).flatMap(Resource::status).flatMap(NodeStatus::absence);
        if (absence.isPresent()) {
            quorumIsLeaving = isQuorumLeaving(resources);
        }
        if (heartbeat.getSingletonsCount() == 0) {
            granted.remove(session.node());
        } else {
            grant(
                    session.node(),
                    heartbeat,
                    quorumIsLeaving
                            || absence.filter(kind -> !kind.stopsMachine()).isPresent(),
                    answer);
        }
        restore.heard(
                session.node(),
                answer.getSingletonsCount() + answer.getRenewalsCount() == heartbeat.getSingletonsCount());
        if (absence.isPresent()
                && (answer.getLeaseMillis() < answer.getOfferedLeaseMillis() || othersAwaitLongLeases(resources))) {
            answer.addLeaveAfter("the leases of singletons to be lengthened");
        }
    }

    private void grant(String node, Heartbeat heartbeat, boolean longLease, HeartbeatSeen.Builder answer) {
        Resources resources = context.resources();
        FailoverSettings settings = resources.failoverSettings();
        long offer = (longLease ? settings.longestLease() : settings.singletonLease()).toMillis();
        long lease = Math.min(offer, recordLength(node, heartbeat.getLeaseMillis()));
        granted.put(node, lease);
        answer.setOfferedLeaseMillis(offer).setLeaseMillis(lease);
        boolean newLeases = restore.allowsNewLeases(resources, node);
        List<String> singletons = heartbeat.getSingletonsList();
        singletons.stream()
                .limit(MAX_SINGLETONS)
                .forEach(id -> context.isolation().run(() -> {
                    if (!belongsTo(resources, id, node)) {
                        return;
                    }
                    if (newLeases && !hasUnverifiedVolume(resources, id)) {
                        answer.addSingletons(id);
                    } else {
                        answer.addRenewals(id);
                    }
                }));
    }

    /** The worker may not have received the assignment yet that puts such a volume on hold. */
    private static boolean hasUnverifiedVolume(Resources resources, String instance) {
        return resources.get(GuestKinds.WORKER_INSTANCE, instance).stream()
                .flatMap(found -> PlacedVolume.attachedTo(resources, found.spec()).stream())
                .anyMatch(volume -> volume.isUnverified(resources.view()));
    }

    /** Records the length that a node asks for, and returns the longest lease that it may be granted now. */
    private long recordLength(String node, long asked) {
        Length before = lengths.computeIfAbsent(node, _ -> {
            long stored = RecordedLease.of(context.resources().view(), node).millis();
            return new Length(stored, stored, 0);
        });
        long wanted = Math.min(asked, FailoverSettings.MAX_RESTART_TIMEOUT.toMillis());
        if (wanted <= 0 || wanted == before.written()) {
            return before.safe();
        }
        Length pending = new Length(wanted, Math.min(wanted, before.safe()), before.write() + 1);
        lengths.put(node, pending);
        context.reports().write(new RecordedLease(wanted).write(node));
        context.reports()
                .then(
                        RecordedLease.PREFIX + node,
                        () -> lengths.computeIfPresent(
                                node, (_, latest) -> latest.write() == pending.write() ? latest.committed() : latest));
        return pending.safe();
    }

    private boolean othersAwaitLongLeases(Resources resources) {
        long needed = resources.failoverSettings().longestLease().toMillis();
        return quorumIsLeaving
                && context.sessions().open().stream()
                        .anyMatch(other -> granted.getOrDefault(other.node(), needed) < needed);
    }

    /** Returns whether the voters that stay are no majority, and some of the others have announced their absence. */
    private static boolean isQuorumLeaving(Resources resources) {
        List<NodeStatus.State> voters = resources.list(CoreKinds.NODE).stream()
                .filter(node -> node.spec().mayVote() && !node.spec().observer())
                .flatMap(node -> node.status().stream())
                .map(NodeStatus::state)
                .toList();
        return voters.contains(NodeStatus.State.RESTARTING)
                && 2 * Collections.frequency(voters, NodeStatus.State.READY) <= voters.size();
    }

    /** Reads the store because the catalog may lag, and a revoked lease must never be renewed. */
    private static boolean belongsTo(Resources resources, String instance, String node) {
        return resources
                .get(GuestKinds.INSTANCE, instance)
                .flatMap(Resource::status)
                .filter(status -> status.node().equals(node)
                        ? !status.state().isWithdrawn()
                        : isStandby(resources, instance, node))
                .isPresent();
    }

    /** A migration's other worker holds a lease so as not to lengthen the pause. It runs nothing. */
    private static boolean isStandby(Resources resources, String instance, String node) {
        return InstanceMigration.active(resources.view(), instance)
                .filter(migration -> migration.standby().equals(node))
                .isPresent();
    }
}
