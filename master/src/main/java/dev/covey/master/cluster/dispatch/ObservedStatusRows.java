package dev.covey.master.cluster.dispatch;

import static java.util.stream.Collectors.toMap;

import dev.covey.master.cluster.membership.ObservedNode;
import dev.covey.master.guests.groups.ObservedBalancer;
import dev.covey.master.guests.groups.ObservedBalancer.Health;
import dev.covey.master.guests.instances.ObservedInstance;
import dev.covey.master.guests.placement.ObservedVolume;
import dev.covey.master.vpn.ObservedInbound;
import dev.covey.model.FieldChecks;
import dev.covey.model.InstanceExit;
import dev.covey.model.InstanceStatus;
import dev.covey.model.ReportedState;
import dev.covey.model.json.Json;
import dev.covey.runtime.store.RowMutation;
import dev.covey.wire.v1.ExitReport;
import dev.covey.wire.v1.ItemStatus;
import dev.covey.wire.v1.MemberStatus;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Converts the status that agents report for workloads into store rows. */
final class ObservedStatusRows {

    private static final int MAX_MEMBERS = 1_000;

    private static final int MAX_DETAILS = 16;

    /** The prefixes of the rows with reports, by the key prefix of the assignments. */
    static final NavigableMap<String, String> PREFIXES = new TreeMap<>(Map.of(
            "inbound/",
            ObservedInbound.PREFIX,
            "instance/",
            ObservedInstance.PREFIX,
            "load-balancer/",
            ObservedBalancer.PREFIX,
            "volume/",
            ObservedVolume.PREFIX,
            GuestItemBuilder.REPLICA,
            ObservedVolume.REPLICA_PREFIX));

    private ObservedStatusRows() {}

    /** Returns the row for reports on an assignment, if agents report on its kind. */
    static Optional<String> row(String itemKey) {
        int id = itemKey.indexOf('/') + 1;
        return Optional.ofNullable(PREFIXES.get(itemKey.substring(0, id)))
                .map(prefix -> prefix + itemKey.substring(id));
    }

    /** Converts a node's report on an assignment to a write of its {@link #row}. */
    static RowMutation put(String node, String row, ItemStatus said) {
        String why = ObservedNode.cut(said.getWhy());
        Record report = switch (row.substring(0, row.lastIndexOf('/') + 1)) {
            case ObservedInbound.PREFIX ->
                new ObservedInbound(node, said.getGeneration(), said.getState() == ItemStatus.State.ACTIVE, why);
            case ObservedBalancer.PREFIX -> balancer(node, said, why);
            case ObservedInstance.PREFIX -> instance(node, said, why);
            default -> volume(node, said, why);
        };
        return new RowMutation.Put(row, Json.bytes(report));
    }

    private static ObservedInstance instance(String node, ItemStatus said, String why) {
        var applied = new InstanceStatus.Applied(
                said.getGeneration(), bounded(said.getAfterRestartList()), bounded(said.getAddressesList()));
        return new ObservedInstance(
                node,
                state(said),
                why,
                Optional.of(applied),
                Optional.of(said.getMigration().getNumber()).filter(number -> number > 0),
                Optional.of(said.getExit()).flatMap(ObservedStatusRows::exit));
    }

    private static ReportedState state(ItemStatus said) {
        return switch (said.getState()) {
            case FAILED, UNRECOGNIZED -> ReportedState.FAILED;
            case ACTIVE -> ReportedState.ACTIVE;
            case PREPARING -> ReportedState.PREPARING;
            case WAITING -> ReportedState.WAITING;
            case STOPPED -> ReportedState.STOPPED;
            case UNSTARTABLE -> ReportedState.UNSTARTABLE;
            case REFUSED -> ReportedState.REFUSED;
            case DRAINING -> ReportedState.DRAINING;
            case DELETED -> ReportedState.DELETED;
        };
    }

    private static Optional<InstanceExit> exit(ExitReport said) {
        return Stream.of(InstanceExit.ExitReason.values())
                .filter(reason -> reason.name().equals(said.getReason()))
                .findFirst()
                .map(reason -> new InstanceExit(
                        Instant.ofEpochMilli(said.getAtMillis()),
                        reason,
                        Optional.of(said.getCode()).filter(_ -> said.hasCode()),
                        ObservedNode.cut(said.getMessage())));
    }

    private static ObservedVolume volume(String node, ItemStatus said, String why) {
        return new ObservedVolume(
                node,
                ObservedNode.cut(said.getCopy()),
                said.getGeneration(),
                state(said),
                why,
                said.getOpen(),
                Optional.of(said.getReplicatedMillis())
                        .filter(millis -> millis > 0)
                        .map(Instant::ofEpochMilli));
    }

    private static List<String> bounded(List<String> texts) {
        return texts.stream().limit(MAX_DETAILS).map(ObservedNode::cut).toList();
    }

    private static ObservedBalancer balancer(String node, ItemStatus said, String why) {
        return new ObservedBalancer(
                node,
                state(said),
                why,
                said.getMembersList().stream()
                        .limit(MAX_MEMBERS)
                        .filter(m -> m.getInstance().length() <= FieldChecks.MAX_ID)
                        .collect(toMap(
                                MemberStatus::getInstance, ObservedStatusRows::health, (first, second) -> second)));
    }

    private static Health health(MemberStatus member) {
        if (member.getIdle()) {
            return Health.IDLE;
        }
        return member.getUp() ? Health.UP : Health.DOWN;
    }
}
