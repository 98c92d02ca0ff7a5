package dev.covey.master.dispatch;

import static java.util.stream.Collectors.toMap;

import dev.covey.master.elastic.state.ObservedBalancer;
import dev.covey.master.elastic.state.ObservedBalancer.Health;
import dev.covey.master.instances.ObservedInstance;
import dev.covey.master.membership.ObservedNode;
import dev.covey.master.vpn.ObservedInbound;
import dev.covey.model.FieldChecks;
import dev.covey.model.Key;
import dev.covey.runtime.store.RowMutation;
import dev.covey.wire.v1.ItemStatus;
import dev.covey.wire.v1.MemberStatus;
import java.util.Optional;

/** Converts the status that agents report for workloads into store rows. */
final class ObservedStatusRows {

    private static final int MAX_MEMBERS = 1_000;

    private ObservedStatusRows() {}

    /** Returns a resource's observed-status row key, if agents report on its kind. */
    static Optional<String> row(Key thing) {
        return switch (thing.kind()) {
            case INBOUND -> Optional.of(ObservedInbound.row(thing.id()));
            case INSTANCE -> Optional.of(ObservedInstance.row(thing.id()));
            case LOAD_BALANCER -> Optional.of(ObservedBalancer.row(thing.id()));
            default -> Optional.empty();
        };
    }

    /** Converts a node's report on a resource to a row write. */
    static RowMutation put(String node, Key thing, ItemStatus said) {
        String why = ObservedNode.cut(said.getWhy());
        return switch (thing.kind()) {
            case INBOUND ->
                    new ObservedInbound(
                                    node,
                                    said.getGeneration(),
                                    said.getState().equals("active"),
                                    why)
                            .put(thing.id());
            case LOAD_BALANCER -> balancer(node, said, why).put(thing.id());
            default -> new ObservedInstance(node, said.getState(), why).put(thing.id());
        };
    }

    private static ObservedBalancer balancer(String node, ItemStatus said, String why) {
        return new ObservedBalancer(
                node,
                said.getState(),
                why,
                said.getMembersList().stream()
                        .limit(MAX_MEMBERS)
                        .filter(m -> m.getInstance().length() <= FieldChecks.MAX_ID)
                        .collect(
                                toMap(
                                        MemberStatus::getInstance,
                                        ObservedStatusRows::health,
                                        (first, second) -> second)));
    }

    private static Health health(MemberStatus member) {
        if (member.getIdle()) {
            return Health.IDLE;
        }
        return member.getUp() ? Health.UP : Health.DOWN;
    }
}
