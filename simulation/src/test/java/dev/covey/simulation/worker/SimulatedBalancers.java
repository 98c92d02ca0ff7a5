package dev.covey.simulation.worker;

import dev.covey.agent.elastic.balancer.LoadBalancerDriver;
import dev.covey.wire.v1.BalancerItem;
import dev.covey.wire.v1.BalancerTraffic;
import dev.covey.wire.v1.MemberItem;
import dev.covey.wire.v1.MemberLoad;
import dev.covey.wire.v1.MemberStatus;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The load balancers of one machine, which go on whatever becomes of the agent. They see at once which instances run.
 * For one thread.
 */
public final class SimulatedBalancers implements LoadBalancerDriver {

    private final AvailabilityTracker tracker;
    private final Map<String, BalancerItem> balancers = new TreeMap<>();

    /** One that leads to nobody yet. */
    public SimulatedBalancers(AvailabilityTracker tracker) {
        this.tracker = tracker;
        tracker.add(this);
    }

    /** How many instances connections to a port are led to now; 0 if nobody has that port. */
    int led(int port) {
        return balancers.values().stream()
                .filter(balancer -> balancer.getPort() == port)
                .mapToInt(balancer -> (int) balancer.getMembersList().stream()
                        .filter(member -> !member.getLeaving())
                        .filter(tracker::runs)
                        .count())
                .sum();
    }

    /** Whether connections to a port are taken here. */
    boolean has(int port) {
        return balancers.values().stream().anyMatch(balancer -> balancer.getPort() == port);
    }

    /** Nobody is led anywhere until the agent says so again. */
    public void losePower() {
        balancers.clear();
    }

    @Override
    public boolean isAvailable() {
        return true;
    }

    @Override
    public List<MemberStatus> serve(BalancerItem balancer) {
        balancers.put(balancer.getId(), balancer);
        tracker.sample();
        return balancer.getMembersList().stream().map(this::status).toList();
    }

    @Override
    public boolean drain(String balancer) {
        balancers.remove(balancer);
        tracker.sample();
        return true;
    }

    private MemberStatus status(MemberItem member) {
        return MemberStatus.newBuilder()
                .setInstance(member.getInstance())
                .setUp(tracker.runs(member))
                .setIdle(member.getLeaving())
                .build();
    }

    @Override
    public List<MemberLoad> loads() {
        return List.of();
    }

    @Override
    public List<BalancerTraffic> rates() {
        return List.of();
    }

    @Override
    public void keepOnly(Set<String> wanted) {
        balancers.keySet().retainAll(wanted);
        tracker.sample();
    }
}
