package dev.covey.master.vpn.limits;

import dev.covey.master.cluster.administrators.QuotaPeriod.Level;
import dev.covey.master.cluster.membership.NodeTrafficMonth;
import dev.covey.master.platform.metrics.ClusterMetrics;
import dev.covey.master.platform.metrics.UplinkCounters;
import dev.covey.model.Key;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.access.ResetSchedule;
import dev.covey.model.cluster.nodes.TrafficQuota;
import dev.covey.model.json.EnumNames;
import dev.covey.runtime.control.Controller;
import dev.covey.runtime.control.ControllerOutput;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.control.ReconcilePlan;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.RowChange;
import dev.covey.runtime.store.StoreRow;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Adds the traffic of each node that has a {@link TrafficQuota} to its {@link NodeTrafficMonth}. The status of the
 * node's inbounds follows that row (decision 111). Its keys are node ids.
 */
public record NodeQuotaController(ClusterMetrics metrics) implements Controller {
    private static final Duration INTERVAL = Duration.ofMinutes(1);

    @Override
    public String name() {
        return "node-quotas";
    }

    @Override
    public Set<String> inputs() {
        return Set.of(Key.specPrefix(CoreKinds.NODE));
    }

    @Override
    public Set<ControllerOutput> outputs() {
        return Set.of(ControllerOutput.rows(NodeTrafficMonth.PREFIX));
    }

    @Override
    public Collection<String> keys(Resources resources) {
        return Stream.of(Key.specPrefix(CoreKinds.NODE), NodeTrafficMonth.PREFIX)
                .flatMap(prefix -> resources.view().list(prefix).stream())
                .map(StoreRow::id)
                .distinct()
                .toList();
    }

    @Override
    public Collection<String> touched(RowChange change, Resources resources) {
        return List.of(change.id());
    }

    @Override
    public ReconcilePlan reconcile(String id, ReconcileContext context) {
        var node = context.resources().get(CoreKinds.NODE, id);
        Optional<TrafficQuota> quota =
                node.flatMap(found -> found.spec().trafficQuota()).filter(each -> each.trafficQuotaBytes() > 0);
        Optional<NodeTrafficMonth> was = NodeTrafficMonth.of(context.view(), id);
        TransactionBuilder builder = context.newTransaction();
        if (quota.isEmpty()) {
            return was.isEmpty()
                    ? ReconcilePlan.NOTHING
                    : ReconcilePlan.of(builder.delete(NodeTrafficMonth.PREFIX + id), "the node has no traffic quota");
        }
        ZonedDateTime now = context.time().atZone(context.untrackedResources().timeZone());
        Instant resetsAt = new ResetSchedule.Monthly(quota.get().trafficResetDay()).next(now, context.time());
        Optional<UplinkCounters> reading = metrics.uplink(id);
        NodeTrafficMonth month = was.filter(old -> context.time().isBefore(old.resetsAt()))
                .map(old -> add(old, reading, quota.get(), resetsAt))
                .orElse(new NodeTrafficMonth(0, 0, reading, resetsAt, Level.LOW));
        if (!was.equals(Optional.of(month))) {
            builder.put(NodeTrafficMonth.PREFIX + id, month);
        }
        return ReconcilePlan.of(builder, "the quota's use is " + EnumNames.of(month.level()))
                .withRequeueAfter(INTERVAL);
    }

    private static NodeTrafficMonth add(
            NodeTrafficMonth old, Optional<UplinkCounters> reading, TrafficQuota quota, Instant resetsAt) {
        Optional<UplinkCounters> added = reading.flatMap(latest -> old.counted().flatMap(latest::since));
        long received = sum(
                old.receivedBytes(), added.map(UplinkCounters::receivedBytes).orElse(0L));
        long sent = sum(old.sentBytes(), added.map(UplinkCounters::sentBytes).orElse(0L));
        Level level = Level.of(quota.usedBytes(received, sent), quota.trafficQuotaBytes());
        return new NodeTrafficMonth(received, sent, reading.or(old::counted), resetsAt, level);
    }

    /** Stops at the largest quota, so that a false report cannot overflow the sum. */
    private static long sum(long bytes, long more) {
        return bytes + Math.min(more, TrafficQuota.MAX_BYTES - bytes);
    }
}
