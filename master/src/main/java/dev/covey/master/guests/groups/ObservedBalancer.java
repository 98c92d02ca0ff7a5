package dev.covey.master.guests.groups;

import dev.covey.model.ReportedState;
import dev.covey.model.StoredAt;
import dev.covey.runtime.store.RowMutation;
import dev.covey.runtime.store.StoreRow;
import dev.covey.runtime.store.StoreView;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a worker last reported of a load balancer, in the row {@code o/load-balancer/ID}.
 *
 * @param why the reason in one sentence, if the load balancer does not serve
 * @param members the health of the instances behind it, by instance id
 * @param failedChecks the result of the last health check, by the id of an instance that is down
 * @param ports the ports that it has bound
 * @param floating absent if it has no floating address
 * @param generation of the specification that it has applied
 */
@StoredAt(ObservedBalancer.PREFIX)
public record ObservedBalancer(
        String node,
        ReportedState state,
        String why,
        Map<String, Health> members,
        Map<String, String> failedChecks,
        List<Integer> ports,
        Optional<Floating> floating,
        long generation) {

    /**
     * The worker's part in a floating address.
     *
     * @param problem why it cannot hold the address; empty if it can
     * @param knowsPredecessor whether it can take the address from a draining worker without resetting its connections
     */
    public record Floating(boolean held, String problem, boolean knowsPredecessor) {}

    /** An instance's health as a load balancer reports it. */
    public enum Health {
        /** Failing health checks. */
        DOWN,
        /** Passing health checks. */
        UP,
        /** Drained: it has no connections and gets no new ones. */
        IDLE
    }

    /** The prefix of all these rows. */
    public static final String PREFIX = "o/load-balancer/";

    public ObservedBalancer {
        members = Map.copyOf(members);
        failedChecks = Map.copyOf(failedChecks);
        ports = List.copyOf(ports);
    }

    /** Creates a report without failed checks, ports or a floating address. */
    public ObservedBalancer(String node, ReportedState state, String why, Map<String, Health> members) {
        this(node, state, why, members, Map.of(), List.of(), Optional.empty(), 0);
    }

    /** The key of a load balancer's row. */
    public static String row(String balancer) {
        return PREFIX + balancer;
    }

    /** The last report of a load balancer. */
    public static Optional<ObservedBalancer> of(StoreView view, String balancer) {
        return view.get(row(balancer)).map(ObservedBalancer::read);
    }

    private static ObservedBalancer read(StoreRow row) {
        return row.decode(ObservedBalancer.class);
    }

    /** Whether it serves and has an instance to send requests to. */
    public boolean hasHealthyMember() {
        return state == ReportedState.ACTIVE && members.containsValue(Health.UP);
    }

    /** The change that writes it. */
    public RowMutation put(String balancer) {
        return new RowMutation.Put(row(balancer), this);
    }
}
